"""Servers that fail while the shell is connected."""

import pytest
from support.mongodb import RealCluster, addresses, connect

from .shell import Shell


@pytest.fixture
def cluster():
    with RealCluster(shards=1, routers=2, members=3) as cluster:
        yield cluster


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_router_and_primary_are_killed(program, cluster):
    shell = Shell(program, cluster.port)
    members = cluster.shard_ports["shard-01"]
    with shell.terminal(cluster.uri + "shop") as terminal:
        terminal.prompt()
        terminal.run("db.c.insertMany(Array.from({ length: 40 }, (_, _id) => ({ _id, n: 0 }))).acknowledged")
        # Cursors and transactions must stay on one router.
        assert "n40" in terminal.run('"n" + db.c.find().batchSize(2).itcount()')
        terminal.run("const s = db.getMongo().startSession(), c = s.getDatabase(db.getName()).c")
        assert "Error" not in terminal.run(
            "s.withTransaction(() => { for (let _id = 0; _id < 20; _id++) c.deleteOne({ _id }) })"
        )
        port = terminal.run('"port" + db.serverStatus().host.split(":")[1]').split("port")[-1].split()[0]
        cluster.processes[int(port)].kill()
        assert "n1" in terminal.run('"n" + db.c.updateOne({ _id: 20 }, { $inc: { n: 1 } }).modifiedCount')
    with shell.terminal(f"mongodb://{addresses(members[1:])}/shop?replicaSet=shard-01") as terminal:
        terminal.prompt()
        assert "n20" in terminal.run('"n" + db.c.find().readPref("secondary").batchSize(2).itcount()')
        with connect(members[0]) as member:
            primary = member.admin.command("hello")["primary"]
        cluster.processes[int(primary.split(":")[1])].kill()
        # A shard's new primary refuses direct writes to other databases until a router has used them.
        terminal.run("use admin")
        assert "n1" in terminal.run('db.c.insertOne({}); "n" + db.c.countDocuments()')
        assert "PRIMARY" in terminal.run('cluster.members("shard-01")')
