import LabSandbox
import SimKernel
import TestSupport
import Testing

@testable import CloudPlatform
@testable import TrafficModel

/// Seeded traffic and pools under faults, with and without a trace.
@Suite struct RequestTraceTests {
    private static func trafficScript(seed: UInt64) -> [String] {
        var generator = Generator(seed: seed)
        func pick(_ options: String...) -> String { options[Int(generator.below(UInt64(options.count)))] }
        let retries = "retries: { attempts: 3, backoff: '30ms', budget: \(pick("0.1", "1")) }"
        let breaker = "breaker: { minimum: 5, window: 10, open: '1s' }"
        let setup = """
            traffic.service("store", { workers: 4, time: "2ms", startup: "1s" })
            traffic.service("web", { servers: 2, workers: 3, time: "30ms", queue: \(pick("3", "40")), startup: "1s",
              \(pick("", "queueTimeout: '150ms',")) \(pick("", "sessions: { store: 'store' },")) region: "EU_WEST_1" })
            traffic.service("db", { workers: 2, time: "60ms", queue: 8, startup: "1s", \(pick("", "queueTimeout: '90ms'")) })
            traffic.service("mail", { workers: 2, time: "80ms", queue: 20, startup: "1s", \(pick("", "queueTimeout: '1s'")) })
            traffic.call("web/db", { timeout: "200ms", \(pick("", retries, breaker)) })
            traffic.cache("web/db", { size: 10, ttl: "1s", coalesce: \(pick("true", "false")) })
            traffic.call("web/mail", { mode: "async", fanOut: \(pick("1", "2")), \(pick("", retries)) })
            traffic.start("visits", { to: "web", rate: 30, population: 20, keys: { count: 15 }, timeout: "500ms",
              region: "\(pick("EU_WEST_1", "US_EAST_1"))", \(pick("", retries, breaker)) })
            """
        let faults = (0..<6).map { _ in
            let server = pick("web-1", "web-2", "db-1", "mail-1", "store-1")
            return pick(
                "traffic.kill('\(server)', '500ms')", "traffic.slow('\(server)', 5)", "traffic.fail('\(server)', 0.3)",
                "traffic.flush('web/db')") + "; wait('2s')"
        }
        return [setup] + faults + ["traffic.stop('visits'); wait('1m')"]
    }

    private static func poolScript(seed: UInt64) -> [String] {
        let limits = [
            "waitQueueTimeoutMS: 200", "timeoutMS: 700", "socketTimeoutMS: 300, serverSelectionTimeoutMS: 2000",
        ]
        return [
            """
            pools.create("app", { replicaSet: "shard-01", maxPoolSize: 3, \(limits[Int(seed) % limits.count]) })
            pools.run({ name: "users", pool: "app", clients: 8, thinkTime: "300ms", writeShare: 0.3, readWork: "20ms",
              slow: { share: 0.1, takes: "500ms" }, duration: "15s" })
            wait("3s")
            """, "faults.kill('shard-01-a'); wait('1m')",
        ]
    }

    /// Plays a script with and without a trace, and returns the traced sandbox.
    private func play(_ script: [String], seed: UInt64) throws -> Playground {
        var plain = Playground(seed: seed)
        var traced = plain
        traced.sandbox.traceRequests(with: RequestTrace(maxRate: 1_000_000))
        for line in script {
            try plain.run(line)
            try traced.run(line)
            try #require(traced.sandbox.platform.stateHash() == plain.sandbox.platform.stateHash())
        }
        let figures = "[traffic.clients(), traffic.calls(), pools.runs().map(run => pools.figures(run.name))]"
        #expect(try traced.run(figures) == plain.run(figures))
        return traced
    }

    private func requests(in playground: Playground) -> [TracedRequest] {
        playground.sandbox.platform.requestTraces.flatMap(\.requests)
    }

