import BSON
import CloudPlatform
import LabSandbox
import LabViews
import ShardCluster
import SimKernel
import TestSupport
import Testing

@testable import Scenes

@Suite struct ReplicasTests {
    private static let cut = "faults.partition(['shard-01-a'], ['shard-01-b', 'shard-01-c'], '30s')"

    /// A replica set with a client that has been inserting for ten seconds.
    private func shop(w: String = "1", seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run(
            """
            regions.probe({ name: 'app', from: 'eu-west-2', collection: 'shop.orders', inserts: 5, duration: '2m',
              writeConcern: { w: \(w) } })
            wait('10s')
            """)
        return playground
    }

    private func database(_ options: String, seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run("databases.create({ name: 'pay', replicas: 2, \(options) })")
        try playground.run("databases.load('pay', { reads: 100, writes: 200 }); wait('30s')")
        return playground
    }

    private func view(_ playground: Playground, parts: [String] = []) throws -> ReplicaView {
        try #require(playground.scene(ReplicasScene.self, parts: parts).view)
    }

    private func texts(_ scene: ReplicasScene) -> [String] { RenderedScene(scene).texts.map(\.text) }

    @Test func aMenuChangesAVoteAndAPriority() throws {
        var playground = Playground()
        try playground.run(
            "db = connect('shard-01'); conf = rs.conf(); conf.members[2].priority = 0; rs.reconfig(conf); wait('3s')")
        let steps: [(title: String, remark: String?, voters: Int)] = [
            ("Give it priority 1", nil, 3), ("Take its vote away", "no vote", 2), ("Give it a vote", nil, 3),
        ]
        for (title, remark, voters) in steps {
            let before = try view(playground, parts: ["votes"])
            let command = try #require(before.commands(for: before.group.members[2]).first { $0.title == title })
            try playground.run(command.code + "; wait('3s')")
            let after = try view(playground, parts: ["votes"])
            #expect(after.remarks(on: after.group.members[2]).first?.text == remark)
            let drawn = texts(playground.scene(ReplicasScene.self, parts: ["votes"]))
            #expect(drawn.contains("Voters that are up: \(voters) of \(voters)."))
            playground.expectUsable(playground.scene(ReplicasScene.self, parts: ["votes"]))
        }
    }

    /// The events of some seconds. Also checks the layout of each frame.
    private func events(in playground: inout Playground, seconds: Int) throws -> [String] {
        var previous = playground.scene(ReplicasScene.self)
        return try (0..<seconds).flatMap { _ in
            try playground.run("wait('1s')")
            let scene = playground.scene(ReplicasScene.self)
            #expect(layoutProblems(of: scene) == [])
            defer { previous = scene }
            return scene.events(since: previous).map(\.sentence)
        }
    }

    @Test(arguments: [("local", "Dirty read"), ("majority", "Correct read")])
    func eachMemberShowsItsValue(level: String, card: String) throws {
        var playground = Playground()
        try playground.run(
            """
            db.prices.insertOne({ _id: 'tea', price: 4 })
            regions.probe({ name: 'till', from: 'eu-west-2', collection: 'shop.prices', reads: 4, duration: '1m',
              readConcern: { level: '\(level)' } })
            wait('2s'); \(Self.cut)
            db.prices.updateOne({ _id: 'tea' }, { $set: { price: 1 } }, { writeConcern: { w: 1 } }); wait('2s')
            """)
        let scene = playground.scene(ReplicasScene.self, parts: ["shop.prices/tea"])
        #expect(scene.view?.values?.values == [["1", "4"], ["4", "4"], ["4", "4"]])
        #expect(texts(scene).contains(card))
        playground.expectUsable(scene)
    }

