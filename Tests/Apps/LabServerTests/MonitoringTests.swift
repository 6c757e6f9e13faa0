import Classroom
import Dispatch
import HTTPTypes
import Hummingbird
import NIOCore
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("Health checks and metrics")
struct MonitoringTests {
    private static let token = "0123456789abcdef"

    @Test("The token opens the metrics under any host name, and nothing else")
    func bearerToken() async throws {
        let plain = try Site.shared()
        var labSite = plain.site
        labSite.metricsToken = MetricsToken(Self.token)
        let site = plain.routed(by: labSite.router())
        let bearer = ["Authorization": "Bearer \(Self.token)"]
        #expect(try await site.get("/metrics", headers: bearer.merging(["Host": "other.test"]) { $1 }).status == 200)
        #expect(try await site.get("/metrics", headers: ["Authorization": "Bearer \(Self.token)0"]).status == 401)
        #expect(try await site.get("/metrics?token=\(Self.token)").status == 401)
        #expect(try await site.get("/metrics", headers: ["Host": "other.test"]).status == 421)
        #expect(try await site.get("/classes", headers: bearer).status == 401)
        #expect(try await plain.get("/metrics", headers: bearer).status == 401)
        #expect(MetricsToken("too-short") == nil && MetricsToken("\(Self.token) x") == nil)
    }

    @Test("Requests are counted by pattern, so that clients cannot create time series")
    func patterns() async throws {
        let site = try Site.shared()
        for name in ["first", "second"] {
            _ = try await site.get("/\(name)")
            _ = try await site.get("/me/\(name)")
            _ = try await site.send(try #require(.init(name)), "/", [:], RequestBody(buffer: ByteBuffer()))
        }
        let text = try await site.get("/metrics", headers: site.session(of: site.classStore.setUp(clock: 0))).body
        #expect(text.contains(#"requests_total{method="GET",route="unknown",status="404"} 2"#))
        #expect(text.contains(#"seconds_count{method="GET",route="/me/{token}"} 2"#))
        #expect(!text.contains("first"))
    }

    @Test("The buckets of the histogram are cumulative and include their bounds")
    func histogram() {
        let metrics = RequestMetrics()
        for seconds in [0.25, 0.5, 100] {
            metrics.record(.init(method: "GET", pattern: "/"), status: 200, seconds: seconds)
        }
        var page = Exposition()
        metrics.write(to: &page)
        for end in [#""0.1"} 0"#, #""0.25"} 1"#, #""60.0"} 2"#, #""+Inf"} 3"#, #""/"} 100.75"#] {
            #expect(page.text.contains(end + "\n"))
        }
    }

    @Test(
        "Without its database a server is healthy but not ready, and says when to try again",
        .disabled(if: TestStore.isPostgres, "removes the SQLite file"))
    func notReady() async throws {
        let site = try Site.shared()
        site.remove()
        #expect(try await site.get("/healthz").status == 200)
        for path in ["/readyz", "/"] {
            let answer = try await site.get(path)
            #expect(answer.status == 503 && answer.headers[.retryAfter] == "5")
        }
    }

    @Test("A query that hangs blocks no caller, and is not started again")
    func hangingQuery() async throws {
        let (release, calls) = (DispatchSemaphore(value: 0), Counter())
        let probe = Probe<Int>(lifetime: .seconds(3_600), timeoutMs: 10) {
            _ = release.wait(timeout: .now() + .seconds(testTimeoutSeconds))
            return calls.value.add(1, ordering: .relaxed).newValue
        }
        for _ in 0..<3 { #expect(await probe.value() == nil) }
        release.signal()
        try await eventually("the result") { await probe.value() != nil }
        #expect(await probe.value() == 1)
    }

    private final class Counter: Sendable {
        let value = Atomic(0)
    }
}
