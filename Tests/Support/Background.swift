import Foundation
import Synchronization

/// Blocking work on a thread of its own.
package final class Background<Value: Sendable>: Sendable {
    private let result = Mutex<Result<Value, any Error>?>(nil)
    private let running = DispatchGroup()

    package init(_ body: @escaping @Sendable () throws -> Value) {
        running.enter()
        Thread.detachNewThread { [self] in
            let value = Result(catching: body)
            result.withLock { $0 = value }
            running.leave()
        }
    }

    package var isDone: Bool { result.withLock { $0 != nil } }

    package func value() throws -> Value {
        _ = running.wait(timeout: .now() + .seconds(testTimeoutSeconds))
        guard let result = result.withLock({ $0 }) else { throw POSIXError(.ETIMEDOUT) }
        return try result.get()
    }

    /// Leaves the threads of the cooperative pool to other tasks meanwhile.
    package func value() async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread { continuation.resume(with: Result { try self.value() }) }
        }
    }
}
