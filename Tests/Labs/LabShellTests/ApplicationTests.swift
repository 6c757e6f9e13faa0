import LabSandbox
import Testing

/// Shards a replica set under a running application. The expected errors are those of MongoDB 8.0.
@Suite struct ApplicationTests {
    /// `causes()` waits for 40 requests, and returns their errors, or else how many were answered.
    private static let setup = """
        const members = ["a-1", "a-2", "a-3"], key = "--bind_ip_all --keyFile /etc/key"
        const seeds = "a-1,a-2,a-3/saas?replicaSet=a", routers = "router-1,router-2/saas"
        const mongod = (host, set, role) => servers.start(host, `mongod ${role} --replSet ${set} --port 27017 ${key}`)
        function admin(address) {
          const admin = connect(address + "/admin")
          if (!admin.runCommand({ connectionStatus: 1 }).authInfo.authenticatedUsers.length) admin.auth("root", "secret")
          return admin
        }
        function initiate(set, hosts, role) {
          hosts.forEach(host => mongod(host, set, role))
          const config = { _id: set, members: hosts.map((host, _id) => ({ _id, host: host + ":27017" })) }
          connect(hosts[0] + ":27017/admin").runCommand({ replSetInitiate: { ...config, configsvr: set == "cfg" } })
          wait("15s")
        }
        const addRoot = address => connect(address + "/admin").createUser({ user: "root", pwd: "secret", roles: ["root"] })
        const addDesk = address => admin(address).getSiblingDB("saas").createUser({ user: "desk", pwd: "p@ss", roles: ["readWrite"] })
        const primary = () => connect("a-1:27017/admin").hello().primary
        function roll(hosts) {
          for (const host of hosts) {
            if (primary() == host + ":27017") admin(host + ":27017").runCommand({ replSetStepDown: 20 })
            servers.stop(host + ":27017")
            mongod(host, "a", "--shardsvr")
            wait("10s")
          }
        }
        const requests = [
          { name: "Open", rate: 2, find: { tenant: "$$doc.tenant", number: "$$doc.number" } },
          { name: "Create", rate: 2, insert: { number: "$$next" } },
          { name: "Reply", rate: 1, update: { tenant: "$$doc.tenant" } }]
        const start = (name, uri) => app.start({ name, uri: "mongodb://" + uri, collection: "saas.tickets", timeout: "5s", requests })
        const restart = address => app.restart("desk", { uri: "mongodb://desk:p%40ss@" + address })
        const router = () => admin("router-1:27017")
        const addShard = set => router().runCommand({ addShard: `${set}/${set}-1:27017` })
        function causes(name = "desk") {
          const since = cluster.time()
          wait("8s")
          const figures = app.figures(name, { since })
          return [...new Set(figures.errors.map(e => `${e.request} ${e.code ?? e.codeName}`))].sort().join(", ") || figures.answered
        }
        servers.write([...members, "b-1", "cfg-1", "router-1", "router-2"], "/etc/key", "c2VjcmV0IG9mIGFsbA==")
        initiate("a", members, "")
        addRoot(primary())
        addDesk(primary())
        const tickets = admin(primary()).getSiblingDB("saas").tickets
        tickets.insertMany(Array.from({ length: 40 }, (_, i) => ({ tenant: i % 4, number: i })))
        tickets.createIndex({ tenant: 1, number: 1 }, { unique: true })
        initiate("cfg", ["cfg-1"], "--configsvr")
        initiate("b", ["b-1"], "--shardsvr")
        for (const host of ["router-1", "router-2"]) servers.start(host, `mongos --configdb cfg/cfg-1:27017 ${key}`)
        wait("5s")
        addRoot("router-1:27017")
        start("desk", "desk:p%40ss@" + seeds)
        """

