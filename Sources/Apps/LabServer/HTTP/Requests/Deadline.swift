import Synchronization

/// Runs an operation with a timeout.
package enum Deadline {
    struct Passed: Error {}

    private final class Flag: Sendable {
        let isSet = Atomic(false)
    }

    /// Cancels `body` when the time is up. No timer is set if it returns without suspending, as most forms do.
    package static func within<T: Sendable>(seconds: Double, _ body: @escaping @Sendable () async throws -> T)
        async throws -> T
    {
        let hasReturned = Flag()
        let work = Task.immediate {
            defer { hasReturned.isSet.store(true, ordering: .releasing) }
            return try await body()
        }
        if hasReturned.isSet.load(ordering: .acquiring) { return try await work.value }
        let hasPassed = Flag()
        let timer = Task {
            try await Task.sleep(for: .seconds(seconds))
            hasPassed.isSet.store(true, ordering: .releasing)
            work.cancel()
        }
        defer { timer.cancel() }
        let result = await withTaskCancellationHandler {
            await work.result
        } onCancel: {
            work.cancel()
        }
        // A cancelled operation may return a partial result.
        if hasPassed.isSet.load(ordering: .acquiring) { throw Passed() }
        try Task.checkCancellation()
        return try result.get()
    }
}
