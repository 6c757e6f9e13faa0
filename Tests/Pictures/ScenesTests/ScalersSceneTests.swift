import BSON
import CloudPlatform
import ElasticModel
import LabViews
import SimKernel
import TestSupport
import Testing

@testable import Scenes

@Suite struct ScalersSceneTests {
    private static let hpa = "policy: 'HPA', min: 3, max: 10, metrics: [{ name: 'cpu', averageUtilization: 70 }]"

    /// Three servers that can answer 20 requests a second each.
    private func app(rate: Int, seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run("traffic.service('api', { servers: 3, workers: 4, time: '200ms', startup: '20s' })")
        try playground.run("traffic.start('visits', { to: 'api', rate: \(rate), timeout: '3s' })")
        return playground
    }

    private func events(_ playground: inout Playground, seconds: Int) throws -> [SceneEvent] {
        var before = playground.scene(ScalersScene.self)
        return try (0..<seconds).flatMap { _ in
            try playground.run("wait('1s')")
            let scene = playground.scene(ScalersScene.self)
            defer { before = scene }
            return scene.events(since: before)
        }
    }

    @Test(arguments: [(true, "within budget"), (false, "over budget")])
    func aCostGoalJudgesTheUnusedCapacity(isMet: Bool, verdict: String) throws {
        var playground = try app(rate: 10)
        try playground.run("wait('1m')")
        var options = RenderOptions()
        options.goals = [SceneGoal(figure: "$3", label: "Cost", limitText: "", limit: 3, isMet: isMet, measure: "cost")]
        let rendered = RenderedScene(playground.scene(ScalersScene.self), options: options)
        #expect(rendered.texts.contains { $0.text == verdict })
        #expect(rendered.markup.source.contains("tinted k-warn") != isMet)
    }

    @Test(arguments: [("cpu", "mean CPU"), ("loads", "visits")])
    func drawsAnOptionForAService(part: String, text: String) throws {
        var playground = try app(rate: 30)
        try playground.run("scaler.create('hpa', { target: 'service/api', \(Self.hpa) }); wait('3m')")
        let scene = playground.scene(ScalersScene.self, parts: ["api", part])
        #expect(RenderedScene(scene).texts.contains { $0.text == text })
        // Three servers can answer 60 requests a second.
        #expect(abs(try #require(scene.lanes.first).state.current.nodes.meanCPU - 50) < 15)
        playground.expectUsable(scene)
    }

    @Test(arguments: [["p90"], ["p90", "cpu"]])
    func plotsALatencyWithItsGoal(parts: [String]) throws {
        var playground = try app(rate: 58)
        try playground.run("wait('3m')")
        let scene = playground.scene(ScalersScene.self, parts: ["api"] + parts)
        #expect(try scene.metric?.peak == playground.run("metrics.max('traffic_p90')").double)
        var options = RenderOptions()
        options.goals = [
            SceneGoal(figure: "1 s", label: "p90", limitText: "", limit: 300, isMet: false, measure: "p90")
        ]
        #expect(RenderedScene(scene, options: options).texts.contains { $0.text.hasSuffix("(overall goal: 300 ms)") })
        #expect(layoutProblems(of: scene, options: options) == [])
    }

    @Test(arguments: [
        ("metric: 'scaler_size', over: 8", "scaler_size: up to 3 (threshold: 8)"),
        ("metric: 'traffic_failures', label: 'visits', over: 5", "traffic_failures: up to 0 (threshold: 5/s)"),
    ])
    func plotsTheMetricOfTheRuleThatWakesSomebody(rule: String, title: String) throws {
        var playground = try app(rate: 10)
        try playground.run("scaler.create('hpa', { target: 'service/api', \(Self.hpa) }); wait('2m')")
        #expect(playground.scene(ScalersScene.self, parts: ["alert"]).metric == nil)
        try playground.run("alerts.add({ name: 'a', \(rule) })")
        try playground.run("alerts.add({ name: 'b', metric: 'scaler_pending', over: 0, severity: 'info' })")
        let scene = playground.scene(ScalersScene.self, parts: ["alert"])
        #expect(RenderedScene(scene).texts.map(\.text).contains(title))
        playground.expectUsable(scene)
    }

    @Test func drawsAnOverloadAndItsEnd() throws {
        var playground = try app(rate: 100)
        try playground.run("alerts.add({ name: 'errors', metric: 'traffic_success', under: 0.9 }); wait('1m')")
        try playground.run("scaler.create('hpa', { target: 'service/api', \(Self.hpa) }); wait('4m')")
        try expectGolden(playground.scene(ScalersScene.self), "scalers-service")
    }

