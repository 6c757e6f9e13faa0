import Dispatch
import Synchronization

/// Runs a blocking query for callers who must not wait long. Only one query runs at a time.
final class Probe<Value: Sendable>: Sendable {
    private struct State {
        var last: (value: Value?, time: ContinuousClock.Instant)?
        /// Counts the queries that have started.
        var number = 0
        var isRunning = false
        var isOverdue = false
        var waiters: [CheckedContinuation<Value?, Never>] = []
    }

    private let query: @Sendable () -> Value?
    private let lifetime: Duration
    private let timeoutMs: Int
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "probe")

    /// - Parameter lifetime: how long a result is reused.
    init(lifetime: Duration, timeoutMs: Int = 2_000, _ query: @escaping @Sendable () -> Value?) {
        (self.lifetime, self.timeoutMs, self.query) = (lifetime, timeoutMs, query)
    }

    /// Nil if the query has failed, or has been running for longer than the timeout.
    func value() async -> Value? {
        await withCheckedContinuation { (continuation: CheckedContinuation<Value?, Never>) in
            state.withLock { state in
                if state.isOverdue { return continuation.resume(returning: nil) }
                if let last = state.last, ContinuousClock.now - last.time < lifetime {
                    return continuation.resume(returning: last.value)
                }
                state.waiters.append(continuation)
                if !state.isRunning { start(&state) }
            }
        }
    }

    private func start(_ state: inout State) {
        state.isRunning = true
        state.number += 1
        queue.async { [self] in
            let value: Value? = query()
            self.state.withLock { state in
                for waiter in state.waiters { waiter.resume(returning: value) }
                state = State(last: (value, .now), number: state.number)
            }
        }
        DispatchQueue.global().asyncAfter(deadline: .now() + .milliseconds(timeoutMs)) {
            [self, number = state.number] in
            self.state.withLock { state in
                guard state.isRunning, state.number == number else { return }
                state.isOverdue = true
                for waiter in exchange(&state.waiters, with: []) { waiter.resume(returning: nil) }
            }
        }
    }
}