    private static let replicaSet: Bench = {
        var bench = Bench()
        let hosts = ["cfg-1", "router-1", "router-2", "a-1", "a-2", "a-3", "b-1"]
        bench.sandbox = Sandbox(SandboxConfiguration(shards: 0, hosts: hosts), seed: 1)
        _ = bench.run(setup)
        return bench
    }()

    private static let oneShard: Bench = {
        var bench = replicaSet
        _ = bench.run("roll(['a-2', 'a-3', 'a-1']); addDesk('router-1:27017'); addShard('a')")
        return bench
    }()

    private static func all(_ cause: String) -> String { "Create \(cause), Open \(cause), Reply \(cause)" }

    @Test(arguments: [
        ("restart(routers)", all("18")),
        ("addDesk('router-1:27017'); restart(routers)", "Create 70, Open DocumentMissed, Reply 70"),
        ("app.restart('desk', { uri: 'mongodb://desk:wrong@' + seeds })", all("18")),
        ("app.restart('desk', { uri: 'mongodb://' + seeds })", all("13")),
        ("restart(seeds + '&authSource=admin')", all("18")),
        ("restart('nowhere/saas')", all("ServerSelectionTimeoutError")),
        ("restart('a-1:port/saas')", all("InvalidURI")), ("restart(seeds + '&w=0')", all("InvalidURI")),
        ("restart('nowhere,a-3/saas')", "40"),
        ("restart('a-3/saas?directConnection=true')", "Create 10107, Reply 10107"),
        ("admin(primary()).getSiblingDB('saas').changeUserPassword('desk', 'new'); wait('1s')", all("18")),
        ("wait('1s'); admin(primary()).getSiblingDB('saas').changeUserPassword('desk', 'new')", "40"),
        (
            "roll(['a-2', 'a-1']); addDesk('router-1:27017'); addShard('a'); restart(routers); "
                + "admin('a-3:27017').runCommand({ replSetStepUp: 1 }); wait('3s')", all("203")
        ),
    ])
    func beforeTheSetIsAShard(_ action: String, causes: String) {
        var bench = Self.replicaSet
        #expect(bench.run("\(action); causes()") == causes)
    }

    @Test(arguments: [
        ("restart(routers)", "40"), ("addShard('b')", all("13")),
        ("restart(routers + '?replicaSet=a')", all("ServerSelectionTimeoutError")),
        ("restart(routers); faults.kill('router-2')", "40"),
        ("restart('router-2/saas'); faults.kill('router-2')", all("ServerSelectionTimeoutError")),
    ])
    func onceTheSetIsAShard(_ action: String, causes: String) {
        var bench = Self.oneShard
        #expect(bench.run("\(action); causes()") == causes)
    }

    @Test func aCarefulRollingRestartFailsNothing() {
        var bench = Self.oneShard
        #expect(bench.run("const { failed, lostWrites, longestMs } = app.figures('desk'); failed + lostWrites") == "0")
        #expect(bench.run("longestMs > 100 && longestMs < 2000") == "true")
    }

    @Test func aRequestKeepsTheURIWithWhichItBegan() {
        var bench = Self.replicaSet
        #expect(bench.run("restart('nowhere'); wait('2s'); restart(seeds); app.figures('desk').pending") == "10")
        #expect(bench.run("wait('6s'); app.list()[0].failed") == "10")
    }

