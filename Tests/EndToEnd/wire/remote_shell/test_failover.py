"""Servers that fail while the shell is connected."""

from case import ShellCase
from real_cluster import RealCluster, addresses, connect


class FailoverTests(ShellCase):
    def test_router_and_primary_are_killed(self):
        if not self.programs:
            self.skipTest("it needs --all and mongod")
        cluster = self.enterContext(RealCluster(shards=1, routers=2, members=3))
        members = cluster.shard_ports["shard-01"]
        with self.terminal(cluster.uri + self.name) as terminal:
            terminal.prompt()
            terminal.run("db.c.insertMany(Array.from({ length: 40 }, (_, _id) => ({ _id, n: 0 }))).acknowledged")
            # Cursors and transactions must stay on one router.
            self.assertIn("n40", terminal.run('"n" + db.c.find().batchSize(2).itcount()'))
            terminal.run("const s = db.getMongo().startSession(), c = s.getDatabase(db.getName()).c")
            self.assertNotIn("Error", terminal.run("s.withTransaction(() => { for (let _id = 0; _id < 20; _id++) c.deleteOne({ _id }) })"))
            port = terminal.run('"port" + db.serverStatus().host.split(":")[1]').split("port")[-1].split()[0]
            cluster.processes[int(port)].kill()
            self.assertIn("n1", terminal.run('"n" + db.c.updateOne({ _id: 20 }, { $inc: { n: 1 } }).modifiedCount'))
        with self.terminal(f"mongodb://{addresses(members[1:])}/{self.name}?replicaSet=shard-01") as terminal:
            terminal.prompt()
            self.assertIn("n20", terminal.run('"n" + db.c.find().readPref("secondary").batchSize(2).itcount()'))
            with connect(members[0]) as member:
                primary = member.admin.command("hello")["primary"]
            cluster.processes[int(primary.split(":")[1])].kill()
            # A shard's new primary refuses direct writes to other databases until a router has used them.
            terminal.run("use admin")
            self.assertIn("n1", terminal.run('db.c.insertOne({}); "n" + db.c.countDocuments()'))
            self.assertIn("PRIMARY", terminal.run('cluster.members("shard-01")'))
