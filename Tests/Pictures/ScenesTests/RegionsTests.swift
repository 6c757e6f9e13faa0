import BSON
import CloudPlatform
import LabSandbox
import LabViews
import Testing
import Wording

@testable import Scenes

@Suite struct RegionsTests {
    private static let regions = ["us-east1", "us-west1", "europe-west1"]
    private static let everywhere = #"regions: ["us-east1", "us-west1", "europe-west1"]"#

    private func playground(seed: UInt64 = 1) -> Playground {
        var configuration = SandboxConfiguration(shards: 1)
        configuration.regions = Self.regions
        return Playground(configuration, seed: seed)
    }

    private func users(_ options: String, seed: UInt64 = 1) throws -> Playground {
        var playground = playground(seed: seed)
        try playground.run(
            """
            const uri = "mongodb://" + cluster.members("shard-01").map(m => m.host).join(",") + "/?replicaSet=shard-01"
            regions.users({ name: "day", users: { "us-east1": 3, "europe-west1": 3 }, uri: uri + "\(options)",
              thinkTime: "500ms", writeShare: 0.3, keys: 5, duration: "50s" })
            wait("10s")
            """)
        return playground
    }

    @Test(arguments: ["1", "majority", "3"]) func theLogsShowWhatBecameOfTheWrites(w: String) throws {
        var playground = playground()
        try playground.run(
            """
            const uri = "mongodb://" + cluster.members("shard-01").map(m => m.host).join(",") + "/?replicaSet=shard-01"
            regions.users({ name: "day", users: { "us-east1": 9 }, uri: uri + "&w=\(w)", thinkTime: "20ms", writeShare: 1, duration: "25s" })
            wait("2s")
            """)
        playground.expectUsable(playground.scene(RegionsScene.self, parts: ["logs"]))
        try playground.run("faults.loseRegion('us-east1'); wait('15s')")
        let lost = try #require(try playground.run("regions.report('day').lostWrites").int64)
        let notes = [
            "1": "\(lost) acknowledged, lost", "majority": "none lost",
            "3": "writes wait for shard-01-a",
        ]
        let scene = playground.scene(RegionsScene.self, parts: ["logs"])
        #expect(RenderedScene(scene).texts.contains { $0.text == notes[w] })
        #expect(scene.captionIsFailure == (w != "majority"))
        playground.expectUsable(scene)
    }

    private func conflict() throws -> Playground {
        var playground = playground()
        try playground.run(
            """
            regions.store({ name: "cart", \(Self.everywhere), policy: "lastWriterWins" })
            regions.put("cart", "us-east1", "basket", ["milk"])
            wait("5ms")
            regions.put("cart", "us-west1", "basket", ["bread"])
            """)
        return playground
    }

    private func world() throws -> Playground {
        var playground = Playground()
        try playground.run(
            """
            for (const [name, region] of [["eu", "eu-west-2"], ["us", "us-east-1"]]) {
              traffic.service("app-" + name, { servers: 3, workers: 4, time: "20ms", region })
              traffic.balancer("lb-" + name, { to: "app-" + name, region, check: {} })
            }
            traffic.global("world", { to: ["lb-eu", "lb-us"], policy: "latency", interval: "2s" })
            traffic.start("london", { to: "world", rate: 10, region: "eu-west-2", timeout: "2s" })
            wait("10s")
            """)
        return playground
    }

