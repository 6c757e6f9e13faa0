import Foundation
import Synchronization
import SystemIO
import TestSupport
import Testing

@testable import LTI

@Suite("Fetching platforms' keys")
struct KeySetTests {
    private final class Publisher: Sendable {
        /// Nil while the platform is down.
        let ids = Mutex<[String]?>(["a"])
        let requests = Atomic<Int>(0)

        var count: Int { requests.load(ordering: .relaxed) }

        func cache() -> KeySetCache {
            KeySetCache { _ in
                self.requests.add(1, ordering: .relaxed)
                guard let ids = self.ids.withLock({ $0 }) else { throw LTIError("Down.") }
                return ["keys": .array(ids.map { ["kty": "RSA", "kid": .string($0)] })]
            }
        }
    }

    private let publisher = Publisher()

    @Test func manyLaunchesShareOneRequest() async throws {
        let cache: KeySetCache = publisher.cache()
        try await withThrowingTaskGroup(of: JSON?.self) { group in
            for _ in 0..<50 { group.addTask { try await cache.key("a", of: .sample, clock: 100_000) } }
            for try await key in group { #expect(key != nil) }
        }
        #expect(publisher.count == 1)
    }

    @Test func anUnknownKeyIsFetchedWithARateLimit() async throws {
        let cache: KeySetCache = publisher.cache()
        _ = try await cache.key("a", of: .sample, clock: 100_000)
        publisher.ids.withLock { $0 = ["a", "b"] }
        #expect(try await cache.key("b", of: .sample, clock: 100_000)?["kid"] == "b")
        for number in 0..<20 { #expect(try await cache.key("x\(number)", of: .sample, clock: 100_001) == nil) }
        #expect(publisher.count == KeySetCache.maxRequests)
        #expect(try await cache.key(nil, of: .sample, clock: 100_001) == nil)
        publisher.ids.withLock { $0 = ["c"] }
        #expect(try await cache.key("c", of: .sample, clock: 100_000 + KeySetCache.windowSeconds) != nil)
    }

    @Test func aWithdrawnKeyExpires() async throws {
        let cache: KeySetCache = publisher.cache()
        _ = try await cache.key("a", of: .sample, clock: 100_000)
        publisher.ids.withLock { $0 = ["b"] }
        #expect(try await cache.key("a", of: .sample, clock: 100_000 + KeySetCache.freshSeconds) == nil)
    }

    @Test func keysOutlastAnOutageForADay() async throws {
        let cache: KeySetCache = publisher.cache()
        _ = try await cache.key("a", of: .sample, clock: 100_000)
        publisher.ids.withLock { $0 = nil }
        #expect(try await cache.key("a", of: .sample, clock: 100_000 + KeySetCache.freshSeconds) != nil)
        await #expect(throws: LTIError("Down.")) {
            try await cache.key("a", of: .sample, clock: 100_000 + KeySetCache.staleSeconds)
        }
    }

    @Test func aSlowPlatformDelaysOnlyItsOwnCalls() async throws {
        let (threads, gate) = (PlatformThreads(maxThreads: 1, maxWaiting: 1), DispatchSemaphore(value: 0))
        try await withThrowingTaskGroup(of: Bool.self) { group in
            for _ in 0..<3 {
                group.addTask {
                    (try? await threads.run(for: "slow") { gate.wait(timeout: .now() + .seconds(testTimeoutSeconds)) })
                        != nil
                }
            }
            // One runs, one waits, and one is refused at once.
            #expect(try await group.next() == false)
            #expect(try await threads.run(for: "other") { 7 } == 7)
            for _ in 0..<2 { gate.signal() }
            for try await wasRun in group { #expect(wasRun) }
        }
    }
}