    @Test func aBalanceIsWrongOnceNoWorkIsPending() throws {
        var playground = Playground()
        let parts = ["shop.accounts", "shop.expected", "shop.inbox"]
        try playground.run(
            """
            db.accounts.insertMany([{ _id: 1, balance: 70 }, { _id: 2, balance: 50 }])
            db.expected.insertMany([{ _id: 2, balance: 50 }, { _id: 1, balance: 100 }]); db.inbox.insertOne({})
            """)
        #expect(try view(playground, parts: parts).documents?.errorInk == .warning)
        try playground.run("db.inbox.deleteMany({})")
        let scene = playground.scene(ReplicasScene.self, parts: parts)
        #expect(Set(texts(scene)).isSuperset(of: ["\u{2212}30", "1 of 2 wrong"]))
        playground.expectUsable(scene)
    }

    @Test(arguments: [("2", "Writes go on"), ("3", "Writes block")])
    func aPartitionBlocksWritesThatNeedBothSides(w: String, card: String) throws {
        var playground = try shop(w: w)
        try playground.run("\(Self.cut); wait('20s')")
        #expect(texts(playground.scene(ReplicasScene.self)).contains(card))
    }

    @Test(arguments: [("1", true), ("'majority'", false)])
    func writesThatOnlyAMinorityHasAcknowledgedAreMarked(w: String, isMarked: Bool) throws {
        var playground = try shop(w: w)
        try playground.run("\(Self.cut); wait('5s')")
        let scene = playground.scene(ReplicasScene.self)
        #expect(texts(scene).contains("\u{2713} acknowledged without a majority") == isMarked)
        var options = RenderOptions()
        options.goals = [SceneGoal(figure: "9", label: "Lost", limitText: "0", limit: 0, isMet: false, measure: "lost")]
        let redCells = { (options: RenderOptions) in
            RenderedScene(scene, options: options).markup.source.contains(/log-[^>]*class="tinted k-bad"/)
        }
        #expect(redCells(options) == isMarked)
        #expect(!redCells(RenderOptions()))
    }

    @Test(arguments: [(1, "Each stored once"), (2, "40 is stored twice"), (0, "40 is missing")])
    func aSequenceIsDrawnAroundItsFlaw(copies: Int, card: String) throws {
        var playground = Playground()
        try playground.run(
            """
            for (let val = 1; val <= 99; val++) {
              for (let i = 0; i < (val == 40 ? \(copies) : 1); i++) db.inserts.insertOne({ val })
            }
            """)
        let scene = playground.scene(ReplicasScene.self, parts: ["shop.inserts", "sequence"])
        #expect(texts(scene).contains(card))
        #expect(texts(scene).count { $0 == (copies == 1 ? "99" : "40") } == max(copies, 1))
        #expect(scene.captionIsFailure == (copies != 1))
        playground.expectUsable(scene)
    }

    @Test func aMemberThatIsCutOffIsNotDrawnAsDown() throws {
        var playground = try shop()
        try playground.run("\(Self.cut); wait('6s')")
        let scene = playground.scene(ReplicasScene.self)
        try expectGolden(scene, "replicas-cut-off")
        playground.expectUsable(scene)
        #expect(texts(scene).contains("cut off") && !texts(scene).contains("down"))
        #expect(try view(playground).group.links.map(\.state) == [.cut, .cut, .open])
        try playground.run("faults.kill('shard-01-a')")
        let killed = texts(playground.scene(ReplicasScene.self))
        #expect(killed.contains("down") && !killed.contains("cut off"))
    }

    @Test func aMemberThatOnlyHearsTheOthersIsCutOffAndServesOldData() throws {
        var playground = Playground()
        try playground.run(
            """
            regions.probe({ name: 'pages', from: 'eu-west-2', collection: 'shop.prices', reads: 5, writes: 1, keys: 1,
              readPreference: 'secondary' })
            faults.oneWayPartition('shard-01-c', ['shard-01-a', 'shard-01-b'])
            wait('30s')
            """)
        let view = try view(playground)
        #expect(view.group.members.map(\.condition) == [.normal, .normal, .cutOff])
        #expect(view.clients.map(\.status) == [.stale] && view.clients[0].targets == [1, 2])
        #expect(Int64(view.clients[0].staleReads) == (try playground.run("regions.figures('pages').staleReads").int64))
    }

