import BSON
import LabSandbox
import ShardCluster
import Testing

@testable import Scenes

@Suite struct OplogSceneTests {
    private var playground: Playground = Playground(SandboxConfiguration(shards: 0, hosts: ["a", "b", "c", "spare"]))

    init() throws {
        try playground.run(
            """
            const start = host => servers.start(host, "mongod --replSet shop --bind_ip_all --oplogSize 1")
            for (const host of "abc") start(host)
            servers.start("spare", "mongod --replSet spare --bind_ip_all")
            connect("spare").adminCommand({ replSetInitiate: {} })
            db = connect("a")
            rs.initiate({ _id: "shop", members: ["a", "b", "c"].map((host, _id) => ({ _id, host, priority: _id ? 0 : 1 })) })
            wait("1m")
            db.orders.insertOne({ _id: 1 })
            """)
    }

    @Test(arguments: [false, true]) mutating func aMemberIsStaleOnlyIfNoOplogCoversIt(isOneEnlarged: Bool) throws {
        if isOneEnlarged { try playground.run("connect('b').adminCommand({ replSetResizeOplog: 1, size: 990 })") }
        try playground.run(
            "servers.stop('c'); for (let i = 0; i < 20; i++) { db.orders.insertOne({ text: 'x'.repeat(1e5) }); sleep(5000) }"
        )
        let scene = playground.scene(OplogScene.self, parts: ["shop"])
        #expect(scene.rows.map(\.member.isStale) == [false, false, !isOneEnlarged])
        #expect(scene.rows.map(\.member.size) == ["1 MB", isOneEnlarged ? "990 MB" : "1 MB", "1 MB"])
        #expect((2_000_000...2_100_000).contains(scene.writes.reduce(0, +)))
        playground.expectUsable(scene)
        try playground.run("start('c'); wait('30s')")
        #expect(
            playground.scene(OplogScene.self, parts: ["shop"]).rows.last?.state
                == (isOneEnlarged ? "SECONDARY" : "RECOVERING"))
    }

    @Test mutating func aReplayPastTheDropIsAFailure() throws {
        for input in [
            "mongodump --host a", "wait('1h'); db.orders.drop(); wait('10m')", "mongorestore --host spare",
            "mongodump --host a -d local -c oplog.rs -o log",
        ] { try playground.run(input) }
        let parts = ["shop", "spare", "test.orders"]
        #expect(playground.scene(OplogScene.self, parts: parts).rows.map(\.member.documents) == [0, 0, 0, 1])
        try playground.run("mongorestore --host spare --oplogReplay log")
        let scene = playground.scene(OplogScene.self, parts: parts)
        #expect(scene.caption == "The replay went too far: it repeated the drop on spare.")
        playground.expectUsable(scene)
    }

    @Test(arguments: [
        (0, ["replayed", "replayed", "missing", "left out", "left out"]),
        (1, ["replayed", "replayed", "replayed", "left out", "left out"]),
        (4, ["replayed", "replayed", "replayed", "too far", "too far"]),
    ])
    mutating func theEntriesAroundTheDropShowWhereAReplayEnded(more: Int, states: [String]) throws {
        let parts = ["shop", "spare", "test.orders", "entries"]
        try playground.run("mongodump --host a")
        try playground.run(
            """
            for (const _id of [2, 3, 4]) { wait('1m'); db.orders.insertOne({ _id }) }
            db.orders.drop(); db.orders.insertOne({ _id: 5 })
            """)
        for input in ["mongorestore --host spare", "mongodump --host a -d local -c oplog.rs -o log"] {
            try playground.run(input)
        }
        #expect(playground.scene(OplogScene.self, parts: parts).replay == nil)
        let last = try playground.run("connect('a/local').oplog.rs.findOne({ 'o._id': 4 }).ts.t").double
        try playground.run("mongorestore --host spare --oplogReplay --oplogLimit \(Int(last ?? 0)):\(1 + more) log")
        let scene = playground.scene(OplogScene.self, parts: parts)
        #expect(scene.replay?.entries.prefix(4).map(\.title) == ["insert 2", "insert 3", "insert 4", "drop"])
        #expect(scene.replay?.entries.map(\.state) == states)
        #expect(scene.captionIsFailure == (more != 1))
        playground.expectUsable(scene)
    }

    @Test mutating func anOlderOplogSpoilsARestoredDump() throws {
        for input in [
            "mongodump --host a -d local -c oplog.rs -o log", "wait('1h'); db.orders.deleteOne({})",
            "db.orders.insertOne({}); wait('2m')", "mongodump --host a --oplog",
            "wait('1h'); db.orders.drop(); wait('10m')",
            "mongorestore --host spare --oplogReplay",
        ] { try playground.run(input) }
        let parts = ["shop", "spare", "test.orders"]
        #expect(playground.scene(OplogScene.self, parts: parts).caption.hasPrefix("spare has the data as of 1:03"))
        try playground.run("mongorestore --host spare --oplogReplay log")
        let scene = playground.scene(OplogScene.self, parts: parts)
        #expect(scene.rows.last?.member.documents == 2)
        #expect(scene.caption.hasPrefix("spare mixes the dump of 1:03"))
        playground.expectUsable(scene)
    }
}