    @Test func aMemberThatIsCutOffIsNotDown() throws {
        var playground = try users("&readPreference=nearest")
        let before = playground.scene(RegionsScene.self)
        try playground.run(#"faults.partition(["shard-01-c"], ["shard-01-a", "shard-01-b"]); wait("25s")"#)
        let scene = playground.scene(RegionsScene.self)
        #expect(scene.events(since: before).first?.sentence.hasPrefix("shard-01-c in europe-west1 is cut off") == true)
        playground.expectUsable(scene)
        try expectGolden(scene, "regions-cut-off")
    }

    @Test(arguments: [("3", true), ("majority", false)])
    func usersWhoWaitForALostMemberAreShown(writeConcern: String, waits: Bool) throws {
        var playground = try users("&w=\(writeConcern)")
        try playground.run(#"faults.loseRegion("us-west1", "1m"); wait("30s")"#)
        let scene = playground.scene(RegionsScene.self)
        #expect(scene.caption.contains("have waited") == waits)
        #expect((try #require(scene.level).value > 10_000) == waits)
        playground.expectUsable(scene)
    }

    @Test func aTimeWithoutAPrimaryIsNamed() throws {
        var playground = try users("")
        try playground.run(
            #"faults.kill(cluster.members("shard-01").find(m => m.stateStr == "PRIMARY").host); wait("2s")"#)
        let level = try #require(playground.scene(RegionsScene.self).level)
        #expect(level.isFailing)
        #expect(level.failure == "no primary")
    }

    @Test func theLosingWriteIsStruckOut() throws {
        var playground = try conflict()
        let before = playground.scene(RegionsScene.self)
        try playground.run(#"wait("1s")"#)
        let scene = playground.scene(RegionsScene.self)
        #expect(scene.events(since: before).map(\.isFailure) == [true])
        #expect(scene.events(since: scene) == [])
        playground.expectUsable(scene)
        try expectGolden(scene, "regions-conflict")
    }

    @Test(arguments: [(5, true), (500, false)]) func aConflictIsDrawnInItsWindow(gapMs: Int, conflicts: Bool) throws {
        var playground = try conflict()
        try playground.run(
            """
            wait("1s"); regions.put("cart", "us-east1", "basket", ["tea"])
            wait("\(gapMs)ms"); regions.put("cart", "us-west1", "basket", ["jam"]); wait("1s")
            """)
        let windowMs = try #require(try playground.run(#"regions.roundTrip("us-east1", "us-west1") / 2"#).double)
        let scene = playground.scene(RegionsScene.self)
        let texts = RenderedScene(scene).texts.map(\.text)
        #expect(texts.contains("conflict window: \(Figure.span(ms: windowMs))") == conflicts)
        #expect(texts.contains("written after 5 ms") == conflicts)
        playground.expectUsable(scene)
    }

    private func siblings() throws -> Playground {
        var playground = playground()
        try playground.run(
            """
            regions.store({ name: "cart", \(Self.everywhere), policy: "versionVectors" })
            const put = (region, value) =>
              regions.put("cart", region, "basket", value, { context: regions.get("cart", region, "basket").context })
            regions.put("cart", "us-east1", "basket", { tea: 3 }); wait("1s")
            put("us-east1", { tea: 3, jam: 1 }); put("europe-west1", { tea: 4 })
            """)
        return playground
    }

    @Test func eachRegionShowsItsVersionVector() throws {
        var playground = try siblings()
        let counts = { (scene: RegionsScene) in RenderedScene(scene).texts.compactMap { Int($0.text) } }
        #expect(counts(playground.scene(RegionsScene.self)).starts(with: [2, 0, 0, 1, 0, 0, 1, 0, 1]))
        try playground.run(#"wait("1s")"#)
        let scene = playground.scene(RegionsScene.self)
        #expect(scene.tables[2].table.rows.map { $0[1] } == ["2, 0, 1", "2, 0, 1", "2, 0, 1"])
        #expect(RenderedScene(scene).texts.contains { $0.text == "basket: 2 siblings" })
        playground.expectUsable(scene)
    }

    @Test(arguments: [
        ("{ tea: 4, jam: 1 }", "keeps every change"), ("{ tea: 3, jam: 1 }", "lacks tea 4"),
        ("{ tea: 4 }", "lacks jam 1"), ("{ tea: 7, jam: 1 }", "made up tea 7"),
        ("{ tea: 4, jam: NaN }", "made up jam NaN"),
    ])
    func aMergeIsComparedWithItsSiblings(merged: String, note: String) throws {
        var playground = try siblings()
        try playground.run(#"wait("1s"); put("us-east1", \#(merged)); wait("1s")"#)
        let scene = playground.scene(RegionsScene.self, parts: ["cart", "counts"])
        #expect(RenderedScene(scene).texts.contains { $0.text == note })
        #expect(scene.captionIsFailure == (note != "keeps every change"))
        #expect(!playground.scene(RegionsScene.self).captionIsFailure)
        playground.expectUsable(scene)
    }

    /// Otherwise a failed check would stop during the partition, before the conflict.
    @Test func aPartitionAloneIsNoFailure() throws {
        var playground = try siblings()
        try playground.run(#"regions.partition("us-west1"); wait("1s")"#)
        #expect(!playground.scene(RegionsScene.self).showsFailure)
    }

    @Test func aGlobalBalancerTakesOutAFailedRegion() throws {
        var playground = try world()
        let before = playground.scene(RegionsScene.self)
        try playground.run(#"traffic.servers("app-eu").forEach(s => traffic.kill(s.server)); wait("10s")"#)
        let scene = playground.scene(RegionsScene.self)
        #expect(scene.events(since: before).last?.sentence == "london asks again and is sent to lb-us.")
        #expect(Double(scene.headlines[0].figure) == (try playground.run(#"traffic.figures("london").failed"#).double))
        playground.expectUsable(scene)
        try expectGolden(scene, "regions-global")
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>) func clientsMatchTheReport(seed: UInt64) throws {
        let preference = ["primary", "nearest", "secondary", "nearest"][Int(seed) - 1]
        var playground = try users("&readPreference=\(preference)&serverSelectionTimeoutMS=3000", seed: seed)
        try playground.run("faults.loseRegion(\"\(Self.regions[Int(seed) % 3])\", \"15s\"); wait(\"2m\")")
        guard case .replicaSet(let set) = playground.scene(RegionsScene.self).snapshot.subject else {
            Issue.record("The scene does not show the replica set.")
            return
        }
        #expect(set.clients.count == 2)
        for (index, client) in set.clients.enumerated() {
            try playground.run("var row = regions.report(\"day\").regions[\(index)]")
            #expect(try playground.run("row.reads.failed + row.writes.failed").int64 == client.failed)
            #expect(try playground.run("row.reads.answered").int64 == client.reads.reduce(0, +))
            #expect(abs(try #require(playground.run("row.reads.p95Ms").double) - (client.readMs ?? 0)) < 0.001)
            #expect(
                abs(try #require(playground.run("row.maxStalenessMs").double) - client.maxAgeSeconds * 1_000) < 0.001)
        }
    }

    @Test(arguments: 1...5) func storesMatchTheShell(seed: Int) throws {
        var playground = try conflict()
        for turn in 1...12 {
            let (region, pause) = (Self.regions[(turn * seed + turn / 2) % 3], (turn * 37 + seed * 11) % 70 + 1)
            try playground.run("regions.put(\"cart\", \"\(region)\", \"basket\", \(turn)); wait(\"\(pause)ms\")")
            let scene = playground.scene(RegionsScene.self)
            #expect(Int64(scene.headlines[0].figure) == (try playground.run(#"regions.lost("cart").length"#).int64))
            for (region, row) in zip(Self.regions, scene.tables[0].table.rows) {
                let value = try playground.run("regions.get(\"cart\", \"\(region)\", \"basket\")").document?["value"]
                #expect(row[3] == value.map(ValueText.of) ?? "\u{2013}")
            }
        }
    }

    @Test func figuresAreRoundedButStoredValuesAreNot() throws {
        var playground = try users("")
        let ms = try playground.run(
            #"regions.report("day").regions.flatMap(r => [r.reads.p50Ms, r.reads.p95Ms, r.writes.p95Ms, r.quick]).join(" ")"#
        )
        #expect(ms.string?.split(separator: " ").allSatisfy { $0.count <= 8 } == true, "\(ms)")
        try playground.run("regions.store({ name: \"s\", \(Self.everywhere), policy: \"lastWriterWins\" })")
        try playground.run(#"regions.put("s", "us-east1", "pi", 3.14159265)"#)
        #expect(try playground.run(#"regions.get("s", "us-east1", "pi").value"#) == .double(3.14159265))
    }

    @Test func manyRegionsAndLongNamesFit() throws {
        var playground = playground()
        try playground.run(
            """
            const all = regions.list().slice(0, 8), long = '<"&' + "W".repeat(50)
            for (const policy of ["set", "lastWriterWins", "counter", "versionVectors"]) {
              regions.store({ name: policy + "w".repeat(20), regions: all, policy, skew: { [all[1]]: "-5s" } })
            }
            all.forEach(r => regions.put("versionVectors" + "w".repeat(20), r, long, long + r))
            wait("1s")
            regions.partition(all[0])
            """)
        playground.expectUsable(playground.scene(RegionsScene.self))
        playground.expectUsable(
            playground.scene(RegionsScene.self, parts: ["versionVectors" + String(repeating: "w", count: 20)]))
        try playground.run(
            """
            const users = Object.fromEntries(regions.list().slice(0, 12).map(r => [r, 2]))
            regions.users({ name: "day", users, uri: "mongodb://shard-01-a/?replicaSet=shard-01" })
            wait("5s")
            """)
        playground.expectUsable(playground.scene(RegionsScene.self))
    }

    @Test func aBusyClientAlwaysHasAResponseTime() throws {
        var playground = Playground()
        try playground.run("traffic.service('app', { time: '5ms' }); traffic.balancer('lb', { to: 'app' })")
        try playground.run("traffic.global('dns', { to: ['lb'] }); traffic.start('users', { to: 'dns', rate: 20 })")
        try playground.run("wait('2s')")
        for _ in 0..<12 {
            try playground.run("wait('1s')")
            #expect(playground.scene(RegionsScene.self).level?.value ?? 0 > 0)
        }
    }

    @Test(arguments: [0, 1, 50]) func aSandboxInOneRegionHasNoSubjects(shards: Int) {
        let playground = Playground(SandboxConfiguration(shards: shards))
        #expect(RegionsScene.subjects(in: playground.sandbox) == [])
        playground.expectUsable(playground.scene(RegionsScene.self))
    }
}
