import BSON
import LabSandbox
import LabViews
import Testing
import TrafficModel

@testable import Scenes

@Suite("The service map")
struct ServicesSceneTests {
    private func shop() throws -> Playground {
        var playground = Playground()
        try playground.run(
            """
            traffic.service("shop", { servers: 4, workers: 100, time: "5ms" })
            traffic.service("prices", { workers: 4, time: "20ms" })
            traffic.service("orders", { workers: 4, time: "25ms" })
            traffic.service("mail", { workers: 8, time: "50ms", queue: 50000 })
            traffic.call("shop/prices", { timeout: "1s" })
            traffic.cache("shop/prices", { size: 200 })
            traffic.call("shop/mail", { mode: "async" })
            traffic.call("shop/orders", { timeout: "500ms", retries: 2 })
            traffic.start("visitors", { to: "shop", rate: 100, timeout: "3s", keys: { count: 500 } })
            wait("20s")
            """)
        return playground
    }

    /// Runs a line, and returns the events of the seconds that follow.
    private func events(after code: String, seconds: Int, in playground: inout Playground) throws -> [String] {
        try ([code] + Array(repeating: "wait('1s')", count: seconds)).flatMap { line in
            let earlier = playground.scene(ServicesScene.self)
            try playground.run(line)
            return playground.scene(ServicesScene.self).events(since: earlier).map(\.sentence)
        }
    }

    private func texts(_ scene: ServicesScene, _ layout: SceneLayout = .wide) -> [String] {
        RenderedScene(scene, options: RenderOptions(layout: layout)).texts.map(\.text)
    }

    @Test func clientsWhoseRequestsHangDoNotShowTheLatencyOfEarlierAnswers() throws {
        var playground = try shop()
        #expect(!texts(playground.scene(ServicesScene.self)).contains { $0.hasSuffix(" waiting") })
        try playground.run("traffic.configure('shop', { time: '1m', distribution: 'fixed' }); wait('2s')")
        #expect(texts(playground.scene(ServicesScene.self)).contains { $0.hasSuffix(" waiting") })
    }

    @Test func staleAnswersAreReported() throws {
        var playground = try shop()
        let changing = "traffic.cache('shop/prices', { changeEvery: '2s' })"
        let stale = try events(after: changing, seconds: 15, in: &playground)
        #expect(stale.contains { $0.hasSuffix("of the calls to prices get a stale answer from the cache.") })
        let narrow = texts(playground.scene(ServicesScene.self), .narrow)
        #expect(narrow.contains { $0.contains("stale") } && narrow.contains("last 5 s"))
        let fresh = try events(after: "traffic.cache('shop/prices', { ttl: '100ms' })", seconds: 15, in: &playground)
        #expect(fresh.contains("Fewer calls to prices get a stale answer."))
    }

    @Test func aRetryStormIsBlamedOnTheSlowService() throws {
        var playground = try shop()
        let events = try events(after: "traffic.configure('orders', { time: '50ms' })", seconds: 15, in: &playground)
        #expect(events.contains { $0.hasPrefix("Retries of shop/orders send") })
        let scene = playground.scene(ServicesScene.self)
        #expect(scene.map.services.filter(scene.isAtFault).map(\.name) == ["orders"])
        #expect(scene.level?.isFailing == true)
        try expectGolden(scene, "services-storm")
        playground.expectUsable(scene)
    }

    @Test(arguments: [0, 2])
    func aServiceIsRedOnlyIfRetriesDoNotCoverItsErrors(retries: Int) throws {
        var playground = try shop()
        try playground.run("traffic.configure('shop/orders', { retries: \(retries) })")
        try playground.run("traffic.fail('orders-1', 0.1); wait('10s')")
        let scene = playground.scene(ServicesScene.self)
        let orders = try #require(scene.map.services.first { $0.name == "orders" })
        #expect(scene.isAtFault(orders))
        let box = MapBox(.service(orders), in: scene, on: Canvas(RenderOptions()))
        #expect(box.health == (retries == 0 ? .failing : .strained))
    }

    @Test func anOpenBreakerAndABacklog() throws {
        var playground = try shop()
        try playground.run(
            """
            traffic.configure("shop/orders", { breaker: true, optional: true })
            traffic.kill("orders-1"); traffic.configure("mail", { workers: 2 }); wait("15s")
            """)
        let scene = playground.scene(ServicesScene.self, parts: ["age", "errors"])
        #expect(texts(scene).contains("open"))
        #expect(texts(scene, .narrow).contains { $0.hasSuffix("open") })
        #expect(RenderedScene(scene).names.isSuperset(of: ["breakers", "queues", "caches", "shop/orders", "mail"]))
        try expectGolden(scene, "services-breaker")
        playground.expectUsable(scene)
    }

