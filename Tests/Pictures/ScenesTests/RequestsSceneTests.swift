import LabSandbox
import LabViews
import Testing
import TrafficModel

@testable import Scenes

@Suite("The waterfall of requests")
struct RequestsSceneTests {
    private func scene(after code: String) throws -> RequestsScene {
        var playground = Playground()
        playground.sandbox.traceRequests()
        try playground.run(code)
        return playground.scene(RequestsScene.self)
    }

    private func texts(_ scene: RequestsScene) -> [String] { RenderedScene(scene).texts.map(\.text) }

    /// The layout problems with each of the rows open.
    private func problems(of scene: RequestsScene) -> [String] {
        SceneLayout.allCases.flatMap { layout in
            let maxLines = WaterfallDrawing.maxLines(in: layout)
            let rows = Waterfall.rows(of: scene.rows, maxLines: maxLines)
            return rows.indices.flatMap { opened in
                let canvas = Canvas(RenderOptions(layout: layout))
                if canvas.isNarrow { canvas.ownBounds = WaterfallDrawing.narrowBounds }
                WaterfallDrawing(Waterfall(rows, opening: opened, maxLines: maxLines), on: canvas)
                    .draw(linkingTo: rows.map(\.title))
                return canvas.texts.enumerated().filter { index, text in
                    !canvas.bounds.inset(-4, -4).contains(text.box)
                        || canvas.texts[..<index].contains { $0.box.intersects(text.box) }
                }.map { "\(layout), row \(opened): \($0.element.text)" }
            }
        }
    }

    private static let fullQueue = """
        traffic.service("api", { servers: 2, workers: 4, time: "200ms", queue: 200 })
        traffic.start("visits", { to: "api", rate: 70, timeout: "3s" })
        wait("1m")
        """

    private static let coldCache = """
        traffic.service("web", { workers: 50, time: "100ms" })
        traffic.service("prices", { workers: 2, time: "200ms", distribution: "fixed", queueTimeout: "450ms" })
        traffic.call("web/prices", { timeout: "500ms" })
        traffic.cache("web/prices", { size: 100 })
        traffic.start("checkout", { to: "web", rate: 30, keys: { count: 1000, skew: 0.8 } })
        wait("10s")
        """

    private static let shop = """
        traffic.service("web", { workers: 8, time: "10ms" })
        traffic.service("db", { workers: 2, time: "50ms" })
        traffic.start("visits", { to: "web", rate: 20, keys: { count: 1 } })
        """

    private static let pool = """
        pools.create("app", { replicaSet: "shard-01", maxPoolSize: 2, waitQueueTimeoutMS: 500 })
        pools.run({ name: "users", pool: "app", clients: 20, slow: { share: 1, takes: "300ms" }, duration: "5s" })
        """

    @Test(arguments: [(0.5, false), (3, true), (30, false)])
    func theAxisOfAnEarlierTryIsKeptIfTheBarsFitAndStayReadable(factor: Double, isKept: Bool) throws {
        let scene = try scene(after: Self.fullQueue)
        var options = RenderOptions()
        options.extents = scene.extents.mapValues { $0 * factor }
        #expect((RenderedScene(scene, options: options).texts.map(\.text) != texts(scene)) == isKept)
    }

    @Test(arguments: [
        (["users-4-on-app", "reports-4-on-app"], ["users", "reports"]),
        (["users-1", "users-2"], ["users-1", "users-2"]),
    ])
    func aTitleHasOnlyWhatTellsTheRowsApart(loads: [String], titles: [String]) throws {
        let runs = loads.map {
            "pools.run({ name: '\($0)', pool: 'app', clients: 2, slow: { share: 1, takes: '1s' } })"
        }
        let pool = "pools.create('app', { replicaSet: 'shard-01' })"
        let scene = try scene(after: ([pool] + runs + ["wait('3s')"]).joined(separator: "\n"))
        #expect(Set(scene.rows.map(\.title)) == Set(titles))
    }

    @Test(arguments: [
        (fullQueue, ["the user gives up after 3 s", "no answer in time", "working, but the caller has given up"]),
        (coldCache, ["web gives up after 500 ms", "prices failed", "too late to cache", "cache hit"]),
        (
            shop + "; traffic.call('web/db', { retries: 3 }); traffic.fail('db-1', 1); wait('5s')",
            ["attempt 2: db-1", "server error", "db failed"]
        ),
        (
            shop + "; traffic.call('web/db', { breaker: { minimum: 5 } }); traffic.kill('db-1'); wait('10s')",
            ["breaker open"]
        ),
        (
            shop + "; traffic.call('web/db', { mode: 'async' }); traffic.slow('db-1', 4); wait('20s')",
            ["message \u{2192} db-1", "in the message queue"]
        ),
        (
            shop + "; traffic.call('web/db'); traffic.cache('web/db', { size: 5, ttl: '1ms', coalesce: true })"
                + "; traffic.slow('db-1', 8); wait('5s')", ["cache miss, not sent"]
        ),
        (
            shop + "; traffic.call('web/db', { timeout: null }); traffic.slow('db-1', 10000); wait('8s')",
            ["no answer yet", "so far"]
        ),
        (
            shop + "; traffic.configure('web', { queue: 5 }); traffic.slow('web-1', 10000); wait('8s')",
            ["queue full", "no worker free for"]
        ),
        (pool + "; wait('4s')", ["waitQueueTimeoutMS: 500 ms", "no connection in time", "waits for a connection"]),
        (
            """
            traffic.service("web", { workers: 2, time: "100ms" })
            stress.run({ to: "web", rate: 40, duration: "10s", timeout: "1s" })
            wait("9s")
            """, ["the user gives up after 1 s"]
        ),
    ])
    func namesTheCause(code: String, expected: [String]) throws {
        let scene = try scene(after: code)
        let drawn = texts(scene).joined(separator: "\n")
        #expect(expected.filter { !drawn.contains($0) } == [], "\(drawn)")
        #expect(problems(of: scene) == [])
    }

