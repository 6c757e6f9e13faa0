import BSON
import CloudPlatform
import LabViews
import Testing
import TrafficModel

@testable import Scenes

@Suite("A picture beside its tasks")
struct GradedPictureTests {
    private func goal(_ measure: String, _ figure: String, limit: Double, isMet: Bool = false) -> SceneGoal {
        SceneGoal(figure: figure, label: "", limitText: "at most 1", limit: limit, isMet: isMet, measure: measure)
    }

    private func rendered(_ scene: any Scene, with goals: [SceneGoal]) -> RenderedScene {
        var options = RenderOptions()
        options.isOnStage = true
        options.showsGoalFigures = false
        options.headlineNames = []
        options.goals = goals
        #expect(layoutProblems(of: scene, options: options) == [])
        return RenderedScene(scene, options: options)
    }

    private func texts(_ scene: any Scene, with goals: [SceneGoal] = []) -> [String] {
        rendered(scene, with: goals).texts.map(\.text)
    }

    private func isRed(_ scene: any Scene, with goal: SceneGoal) -> Bool {
        rendered(scene, with: [goal]).markup.source.contains(Ink.failure.className)
    }

    private func evening(poolSize: Int) throws -> PoolsScene {
        var playground = Playground()
        try playground.run(
            """
            pools.create("app", { replicaSet: "shard-01", maxPoolSize: \(poolSize) })
            pools.run({ name: "users-1", pool: "app", clients: 60, readWork: "8ms", contention: 0, duration: "9s" })
            wait("5s")
            """)
        return playground.scene(PoolsScene.self, parts: ["work/8"])
    }

    @Test func aSmallPoolLeavesCoresIdle() throws {
        let scene = try evening(poolSize: 1)
        let cores = try #require(scene.cores)
        // One connection keeps at most one core busy.
        #expect((0.7...1.1).contains(cores.utilisation * Double(cores.count)))
        #expect(cores.queued == 0)
        #expect(isRed(scene, with: goal("throughput", "110 req/s", limit: 200)))
    }

    @Test func aLargePoolQueuesForTheCores() throws {
        let scene = try evening(poolSize: 40)
        #expect(try #require(scene.cores).utilisation > 0.9)
        #expect(texts(scene).contains("wait for core or disk"))
        #expect(isRed(scene, with: goal("backlog", "160 ms", limit: 40)))
        #expect(!isRed(scene, with: goal("backlog", "160 ms", limit: 200, isMet: true)))
    }

    @Test func aLoadHasItsTasksFigure() throws {
        let scene = try evening(poolSize: 4)
        #expect(texts(scene, with: [goal("users", "777 ms", limit: 150)]).contains("777 ms"))
        #expect(isRed(scene, with: goal("users", "777 ms", limit: 150)))
        #expect(isRed(scene, with: goal("surplus", "4", limit: 3)))
    }

    private func shop(keys: Int) throws -> Playground {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("home", { workers: 200, time: "2ms" })
            traffic.service("sales", { workers: 4, distribution: "fixed", time: "500ms", queue: 1000 })
            traffic.call("home/sales", { timeout: "30s" })
            traffic.cache("home/sales", { size: 1 })
            traffic.start("visitors", { to: "home", rate: 60, keys: { count: \(keys) }, timeout: "30s" })
            wait("1s")
            """)
        return playground
    }

    @Test func ordersQueueBehindIdenticalMisses() throws {
        var playground = try shop(keys: 1)
        try playground.run(#"traffic.start("orders", { to: "sales", rate: 20, timeout: "30s" }); wait("500ms")"#)
        let scene = playground.scene(ServicesScene.self, parts: ["keys", "home/sales"])
        let sales = try #require(scene.map.services.first { $0.name == "sales" })
        let orders = Int(try #require(try playground.run(#"traffic.figures("orders").inFlight"#).int64))
        #expect(texts(scene).contains("\(orders) \u{D7} orders"))
        #expect(texts(scene).contains("\(sales.queued + sales.workers - orders) \u{D7} same query"))
    }

    @Test func aCallHasItsTasksLoadOrNone() throws {
        let scene = try shop(keys: 1_000).scene(ServicesScene.self, parts: ["home/sales"])
        let rates = { (goals: [SceneGoal]) in texts(scene, with: goals).filter { $0.hasSuffix("/s") } }
        let missed = rates([goal("load", "777 req/s", limit: 10)])
        #expect(missed.contains("777 req/s"))
        #expect(missed.count == rates([]).count)
        #expect(rates([goal("load", "7 req/s", limit: 10, isMet: true)]).count == missed.count - 1)
    }

    @Test func aReplicaHasItsTasksLag() throws {
        var playground = Playground()
        try playground.run(
            """
            databases.create({ name: "reports", engine: "postgres" })
            databases.load("reports", { reads: 470, writes: 200 })
            wait("1m")
            """)
        let scene = playground.scene(ReplicasScene.self, parts: ["reports", "lag"])
        let lags = texts(scene, with: [goal("lag", "156 s", limit: 0.5)]).filter { $0.hasSuffix("behind") }
        #expect(lags == ["156 s behind"])
        var options = RenderOptions()
        options.isOnStage = true
        options.gradedMeasures = ["lag"]
        #expect(RenderedScene(scene, options: options).texts.map(\.text).contains("behind"))
    }

    @Test func theSentinelOfAHostThatIsCutOffIsOutOfReach() throws {
        var playground = Playground()
        try playground.run(
            """
            databases.create({ name: "sessions", engine: "redis", replicas: 2, sentinels: 2 })
            databases.cutOff("sessions", "sessions-1")
            databases.sentinels("sessions", 1)
            """)
        let scene = playground.scene(ReplicasScene.self, parts: ["sessions"])
        let markup = rendered(scene, with: []).markup.source
        #expect(texts(scene).count { $0 == "Sentinel" } == 2)
        #expect(markup.contains(#"sentinel-0-box" class="tinted k-bad""#))
        #expect(markup.contains(#"sentinel-1-box" class="tinted k-good""#))
    }

    @Test func sentinelsThatShareAHostAreCounted() throws {
        var playground = Playground()
        try playground.run(#"databases.create({ name: "sessions", engine: "redis", replicas: 2, sentinels: 5 })"#)
        let badges = texts(playground.scene(ReplicasScene.self, parts: ["sessions"]))
        #expect(badges.count { $0 == "2 Sentinels" } == 2)
        #expect(badges.count { $0 == "Sentinel" } == 1)
    }

    @Test func idleServersAreCounted() throws {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("api", { servers: 12, workers: 4, time: "200ms" })
            traffic.start("visits", { to: "api", rate: 140 })
            wait("4m")
            """)
        let scene = playground.scene(ScalersScene.self)
        #expect(texts(scene, with: [goal("surplus", "58 %", limit: 68)]).contains("5 of 12 servers idle"))
    }
}