    /// Each attempt is covered by its spans, and starts when the one before it has failed.
    private func gaps(in request: TracedRequest) -> [String] {
        var gaps: [String] = []
        var time = request.began
        for attempt in request.attempts {
            guard let ended = attempt.ended, let answered = attempt.answered else { return ["\(attempt) is open"] }
            let starts = attempt.spans.map(\.start) + [ended]
            if starts[0] != attempt.began || answered > ended { gaps.append("\(attempt) is not covered") }
            if !zip(starts, starts.dropFirst()).allSatisfy(<) { gaps.append("\(attempt) is out of order") }
            guard attempt.parent == nil else { continue }
            if attempt.began != time { gaps.append("\(attempt) does not start at \(time)") }
            time = answered
        }
        return gaps
    }

    @Test(arguments: UInt64(1)...sampled(3, full: 16))
    func tracedTrafficEqualsTheClientsStatistics(seed: UInt64) throws {
        let playground = try play(Self.trafficScript(seed: seed), seed: seed)
        let (all, world) = (requests(in: playground), playground.sandbox.platform.traffic)
        #expect(all.flatMap(gaps).prefix(1) == [])
        let visits = all.filter { $0.source == "visits" }
        let client = try #require(world.clients.first { $0.settings.name == "visits" })
        #expect(visits.count > 200)
        #expect(Outcome.allCases.map { outcome in Int64(visits.count { $0.outcome == outcome }) } == world.outcomes)
        #expect(visits.reduce(0) { $0 + $1.latency(at: world.now) } == client.timeSum)
        let mail = try #require(world.clients.first { $0.settings.name == "web/mail" })
        #expect(Int64(all.count { $0.isMessage && $0.outcome == .ok }) == mail.answered)
        let db = try #require(world.clients.first { $0.settings.name == "web/db" })
        let sent = visits.flatMap(\.attempts).count { $0.lookup == .miss && $0.number == 1 }
        #expect(Int64(sent) == db.issued)
    }

    @Test(arguments: UInt64(1)...sampled(1, full: 3))
    func tracedPoolsEqualTheirRuns(seed: UInt64) throws {
        let playground = try play(Self.poolScript(seed: seed), seed: seed)
        let all = requests(in: playground)
        #expect(all.flatMap(gaps).prefix(1) == [])
        let ended = playground.sandbox.platform.pools.runs[0].ended
        #expect(all.map(\.began) == ended.map(\.started))
        #expect(all.map(\.answered) == ended.map(\.ended))
        #expect(all.map { $0.outcome == .ok } == ended.map { $0.problem == nil })
        #expect(all.flatMap(\.attempts).flatMap(\.spans).contains { $0.kind == .primary })
        #expect(all.flatMap(\.attempts).allSatisfy { $0.limits.isEmpty != ($0.outcome == .timeout) })
    }

    @Test func aTraceStaysWithinItsLimit() throws {
        var playground = Playground()
        playground.sandbox.traceRequests()
        try playground.run(
            """
            traffic.service("web", { workers: 1000, time: "1ms" })
            traffic.service("db", { time: "1h", queue: 100000 })
            traffic.call("web/db", { fanOut: 100, timeout: null })
            traffic.start("visits", { to: "web", rate: 150, timeout: null })
            wait("6s")
            """)
        let held = requests(in: playground).reduce(0) { $0 + $1.attempts.count }
        #expect((RequestTrace.maxAttempts / 2...RequestTrace.maxAttempts).contains(held))
    }

    @Test func heavyTrafficIsSampled() throws {
        var playground = Playground()
        playground.sandbox.traceRequests()
        try playground.run(
            """
            traffic.service("web", { workers: 100, time: "1ms" })
            traffic.fail("web-1", 0.3)
            traffic.start("many", { to: "web", rate: 5000 })
            traffic.start("few", { to: "web", rate: 2 })
            wait("20s")
            """)
        let sample = RequestSample(of: playground.sandbox.platform.requestTraces, at: playground.sandbox.now)
        #expect((300...1_000).contains(sample.count))
        #expect(abs(Double(sample.failed) / Double(sample.count) - 0.3) < 0.08)
        #expect(requests(in: playground).contains { $0.source == "few" })
    }
}
