import BSON
import CloudPlatform
import LabSandbox
import LabViews
import SimKernel
import TestSupport
import Testing

@testable import Scenes

@Suite struct PoolsTests {
    private func crowded(size: Int = 15, seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run(
            """
            pools.create("app", { replicaSet: "shard-01", maxPoolSize: \(size), waitQueueTimeoutMS: 1000 })
            pools.run({ name: "users", pool: "app", clients: 30, thinkTime: "1s", duration: "8s" })
            pools.run({ name: "reports", pool: "app", clients: 20, slow: { share: 1, takes: "2s" }, duration: "8s" })
            """)
        return playground
    }

    private func events(seconds: Int, in playground: inout Playground) throws -> [String] {
        try (0..<seconds).flatMap { _ in
            let earlier = playground.scene(PoolsScene.self)
            try playground.run(#"wait("1s")"#)
            return playground.scene(PoolsScene.self).events(since: earlier).map(\.sentence)
        }
    }

    @Test func aPoolThatHasRunOutOfConnections() throws {
        var playground = try crowded()
        try playground.run(#"wait("5s")"#)
        let scene = playground.scene(PoolsScene.self)
        #expect(scene.caption == "All 15 connections of app are in use, so new requests wait in line.")
        try expectGolden(scene, "pools-exhausted")
        playground.expectUsable(scene)
    }

    @Test(arguments: UInt64(1)...sampled(2, full: 6))
    func figuresEqualThoseOfTheShell(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        var playground = try crowded(size: Int(generator.below(40)) + 1, seed: seed)
        try playground.run(
            #"db.getSiblingDB("admin").createUser({ user: "ops", pwd: "p", roles: ["clusterMonitor"] })"#)
        for _ in 0..<4 {
            try playground.run("wait(\"\(generator.below(3_000) + 500)ms\")")
            let scene = playground.scene(PoolsScene.self)
            let rows = try playground.run(
                """
                pools.admin({ as: "ops" }).body.pools.filter(p => p.size > 0)
                  .map(p => [p.host, p.size, p.inUse, p.waitQueueSize].join()).join()
                """)
            let pools = scene.pools.clients[0].pools.map { "\($0.host),\($0.open),\($0.inUse),\($0.queued)" }
            #expect(rows.string == pools.joined(separator: ","))
            for load in scene.pools.loads {
                let figures = try #require(try playground.run("pools.figures(\"\(load.name)\")").document)
                #expect(figures["answered"]?.int64 == Int64(load.answered))
                #expect(figures["failed"]?.int64 == Int64(load.failed))
                #expect(abs((figures["throughput"]?.double ?? 0) - load.throughput) < 0.001)
            }
            #expect(layoutProblems(of: scene) == [])
        }
    }

    @Test func timeoutsAreExplainedOnce() throws {
        var playground = try crowded()
        let sentences = try events(seconds: 14, in: &playground)
        #expect(
            sentences.count { $0.contains("users") && $0.hasSuffix("fail: they got no connection within 1 s.") } == 1)
        #expect(sentences.last?.hasPrefix("The load has ended") == true)
    }

    @Test func aFailoverIsExplained() throws {
        var playground = Playground()
        try playground.run(
            """
            pools.create("app", { replicaSet: "shard-01" })
            pools.run({ pool: "app", clients: 10, thinkTime: "500ms", writeShare: 1, duration: "25s" })
            wait("2s"); faults.kill("shard-01-a")
            """)
        let sentences = try events(seconds: 20, in: &playground)
        #expect(sentences.first == "app knows no suitable server, so its requests wait for one.")
        #expect(sentences.contains { $0.hasSuffix("has been elected primary.") })
        let scene = playground.scene(PoolsScene.self)
        #expect(scene.pools.servers.first?.role == .down)
        playground.expectUsable(scene)
    }

    @Test func staleReadsAreCountedAtTheirMember() throws {
        var playground = Playground()
        try playground.run(
            """
            faults.slowDisk("shard-01-c", 60)
            pools.create("read", { replicaSet: "shard-01", maxPoolSize: 15, readPreference: "secondary" })
            pools.create("write", { replicaSet: "shard-01", maxPoolSize: 10 })
            pools.run({ name: "day", reads: "read", writes: "write", clients: 10, thinkTime: "200ms", readYourWrites: true, duration: "3s" })
            wait("2s")
            """)
        let scene = playground.scene(PoolsScene.self)
        #expect(scene.staleReads > 0)
        #expect(try playground.run(#"pools.figures("day").lostReads"#).int64 == Int64(scene.staleReads))
        try expectGolden(scene, "pools-stale")
        playground.expectUsable(scene)
    }

    @Test func theMenuRecreatesAPoolWithItsOptions() throws {
        var playground = Playground()
        try playground.run(
            #"pools.create("a\"b", { replicaSet: "shard-01", retryWrites: false, writeConcern: { w: "majority", wtimeout: 500 } })"#
        )
        let before = try playground.run("pools.list()")
        let part = try #require(RenderedScene(playground.scene(PoolsScene.self)).parts.first { $0.name == "a\"b" })
        #expect(part.commands[0].code.contains("maxPoolSize: 100"))
        try playground.run(part.commands[0].code)
        #expect(try playground.run("pools.list()") == before)
    }

    @Test func onlyThePoolsInFocusAreShown() throws {
        let playground = try crowded()
        let scene = playground.scene(PoolsScene.self, parts: ["sized"])
        #expect(scene.pools.clients.isEmpty && scene.pools.loads.isEmpty && scene.planned == ["sized"])
        playground.expectUsable(scene)
    }

    @Test(arguments: [1, 24, 100, 1_000])
    func manyLargePoolsWithHostileNames(size: Int) throws {
        var playground = Playground()
        playground.expectUsable(playground.scene(PoolsScene.self))
        try playground.run(
            """
            for (let i = 0; i < 5; i++) {
              const name = '<"&>' + "W".repeat(50) + i
              pools.create(name, { replicaSet: i % 2 ? "shard-01" : null, maxPoolSize: \(size), readPreference: "nearest", waitQueueTimeoutMS: 500 })
              pools.run({ name, pool: name, clients: 120, slow: { share: 1, takes: "2s" }, duration: "5s" })
            }
            wait("2s")
            """)
        let scene = playground.scene(PoolsScene.self)
        playground.expectUsable(scene)
        let failed = try playground.run("pools.runs().reduce((sum, r) => sum + pools.figures(r.name).failed, 0)")
        #expect(failed.int64 == Int64(scene.heap.total))
        #expect(!RenderedScene(scene).markup.source.contains("<\"&"))
    }
}