    @Test func failuresDoNotEndWhenTheBreakerOpens() throws {
        var playground = try shop()
        try playground.run("traffic.kill('orders-1'); wait('6s')")
        let code = "traffic.configure('shop/orders', { breaker: true })"
        let events = try events(after: code, seconds: 10, in: &playground)
        #expect(events.contains { $0.hasPrefix("The circuit breaker of shop/orders") })
        #expect(!events.contains { $0.hasSuffix("no longer fail.") })
    }

    @Test func theHitRateIsThatOfTheShell() throws {
        var playground = try shop()
        let expected = try #require(playground.run("traffic.figures('shop/prices', { last: '5s' }).hitRate").double)
        let level = try #require(playground.scene(ServicesScene.self, parts: ["hits"]).level)
        #expect(abs(level.value - 100 * expected) < 1)
        let events = try events(after: "traffic.flush('shop/prices')", seconds: 0, in: &playground)
        #expect(events == ["The cache in front of prices has lost most of its entries."])
    }

    @Test func popularKeysStayWhileRareOnesAreEvicted() throws {
        var playground = try shop()
        let scene = playground.scene(ServicesScene.self, parts: ["keys"])
        let keys = try #require(scene.keyPanel).cache.keys
        #expect(keys.map(\.keyCount) == [10, 90, 400])
        // The 10th harmonic number divided by the 500th.
        #expect(abs(keys[0].share - 0.431) < 0.005)
        #expect(Set(keys[0].sample) == [.cached])
        #expect(keys[2].sample.contains(.evicted))
        playground.expectUsable(scene)
        for (options, state) in [("changeEvery: '100ms'", CachedKeys.State.stale), ("ttl: '1s'", .expired)] {
            try playground.run("traffic.cache('shop/prices', { \(options) })")
            if state == .stale { try playground.run("wait('2s')") }
            #expect(playground.scene(ServicesScene.self, parts: ["keys"]).keyPanel?.cache.keys[0].sample[0] == state)
        }
    }

    @Test(arguments: ["traffic.flush('shop/prices')", "traffic.cache('shop/orders', { size: 50 })"])
    func anEmptyCacheHasNoEarlierRates(code: String) throws {
        var playground = try shop()
        try playground.run(code)
        let scene = playground.scene(ServicesScene.self)
        let call = try #require(scene.calls.first { $0.cache?.entries == 0 })
        #expect(call.attemptRate == 0)
        #expect(call.cache?.hitRate == nil)
        #expect(texts(scene).contains("empty"))
        #expect(scene.caption.hasSuffix("is empty."))
        try playground.run("wait('2s')")
        let rate = try #require(playground.scene(ServicesScene.self).calls.first { $0.name == call.name }?.cache?.rate)
        #expect(abs(rate - 100) < 25)
    }

    @Test func theCaptionFollowsABreakerThatCloses() throws {
        var playground = try shop()
        try playground.run(
            """
            traffic.configure("shop/orders", { breaker: { open: "8s" }, optional: true, retries: 0 })
            traffic.fail("orders-1", 1); wait("7s"); traffic.fail("orders-1", 0)
            waitUntil(() => traffic.calls().some(c => c.breaker == "CLOSED"), { every: "1s" })
            """)
        #expect(playground.scene(ServicesScene.self).caption == "The calls from shop to orders are sent again.")
    }

    @Test func partsSelectOneOfTwoSystems() throws {
        var playground = try shop()
        try playground.run("traffic.service('blog', { time: '1ms' })")
        #expect(playground.scene(ServicesScene.self, parts: ["blog"]).map.services.count == 5)
        #expect(playground.scene(ServicesScene.self, parts: ["mail"]).map.services.count == 4)
    }

    @Test(
        "Every shape of graph fits, and a service that is down stays in view",
        arguments: [
            "", "0/1 1/2 2/3 3/4 4/5 5/6 6/7", "0/1 0/2 1/3 2/3", "0/1 1/2 0/2", "0/1 0/2 0/3 0/4 0/5 0/6 0/7 0/8",
            (0..<4).flatMap { from in (4..<12).map { "\(from)/\($0)" } }.joined(separator: " "),
        ])
    func shapes(calls: String) throws {
        let pairs = calls.split(separator: " ").map { $0.split(separator: "/").compactMap { Int($0) } }
        let last = pairs.joined().max() ?? 0
        var playground = Playground()
        for number in 0...last { try playground.run("traffic.service('s\(number)', { workers: 20, time: '2ms' })") }
        for pair in pairs { try playground.run("traffic.call('s\(pair[0])/s\(pair[1])')") }
        try playground.run(
            """
            traffic.balancer("lb", { to: "s0" }); traffic.start("users", { to: "lb", rate: 20 })
            traffic.kill("s\(last)-1"); wait("6s")
            """)
        let scene = playground.scene(ServicesScene.self)
        playground.expectUsable(scene)
        for layout in SceneLayout.allCases {
            #expect(texts(scene, layout).contains { $0.hasPrefix("s\(last)") }, "\(layout)")
        }
    }
}
