import BSON
import LabSandbox
import ShardCluster
import Testing

@testable import Scenes

@Suite struct AppSceneTests {
    /// The set `a` has two members with `--shardsvr`. `desk` uses the router, and `importer` the set.
    private func playground() throws -> Playground {
        let hosts = ["cfg-1", "router-1", "a-1", "a-2", "a-3", "b-1"]
        var playground = Playground(SandboxConfiguration(shards: 0, hosts: hosts))
        try playground.run(
            """
            function initiate(set, roles) {
              const members = roles.map((role, _id) => ({ _id, host: `${set}-${_id + 1}:27017` }))
              roles.forEach((role, i) => servers.start(`${set}-${i + 1}`, `mongod ${role} --replSet ${set} --port 27017 --bind_ip_all`))
              connect(set + "-1/admin").runCommand({ replSetInitiate: { _id: set, members, configsvr: set == "cfg" } })
            }
            initiate("a", ["--shardsvr", "--shardsvr", ""]); initiate("b", ["--shardsvr"]); initiate("cfg", ["--configsvr"])
            wait("15s")
            servers.start("router-1", "mongos --configdb cfg/cfg-1:27017 --bind_ip_all")
            connect("a-1/shop").orders.insertMany([{ k: 1 }, { k: 2 }])
            db = connect("router-1/shop")
            for (const [name, host] of [["desk", "router-1"], ["importer", "a-1"]])
              app.start({ name, uri: "mongodb://" + host, collection: "shop.orders", requests: [{ name: "Create", rate: 2, insert: {} }] })
            """)
        return playground
    }

    @Test func showsTargetsBadgesAndFailuresOnHosts() throws {
        var playground = try playground()
        let before = playground.scene(ShardsScene.self)
        try playground.run(#"wait("2s")"#)
        let scene = playground.scene(ShardsScene.self)
        #expect(scene.hosts?.hosts.filter(\.isShardServer).map(\.host) == ["a-1", "a-2", "b-1"])
        #expect(scene.events(since: before).map(\.sentence) == [scene.caption])
        try expectGolden(scene, "shards-apps-hosts")
        playground.expectUsable(scene)
        try playground.run(#"wait("2s")"#)
        #expect(playground.scene(ShardsScene.self).events(since: scene) == [])
    }

    @Test func showsLostWritesWithChunks() throws {
        var playground = try playground()
        try playground.run(
            """
            sh.addShard("a/a-1:27017"); sh.addShard("b/b-1:27017")
            db.orders.createIndex({ k: 1 }); sh.shardCollection("shop.orders", { k: 1 })
            sh.moveRange("shop.orders", "b", { k: 2 }, { k: MaxKey() }); wait("5s")
            """)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.orders"])
        let lost = try #require(playground.run("app.figures('importer').lostWrites").int64)
        #expect(lost > 0)
        #expect(scene.headlines.first { $0.measure == "lost" }?.figure == "\(lost)")
        try expectGolden(scene, "shards-apps-chunks")
        playground.expectUsable(scene)
    }
}
