import BSON
import CloudPlatform
import ElasticModel
import LabSandbox
import LabViews
import SimKernel
import Testing
import Wording

@testable import Scenes

/// The scenes that draw what the learner has measured or compared.
@Suite struct ComparisonSceneTests {
    private func texts(_ scene: any Scene) -> [String] { RenderedScene(scene).texts.map(\.text) }

    @Test func serversOnTheDearerLineAreNamed() throws {
        var playground = Playground()
        try playground.run(
            """
            cost.compare({ cpus: 32, memoryGB: 128, diskGB: 2000 })
            db.fleet.insertMany([{ servers: 9, hours: 3, bought: true }, { servers: 6, hours: 24, bought: true }])
            """)
        let scene = playground.scene(PurchaseScene.self, parts: ["shop.fleet"])
        #expect(scene.caption == "9 bought for 3 hours a day: renting would be cheaper.")
        #expect(Set(texts(scene)).isSuperset(of: ["9 bought", "6 bought \u{2713}"]))
        playground.expectUsable(scene)
    }

    @Test(arguments: [
        (10, "10 rented for 9 hours a day: buying would be cheaper."),
        (40, "10 bought for 3 hours a day: renting would be cheaper."),
        (20, "Each server is bought or rented, whichever is cheaper for its hours."),
    ])
    func aDaysLoadIsDividedAtTheServersThatAreBought(bought: Int, caption: String) throws {
        var playground = Playground()
        let use = try playground.run("cost.compare({ cpus: 32, memoryGB: 128, diskGB: 2000 }).breakEvenUse").double
        try #require((0.25..<0.375).contains(use ?? 0))
        try playground.run("db.fleet.insertOne({ bought: \(bought), demand: [3, 3, 6, 20, 30, 6, 40, 6] })")
        let scene = playground.scene(PurchaseScene.self, parts: ["shop.fleet"])
        #expect(scene.caption == caption)
        #expect(texts(scene).contains("you buy \(bought)"))
        playground.expectUsable(scene)
    }

    @Test func measurementsAndTheirCurveAreDrawn() throws {
        var playground = Playground()
        playground.expectUsable(playground.scene(CapacityScene.self))
        let hash = playground.sandbox.platform.contentsHash()
        try playground.run(
            """
            const points = [[1, 8800], [2, 13200], [4, 17600], [8, 21400]].map(([size, throughput]) => ({ size, throughput }))
            for (const p of [...points, points[0]]) cost.plot({ ...p, label: p.size + " x M30", perHour: p.size * 0.54 })
            """)
        let predicted = try playground.run("cost.usl(points, { at: [12] }).at[0].throughput").double
        let scene = playground.scene(CapacityScene.self)
        #expect(scene.data.measurements.count == 4)
        #expect(scene.data.curve?.throughputs[11] == predicted)
        #expect(playground.sandbox.platform.contentsHash() == hash)
        try expectGolden(scene, "capacity")
        playground.expectUsable(scene)
    }

    @Test func closeMeasurementsAllKeepTheirLabels() throws {
        var playground = Playground()
        try playground.run(
            """
            for (const n of [0, 1, 2, 3, 4]) cost.plot({ label: n + " x M30", throughput: 20000, perHour: 3 + n / 10 })
            """)
        let scene = playground.scene(CapacityScene.self)
        #expect(Set((0...4).map { "\($0) x M30" }).isSubset(of: texts(scene)))
        #expect(scene.headlines.last?.figure == "$3.40")
        playground.expectUsable(scene)
    }

    @Test(arguments: [1, 4, 50])
    func theLivePointEqualsTheShellsFigures(shards: Int) throws {
        var playground = Playground(SandboxConfiguration(shards: shards), seed: UInt64(shards))
        let before = playground.scene(CapacityScene.self)
        try playground.run(
            """
            for (let n = 0; n < 40; n++) cost.plot({ label: "<&".repeat(20) + n, throughput: n ** 9, perHour: n % 3 })
            load.start({ namespace: "shop.rows", batch: 10000 }); wait("90s")
            """)
        let scene = playground.scene(CapacityScene.self)
        let throughput = try #require(try playground.run(#"load.throughput({ last: "1m" })"#).double)
        let price = try #require(try playground.run("cost.report().running").double)
        #expect(abs((scene.throughput ?? 0) - throughput) < 0.01)
        #expect(abs(scene.data.perHour - price) < 0.001)
        #expect(scene.events(since: before).first?.sentence.hasPrefix("1 program now sends") == true)
        playground.expectUsable(scene)
    }

    @Test func theBreakEvenIsThatOfCostCompare() throws {
        var playground = Playground()
        playground.expectUsable(playground.scene(PurchaseScene.self))
        let use = try #require(try playground.run("cost.compare({ cpus: 32, diskGB: 2000 }).breakEvenUse").double)
        let scene = playground.scene(PurchaseScene.self)
        #expect(scene.headlines.first?.figure == Figure.decimal(24 * use, places: 1) + " h")
        try expectGolden(scene, "purchase")
        for options in ["{ cpus: 1, machinesPerAdministrator: 1 }", "{ count: 1000, purchase: 1 }"] {
            try playground.run("cost.compare(\(options))")
            playground.expectUsable(playground.scene(PurchaseScene.self))
        }
    }

    @Test(arguments: [2, 10, 200])
    func hashFunctionsShowBothComparisons(nodes: Int) throws {
        var playground = Playground()
        playground.expectUsable(playground.scene(HashingScene.self))
        var shares: [Double] = []
        for change in ["", ", leaves: 2"] {
            let reply = try playground.run(
                "rebalancer.compare({ nodes: \(nodes), keys: 2000\(change) }).map(r => r.share)")
            shares += reply.array?.compactMap(\.double) ?? []
        }
        let snapshots = playground.sandbox.platform.elastic.hashingSnapshots
        let drawn = snapshots.compactMap(\.movedOnJoin) + snapshots.compactMap(\.movedOnLeave)
        #expect(drawn.count == 10 && zip(drawn, shares).allSatisfy { abs($0 - $1) < 0.001 })
        let scene = playground.scene(HashingScene.self)
        #expect(texts(scene).contains("when server 2 fails"))
        if nodes == 10 { try expectGolden(scene, "hashing") }
        playground.expectUsable(scene)
    }
}