    @Test func onlyTheMemberThatLagsIsLabelled() throws {
        var playground = Playground(SandboxConfiguration(shards: 1, replicas: 5))
        try playground.run(
            """
            regions.probe({ name: 'pages', from: 'eu-west-2', collection: 'shop.prices', reads: 1, writes: 0.2, keys: 1,
              readPreference: 'secondary', readConcern: { level: 'majority' } })
            faults.oneWayPartition('shard-01-c', ['shard-01-a', 'shard-01-b', 'shard-01-d', 'shard-01-e'])
            wait('30s')
            """)
        for _ in 0..<6 {
            try playground.run("wait('1s')")
            let view = try view(playground)
            #expect(view.group.members.filter { view.lagText(of: $0) != nil }.map(\.name) == ["shard-01-c"])
        }
        let scene = playground.scene(ReplicasScene.self)
        #expect(texts(scene).count { $0.hasSuffix(" s behind") } == 1)
        #expect(Set(texts(scene)).isSuperset(of: ["cut off", "read: majority"]) && layoutProblems(of: scene) == [])
    }

    @Test func afterAFailoverAllLogsHaveTheSameOldCells() throws {
        var playground = try shop(w: "'majority'")
        try playground.run("faults.kill('shard-01-a'); wait('1m')")
        let source = RenderedScene(playground.scene(ReplicasScene.self, parts: ["terms"])).markup.source
        let cells: [Int] = ["a", "b", "c"].map { source.ranges(of: "log-shard-01-\($0)-1-").count }
        #expect(cells[0] > 0 && Set(cells).count == 1)
    }

    @Test func ordersThatSucceedAfterAFailoverAreNotRed() throws {
        var playground = try shop(w: "'majority'")
        try playground.run("faults.kill('shard-01-a')")
        let before: Int = try view(playground).clients[0].answered
        for _ in 0..<80 where try view(playground).clients[0].answered < before + 5 { try playground.run("sleep(250)") }
        let client = try view(playground).clients[0]
        #expect(client.failed > 0 && client.status == .served)
    }

    @Test func aLossDuringTheSetupIsNotShown() throws {
        var playground = try shop()
        try playground.run("\(Self.cut); wait('40s')")
        var focus = Focus.everything
        focus.start = playground.sandbox.now
        #expect(try view(playground).loss != nil && ReplicasScene(playground.sandbox, focus: focus).view?.loss == nil)
    }

    @Test func theLastReaderAndWriterStayUntilTheNextStep() throws {
        var playground = Playground()
        try playground.run(
            """
            for (const [name, kind] of [['old', 'reads'], ['reader', 'reads'], ['writer', 'writes']]) {
              regions.probe({ name, from: 'eu-west-2', collection: 'shop.prices', [kind]: 2, keys: 1, duration: '2s' })
              wait('3s')
            }
            """)
        #expect(try view(playground).clients.map(\.name) == ["reader", "writer"])
        var focus = Focus.everything
        focus.since = playground.sandbox.now.inSeconds
        #expect(ReplicasScene(playground.sandbox, focus: focus).view?.clients == [])
    }

    @Test func oneWriteIsSingular() throws {
        var playground = Playground()
        try playground.run("db.orders.insertOne({}); \(Self.cut); db.orders.insertOne({}, { writeConcern: { w: 1 } })")
        #expect(RenderedScene(playground.scene(ReplicasScene.self)).markup.source.contains("has it."))
        try playground.run("wait('40s')")
        #expect(RenderedScene(playground.scene(ReplicasScene.self)).markup.source.contains("It was acknowledged"))
    }

    @Test func writesAtRiskAreTheOnesThatGetLost() throws {
        var playground = try shop()
        try playground.run("\(Self.cut); wait('20s')")
        let atRisk = try #require(try view(playground).memberAtRisk?.log?.atRisk)
        try expectGolden(playground.scene(ReplicasScene.self), "replicas-two-logs")
        let events = try events(in: &playground, seconds: 20)
        #expect(events.contains { $0.hasPrefix("shard-01-a rejoins and rolls back \(atRisk) acknowledged writes") })
        #expect(Int64(atRisk) == (try playground.run("regions.figures('app').lostWrites").int64))
        let headline = Headline("\(atRisk)", "Acknowledged writes lost", isFailure: true, measure: "lost")
        #expect(playground.scene(ReplicasScene.self).headlines.first == headline)
    }