    @Test func drawsADayAndWhatIsStillExpected() throws {
        var playground = Playground()
        try playground.run(
            "nodes.add('n1'); rebalancer.configure({ partitions: 64 }); rebalancer.insert({ keys: 2000 })")
        try playground.run("scaler.create('store', { target: 'nodes', policy: 'AUTOMATIC', triggers: { cpu: 75 } })")
        try playground.run("elastic.start({ load: { shape: 'daily', low: 500, high: 5000 } }); wait('11h')")
        let scene = playground.scene(ScalersScene.self)
        try expectGolden(scene, "scalers-day")
        let run = try #require(scene.lanes.first?.state.run)
        #expect(abs(run.cost - (try playground.run("elastic.report().cost").double ?? -1)) < 1e-3)
        #expect(abs((run.serviceLevel ?? -1) - (try playground.run("elastic.report().sloRequests").double ?? 2)) < 1e-3)
    }

    @Test(arguments: UInt64(1)...sampled(2, full: 10)) func figuresEqualTheShells(seed: UInt64) throws {
        var random = Generator(seed: seed)
        var playground = try app(rate: 20 + Int(random.below(120)), seed: seed)
        try playground.run("scaler.create('hpa', { target: 'service/api', \(Self.hpa) })")
        try playground.run("wait('\(10 * (1 + random.below(30)))s')")
        let scene = playground.scene(ScalersScene.self)
        let state = try #require(scene.lanes.first).state
        #expect(try playground.run("scaler.status('hpa').ready").int64 == Int64(state.current.ready))
        #expect(
            try playground.run("scaler.status('hpa').size").int64 == Int64(state.current.ready + state.current.starting)
        )
        #expect(abs(state.current.capacity - 20 * Double(state.current.ready)) < 1e-6)
        #expect(try playground.run("metrics.series('traffic_failures').at(-1).value").double == state.failed)
        #expect(state.samples.reduce(0) { $0 + $1.failed } == state.failed)
        let wanted = try playground.run("scaler.history('hpa').map(d => d.wanted)").array?.compactMap(\.int64)
        #expect(state.scaler?.actions.map { Int64($0.to) } == wanted)
        playground.expectUsable(scene)
    }

    @Test func anOutageIsTheFirstThingThatIsShown() throws {
        var playground = try app(rate: 100)
        try playground.run("scaler.create('manual', { target: 'service/api', policy: 'MANUAL', count: 4 }); wait('4m')")
        let scene = playground.scene(ScalersScene.self)
        #expect(scene.caption.hasPrefix("Requests fail: the demand is"))
        #expect(scene.headlines.first?.isFailure == true)
        #expect(scene.level?.isFailing == true)
        let rendered = RenderedScene(scene)
        #expect(rendered.markup.source.contains("shade k-bad") && !rendered.markup.source.contains("k-good"))
        #expect(rendered.parts.flatMap(\.commands).map(\.code).contains("scaler.scale(\"manual\", 5)"))
        var options = RenderOptions()
        options.hiddenMethods = ["scaler.scale"]
        #expect(!RenderedScene(scene, options: options).markup.source.contains("plus-0"))
    }

    @Test func noLabelCoversACurveOrTheStripes() throws {
        var playground = try app(rate: 64)
        try playground.run("wait('1m'); scaler.create('hpa', { target: 'service/api', \(Self.hpa) }); wait('3m')")
        let scene = playground.scene(ScalersScene.self)
        let shapes = LaneShapes(
            try #require(scene.lanes.first), DemandChart(scene, target: nil, minTop: 0, layout: .wide))
        let marks = shapes.startingBoxes + shapes.demand.map { Rect(centre: $0, 1, 1) }
        let texts = RenderedScene(scene).texts
        #expect(texts.map(\.text).contains("demand") && texts.map(\.text).contains("3 servers"))
        #expect(texts.filter { marks.contains(where: $0.box.intersects) }.isEmpty)
    }

    @Test func twoScalersCountTheirFailuresSeparately() throws {
        var playground = try app(rate: 100)
        try playground.run("traffic.service('idle', { servers: 1, time: '1ms' }); wait('1m')")
        #expect(playground.scene(ScalersScene.self).headlines.last?.label == "Failed with api")
    }

    @Test func aFailedStressTestIsAFailure() throws {
        var playground = try app(rate: 1)
        try playground.run(
            "stress.run({ to: 'api', rate: 100, duration: '1m', timeout: '3s', targets: { success: 0.99 } })")
        let headlines = playground.scene(ScalersScene.self).headlines
        #expect(headlines.contains(Headline("failed", "Stress test", isFailure: true)))
        #expect(playground.scene(ScalersScene.self).caption == "The stress test has failed.")
    }

    @Test func explainsEachDecisionAndOnlyTheFirstFailure() throws {
        var playground = try app(rate: 100)
        try playground.run(
            "scaler.capacity({ available: 0 }); scaler.create('hpa', { target: 'service/api', \(Self.hpa) })")
        let failures = try events(&playground, seconds: 70).map(\.sentence).filter { $0.hasPrefix("hpa") }
        #expect(
            failures == ["hpa cannot add 2 servers: insufficient capacity: 2 more instances were wanted, none is left."]
        )
        try playground.run("scaler.capacity({ available: 2 })")
        #expect(
            try events(&playground, seconds: 30).map(\.sentence).filter { !$0.contains("cannot") } == [
                "hpa orders 2 servers: the CPU is at 100 %, and the target is 70 %.",
                "2 new servers are ready, and the capacity rises to 100 req/s.",
            ])
    }

    @Test func theHistoryIsBoundedAndRestartsWithANewPolicy() throws {
        var playground = Playground()
        try playground.run(
            "nodes.add('n1'); rebalancer.configure({ partitions: 16 }); rebalancer.insert({ keys: 99, requests: 900 })")
        try playground.run("scaler.create('store', { target: 'nodes', policy: 'MANUAL', count: 1 }); wait('30h')")
        let long = try #require(playground.scene(ScalersScene.self).lanes.first).state
        #expect(long.samples.count <= 144)
        #expect(long.samples.allSatisfy { abs($0.demand - 900) < 1e-6 })
        try playground.run("scaler.configure('store', { policy: 'SCHEDULED', schedule: [{ at: '9:00', count: 3 }] })")
        let scene = playground.scene(ScalersScene.self)
        #expect(scene.now - scene.window.lowerBound <= 70)
        #expect(scene.lanes.first?.scheduled.last == 3)
    }

    @Test func theAxisOfAScheduleSpansItsLoad() throws {
        var playground = Playground()
        try playground.run(
            """
            nodes.add('n1'); rebalancer.configure({ partitions: 16 }); rebalancer.insert({ keys: 99 })
            elastic.start({ load: { shape: 'spike', base: 0, peak: 3000, after: '1h', length: '1h' } })
            scaler.create('store', { target: 'nodes', policy: 'SCHEDULED', schedule: [{ at: '0:55', count: 3 }] })
            """)
        #expect(playground.scene(ScalersScene.self).window == 0...155 * 60)
    }

    @Test(arguments: [0, 1, 2, 12]) func staysReadable(count: Int) throws {
        var playground = Playground()
        let prefix = "<\\\"&" + String(repeating: "W", count: 40)
        playground.expectUsable(playground.scene(ScalersScene.self))
        for index in 0..<count {
            let servers = index == count - 1 ? 1 : 64
            try playground.run("traffic.service('s\(index)', { servers: \(servers), time: '200ms', startup: '20s' })")
            try playground.run("traffic.start('c\(index)', { to: 's\(index)', rate: 10, timeout: '1s' })")
            let policy = "policy: 'MANUAL', count: \(servers), max: 64"
            try playground.run("scaler.create('\(prefix)\(index)', { target: 'service/s\(index)', \(policy) })")
        }
        playground.expectUsable(playground.scene(ScalersScene.self))
        try playground.run("wait('2m')")
        let scene = playground.scene(ScalersScene.self)
        playground.expectUsable(scene)
        #expect(count == 0 || scene.lanes.last?.state.isFailing == true)
        #expect(!RenderedScene(scene).markup.source.contains("<\"&"))
    }

    @Test func aScalerThatNeverSettlesStaysReadable() throws {
        var playground = try app(rate: 26)
        let triggers =
            "triggers: { cpu: { up: 50, down: 49 } }, lookAhead: false, cooldownUp: '20s', cooldownDown: '20s'"
        try playground.run("scaler.create('busy', { target: 'service/api', policy: 'AUTOMATIC', \(triggers) })")
        try playground.run("alerts.add({ name: 'size', metric: 'scaler_size', over: 3 }); wait('47m')")
        playground.expectUsable(playground.scene(ScalersScene.self))
    }

    @Test func drawsADatabase() throws {
        var playground = Playground()
        try playground.run("databases.create({ name: 'orders', engine: 'postgres', replicas: 1, dataGB: 1 })")
        try playground.run("scaler.create('db', { target: 'database/orders', policy: 'MANUAL', count: 2 }); wait('5m')")
        let scene = playground.scene(ScalersScene.self)
        #expect(scene.lanes.first?.state.current.ready == 3)
        playground.expectUsable(scene)
    }
}
