import BSON
import CloudPlatform
import LabSandbox
import LabViews
import SimKernel
import TestSupport
import Testing
import TrafficModel
import Wording

@testable import Scenes

@Suite struct BalancersTests {
    private func shop(check: String = "null", seed: UInt64 = 1) throws -> Playground {
        var playground = Playground(seed: seed)
        try playground.run(
            """
            traffic.service("web", { servers: 4, workers: 4, time: "100ms", startup: "10s" })
            traffic.balancer("lb", { to: "web", check: \(check) })
            traffic.start("shoppers", { to: "lb", rate: 90, timeout: "2s" })
            wait("20s")
            """)
        return playground
    }

    /// Runs a line, and returns the events of the seconds that follow.
    private func events(after code: String, seconds: Int, in playground: inout Playground) throws -> [String] {
        var sentences: [String] = []
        for line in [code] + Array(repeating: "wait(\"1s\")", count: seconds) {
            let earlier = playground.scene(BalancersScene.self)
            try playground.run(line)
            sentences += playground.scene(BalancersScene.self).events(since: earlier).map(\.sentence)
        }
        return sentences
    }

    private func texts(_ scene: BalancersScene) -> [String] { RenderedScene(scene).texts.map(\.text) }

    @Test func measuresAmongThePartsHideNoServer() throws {
        let playground = try shop()
        let scene = playground.scene(BalancersScene.self, parts: ["success", "hits"])
        #expect(scene.servers.count == 4)
        #expect(scene.planned == [])
    }

    @Test func aHangingServer() throws {
        var playground = try shop(check: "{ interval: \"2s\" }")
        try playground.run(#"traffic.slow("web-3", 10000); traffic.add("web"); wait("4s")"#)
        let scene = playground.scene(BalancersScene.self)
        try expectGolden(scene, "balancers-hanging")
        playground.expectUsable(scene)
    }

    @Test func routesAndAStressTest() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("front", { servers: 2, workers: 2, time: "20ms" })
            traffic.service("back", { servers: 2, workers: 2, endpoints: { "/": "50ms", "/report": "2s" } })
            traffic.balancer("edge", { routes: [{ path: "/report", to: "back" }, { to: "front" }] })
            stress.start({ to: "edge", rate: 20, duration: "1m", endpoints: { "/": 8, "/report": 1 }, targets: { p90: "200ms" } })
            wait("30s")
            """)
        let scene = playground.scene(BalancersScene.self)
        try expectGolden(scene, "balancers-routes")
        playground.expectUsable(scene)
    }

    @Test func lostSessionsStayInTheirServer() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("app", { servers: 4, workers: 4, time: "20ms", sessions: "memory" })
            traffic.balancer("lb", { to: "app", affinity: true, check: {} })
            traffic.start("users", { to: "lb", users: 120, thinkTime: "2s" })
            wait("30s"); traffic.kill("app-2"); wait("1m")
            """)
        let scene = playground.scene(BalancersScene.self)
        let lost = try playground.run(#"traffic.errors("users").sessionLost"#).int64
        #expect(scene.servers.map { Int64($0.lostSessions) } == [0, lost, 0, 0])
        #expect(scene.servers.reduce(0) { $0 + $1.sessions } == 120)
        try expectGolden(scene, "balancers-sessions")
        playground.expectUsable(scene)
    }