    @Test func majorityWritesAreNeitherAtRiskNorLost() throws {
        var playground = try shop(w: "'majority'")
        try playground.run("\(Self.cut); wait('8s')")
        let log = try #require(try view(playground).group.members[0].log)
        #expect(log.length - log.settled > 30 && log.atRisk == 0)
        #expect(try events(in: &playground, seconds: 32).contains { $0.hasSuffix("None had been acknowledged.") })
        #expect(try view(playground).lostWrites == 0)
    }

    @Test func anElectionFollowsTheTimeout() throws {
        var playground = try shop()
        try playground.run("faults.kill('shard-01-a'); wait('5s')")
        let left = try view(playground).group.members.map(\.timeLeft)
        #expect(left[0] == nil && left[1...].allSatisfy { (0.2...0.7).contains($0 ?? 0) })
        let events = try events(in: &playground, seconds: 10)
        #expect(
            events.count { $0.hasSuffix("saw no primary for 10 s, called an election and won 2 of 3 votes.") } == 1)
    }

    @Test(arguments: UInt64(1)...sampled(2, full: 6)) func figuresOfASetEqualTheShells(seed: UInt64) throws {
        var playground = try shop(w: seed.isMultiple(of: 2) ? "1" : "'majority'", seed: seed)
        var generator = Generator(seed: seed)
        for _ in 0..<5 {
            var names = ["'shard-01-a'", "'shard-01-b'", "'shard-01-c'"]
            let one = names.remove(at: Int(generator.below(3)))
            let others = "[\(names.joined(separator: ", "))]"
            let faults = ["kill(\(one))", "partition([\(one)], \(others))", "oneWayPartition([\(one)], \(others))"]
            try playground.run("faults.clear(); faults.\(faults[Int(generator.below(3))])")
            try playground.run("wait('\(1 + generator.below(20))s')")
            let view = try view(playground)
            playground.expectUsable(playground.scene(ReplicasScene.self))
            var shell = playground
            let states = try shell.run("cluster.members('shard-01').map(m => m.stateStr)").array?.map(\.string) ?? []
            #expect(view.group.members.map { $0.role == .primary } == states.map { $0 == "PRIMARY" })
            #expect(view.group.members.map { $0.state == .down } == states.map { $0 == "(not reachable/healthy)" })
            let figures = try shell.run("regions.figures('app')").document
            #expect(Int64(view.failed) == figures?["failed"]?.int64)
            #expect(Int64(view.clients[0].answered) == figures?["answered"]?.int64)
            let elected = try shell.run("cluster.events().filter(e => e.event == 'election won').at(-1)?.term ?? 1")
            if let primary = view.primary { #expect(Int64(primary.term) == elected.int64) }
        }
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>) func figuresOfADatabaseEqualTheShells(seed: UInt64) throws {
        let engine = seed.isMultiple(of: 2) ? "engine: 'redis', downAfter: '5s'" : "engine: 'postgres'"
        var playground = try database(engine + ", delay: '25ms'", seed: seed)
        var generator = Generator(seed: seed)
        let fault = seed > 2 ? "databases.cutOff('pay', 'pay-1')" : "databases.kill('pay', 'pay-1', '50s')"
        try playground.run(fault)
        for _ in 0..<6 {
            let status = try #require(
                try playground.run("wait('\(5 + generator.below(15))s'); databases.status('pay')").document)
            let view = try view(playground)
            playground.expectUsable(playground.scene(ReplicasScene.self))
            #expect(Int64(view.lostWrites) == status["lost"]?.int64)
            #expect(Int64(view.group.term) == status["timeline"]?.int64)
            #expect(
                view.clients.map { Int64($0.failed) } == [status["failedWrites"]?.int64, status["failedReads"]?.int64])
            for (member, row) in zip(view.group.members, status["members"]?.array?.compactMap(\.document) ?? []) {
                #expect(view.role(of: member) == row["role"]?.string)
                #expect(abs((member.cpu ?? 0) - (row["cpu"]?.double ?? 0)) < 0.001)
                if member.log != nil { #expect(abs(member.lag - (row["lagSeconds"]?.double ?? 0)) < 0.001) }
            }
        }
    }

    @Test func aRedisPrimaryThatIsCutOffLosesItsWrites() throws {
        var playground = try database("engine: 'redis', downAfter: '5s'")
        try playground.run("databases.cutOff('pay', 'pay-1', { clients: 0.5 })")
        let events = try events(in: &playground, seconds: 12)
        #expect(events.contains("The Sentinels promote pay-2 to primary."))
        #expect(events.contains { $0.hasPrefix("Only pay-1 had ") })
        let scene = playground.scene(ReplicasScene.self)
        #expect(scene.caption == "pay-1 and pay-2 each act as the primary.")
        try expectGolden(scene, "replicas-redis")
    }

    @Test func aSplitBrainHasOneFigureOfLostWrites() throws {
        var playground = try database("engine: 'redis', downAfter: '5s'")
        try playground.run("databases.cutOff('pay', 'pay-1', { clients: 0.5 }); wait('20s')")
        let during = playground.scene(ReplicasScene.self)
        let doomed = Int(try #require(during.level(of: "lost")).value)
        #expect(try doomed > view(playground).lostWrites)
        #expect(texts(during).contains("\(countedWrites(doomed)) lost"))
        let lost = try playground.run("databases.heal('pay', 'pay-1'); wait('5s'); databases.status('pay').lost").int64
        #expect(texts(playground.scene(ReplicasScene.self)).contains("\(countedWrites(Int(lost ?? 0))) lost"))
    }

    @Test(arguments: [
        ("engine: 'postgres', synchronous: 'ANY 2 (*)'", "databases.kill('pay', 'pay-3')", "Writes hang"),
        ("engine: 'redis', minimumReplicas: 2", "databases.kill('pay', 'pay-3')", "Writes refused"),
        (
            "engine: 'redis', sentinels: 2", "databases.sentinels('pay', 1); databases.kill('pay', 'pay-1')",
            "No failover"
        ),
    ])
    func theCardNamesWhyADatabaseTakesNoWrites(options: String, fault: String, title: String) throws {
        var playground = try database(options)
        #expect(!texts(playground.scene(ReplicasScene.self)).contains(title))
        try playground.run(fault + "; wait('15s')")
        #expect(texts(playground.scene(ReplicasScene.self)).contains(title))
        playground.expectUsable(playground.scene(ReplicasScene.self))
    }

    @Test func anAlertOnTheCPUIsPendingAndThenFires() throws {
        var playground = try database("engine: 'postgres'")
        try playground.run("alerts.add({ name: 'busy', metric: 'database_cpu', over: 1, for: '40s' }); wait('20s')")
        let pending = playground.scene(ReplicasScene.self, parts: ["cpu"])
        #expect(pending.level?.alertBound == 1)
        #expect(pending.level?.bandName == "pending")
        try playground.run("wait('40s')")
        let events = playground.scene(ReplicasScene.self, parts: ["cpu"]).events(since: pending)
        #expect(events.map(\.name).contains("alert fires"))
    }

    @Test func aPriorityIsShownUnlessItIsTheDefault() throws {
        var playground = Playground()
        try playground.run("db = connect('shard-01'); const conf = rs.conf(); conf.members[1].priority = 10")
        try playground.run("rs.reconfig(conf); wait('30s')")
        let scene = playground.scene(ReplicasScene.self)
        playground.expectUsable(scene)
        #expect(texts(scene).filter { $0.hasPrefix("priority") } == ["priority 10"])
    }

    @Test func aMemberWithAShortHostNameKeepsItsLetter() throws {
        var playground = Playground()
        try playground.run("db = connect('shard-01'); rs.add('shard-01-d'); wait('5s')")
        #expect(try view(playground).letter(3) == "d")
    }

    @Test func aDatabaseThatIsOnlyReadShowsItsHealthChecks() throws {
        var playground = Playground()
        try playground.run(
            "databases.create({ name: 'pay', engine: 'postgres', replicas: 1, reads: 'primary', failOver: 'manual' })")
        try playground.run("databases.load('pay', { reads: 100, writes: 0 }); wait('30s')")
        for (seconds, state) in [(3, "still in use"), (10, "taken out")] {
            var copy = playground
            try copy.run("databases.kill('pay', 'pay-1'); wait('\(seconds)s')")
            let scene = copy.scene(ReplicasScene.self)
            copy.expectUsable(scene)
            #expect(texts(scene).contains(state) && texts(scene).contains("passing"))
        }
    }

    @Test func aChangeOfTierShowsCachesAndItsGoal() throws {
        var playground = Playground(SandboxConfiguration(shards: 1, tier: "M20"))
        try playground.run("load.start({ namespace: 'shop.events', batch: 10000, documentBytes: 1024 }); wait('4m')")
        let start = playground.scene(ReplicasScene.self)
        try playground.run("cluster.changeTier('M30'); wait('3m')")
        try expectGolden(playground.scene(ReplicasScene.self), "replicas-tiers")
        try playground.run("wait('10m')")
        var options = RenderOptions()
        options.target = playground.scene(ReplicasScene.self)
        #expect(RenderedScene(start, options: options).texts.count { $0.text == "goal: M30" } == 3)
        let cache = try #require(try playground.run("cluster.tiers().find(t => t.name == 'M30').totalCacheGB").double)
        #expect(try view(playground).hardware?.machines.map(\.cacheGB) == [cache, cache, cache])
    }

    @Test func aDivergedLogStaysInViewWhileTheOthersGrow() {
        let log = { ReplicaLog(termSpans: [], length: $0, shared: 500, settled: 500) }
        let window = LogWindow([log(550), log(90_000)], branch: 500..<550, writesPerSecond: 5)
        #expect(window.cellSize == 10 && window.positions == 470..<580)
    }

    @Test(arguments: [1, 2, 4, 5, 7]) func setsOfEverySizeFit(members: Int) throws {
        var playground = Playground(SandboxConfiguration(shards: 1, replicas: members))
        for name in ["a", "b", "<\"&" + String(repeating: "W", count: 60), "d"] {
            try playground.run(
                "regions.probe({ name: '\(name)', from: 'eu-west-2', collection: 'a.b', reads: 1, readPreference: 'nearest' })"
            )
        }
        try playground.run("faults.isolate('shard-01-a'); wait('7s')")
        playground.expectUsable(playground.scene(ReplicasScene.self))
    }

    @Test func aLargeSetShowsTheMemberThatIsDown() throws {
        var playground = Playground()
        try playground.run(
            """
            db = connect('shard-01')
            for (let i = 0; i < 12; i++) { rs.add({ host: `extra-${i}.shardlab.test:27018`, votes: 0, priority: 0 }); wait('5s') }
            faults.kill('extra-11')
            """)
        let scene = playground.scene(ReplicasScene.self)
        playground.expectUsable(scene)
        #expect(texts(scene).contains("down") && texts(scene).contains("+8 members"))
    }

    @Test func ofManySetsTheOneWithAFaultIsShown() throws {
        var playground = Playground(SandboxConfiguration(shards: 50))
        try playground.run("faults.kill('shard-37-b'); faults.kill('shard-44-a')")
        let scene = playground.scene(ReplicasScene.self)
        playground.expectUsable(scene)
        #expect(scene.view?.group.name == "shard-37" && texts(scene).contains("+49 sets, 1 faulty"))
        #expect(try view(playground, parts: ["shard-02"]).group.name == "shard-02")
    }

    @Test func anEmptySandboxAndLongNamesFit() throws {
        var playground = Playground(SandboxConfiguration(shards: 0))
        #expect(ReplicasScene.subjects(in: playground.sandbox) == [])
        playground.expectUsable(playground.scene(ReplicasScene.self))
        try playground.run("databases.create({ name: 'w'.repeat(40), engine: 'redis', replicas: 3, sentinels: 9 })")
        playground.expectUsable(playground.scene(ReplicasScene.self))
    }
}
