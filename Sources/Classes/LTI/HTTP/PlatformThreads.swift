import Foundation
import Synchronization

/// Runs blocking calls to platforms on threads of their own, so that a slow platform delays only its own callers.
///
/// Threads exist only while there is work. Keys must come from registered platforms, which bounds their number.
package final class PlatformThreads: Sendable {
    private typealias Job = @Sendable () -> Void

    private struct Lane {
        var threadCount = 0
        var waiting: [Job] = []
    }

    package static let shared = PlatformThreads()

    private let maxThreads: Int
    private let maxWaiting: Int
    private let lanes = Mutex<[String: Lane]>([:])

    /// Both limits apply to each key.
    init(maxThreads: Int = 4, maxWaiting: Int = 256) {
        (self.maxThreads, self.maxWaiting) = (maxThreads, maxWaiting)
    }

    /// - Throws: `LTIError` at once if too many calls with this key are waiting.
    package func run<Value: Sendable>(
        for key: String, _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Value, any Error>) in
            if !submit({ continuation.resume(with: Result(catching: body)) }, for: key) {
                continuation.resume(throwing: LTIError("Too many requests are waiting for the platform."))
            }
        }
    }

    private func submit(_ job: @escaping Job, for key: String) -> Bool {
        lanes.withLock { lanes in
            if lanes[key, default: Lane()].threadCount < maxThreads {
                lanes[key, default: Lane()].threadCount += 1
                Thread.detachNewThread { self.work(startingWith: job, for: key) }
                return true
            }
            guard lanes[key, default: Lane()].waiting.count < maxWaiting else { return false }
            lanes[key]?.waiting.append(job)
            return true
        }
    }

    private func work(startingWith first: Job, for key: String) {
        first()
        while let job = nextJob(for: key) { job() }
    }

    /// The next queued job. After nil, the calling thread must exit.
    private func nextJob(for key: String) -> Job? {
        lanes.withLock { lanes in
            if lanes[key]?.waiting.isEmpty == false { return lanes[key]?.waiting.removeFirst() }
            lanes[key]?.threadCount -= 1
            if lanes[key]?.threadCount == 0 { lanes[key] = nil }
            return nil
        }
    }
}
