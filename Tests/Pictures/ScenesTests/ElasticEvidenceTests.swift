import ElasticModel
import LabViews
import Testing

@testable import Scenes

/// The scenes of the elastic store draw what a step grades.
@Suite struct ElasticEvidenceTests {
    /// Four nodes with 10 GB each, which can answer 7,600 requests a second.
    private func store(rate: Int) throws -> Playground {
        var playground = Playground()
        try playground.run(
            """
            rebalancer.configure({ strategy: 'LOAD_BASED', threshold: 0.05, partitions: 120 })
            for (let i = 1; i <= 4; i++) nodes.add('n' + i)
            rebalancer.insert({ keys: 20000, bytes: 2000000 })
            elastic.start({ load: { shape: 'steady', rate: \(rate) }, rebalance: false })
            """)
        return playground
    }

    @Test(arguments: [
        (9_000, "wait('1m')", "too few nodes"),
        (2_000, "nodes.kill('n2'); wait('1m'); nodes.restart('n2')", "n2 is down"),
        (9_000, "nodes.add('n5'); nodes.add('n6')", "some nodes lack their share of the data"),
        (6_800, "nodes.add('n5'); rebalancer.run()", "is overloaded while data moves"),
    ])
    func anIncidentKeepsItsCause(rate: Int, code: String, cause: String) throws {
        var playground = try store(rate: rate)
        try playground.run("\(code); wait('3m')")
        let scene = playground.scene(ScalersScene.self, parts: ["nodes", "usable", "moves", "cpu"])
        #expect(scene.lanes[0].worstIncident?.cause.hasSuffix(cause) == true)
        #expect(scene.caption.hasSuffix("\(cause)."))
        #expect(scene.captionIsFailure)
        playground.expectUsable(scene)
    }

    @Test func aScalerThatFailsIsAFailureBeforeRequestsAreLate() throws {
        var playground = try store(rate: 1_000)
        try playground.run(
            "scaler.create('store', { target: 'nodes', policy: 'MANUAL', count: 5, startTimeout: '10s' }); wait('3m')")
        let scene = playground.scene(ScalersScene.self, parts: ["nodes", "usable"])
        #expect(scene.caption.hasPrefix("store has failed to scale"))
        #expect(scene.captionIsFailure)
    }

    @Test(arguments: [(0.999_998_6, "100 %"), (0.999_6, "99.9 %"), (0.998_6, "99.8 %")])
    func aShareIsRoundedLikeTheReport(share: Double, text: String) {
        #expect(ScalersScene.percent(share) == text)
    }

