import BSON
import CloudPlatform
import ElasticModel
import LabSandbox
import LabViews
import SimKernel
import TestSupport
import Testing

@testable import Scenes

@Suite struct RingSceneTests {
    private func store(nodes: Int = 4, points: Int = 8, keys: Int = 0, seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run("for (let i = 1; i <= \(nodes); i++) nodes.add('n' + i)")
        try playground.run("rebalancer.configure({ virtualNodes: \(points), partitions: 2400 })")
        if keys > 0 { try playground.run("rebalancer.insert({ keys: \(keys), bytes: 100000 })") }
        return playground
    }

    /// The sentences of a playback with one snapshot a second.
    private func events(_ playground: inout Playground, seconds: Int, _ aspect: String) throws -> [SceneEvent] {
        var before = playground.scene(RingScene.self, parts: [aspect])
        return try (0..<seconds).flatMap { _ in
            try playground.run("wait('1s')")
            let scene = playground.scene(RingScene.self, parts: [aspect])
            defer { before = scene }
            return scene.events(since: before)
        }
    }

    @Test func aRebalanceOfAnEarlierStepHasNoHeadline() throws {
        var playground = try store(keys: 2_000)
        try playground.run("nodes.add('east'); rebalancer.run(); wait('1m')")
        var focus = Focus.everything
        focus.start = playground.sandbox.now
        #expect(playground.scene(RingScene.self).headlines.map(\.label).contains("Keys moved"))
        #expect(RingScene(playground.sandbox, focus: focus).headlines.map(\.label) == ["Imbalance"])
    }

    @Test(arguments: [1, 40]) func theArcsOfARemovedNodeStayVisible(points: Int) throws {
        var playground = try store(points: points, keys: 2_000)
        let owned = try #require(playground.scene(RingScene.self).ring).arcs.filter { $0.node == 2 }
        try playground.run("nodes.remove('n2'); wait('5m')")
        let scene = playground.scene(RingScene.self, parts: ["removals"])
        let former = try #require(scene.ring).formerArcs
        let lengths = [owned, former].map { $0.reduce(0.0) { $0 + $1.to - $1.from } }
        #expect(Set(former.map(\.node)) == [2])
        #expect(abs(lengths[0] - lengths[1]) < 0.04)
        #expect(RenderedScene(scene).texts.contains { $0.text == "it owned the inner arcs" })
        playground.expectUsable(scene)
    }

    @Test func drawsTheRingAPlanHeartbeatsAndGossip() throws {
        var playground = try store()
        try playground.run("rebalancer.locate('ada')")
        try expectGolden(playground.scene(RingScene.self), "ring-points")
        try playground.run(
            "rebalancer.insert({ keys: 20000 }); rebalancer.insert({ keys: 2000, partitionKey: 'acme' })")
        try playground.run("nodes.add('east'); rebalancer.plan()")
        try expectGolden(playground.scene(RingScene.self), "ring-plan")
        try playground.run("nodes.kill('n1'); wait('25s'); nodes.pause('n3'); wait('15s')")
        try expectGolden(playground.scene(RingScene.self, parts: ["heartbeats"]), "ring-heartbeats")
        try playground.run("nodes.add('guest', { seeds: ['n1', 'n2'] }); wait('1s')")
        try expectGolden(playground.scene(RingScene.self), "ring-gossip")
    }

