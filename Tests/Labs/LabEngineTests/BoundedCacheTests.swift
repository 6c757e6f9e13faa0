import LabEngine
import Synchronization
import Testing

@Suite struct BoundedCacheTests {
    /// Each reading is a nanosecond after the last one.
    private final class Clock: Sendable {
        private let instant = Mutex(ContinuousClock.now)

        func now() -> ContinuousClock.Instant { advance(by: .nanoseconds(1)) }

        @discardableResult func advance(by duration: Duration) -> ContinuousClock.Instant {
            instant.withLock { instant in
                instant += duration
                return instant
            }
        }
    }

    private let clock = Clock()

    @Test("Evicts the least recently used entries until the total cost fits")
    func eviction() {
        let cache = BoundedCache<String, Int>(capacity: 10, now: clock.now)
        for key in ["a", "b", "b", "c"] { cache.insert(0, for: key, cost: 3) }
        #expect(cache.value(for: "a") == 0)
        cache.insert(0, for: "d", cost: 7)
        #expect(["a", "b", "c", "d"].filter { cache.value(for: $0) != nil } == ["a", "d"])
        cache.remove("d")
        cache.insert(0, for: "e", cost: 7)
        #expect(["a", "d", "e"].filter { cache.value(for: $0) != nil } == ["a", "e"])
    }

    @Test("Loads a value once, and again after its lifetime, even if it is in use")
    func lifetime() async throws {
        let cache = BoundedCache<String, Int>(lifetime: .seconds(5), now: clock.now)
        for (loaded, expected) in [(1, 1), (2, 1), (3, 3)] {
            #expect(try await cache.value(for: "a") { () async in loaded } == expected)
            clock.advance(by: .seconds(3))
        }
    }

    @Test("An insertion evicts idle entries, and nil is cached like any value")
    func idleEntries() {
        let cache = BoundedCache<String, Int?>(maxIdleTime: .seconds(5), now: clock.now)
        for key in ["used", "idle"] { _ = cache.value(for: key) { nil } }
        clock.advance(by: .seconds(3))
        _ = cache.value(for: "used")
        clock.advance(by: .seconds(3))
        cache.insert(0, for: "new")
        #expect(["used", "idle"].map { key in cache.value(for: key) { 1 } } == [nil, 1])
    }
}