    @Test func everyBurstOfARebalanceIsDrawn() throws {
        var playground = try store(rate: 6_800)
        try playground.run(
            """
            nodes.add('n5'); wait('21s')
            for (let i = 0; i < 4; i++) { rebalancer.run(); wait('5s'); rebalancer.stop(); wait('60s') }
            """)
        let scene = playground.scene(ScalersScene.self, parts: ["nodes", "usable", "moves"])
        let bursts = scene.lanes[0].state.samples.split { $0.nodes.moving == 0 }
        #expect(bursts.count == 4)
        for burst in bursts { #expect(burst.contains { $0.usableCapacity < 6_800 }) }
    }

    @Test func aLongerQueueIsTaller() throws {
        let tops = try [7_620, 9_000].map { rate in
            var playground = try store(rate: rate)
            try playground.run("wait('1m')")
            let scene = playground.scene(ScalersScene.self, parts: ["nodes", "usable"])
            let shapes = LaneShapes(scene.lanes[0], DemandChart(scene, target: nil, minTop: 0, layout: .wide))
            return try #require(shapes.queue.map(\.y).min())
        }
        #expect(tops[0] - tops[1] > 20)
    }

    @Test(arguments: [(1, "n1"), (9, nil)] as [(Int, String?)])
    func aDrainIsJudgedAtItsDeadline(minutes: Int, overdue: String?) throws {
        var playground = try store(rate: 1_000)
        try playground.run("rebalancer.configure({ bandwidth: 50 }); nodes.remove('n1'); wait('10m')")
        let scene = playground.scene(ScalersScene.self, parts: ["nodes", "drain", "deadline/\(minutes)"])
        #expect(scene.overdue?.node == overdue)
        playground.expectUsable(scene)
    }

    @Test(arguments: [("n1", ["seed", "silent seed", "has joined"]), ("n4", ["silent seed", "silent seed"])])
    func theTimelineMarksTheSeeds(seed: String, roles: [String]) throws {
        var playground = try store(rate: 0)
        try playground.run(
            "nodes.pause('n3', '45s'); nodes.pause('n4', '45s'); nodes.add('n5', { seeds: ['n3', '\(seed)'] }); wait('20s')"
        )
        let scene = playground.scene(RingScene.self, parts: ["timeline", "n1+n2", "n3+n4"])
        let texts = RenderedScene(scene).texts.map(\.text)
        #expect(texts.filter(["seed", "silent seed", "has joined"].contains) == roles)
        #expect(texts.contains("cannot join: no seed answers") == (seed == "n4"))
        #expect(scene.captionIsFailure == (seed == "n4"))
        playground.expectUsable(scene)
    }

    @Test(arguments: [
        ("nodes.pause('n2', '20s')", true), ("nodes.pause('n2', '20s'); nodes.pause('n3', '20s')", false),
    ])
    func onlyALonePauseIsAFailure(code: String, isFailure: Bool) throws {
        var playground = try store(rate: 0)
        try playground.run("wait('10s'); \(code); wait('1m')")
        let scene = playground.scene(RingScene.self, parts: ["timeline", "alone", "storage:n3+n4", "span/120"])
        #expect(scene.captionIsFailure == isFailure)
        playground.expectUsable(scene)
    }

    @Test(arguments: SceneLayout.allCases)
    func theBarOfMovedKeysHasItsWholeLabel(layout: SceneLayout) throws {
        let scene = try store(rate: 0).scene(RingScene.self, parts: ["data", "moved"])
        #expect(RenderedScene(scene, options: RenderOptions(layout: layout)).texts.map(\.text).contains("Keys moved"))
    }

    @Test(arguments: [[0.0, 10], [9, 10], [2, 18], [9, 20]], SceneLayout.allCases)
    func theLabelsOfCloseHandlesStayApart(minutes: [Double], layout: SceneLayout) throws {
        var playground = try store(rate: 1_000)
        try playground.run("nodes.remove('n1'); wait('20m')")
        var options = RenderOptions(layout: layout)
        options.isInteractive = true
        options.handles = [("Pause", 0.0...9, minutes[0]), ("Resume", 10.0...20, minutes[1])].map {
            label, range, value in
            let slider = SceneHandle.Slider(
                name: label, label: label, unit: "min", range: range, value: value, text: "\(Int(value))",
                secondsPerUnit: 60)
            return SceneHandle(.moment, slider)
        }
        let scene = playground.scene(ScalersScene.self, parts: ["nodes", "usable", "moves", "drain", "span/20"])
        let rendered = RenderedScene(scene, options: options)
        #expect(rendered.texts.count { $0.text.hasSuffix(" min") && $0.text.contains(": ") } == 2)
        #expect(rendered.layoutProblems == [])
    }

    @Test func aNewNodeHasNoHeartbeatsBeforeItJoins() throws {
        var playground = try store(rate: 0)
        try playground.run("wait('1m')")
        var earlier = playground
        try earlier.run("nodes.add('n5'); wait('1m')")
        try playground.run("wait('50s'); nodes.add('n5'); wait('10s')")
        // Each heartbeat is a line of its own in a path.
        let lines = [earlier, playground].map {
            RenderedScene($0.scene(RingScene.self, parts: ["timeline"])).markup.source.count { $0 == "M" }
        }
        #expect(lines[0] - lines[1] == 10)
    }

    @Test func theLabelOfACrashEndsBeforeItsGoal() throws {
        var playground = try store(rate: 0)
        try playground.run("wait('10s'); nodes.kill('n2'); wait('125s')")
        var options = RenderOptions(layout: .narrow)
        options.goals = [
            SceneGoal(
                figure: "125 s", label: "Down", limitText: "at most 88 s", limit: 88, isMet: false, measure: "downtime")
        ]
        let scene = playground.scene(RingScene.self, parts: ["timeline", "span/250"])
        #expect(RenderedScene(scene, options: options).texts.map(\.text).contains("still down"))
    }

    @Test func eightNodesHaveEightColours() {
        #expect(Set((1...8).map { Ink.storeNode($0).className }).count == 8)
    }
}