    @Test(arguments: UInt64(1)...sampled(2, full: 8))
    func figuresEqualThoseOfTheShell(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        var playground = try shop(check: "{}", seed: seed)
        for server in 1...4 {
            let changes = [
                "traffic.kill(\"web-\(server)\", \"5s\")", "traffic.slow(\"web-\(server)\", 30)",
                "traffic.add(\"web\")",
                "traffic.drain(\"web-\(server)\")", "traffic.rate(\"shoppers\", \(generator.below(300) + 1))",
                "traffic.configure(\"lb\", { algorithm: \"twoChoices\" })",
            ]
            try playground.run(changes[Int(generator.below(UInt64(changes.count)))])
            try playground.run("wait(\"\(generator.below(15) + 1)s\")")
            let scene = playground.scene(BalancersScene.self)
            let servers = try playground.run(
                #"traffic.servers("web").map(s => [s.server, s.state.toLowerCase(), s.busy, s.queue].join()).join()"#)
            #expect(
                servers.string
                    == scene.servers.map { "\($0.name),\($0.state),\($0.busy),\($0.queued)" }.joined(separator: ","))
            let health = try playground.run(#"traffic.balancers()[0].servers.map(s => s.health == "UP").join()"#)
            #expect(health.string == scene.traffic.balancers[0].members.map { "\($0.isUp)" }.joined(separator: ","))
            let failed = try playground.run(#"traffic.figures("shoppers").failed"#).int64
            #expect(failed == Int64(scene.heap.total) || scene.traffic.countsFromCrash)
            let p95 = try playground.run(#"traffic.percentile("shoppers", 95, { last: "10s" })"#)
            #expect(p95.double == scene.mainClient?.latencyMs)
            #expect(layoutProblems(of: scene) == [])
        }
    }

    @Test func failuresCountFromTheStepAndFromItsFirstCrash() throws {
        var playground = try shop()
        try playground.run(#"traffic.slow("web-1", 100); wait("10s"); traffic.slow("web-1", 1); wait("1m")"#)
        var focus = Focus.everything
        focus.since = playground.sandbox.now.inSeconds
        #expect(playground.scene(BalancersScene.self).heap.total > 0)
        #expect(BalancersScene(playground.sandbox, focus: focus).heap.total == 0)
        try playground.run(#"const since = cluster.time(); traffic.kill("web-2"); wait("5s")"#)
        let failed = try #require(try playground.run(#"traffic.figures("shoppers", { since }).failed"#).int64)
        #expect(playground.scene(BalancersScene.self).headlines.first?.text == "Failed since the crash: \(failed)")
    }

    @Test(arguments: [("p50", "Median latency"), ("mean", "Mean latency"), ("p99", "p99 latency")])
    func theLatencyIsTheOneThatAnAlertOrTheStepNames(figure: String, title: String) throws {
        var playground = try shop()
        try playground.run("alerts.add({ name: 'slow', metric: 'traffic_\(figure)', over: 200 })")
        let level = try #require(playground.scene(BalancersScene.self).level)
        #expect(level.title == title && level.alertBound == 200 && level.value > 0)
        let named = playground.scene(BalancersScene.self, parts: ["lb", "p90"])
        #expect(named.level?.measure == "p90" && named.planned == [])
    }

    @Test func aTotalOutageLooksLikeOne() throws {
        var playground = try shop()
        try playground.run(#"traffic.rate("shoppers", 1000); wait("1m")"#)
        let scene = playground.scene(BalancersScene.self)
        #expect(scene.servers.allSatisfy { scene.status(of: $0).condition == .overloaded })
        #expect(scene.headlines.map(\.isFailure) == [true, true])
        #expect(scene.headlines[1].figure == "0 %")
        #expect(scene.caption.hasPrefix("Requests fail"))
        #expect(scene.level?.isFailing == true && scene.level?.value ?? 0 >= 2_000)
        #expect(!RenderedScene(scene).markup.source.contains(Ink.good.className))
        playground.expectUsable(scene)
    }

    @Test func aFailedStressTestStaysVisibleAfterItsEnd() throws {
        var playground = try shop()
        try playground.run(
            #"stress.run({ to: "lb", rate: 400, duration: "20s", targets: { success: 0.99 } }); wait("2m")"#)
        let scene = playground.scene(BalancersScene.self)
        #expect(scene.caption.hasPrefix("The stress test failed: success was"))
        #expect(texts(scene).contains("Stress test failed"))
        #expect(scene.headlines.first?.isFailure == true)
    }

    @Test func onlyThePartsInFocusAreShown() throws {
        var playground = try shop()
        try playground.run(
            """
            traffic.service("cache", { time: "1ms" })
            traffic.service("app", { servers: 2, time: "10ms", sessions: { store: "cache" } })
            traffic.balancer("gate", { to: "app" })
            """)
        let scene = playground.scene(BalancersScene.self, parts: ["gate", "later"])
        #expect(scene.servers.map(\.name) == ["cache-1", "app-1", "app-2"])
        #expect(scene.traffic.clients.isEmpty)
        #expect(texts(scene).contains("later") && !texts(scene).contains("lb"))
        #expect(playground.scene(BalancersScene.self, parts: ["web"]).traffic.balancers.map(\.name) == ["lb"])
        playground.expectUsable(scene)
    }

    @Test func healthChecksCountUpAndCloseTheLane() throws {
        var playground = try shop(check: "{ interval: \"2s\" }")
        let sentences = try events(after: #"traffic.kill("web-2")"#, seconds: 20, in: &playground)
        #expect(
            sentences.filter { !$0.hasPrefix("Requests fail") } == [
                "web-2 is down.", "web-2 has failed health check 1 of 3.", "web-2 has failed health check 2 of 3.",
                "lb stops using web-2 after 3 failed health checks.",
            ])
        #expect(sentences.contains("Requests fail: they are sent to a server that is down."))
    }

    @Test func aCheckThatOnlyConnectsIsExplained() throws {
        var playground = try shop(check: "{ connect: true }")
        let sentences = try events(after: #"traffic.slow("web-2", 10000)"#, seconds: 10, in: &playground)
        #expect(sentences.contains("Requests time out at web-2, but it passes its health checks and stays in use."))
    }

    @Test func breakersAndAlertsAreReported() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("web", { time: "10ms" })
            traffic.start("app", { to: "web", rate: 20, breaker: true })
            alerts.add({ name: "errors", metric: "traffic_success", under: 0.9, for: "10s" })
            """)
        let sentences = try events(after: #"traffic.kill("web-1")"#, seconds: 25, in: &playground)
        #expect(sentences.contains { $0.hasPrefix("The circuit breaker of app opens") })
        #expect(sentences.contains("The alert errors fires: traffic_success has been beyond its bound for 10 s."))
        #expect(texts(playground.scene(BalancersScene.self)).contains("breaker open"))
    }

    @Test func aTrickleOfFailuresIsReportedOnce() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("web", { time: "1ms", endpoints: { "/shop": "1ms" } })
            traffic.balancer("lb", { to: "web" })
            """)
        let start = #"traffic.start("app", { to: "lb", rate: 1, endpoints: { "/gone": 1 } })"#
        #expect(
            try events(after: start, seconds: 120, in: &playground) == [
                "Requests fail: no route or endpoint matches their path."
            ])
    }

    @Test func aSteadyLoadHasNoEvents() throws {
        var playground = try shop(check: "{}")
        #expect(try events(after: "0", seconds: 60, in: &playground) == [])
    }

    @Test func retriesAreShownBesideRequests() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("web", { servers: 2, workers: 2, time: "50ms" })
            traffic.balancer("lb", { to: "web" })
            traffic.start("app", { to: "lb", rate: 20, timeout: "1s", retries: { attempts: 4, backoff: "10ms" } })
            wait("20s")
            """)
        #expect(!texts(playground.scene(BalancersScene.self)).contains { $0.hasSuffix("attempts/s") })
        try playground.run(#"traffic.slow("web-1", 100); traffic.slow("web-2", 100); wait("30s")"#)
        let scene = playground.scene(BalancersScene.self)
        let sent = try playground.run(#"(f => f.requests + f.retries)(traffic.figures("app", { last: "10s" }))"#).double
        let attempts: Double = try #require(sent) / 10
        #expect(attempts > 60)
        for layout in SceneLayout.allCases {
            let shown: [String] = RenderedScene(scene, options: RenderOptions(layout: layout)).texts.map(\.text)
            #expect(Set(shown).isSuperset(of: ["20 req/s", "\(Figure.decimal(attempts, places: 0)) attempts/s"]))
        }
        playground.expectUsable(scene)
    }

    @Test func theGoalOutlinesMissingServers() throws {
        let playground = try shop()
        var solved = playground
        try solved.run(#"traffic.add("web"); traffic.configure("lb", { algorithm: "twoChoices" })"#)
        var options = RenderOptions()
        options.target = solved.scene(BalancersScene.self)
        let rendered = RenderedScene(playground.scene(BalancersScene.self), options: options)
        #expect(Set(rendered.texts.map(\.text)).isSuperset(of: ["web-5", "goal: two choices"]))
        #expect(layoutProblems(of: playground.scene(BalancersScene.self), options: options) == [])
    }

    @Test func manyServersAreGroupedWithoutHidingFailures() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("web", { servers: 64, workers: 8, time: "1s" })
            traffic.balancer("lb", { to: "web", check: {} })
            traffic.start("crowd", { to: "lb", rate: 200, timeout: "1m" })
            traffic.kill("web-60"); wait("10s")
            """)
        #expect(Set(texts(playground.scene(BalancersScene.self))).isSuperset(of: ["web-60", "51 more"]))
        playground.expectUsable(playground.scene(BalancersScene.self))
        try playground.run(#"for (let i = 1; i <= 20; i++) traffic.kill("web-" + i)"#)
        #expect(texts(playground.scene(BalancersScene.self)).contains("8 failing"))
    }

    @Test func aCrowdedSandboxWithHostileNames() throws {
        var playground = Playground()
        playground.expectUsable(playground.scene(BalancersScene.self))
        playground.expectUsable(playground.scene(BalancersScene.self, parts: ["lb", "web", "store"]))
        try playground.run(
            """
            const name = (kind, i) => kind + '<"&>' + "W".repeat(45) + i
            traffic.service(name("k", 0), { servers: 9, time: "1ms" })
            for (let i = 0; i < 8; i++) {
              const sessions = i % 2 ? "memory" : { store: name("k", 0) }
              traffic.service(name("s", i), { servers: 1 + i, workers: 1 + 2 * i, time: "1s", sessions })
              traffic.balancer(name("b", i), { routes: [{ path: "/a", to: name("s", 0) }, { to: name("s", i) }], check: {} })
              traffic.start(name("c", i), { to: name("b", i), users: 200, timeout: "2s" })
              traffic.kill(name("s", i) + "-1")
            }
            traffic.scale(name("s", 7), 0)
            wait("5s")
            """)
        for parts in [
            [], ["b<\"&>" + String(repeating: "W", count: 45) + "3"],
            ["b<\"&>" + String(repeating: "W", count: 45) + "6"],
        ] {
            let scene = playground.scene(BalancersScene.self, parts: parts)
            playground.expectUsable(scene)
            #expect(!RenderedScene(scene).markup.source.contains("<\"&"))
        }
        #expect(texts(playground.scene(BalancersScene.self)).contains { $0.hasSuffix("with failures") })
    }
}