    @Test func anAnswerWithoutTheResultOfACallGetsNoTick() throws {
        let call = "; traffic.call('web/db', { optional: true }); traffic.fail('db-1', 1); wait('6s')"
        let scene = try scene(after: Self.shop + call)
        #expect(texts(scene).contains { $0.hasPrefix("! ") && $0.hasSuffix(", no db") })
        #expect(!texts(scene).contains { $0.hasPrefix("\u{2713}") })
        #expect(problems(of: scene) == [])
    }

    @Test(arguments: [(limit: 100.0, outcome: "! 200 ms, slow"), (limit: 300.0, outcome: "\u{2713} 200 ms")])
    func anAnswerThatMissesTheGoalGetsNoTick(limit: Double, outcome: String) throws {
        let scene = try scene(
            after: """
                traffic.service("web", { workers: 50, time: "200ms", distribution: "fixed" })
                traffic.start("visits", { to: "web", rate: 5 })
                wait("6s")
                """)
        var options = RenderOptions()
        options.goals = [
            SceneGoal(figure: "200 ms", label: "p95", limitText: "", limit: limit, isMet: limit > 200, measure: "p95")
        ]
        #expect(RenderedScene(scene, options: options).texts.map(\.text).contains(outcome))
    }

    @Test(arguments: [(limit: 0.5, isSlow: true), (limit: 60.0, isSlow: false)])
    func theGoalOfAPoolsLoadJudgesItsRequests(limit: Double, isSlow: Bool) throws {
        let scene = try scene(
            after: """
                pools.create("app", { replicaSet: "shard-01", maxPoolSize: 1 })
                pools.run({ name: "reports-1", pool: "app", clients: 20, readWork: "100ms", duration: "9s" })
                wait("6s")
                """)
        var goal = SceneGoal(figure: "2 s", label: "", limitText: "", limit: limit, isMet: false, measure: "reports")
        goal.unit = "s"
        var options = RenderOptions()
        options.goals = [goal]
        #expect(RenderedScene(scene, options: options).texts.contains { $0.text.hasSuffix(", slow") } == isSlow)
    }

    @Test func anAnswerThatComesTooLate() throws { try expectGolden(try scene(after: Self.coldCache), "requests") }

    @Test(arguments: [(0.0, 0), (0.2, 1), (0.5, 3), (0.9, 5), (1, 6)])
    func theRowsStandForTheMoment(share: Double, failedRows: Int) throws {
        let scene = try scene(
            after: """
                traffic.service("web", { workers: 20, time: "10ms" })
                traffic.fail("web-1", \(share))
                traffic.start("visits", { to: "web", rate: 150 })
                wait("6s")
                """)
        #expect(scene.sample.requests.count == RequestSample.maxRequests)
        #expect(scene.sample.requests.count { $0.outcome != .ok } == failedRows)
        #expect((scene.sample.requests[0].outcome == .ok) == (share == 0))
    }

    @Test(arguments: [
        """
        for (let n = 1; n <= 8; n++) traffic.service("service-with-a-long-name-" + n, { workers: 900, time: "1ms" })
        for (let n = 1; n < 8; n++) {
          traffic.call(`service-with-a-long-name-${n}/service-with-a-long-name-${n + 1}`, { fanOut: n < 3 ? 12 : 1 })
        }
        traffic.start("visits", { to: "service-with-a-long-name-1", rate: 1 })
        wait("5s")
        """,
        """
        traffic.service("web", { time: "1s" })
        traffic.start("visits", { to: "web", rate: 1, timeout: "1ms", retries: { attempts: 21, backoff: "1ms", factor: 1 } })
        wait("5s")
        """,
    ])
    func aLargeRequestSaysWhatIsLeftOut(code: String) throws {
        let scene = try scene(after: code)
        #expect(texts(scene).contains { $0.hasPrefix("Not drawn: ") })
        #expect(problems(of: scene) == [])
    }

    @Test func spansFromAMicrosecondToAnHourAreReadable() throws {
        let scene = try scene(
            after: """
                traffic.service("fast", { time: "0.001ms", distribution: "fixed" })
                traffic.service("slow", { workers: 1000, time: "1h", distribution: "fixed" })
                traffic.start("slow-users", { to: "slow", users: 2, thinkTime: 0, timeout: null })
                wait("3598s")
                traffic.start("fast-users", { to: "fast", rate: 2 })
                wait("4s")
                """)
        let outcomes = Set(scene.rows.map(\.summary.outcomeText))
        #expect(outcomes == ["1 \u{B5}s", "60 min"])
        #expect(problems(of: scene) == [])
    }

    @Test(arguments: [("wait('1s')", "No requests at this moment."), (pool + "; wait('1m')", "No requests for 5")])
    func aMomentWithoutRequestsSaysSo(code: String, caption: String) throws {
        #expect(try scene(after: code).caption.hasPrefix(caption))
    }

    @Test func namesStayText() throws {
        let scene = try scene(
            after: """
                traffic.service("web", { time: "1ms" })
                traffic.start("visits", { to: "web", rate: 20, endpoints: { "/<b>&": 9, "/": 1 } })
                wait("5s")
                """)
        var options = RenderOptions()
        options.isInteractive = true
        let markup = RenderedScene(scene, options: options).markup.source + scene.tableMarkup.source
        #expect(markup.contains("/&lt;b&gt;&amp;"))
        #expect(!markup.contains("<b>"))
    }
}
