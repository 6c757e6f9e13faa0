import BSON
import LabSandbox
import LabViews
import ShardCluster
import Testing
import Wording

@testable import Scenes

@Suite("Tiles, splits and moves in the shards scene")
struct TilesTests {
    private static let names = #"["Ada", "Ben", "Ben", "Gus", "Ivy", "Ivy", "Kim"]"#
    private static let divide = """
        sh.splitAt("shop.orders", { name: "Gus" }); sh.moveRange("shop.orders", "shard-02", { name: "Gus" })
        """

    private func shop(_ values: String = names, key: String = "{ name: 1 }") throws -> Playground {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            """
            sh.stopBalancer()
            db.orders.createIndex(\(key))
            db.orders.insertMany(\(values).map((name, _id) => name === undefined ? { _id } : { _id, name }))
            sh.shardCollection("shop.orders", \(key))
            """)
        return playground
    }

    private func scene(_ playground: Playground, _ part: String = "tiles") -> ShardsScene {
        playground.scene(ShardsScene.self, parts: ["shop.orders", part])
    }

    private func rendered(_ scene: ShardsScene, hiding methods: [String] = []) -> RenderedScene {
        var options = RenderOptions()
        options.isInteractive = true
        options.hiddenMethods = methods
        return RenderedScene(scene, options: options)
    }

    private func splits(_ playground: Playground) -> [SceneCommand] {
        rendered(scene(playground)).parts.flatMap(\.commands).filter { $0.title.hasPrefix("Split before") }
    }

    @Test func aCompoundKeyHasEachValueOfItsFirstFieldOnce() throws {
        let drawn = scene(try shop(key: "{ name: 1, _id: 1 }"))
        let texts = rendered(drawn).texts.map(\.text)
        #expect(texts.filter { ["Ben", "Ivy"].contains($0) } == ["Ben", "Ivy"])
        #expect(Set(texts).isSuperset(of: ["name", "_id", "1", "2"]))
        #expect(layoutProblems(of: drawn) == [])
    }

    @Test(arguments: ["insertOne({ _id: 9, name: 'Ben' })", "findOne({ name: 'Ben' })"])
    func aDeleteEndsTheHighlightOfTheLastRequest(request: String) throws {
        var playground = try shop()
        try playground.run("db.orders.\(request)")
        #expect(scene(playground).tiles?.request != nil)
        try playground.run("db.orders.deleteOne({ _id: 1 })")
        #expect(scene(playground).tiles?.request == nil)
    }

    @Test func menusCreateAZoneAndAssignAndRemoveARange() throws {
        var playground = try shop()
        let steps = [
            ("Add it to a zone", 0), ("Assign a range to the zone Z1", 1),
            ("Remove this range of the zone Z1", 0),
        ]
        func drawn() -> ShardsScene { playground.scene(ShardsScene.self, parts: ["shop.orders", "tiles", "zones"]) }
        for (title, ranges) in steps {
            let command = try #require(rendered(drawn()).parts.flatMap(\.commands).first { $0.title == title })
            try playground.run(command.code)
            #expect(drawn().data.axis?.zones.count == ranges)
        }
        #expect(drawn().level == nil)
        #expect(drawn().caption == "The zone Z1 has no range.")
    }

    @Test func theValuesAndBandsOfTheAxisHaveZoneMenus() throws {
        var playground = try shop()
        let clicks = [
            ("Key Gus", "Create a zone on shard-02", 0), ("Key Gus", "Assign a range to the zone Z2", 1),
            ("zone Z2: Gus until Ivy", "Remove this range of the zone Z2", 0),
        ]
        func drawn() -> ShardsScene { playground.scene(ShardsScene.self, parts: ["shop.orders", "tiles", "zones"]) }
        for (label, title, ranges) in clicks {
            let part = try #require(rendered(drawn()).parts.first { $0.label == label })
            let command = try #require(part.commands.first { $0.title == title })
            try playground.run(command.code)
            #expect(drawn().data.axis?.zones.count == ranges)
            playground.expectUsable(drawn())
        }
    }

    @Test(arguments: [
        ("Ivy", "The range \"Gus until Kim\" includes Ivy, so the zone A ties it to shard-02."),
        ("Kim", "No zone's range includes Kim, so the balancer may put it on any shard."),
    ])
    func theCaptionSaysWhichZoneHasAMarkedTile(name: String, caption: String) throws {
        var playground = try shop()
        try playground.run(
            """
            sh.addShardToZone("shard-02", "A")
            sh.updateZoneKeyRange("shop.orders", { name: "Gus" }, { name: "Kim" }, "A")
            db.orders.updateMany({ name: "\(name)" }, { $set: { label: "? \(name)" } })
            """)
        let drawn = playground.scene(ShardsScene.self, parts: ["shop.orders", "tiles/label", "zones"])
        #expect(drawn.caption == caption)
        #expect(drawn.captionIsFailure)
    }

    @Test func aLabelCanMarkItsTile() throws {
        let tiles = try #require(scene(try shop(#"["? Ada", "Ben?", "\u2717 Gus"]"#)).tiles)
        #expect(tiles.groups[0].tiles.map(\.mark) == [.warning, nil, .failure])
    }

    @Test func aBoundThatEndsInASpaceIsQuoted() throws {
        var playground = try shop()
        try playground.run(#"sh.splitAt("shop.orders", { name: "Ben " })"#)
        #expect(scene(playground).tiles?.groups.map(\.keys) == [#"before "Ben ""#, #"from "Ben ""#])
    }

    @Test func theCaptionNamesTheBusiestShardIfTheStepIsAboutCPU() throws {
        var playground = try shop()
        try playground.run(
            """
            \(Self.divide)
            load.start({ namespace: "shop.orders", queries: [{ name: "q", rate: 500, filter: { name: "Kim" } }] })
            wait("5s")
            """)
        let scene = playground.scene(ShardsScene.self, parts: ["shop.orders", "tiles", "cpu"])
        #expect(scene.caption.hasPrefix("shard-02 is the busiest, at "))
    }

    @Test func aRefusedInsertReplacesTheLastRequest() throws {
        var playground = try shop()
        try playground.run("db.orders.findOne(); try { db.orders.insertOne({ _id: 1 }) } catch (error) {}")
        #expect(scene(playground).tiles?.request == nil)
        #expect(scene(playground).caption.hasPrefix("A shard refused the new document"))
        #expect(RenderedScene(scene(playground)).texts.contains { $0.text == "insert refused: duplicate key" })
        try playground.run("db.orders.findOne()")
        #expect(!scene(playground).caption.contains("refused"))
    }

    @Test func aFailedMoveIsDrawnAtTheShardThatRefusedIt() throws {
        var playground = try shop()
        try playground.run(
            """
            \(Self.divide)
            db.orders.insertMany([{ _id: 99, name: "Ada" }, { _id: 99, name: "Zoe" }])
            try { sh.moveChunk("shop.orders", { name: "Zoe" }, "shard-01") } catch (error) {}
            wait("1m")
            """)
        let failed = scene(playground)
        #expect(failed.caption.hasSuffix("A move from shard-02 to shard-01 has failed."))
        #expect(RenderedScene(failed).texts.contains { $0.text == "could not take the chunk" })
        playground.expectUsable(failed)
    }

    @Test func duplicatesAreNamedOnRequest() throws {
        let drawn = try shop().scene(ShardsScene.self, parts: ["shop.orders", "tiles", "duplicates"])
        #expect(drawn.caption.hasSuffix("Stored more than once: Ben and Ivy."))
    }

    @Test func aMoveCarriesTheTilesAndLeavesNoOrphansInThePicture() throws {
        var playground = try shop()
        let before = try #require(scene(playground).tiles).groups.flatMap(\.tiles)
        try playground.run(Self.divide)
        #expect(scene(playground).tiles?.groups.flatMap(\.tiles) == before)
        #expect(
            scene(playground).lines(on: .plain) == [
                "shard-01 holds 3 documents and shard-02 holds 4.", "", "shard-01",
                "  chunk before Gus: [Ada] [Ben] [Ben]",
                "shard-02", "  chunk from Gus:   [Gus] [Ivy] [Ivy] [Kim]",
            ])
        #expect(splits(playground).map(\.title) == ["Ben", "Ivy", "Kim"].map { "Split before " + $0 })
    }

    @Test func onlyTheLatestRequestIsLit() throws {
        var playground = try shop()
        try playground.run(Self.divide)
        let requests: [(code: String, chunks: [Bool], ids: [String])] = [
            (#"find({ name: "Ivy" }).toArray()"#, [false, true], ["4", "5"]),
            (#"insertOne({ _id: -1, name: "Ben" })"#, [true, false], ["-1"]),
            ("find({ _id: 6 }).toArray()", [true, true], ["6"]),
            (#"find({ name: "Bob" }).toArray()"#, [true, false], []),
        ]
        for request in requests {
            try playground.run("db.orders." + request.code)
            let scene = scene(playground, "tiles/_id")
            let groups = try #require(scene.tiles).groups
            #expect(groups.map(\.isLit) == request.chunks)
            #expect(groups.flatMap(\.tiles).filter(\.isLit).map(\.label) == request.ids)
            #expect(rendered(scene).markup.source.contains("data-via") == request.code.hasPrefix("insert"))
            #expect(layoutProblems(of: scene) == [])
        }
    }

    @Test func eachShardShowsItsCPUUnderALoad() throws {
        var playground = try shop()
        try playground.run(
            #"load.start({ namespace: "shop.orders", queries: [{ name: "q", rate: 90000, filter: { name: "$$doc.name" } }] }); wait("5s")"#
        )
        let scene = scene(playground)
        #expect(scene.captionIsFailure)
        #expect(rendered(scene).texts.map(\.text).filter { $0.hasSuffix("%") } == ["100 %", "0 %"])
        #expect(layoutProblems(of: scene) == [])
    }

    @Test(
        arguments: [
            "[ObjectId(), ObjectId(), ObjectId()]", "[-2e12, -1e12, 1700000000123].map(ms => new Date(ms))",
            "[-1, 0.1 + 0.2, 1e15, Infinity]", #"[undefined, NumberDecimal("1.5"), { a: 1 }, true]"#,
            #"["", "<script>\"\u001b", "x".repeat(300), "東京都千代田区丸の内", "שלום"]"#,
        ], ["{ name: 1 }", #"{ name: "hashed" }"#, "{ name: 1, _id: 1 }"])
    func anyValueCanBeSplitAtAndMoved(values: String, key: String) throws {
        var playground = try shop(values, key: key)
        for split in splits(playground) { try playground.run(split.code) }
        for move in rendered(scene(playground)).parts.compactMap({ $0.drops["shard-02"] }) {
            try playground.run(move.code)
        }
        let scene = scene(playground)
        #expect(try #require(scene.tiles).groups.allSatisfy { $0.tiles.count == 1 && $0.shard == 1 })
        #expect(splits(playground) == [])
        #expect(layoutProblems(of: scene) == [])
        #expect(!rendered(scene).markup.source.contains("<script"))
        #expect(!scene.lines(on: .plain).joined().contains("\u{1B}"))
    }

    @Test func anEmptyOrLargeCollectionHasNoTiles() throws {
        var playground = try shop("Array.from({ length: 48 }, (_, n) => 'name ' + n)")
        #expect(scene(playground).tiles?.values.count == 48)
        #expect(layoutProblems(of: scene(playground)) == [])
        for change in ["insertOne({})", "deleteMany({})"] {
            try playground.run("db.orders." + change)
            #expect(rendered(scene(playground)).markup == rendered(scene(playground, "shop.orders")).markup)
        }
    }

    @Test(arguments: ["{ name: 1 }", #"{ name: "hashed" }"#])
    func anOrdinaryChunkSplitsInTheMiddleUnlessTheStepHidesSplitting(key: String) throws {
        var playground = try shop(key: key)
        func split(hiding methods: [String]) -> SceneCommand? {
            rendered(scene(playground, "shop.orders"), hiding: methods).parts.flatMap(\.commands).first {
                $0.title.hasPrefix("Split")
            }
        }
        #expect(split(hiding: ["sh.splitAt"]) == nil)
        let command = try #require(split(hiding: []))
        try playground.run(command.code)
        #expect(scene(playground).data.axis?.segments.map { $0.documents > 0 } == [true, true])
    }

    @Test func theBalancerStopsAtTheGapThatIsDrawn() throws {
        var playground = try shop("Array.from({ length: 40 }, (_, n) => n)")
        try playground.run(
            """
            db.orders.updateMany({}, { $set: { text: "x".repeat(150000) } })
            db.adminCommand({ configureCollectionBalancing: "shop.orders", chunkSize: 1 })
            sh.startBalancer()
            """)
        for isWorking in [true, false] {
            let scene = scene(playground, "gap")
            let gap = try #require(scene.gap)
            #expect((scene.data.balancer == .working) == isWorking)
            #expect(gap.documents.contains(scene.maxDocuments) != isWorking)
            #expect(rendered(scene).texts.contains { $0.text.hasPrefix("gap: ") })
            let size = Figure.bytes(scene.data.shards[0].bytes)
            #expect(rendered(scene).parts.contains { $0.name == "shard-01" && $0.label.contains(size) })
            #expect(scene.tables[0].table.rows[0].contains(size))
            try playground.run(#"wait("1m")"#)
        }
    }
}