    @Test func aDirectWriterLosesWhatTheRouterCannotSee() {
        var bench = Self.oneShard
        let migration = """
            restart(routers); addShard("b"); start("importer", "root:secret@" + seeds + "&authSource=admin")
            router().runCommand({ shardCollection: "saas.tickets", key: { tenant: 1 } })
            router().runCommand({ moveRange: "saas.tickets", min: { tenant: 2 }, max: { tenant: MaxKey() }, toShard: "b" })
            const moved = cluster.time()
            wait("10s"); app.stop("desk"); app.stop("importer"); wait("1s")
            const [desk, importer] = ["desk", "importer"].map(name => app.figures(name))
            desk.failed + desk.lostWrites + importer.failed
            """
        #expect(bench.run(migration) == "0")
        let missing = """
            40 + desk.byRequest.Create.answered + importer.byRequest.Create.answered
              - router().getSiblingDB("saas").tickets.find().itcount()
            """.replacing("\n", with: "")
        #expect(bench.run(missing) == bench.run("importer.byRequest.Create.lostWrites"))
        #expect(
            bench.run("importer.byRequest.Create.lostWrites > 0 && importer.byRequest.Reply.lostWrites > 0") == "true")
        #expect(bench.run("app.list()[1].lostWrites") == bench.run("importer.lostWrites"))
        #expect(
            bench.run("const { Open, Create } = app.figures('desk', { since: moved }).byRequest; Open.shardsAsked")
                == "1")
        #expect(bench.run("Create.insertsByShard.a + Create.insertsByShard.b") == "20")
    }

    @Test func aFindWithoutTheShardKeyAsksAllShards() {
        var bench = Bench()
        let code = """
            sh.shardCollection("test.c", { _id: "hashed" }); db.c.insertMany([{ k: 1 }, { k: 2 }])
            app.start({ name: "a", uri: "mongodb://router-1", collection: "test.c",
              requests: [{ name: "Open", rate: 0, find: { k: "$$doc.k" } }] })
            wait("5s"); app.rate("a", "Open", 2); wait("5s")
            const { answered, shardsAsked } = app.figures("a").byRequest.Open; `${answered} ${shardsAsked}`
            """
        #expect(bench.run(code) == "10 2")
    }

    @Test(arguments: [
        ("[{ name: 'r', rate: 1 }]", "one of find, insert and update"), ("[]", "1 to 16 requests"),
        ("[{ name: 'r', rate: 1e-9, find: {} }]", "from 0.001"),
        ("[{ name: 'r', rate: 1, find: { k: '$$doc.missing' } }]", "no matching document"),
        ("[{ name: 'r', rate: 1, find: { $bad: 1 } }]", "unknown top level operator"),
        ("[{ name: 'r', rate: 1, insert: { _id: 1 } }]", "must not set _id"),
        ("[{ name: 'r', rate: 1, insert: { a: { b: '$$next' } } }]", "only top-level fields"),
        ("[{ name: 'r', rate: 1, update: { typo: 1 } }]", "matches no stored document"),
    ])
    func refusesAWrongRequest(_ requests: String, message: String) {
        var bench = Bench()
        let start = "app.start({ name: 'a', uri: 'mongodb://router-1', collection: 'test.c', requests: \(requests) })"
        #expect(bench.run("db.c.insertOne({}); \(start)").contains(message))
    }

    @Test func aQueryLoadFailsUntilThereIsAShard() {
        var bench = Self.replicaSet
        let start = "load.start({ namespace: 'saas.tickets', queries: [{ name: 'q', rate: 10, filter: {} }] })"
        #expect(bench.run(start).contains("fails until sh.addShard"))
        #expect(bench.run("wait('2s'); load.queries()[0].throughput + ' ' + load.errors()[0].code") == "0 70")
        #expect(bench.run("addShard('b'); wait('2s'); load.queries()[0].throughput") == "10")
    }

    @Test func aPoolNeedsThePasswordAndTheRouter() {
        var bench = Self.oneShard
        #expect(
            bench.run("pools.create('p', { uri: 'mongodb://desk:no@' + routers })").contains("Authentication failed"))
        let run = """
            pools.create("p", { uri: "mongodb://desk:p%40ss@" + seeds })
            pools.run({ name: "r", pool: "p", collection: "saas.tickets", rate: 5, duration: "1m" })
            wait("2s"); pools.figures("r").failed
            """
        #expect(bench.run(run) == "0")
        #expect(bench.run("addShard('b'); wait('2s'); pools.figures('r').errors[0].code") == "13")
    }
}
