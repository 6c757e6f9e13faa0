import BSON
import CloudPlatform
import LabSandbox
import LabViews
import ShardCluster
import SimKernel
import TestSupport
import Testing

@testable import Scenes

@Suite struct ShardsSceneTests {
    private static let smallRanges =
        #"db.getSiblingDB("config").settings.updateOne({ _id: "chunksize" }, { $set: { value: 1 } }, { upsert: true })"#
    private static let orders = """
        const orders = (from, count) =>
          Array.from({ length: count }, (_, i) => ({ n: from + i, c: (from + i) * 7919 % 500, note: "x".repeat(5000) }))
        """

    private func shop(shards: Int = 3, key: String = "{ n: 1 }", seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(SandboxConfiguration(shards: shards), seed: seed)
        try playground.run("\(Self.smallRanges); \(Self.orders); sh.shardCollection(\"shop.orders\", \(key))")
        return playground
    }

    /// The scene after each of the next seconds.
    private func film(_ playground: inout Playground, seconds: Int) throws -> [ShardsScene] {
        try (0..<seconds).map { _ in
            try playground.run(#"wait("1s")"#)
            return playground.scene(ShardsScene.self)
        }
    }

    private func texts(_ scene: ShardsScene) -> [String] { RenderedScene(scene).texts.map(\.text) }

    @Test(arguments: [(1, false), (100, true)])
    func oneDocumentDoesNotShowWhereAllNewKeysGo(batch: Int, isSaid: Bool) throws {
        var playground = try shop(shards: 2, key: "{ _id: 1 }")
        try playground.run(
            """
            sh.stopBalancer(); sh.splitAt("shop.orders", { _id: 0 })
            const chunk = cluster.chunks("shop.orders")[0]
            sh.moveRange("shop.orders", cluster.shards().find(s => s.name != chunk.shard).name, chunk.min, chunk.max)
            load.start({ namespace: "shop.orders", batch: \(batch) }); wait("1m")
            """)
        #expect(playground.scene(ShardsScene.self).caption.hasPrefix("All new keys belong to") == isSaid)
    }

    @Test func manySmallChunksDoNotLookLikeMuchData() throws {
        var playground = try shop(shards: 2)
        try playground.run(
            """
            sh.stopBalancer(); db.getSiblingDB("shop").orders.insertMany(Array.from({ length: 990 }, (_, n) => ({ n })))
            const other = cluster.shards().find(s => s.name != cluster.chunks("shop.orders")[0].shard).name
            sh.moveRange("shop.orders", other, { n: 30 })
            for (let n = 1; n < 30; n++) sh.splitAt("shop.orders", { n })
            """)
        let svg = RenderedScene(playground.scene(ShardsScene.self)).markup.source
        let chunks = svg.matches(of: /-r" class="\w+ k\d" x="([\d.]+)"/).compactMap { Double($0.1) }
        try #require(chunks.count == 31)
        #expect(try #require(chunks.max()) - #require(chunks.min()) < 40)
    }

    @Test func aDrainStallsAtAJumboRange() throws {
        var playground = try shop(shards: 2)
        try playground.run(
            """
            const chunks = db.getSiblingDB("config").chunks
            chunks.updateOne({ min: { n: MinKey } }, { $set: { jumbo: true } })
            db.adminCommand({ removeShard: "shard-01" })
            wait("1m")
            if (!cluster.chunks("shop.orders")[0].jumbo) throw new Error("The flag is missing.")
            """)
        let scene = playground.scene(ShardsScene.self)
        #expect(scene.caption.hasPrefix("Draining shard-01 has stalled"))
        #expect(texts(scene).contains("stalled"))
        let puzzle = playground.scene(ShardsScene.self, parts: ["no-flags"])
        #expect(puzzle.caption == "shard-01 is draining, but nothing is moving.")
        let everything: String = RenderedScene(puzzle).markup.source + puzzle.lines(on: Surface(width: 120)).joined()
        #expect(!everything.contains("jumbo") && !everything.contains("no-flags"))
        #expect(texts(playground.scene(ShardsScene.self, parts: ["no-flags", "jumbo"])).contains("jumbo"))
    }

    @Test func aDrainChartsAllCollections() throws {
        var playground = try shop(shards: 2)
        try playground.run("db.orders.insertMany(orders(0, 5)); db.rates.insertMany([{}, {}])")
        try playground.run("db.adminCommand({ removeShard: 'shard-01' })")
        let recorder = PlaybackRecorder(FrameRecorder(ShardsScene.self, focus: .everything, span: 60), goals: nil) {
            _ in false
        }
        recorder.note(playground.sandbox)
        try playground.run("wait('1m')")
        recorder.note(playground.sandbox)
        try playground.run("db.adminCommand({ movePrimary: 'shop', to: 'shard-02' }); wait('20m')")
        try playground.run("db.adminCommand({ removeShard: 'shard-01' })")
        let playback = recorder.finish(playground.sandbox)
        #expect(playback.samples.map(\.level.value) == [7, 2, 5])
        #expect(playback.mainLevel?.value == 2)
    }

    @Test func aStepChoosesWhatIsCharted() throws {
        var playground = try shop(shards: 2, key: "{ key: 1 }")
        try playground.run("load.start({ namespace: 'shop.orders', clients: 3 }); wait('90s')")
        let levels = [[], ["batchTime"], ["share"]].map { playground.scene(ShardsScene.self, parts: $0).level }
        #expect(levels.map { $0?.measure } == ["throughput", "batchTime", "share"])
        let share = "100 * Math.min(...Object.values(cluster.where('shop.orders'))) / db.orders.countDocuments()"
        let expected = try #require(try playground.run(share).double)
        #expect(abs((levels[2]?.value ?? -1) - expected) < 0.01)
        #expect(playground.scene(ReplicasScene.self).view?.clients.first?.writes == levels[0]?.value)
        playground.expectUsable(playground.scene(ShardsScene.self, parts: ["batchTime"]))
    }

    @Test(arguments: [0.4, 0.6]) func aChunkAboveTheGoalIsMarked(limit: Double) throws {
        var playground = try shop()
        try playground.run("db.orders.insertMany(orders(0, 100)); wait('5s')")
        var options = RenderOptions()
        options.goals = [
            SceneGoal(figure: nil, label: "", limitText: "", limit: limit, isMet: false, measure: "chunkSize")
        ]
        let shown = RenderedScene(playground.scene(ShardsScene.self), options: options).texts.map(\.text)
        #expect(shown.contains("too big") == (limit < 0.5))
    }

    @Test func theCollectionThatHoldsUpADrainIsDrawn() throws {
        var playground = try shop(shards: 2)
        try playground.run(
            """
            sh.shardCollection("shop.scans", { gate: 1 })
            sh.disableBalancing("shop.scans")
            db.adminCommand({ removeShard: "shard-01" })
            wait("1m")
            db.orders.countDocuments()
            """)
        #expect(playground.scene(ShardsScene.self).data.namespace?.text == "shop.scans")
    }

    @Test func aZoneDoesNotReplaceTheSizeOfACollectionWithoutZones() throws {
        var playground = try shop(shards: 2)
        try playground.run(#"db.orders.insertMany(orders(0, 5)); sh.addShardToZone("shard-01", "EU")"#)
        #expect(!texts(playground.scene(ShardsScene.self)).contains("zone EU"))
        try playground.run(#"sh.updateZoneKeyRange("shop.orders", { n: MinKey }, { n: MaxKey }, "EU")"#)
        #expect(texts(playground.scene(ShardsScene.self)).count { $0 == "zone EU" } == 2)
    }

    @Test func aMovedCollectionIsNotSharded() throws {
        var playground = try shop(shards: 2)
        try playground.run(#"db.rates.insertOne({}); sh.moveCollection("shop.rates", "shard-02")"#)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.rates"])
        #expect(scene.caption == "shop.rates is not sharded, so shard-02 holds all of it.")
        #expect(playground.scene(ShardsScene.self).data.namespace?.text == "shop.orders")
        let status: String = ExtendedJSON.relaxed(try playground.run("sh.status()"))
        #expect(status.contains("shop.orders") && !status.contains("shop.rates"))
    }

    @Test func withoutAShardedCollectionTheLargestOneIsDrawn() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run("db.a.insertOne({}); db.items.insertMany([{}, {}]); db.z.insertOne({})")
        #expect(playground.scene(ShardsScene.self).caption == "shop.items is not sharded, so shard-01 holds all of it.")
    }

    @Test func countsNameTheirCollectionIfAnotherHasDocuments() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run("db.items.insertMany([{}, {}, {}])")
        #expect(playground.scene(ShardsScene.self).data.shards.map(\.documents) == [3, 0])
        #expect(texts(playground.scene(ShardsScene.self)).count { $0 == "documents" } == 2)
        try playground.run(#"sh.shardCollection("shop.orders", { n: 1 })"#)
        #expect(texts(playground.scene(ShardsScene.self)).count { $0 == "in orders" } == 2)
    }

    @Test func aShardHasTheSameColourInCharts() throws {
        var playground = try shop(shards: 4)
        try playground.run(
            """
            db.points.insertMany(["shard-04", "shard-02"].flatMap(s => [1, 2].map(x => ({ s, x }))))
            charts.create({ title: "Chunks", source: "shop.points", x: "x", y: "x", series: "s" })
            """)
        let chart: ChartData = try #require(SandboxCharts(playground.sandbox).chart("Chunks"))
        #expect(
            TimeChart(chart, size: .card).named.map(\.ink) == chart.lines.map { .owner($0.name == "shard-04" ? 3 : 1) })
    }

    @Test func aRisingKeyLandsAtOneEnd() throws {
        var playground = try shop()
        try playground.run(
            #"db.orders.insertMany(orders(0, 1800)); wait("20m"); db.orders.insertMany(orders(1800, 200))"#)
        let scene = playground.scene(ShardsScene.self)
        #expect(scene.caption == "All 200 new documents went to shard-01.")
        #expect(texts(scene).contains("all new keys land here"))
        try expectGolden(scene, "shards-rising-key")
        playground.expectUsable(scene)
    }

    @Test func aQueryHighlightsTheShardsListedByExplain() throws {
        var playground = try shop(key: #"{ c: "hashed" }"#)
        try playground.run("db.orders.insertMany(orders(0, 300))")
        #expect(!texts(playground.scene(ShardsScene.self)).contains("all new keys land here"))
        for filter in ["{ c: 7 }", "{ n: 7 }", "{ c: { $in: [1, 2] } }"] {
            let plan = "db.orders.find(\(filter)).explain().queryPlanner.winningPlan.shards.map(s => s.shardName)"
            let names = try playground.run(plan).array?.compactMap(\.string)
            let data = playground.scene(ShardsScene.self).data
            #expect(data.axis?.query?.shards.map { data.shards[$0].name } == names)
        }
        try playground.run(#"wait("10s")"#)
        #expect(playground.scene(ShardsScene.self).data.axis?.query == nil)
    }

    @Test func aMigrationIsDrawnAndCaptioned() throws {
        var playground = try shop(shards: 2, key: "{ key: 1 }")
        try playground.run(Self.smallRanges.replacing("value: 1 ", with: "value: 16 "))
        try playground.run(#"load.start({ namespace: "shop.orders" })"#)
        let scenes = try film(&playground, seconds: 240)
        for (before, after) in zip(scenes, scenes.dropFirst())
        where !after.data.moves.isEmpty || before.data.shards.map(\.chunks) != after.data.shards.map(\.chunks) {
            #expect(after.caption.hasPrefix("A chunk"))
        }
        let events = zip(scenes, scenes.dropFirst()).flatMap { $1.events(since: $0) }.map(\.sentence)
        try #require(events.count >= 3)
        #expect(events[0].hasPrefix("A chunk moves to shard-02, because shard-01 holds "))
        #expect(events[1] == "While the chunk is being copied, shard-01 still serves it.")
        #expect(events[2] == "shard-02 now owns its first chunk, and the router sends those keys there.")
        let arrived = try #require(scenes.first { $0.data.shards[1].chunks > 0 })
        #expect(RenderedScene(arrived).markup.source.contains("lane-shard-02-dots"))
        let moving = try #require(scenes.first { $0.data.moves.first?.progress ?? 0 > 0.5 })
        try expectGolden(moving, "shards-moving")
        playground.expectUsable(moving)
    }

    @Test(arguments: UInt64(1)...sampled(2, full: 6))
    func figuresEqualTheShells(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        var playground = try shop(shards: Int(generator.int(in: 2...5)), key: "{ key: 1 }", seed: seed)
        let keys = ["uniform", "zipf", "growing", "hot"][Int(seed % 4)]
        try playground.run(
            #"load.start({ namespace: "shop.orders", batch: 20000, keys: { distribution: "\#(keys)" } })"#)
        for round in 0..<4 {
            try playground.run("wait(\"\(generator.int(in: 61...90))s\")")
            if round == 1 { try playground.run(#"sh.addShard("north")"#) }
            let scene = playground.scene(ShardsScene.self)
            let held = try #require(try playground.run(#"cluster.where("shop.orders")"#).document)
            #expect(scene.data.shards.map(\.name) == held.map(\.key))
            #expect(scene.data.shards.map { Int64($0.documents) } == held.map { $0.value.int64 })
            let segments = try #require(scene.data.axis?.segments)
            if scene.data.axis?.isSample == false {
                #expect(segments.reduce(0) { $0 + $1.documents } == scene.data.documents)
            }
            let chunks = try playground.run(#"cluster.chunks("shop.orders").length"#).double
            #expect(Double(scene.data.shards.reduce(0) { $0 + $1.chunks }) == chunks)
            let throughput = try #require(try playground.run(#"load.throughput({ last: "1m" })"#).double)
            #expect(abs((scene.load?.documentsPerSecond ?? 0) - throughput) < 0.01)
            playground.expectUsable(scene)
        }
    }

    @Test func aShardWithoutAPrimaryIsNotHiddenAmongFifty() throws {
        var playground = try shop(shards: 50, key: #"{ c: "hashed" }"#)
        try playground.run("db.orders.insertMany(orders(0, 500))")
        let before = playground.scene(ShardsScene.self)
        playground.expectUsable(before)
        try playground.run(#"for (const m of ["a", "b", "c"]) faults.kill("shard-31-" + m)"#)
        let scene = playground.scene(ShardsScene.self)
        #expect(Set(["shard-31", "no primary", "43 more"]).isSubset(of: texts(scene)))
        #expect(scene.events(since: before).first?.isFailure == true)
        playground.expectUsable(scene)
    }

    @Test func manyRangesAndOddNamesFit() throws {
        var playground = try shop(shards: 2)
        let name = "<\\\"&" + String(repeating: "long", count: 20)
        try playground.run(
            """
            sh.shardCollection("shop.\(name)", { "\(name)": 1 })
            sh.splitAt("shop.\(name)", { "\(name)": "\(name)" })
            sh.addShard("\(String(repeating: "wide", count: 12))")
            db["\(name)"].find({ "\(name)": "\(name)" }).toArray()
            """)
        playground.expectUsable(playground.scene(ShardsScene.self))
        for count in [90, 300] {
            try playground.run("for (let n = \(count) * 9; n < \(count) * 10; n++) sh.splitAt(\"shop.orders\", { n })")
            playground.expectUsable(playground.scene(ShardsScene.self, parts: ["shop.orders"]))
        }
    }

    @Test func plannedPartsAreOutlined() throws {
        let empty = Playground(SandboxConfiguration(shards: 0))
        empty.expectUsable(empty.scene(ShardsScene.self))
        var playground = try shop(shards: 2)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.later", "north"])
        #expect(Set(["north", "not added yet", "no shard key yet"]).isSubset(of: texts(scene)))
        #expect(
            RenderedScene(scene).parts.first { $0.name == "north" }?.commands.first?.code == #"sh.addShard("north")"#)
        var options = RenderOptions()
        try playground.run(#"sh.addShard("north")"#)
        options.target = playground.scene(ShardsScene.self)
        #expect(RenderedScene(scene, options: options).texts.contains { $0.text == "the goal" })
    }

    @Test func hostsShowWhatServersListReports() throws {
        let hosts = ["cfg-1", "cfg-2", "cfg-3", "router-1"] + (0..<30).map { "\(Array("abcdef")[$0 / 5])-\($0 % 5)" }
        var playground = Playground(SandboxConfiguration(shards: 0, hosts: hosts))
        playground.expectUsable(playground.scene(ShardsScene.self))
        try playground.run(
            """
            for (const n of [1, 2, 3]) servers.start("cfg-" + n, "mongod --configsvr --replSet cfg --bind_ip_all")
            db = connect("cfg-1:27019/admin")
            rs.initiate({ _id: "cfg", configsvr: true, members: [1, 2, 3].map(n => ({ _id: n, host: "cfg-" + n + ":27019" })) })
            """)
        let before = playground.scene(ShardsScene.self, parts: ["cfg", "router", "a"])
        try playground.run(#"wait("20s")"#)
        let scene = playground.scene(ShardsScene.self, parts: ["cfg", "router", "a"])
        let states = try playground.run("servers.list().map(s => s.member.toLowerCase())").array?.compactMap(\.string)
        #expect(scene.hosts?.group(.config).hosts.map(\.word) == states)
        #expect(scene.events(since: before).first?.sentence.hasSuffix("is the primary of cfg.") == true)
        try expectGolden(scene, "shards-hosts")
        playground.expectUsable(scene)
    }
}