    @Test(arguments: UInt64(1)...sampled(3, full: 12)) func figuresEqualTheShells(seed: UInt64) throws {
        var random = Generator(seed: seed)
        let (count, points) = (3 + Int(random.below(5)), 1 + Int(random.below(60)))
        var playground = try store(nodes: count, points: points, keys: 5_000, seed: seed)
        try playground.run("nodes.add('east'); rebalancer.run({ force: true }); wait('\(random.below(20))s')")
        if random.below(2) == 0 { try playground.run("nodes.kill('n2'); wait('\(random.below(60))s')") }
        let scene = playground.scene(RingScene.self)
        let listed = try #require(try playground.run("nodes.list()").array).compactMap(\.document)
        #expect(scene.store.members.map(\.name) == listed.compactMap { $0["node"]?.string })
        #expect(scene.store.members.map { Int64($0.partitions) } == listed.compactMap { $0["partitions"]?.int64 })
        #expect(try playground.run("nodes.health().active").int64 == Int64(scene.store.activeCount))
        let imbalance = try #require(try playground.run("rebalancer.status().imbalance").double)
        #expect(abs(scene.store.imbalance - imbalance) < 1e-3)
        let mean = try #require(
            try playground.run(
                "(l => l.reduce((s, n) => s + n.bytes, 0) / l.length)(nodes.list().filter(n => n.active))"
            ).double)
        for (member, document) in zip(scene.store.members, listed) {
            #expect(abs(member.size - 100 * (document["bytes"]?.double ?? -1) / mean) < 1e-6)
        }
        playground.expectUsable(scene)
    }

    @Test(arguments: ["ada", "bo", "cam", "dee", "eve"]) func aKeyLiesOnAnArcOfItsNode(key: String) throws {
        var playground = try store()
        let owner = try playground.run("rebalancer.locate('\(key)').node").string
        let scene = playground.scene(RingScene.self)
        let ring = try #require(scene.ring)
        let position = try #require(ring.lookup).mark.position
        let arc = try #require(ring.arcs.first { position <= $0.to } ?? ring.arcs.first)
        #expect(scene.name(of: arc.node) == owner)
        #expect(ring.points.count == 32)
    }

    @Test(arguments: [("ROUND_ROBIN", 0.8), ("CONSISTENT_HASHING", 0.2)])
    func aPlanIsStripedUntilTheStoreChanges(strategy: String, expected: Double) throws {
        var playground = try store(points: 500, keys: 20_000)
        try playground.run("nodes.add('east')")
        let share = try #require(try playground.run("rebalancer.plan({ strategy: '\(strategy)' }).share").double)
        let moves = try #require(playground.scene(RingScene.self).ring?.moves)
        #expect(abs(moves.share - share) < 1e-3)
        #expect(abs(moves.arcs.reduce(0) { $0 + $1.to - $1.from } - expected) < 0.08)
        try playground.run("nodes.add('west')")
        #expect(playground.scene(RingScene.self).ring?.moves == nil)
    }

    @Test func aNewPointTakesOverOneArc() throws {
        var playground = try store(nodes: 3, points: 1)
        playground.expectUsable(playground.scene(RingScene.self))
        try playground.run("rebalancer.insert({ keys: 20000, bytes: 100000 }); nodes.add('east')")
        try expectGolden(playground.scene(RingScene.self), "ring-one-point")
        try playground.run("rebalancer.plan({ strategy: 'CONSISTENT_HASHING' })")
        let scene = playground.scene(RingScene.self)
        #expect(scene.ring?.moves?.leaving.count == 1)
        #expect(RenderedScene(scene).texts.count { $0.text == "east" } == 2)
        playground.expectUsable(scene)
    }

    @Test(arguments: [(added: 1, moved: 48), (added: 4, moved: 28), (added: 20, moved: 48)])
    func tilesShowWherePartitionsCameFrom(added: Int, moved: Int) throws {
        var playground = try store()
        try playground.run("rebalancer.configure({ strategy: 'ROUND_ROBIN', partitions: 120 })")
        try playground.run("rebalancer.insert({ keys: 1000 })")
        #expect(playground.scene(RingScene.self, parts: ["partitions"]).caption.hasPrefix("Each tile"))
        try playground.run("for (let i = 1; i <= \(added); i++) nodes.add('new' + i); rebalancer.run(); wait('10s')")
        let scene = playground.scene(RingScene.self, parts: ["partitions"])
        let tiles = try #require(scene.ring).firstPartitions
        #expect(tiles.map(\.origin) == (0..<60).map { $0 % 4 + 1 })
        #expect(tiles.map(\.node) == (0..<60).map { $0 % (4 + added) + 1 })
        #expect(scene.caption.hasPrefix("\(moved) of these 60 partitions have moved"))
        playground.expectUsable(scene)
    }

    @Test func onlyTheDefaultStrategyLooksSelected() throws {
        var playground = try store(keys: 100)
        try playground.run("rebalancer.configure({ strategy: 'ROUND_ROBIN' }); nodes.add('east')")
        try playground.run("rebalancer.plan({ strategy: 'CONSISTENT_HASHING' })")
        let source: String = RenderedScene(playground.scene(RingScene.self)).markup.source
        let selected = source.split(separator: "<g ").filter { $0.contains("tinted k-accent") }
        #expect(selected.count == 1 && selected[0].contains(">default: round robin<"))
    }

    @Test(arguments: ["ROUND_ROBIN", "CONSISTENT_HASHING"]) func onlyTheRemovalCountsAsMoved(strategy: String) throws {
        var playground = try store()
        try playground.run("rebalancer.configure({ partitions: 240 }); rebalancer.insert({ keys: 2000 })")
        try playground.run("rebalancer.configure({ strategy: '\(strategy)', virtualNodes: 40 })")
        try playground.run("rebalancer.run({ force: true })")
        #expect(try events(&playground, seconds: 20, "removals") == [])
        #expect(playground.scene(RingScene.self, parts: ["removals"]).headlines.map(\.label) == ["Imbalance"])
        let share = try #require(
            try playground.run("nodes.remove('n2'); wait('1m'); rebalancer.status().last.share").double)
        let scene = playground.scene(RingScene.self, parts: ["removals"])
        let received = try #require(scene.ring).received.values.reduce(0, +)
        #expect(abs(received / 300 - share) < 1e-3)
        #expect(scene.caption.hasPrefix("n1, n3 and n4 have received"))
        #expect(RenderedScene(scene).parts.contains { $0.label == "The ring" } == (strategy != "ROUND_ROBIN"))
        playground.expectUsable(scene)
    }

    @Test func nodesShowHowTheirOutagesEnded() throws {
        var playground = try store()
        try playground.run("nodes.kill('n1'); nodes.pause('n2', '5s'); nodes.pause('n3'); wait('10s')")
        try playground.run("nodes.restart('n1'); nodes.restart('n3'); wait('20s')")
        var focus = Focus(["heartbeats"])
        let scene = RingScene(playground.sandbox, focus: focus)
        let shown = RenderedScene(scene).texts.map(\.text).joined(separator: "|")
        #expect(shown.contains("n1|was down 15 s|n2|paused, resumed|n3|paused, restarted|n4|active"))
        #expect(scene.caption == "n3 was only paused, but got restarted.")
        focus.start = playground.sandbox.now
        #expect(RingScene(playground.sandbox, focus: focus).caption.hasPrefix("Every node"))
    }

    @Test func readingLeavesTheHashAlone() throws {
        var playground = try store(keys: 100)
        let before = playground.sandbox.contentsHash()
        try playground.run("rebalancer.plan({ strategy: 'ROUND_ROBIN' }); rebalancer.locate(7)")
        #expect(playground.sandbox.contentsHash() == before)
    }

    /// The 0.4.0 edition of elastic/rebalancing allows 115 % in its first step, and expects these numbers to pass.
    @Test(arguments: [3, 4]) func allUsualLargeNumbersOfPointsAreEvenEnough(nodes: Int) throws {
        for points in [100, 128, 150, 200, 250, 256, 300, 400, 500, 512, 600, 750, 800, 1_000] {
            #expect(try store(nodes: nodes, points: points).scene(RingScene.self).largest <= 115, "\(points)")
        }
    }

    @Test func explainsSilence() throws {
        var playground = try store(nodes: 3)
        try playground.run("nodes.pause('n1', '10s'); nodes.kill('n2')")
        #expect(
            try events(&playground, seconds: 35, "heartbeats") == [
                SceneEvent("n1 is back before the timeout, so the monitor noticed nothing."),
                SceneEvent("n2 is marked as inactive after 30 s without a heartbeat.", isFailure: true),
            ])
    }

    @Test func explainsAFailedRebalance() throws {
        var playground = try store(keys: 100_000)
        try playground.run("nodes.add('east'); rebalancer.run(); wait('5s')")
        let before = playground.scene(RingScene.self)
        #expect(before.ring?.moves?.underWay.count == 1)
        try playground.run("nodes.kill('east')")
        let scene = playground.scene(RingScene.self)
        #expect(
            scene.events(since: before).first
                == SceneEvent("The rebalance has failed: east has died.", isFailure: true, name: "rebalance fails")
        )
        #expect(scene.headlines.first?.isFailure == true)
        #expect(RenderedScene(scene).texts.contains { $0.text == "cannot be read" })
    }

    @Test func explainsGossip() throws {
        var playground = try store(nodes: 6)
        try playground.run("nodes.kill('n2'); nodes.add('guest', { seeds: ['n2', 'n3'] })")
        let sentences = try events(&playground, seconds: 15, "gossip").map(\.sentence)
        #expect(sentences.first == "The seed n3 answers, and tells guest who else is in the store.")
        #expect(playground.scene(RingScene.self, parts: ["gossip"]).caption == "n2 has not heard of guest yet.")
    }

    @Test(arguments: [0, 1, 9, 10, 64], ["data", "heartbeats", "gossip"]) func staysReadable(count: Int, aspect: String)
        throws
    {
        var playground = Playground()
        let prefix = "<\\\"&" + String(repeating: "W", count: 50)
        try playground.run(
            "for (let i = 1; i <= \(count); i++) nodes.add('\(prefix)' + i, i == 9 ? { seeds: ['\(prefix)1'] } : {})")
        try playground.run(
            "rebalancer.configure({ virtualNodes: \(count == 9 ? 22 : 1_000), partitions: 4096 }); wait('1s')")
        playground.expectUsable(playground.scene(RingScene.self, parts: [aspect, "later"]))
        guard count > 1 else { return }
        try playground.run(
            "rebalancer.insert({ keys: 5000 }); rebalancer.insert({ keys: 9000, partitionKey: '\(prefix)' })")
        try playground.run("nodes.kill('\(prefix)\(count)'); wait('40s'); rebalancer.plan({ strategy: 'ROUND_ROBIN' })")
        let scene = playground.scene(RingScene.self, parts: [aspect])
        playground.expectUsable(scene)
        #expect(RenderedScene(scene).texts.contains { $0.text.hasPrefix("down") })
        #expect(!RenderedScene(scene).markup.source.contains("<\"&"))
    }
}
