import Synchronization

@testable import Storage

/// The `WallTime` of all tests in this process. It stops when the first of them opens a store.
package enum TestClock {
    static func freeze() {
        let now = WallTime.now()
        WallTime.frozen.withLock { $0 = $0 ?? now }
    }

    /// Advances the clock by a second. Other tests see that too, so for longer periods, move the stored times back.
    package static func tick() {
        WallTime.frozen.withLock { $0? += 1 }
    }

    /// Runs `body` at another time, which other tests and a server's threads do not see.
    package static func at<Value>(_ time: Int64, _ body: () async throws -> Value) async rethrows -> Value {
        try await WallTime.$ofTask.withValue(time, operation: body)
    }
}
