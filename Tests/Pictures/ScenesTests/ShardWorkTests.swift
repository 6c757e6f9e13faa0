import CloudPlatform
import LabSandbox
import LabViews
import ShardCluster
import Testing

@testable import Scenes

@Suite("The work of loads in the shards scene")
struct ShardWorkTests {
    private func rendered(_ scene: ShardsScene) -> RenderedScene {
        var options = RenderOptions()
        options.isInteractive = true
        return RenderedScene(scene, options: options)
    }

    private func texts(_ scene: ShardsScene) -> [String] { rendered(scene).texts.map(\.text) }

    private func sale() throws -> Playground {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            """
            sh.stopBalancer()
            sh.shardCollection("shop.orders", { key: 1 })
            db.adminCommand({ configureCollectionBalancing: "shop.orders", chunkSize: 16 })
            sh.moveRange("shop.orders", "shard-02", { key: 50000 })
            load.start({ namespace: "shop.orders", documentBytes: 100, batch: 5000, thinkTime: "1s", clients: 4 })
            wait("3m")
            """)
        return playground
    }

    private func blocks(_ playground: Playground) -> ShardsScene {
        playground.scene(ShardsScene.self, parts: ["shop.orders", "blocks", "gap"])
    }

    private func click(_ label: String, in playground: inout Playground) throws {
        let part = try #require(rendered(blocks(playground)).parts.first { $0.label == label })
        try #require(part.commands.count == 1)
        try playground.run(part.commands[0].code)
    }

    @Test func blocksStandForTheDataOfEachShard() throws {
        let playground = try sale()
        let scene = blocks(playground)
        let tiles = try #require(scene.tiles)
        let size = try #require(tiles.blockBytes)
        #expect(tiles.groups.map(\.keys) == ["before 50000", "from 50000"])
        for group in tiles.groups {
            #expect(group.blocks > 1)
            #expect(abs(Int64(group.blocks) * size - scene.data.shards[group.shard].bytes) <= size / 2)
        }
        playground.expectUsable(scene)
    }

    @Test func aBalancerOutsideOfItsWindowIsNotAboutToStart() throws {
        var playground = try sale()
        try playground.run(
            """
            sh.addShard("shard-03")
            const activeWindow = { start: "22:00", stop: "23:00" }
            db.getSiblingDB("config").settings.updateOne({ _id: "balancer" }, { $set: { activeWindow } })
            sh.startBalancer()
            load.stop()
            wait("1m")
            """)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.orders"])
        #expect(scene.caption.contains("its window is closed"))
        #expect(texts(scene).contains("window closed"))
        #expect(!playground.scene(ShardsScene.self, parts: ["shop.orders", "no-flags"]).caption.contains("balancer"))
    }

    @Test func clicksAddAShardAndFillItAndTheMovesShowTheirCost() throws {
        var playground = try sale()
        try click("Add a shard", in: &playground)
        #expect(blocks(playground).caption == "shard-03 has no chunks, so the router sends it nothing.")
        try click("Balancer, off", in: &playground)
        for _ in 0..<60 where blocks(playground).data.moves.isEmpty { try playground.run(#"wait("500ms")"#) }
        let moving = blocks(playground)
        #expect(moving.caption.hasSuffix("to shard-03, which slows both down."))
        #expect(texts(moving).count { $0 == "copying: inserts take 50 % longer" } == 2)
        #expect(layoutProblems(of: moving) == [])
        var stopped = playground
        try stopped.run("sh.stopBalancer()")
        for _ in 0..<60 where !blocks(stopped).data.moves.isEmpty { try stopped.run(#"wait("1s")"#) }
        #expect(texts(blocks(stopped)).count { $0 == "was copying until a moment ago" } == 2)
        try playground.run(#"load.stop(); wait("2m")"#)
        let settled = blocks(playground)
        #expect(try #require(settled.tiles).groups.count < settled.data.axis?.segments.count ?? 0)
        #expect(settled.caption.hasPrefix("The balancer is idle"))
        #expect(!texts(settled).contains { $0.hasPrefix("copying") })
        playground.expectUsable(settled)
    }

    @Test(arguments: [("product", true), ("customer", false)], [["tiles"], []])
    func aTypicalQueryIsDrawnIfItAsksSeveralShards(query: (field: String, isDrawn: Bool), parts: [String]) throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            """
            sh.shardCollection("shop.reviews", { customer: 1 })
            sh.moveRange("shop.reviews", "shard-02", { customer: 3 })
            db.reviews.insertMany([1, 2, 3, 4].map(customer => ({ customer, product: "Mug" })))
            const filter = { \(query.field): "$$doc.\(query.field)" }
            load.start({ namespace: "shop.reviews", queries: [{ name: "page", rate: 50, filter }] })
            wait("5s")
            """)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.reviews", "typical-query"] + parts)
        #expect(scene.data.axis?.query?.shards == (query.isDrawn ? [0, 1] : nil))
        #expect(scene.caption.hasPrefix("Every \"page\" query asks") == query.isDrawn)
        #expect(texts(scene).count { $0 == "asked, found 2" } == (query.isDrawn && !parts.isEmpty ? 2 : 0))
        #expect(layoutProblems(of: scene) == [])
    }

    @Test func theLabelOfALongFilterBeginsWithTheShardKey() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            #"sh.shardCollection("shop.trips", { d: 1 }); db.trips.findOne({ a: 1, b: 2, c: 3, d: 4 })"#)
        #expect(texts(playground.scene(ShardsScene.self)).contains("query: d = 4, a = 1, b = 2, \u{2026}"))
    }

    @Test func theAppShowsAProbesFailedWrite() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            """
            sh.enableSharding("billing", "shard-02")
            db.getSiblingDB("billing").invoices.insertOne({ _id: 1 })
            regions.probe({ name: "app", from: "eu-west-1", collection: "billing.invoices", writes: 50, duration: "1m" })
            wait("2s")
            """)
        #expect(texts(playground.scene(ShardsScene.self, parts: ["probe"])).contains { $0.hasSuffix(" writes/s") })
        try playground.run(#"db.adminCommand({ movePrimary: "billing", to: "shard-01" }); wait("5s")"#)
        let scene = playground.scene(ShardsScene.self, parts: ["probe"])
        #expect(scene.caption.hasPrefix("A request of the app has failed"))
        #expect(scene.captionIsFailure)
    }
}
