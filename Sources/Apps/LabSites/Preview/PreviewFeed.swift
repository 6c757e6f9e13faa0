import Foundation
import Synchronization

/// Holds the state of a lab that is being edited, and notifies waiters when it changes.
final class PreviewFeed: Sendable {
    private struct State {
        var lab = PreviewedLab()
        /// Starts at the current time, so that a page notices a server restart.
        var version = Int(Date().timeIntervalSince1970 * 1_000)
        var waiting: [Int: AsyncStream<Never>.Continuation] = [:]
        var waits = 0
    }

    private let state = Mutex(State())

    var lab: PreviewedLab { state.withLock { $0.lab } }

    /// The lab, and a number that changes with it.
    var now: (lab: PreviewedLab, version: Int) { state.withLock { ($0.lab, $0.version) } }

    func change(_ body: (inout PreviewedLab) -> Void) {
        let waiting = state.withLock { state in
            body(&state.lab)
            state.version += 1
            defer { state.waiting = [:] }
            return state.waiting.values
        }
        for wait in waiting { wait.finish() }
    }

    /// Returns when the version differs from `seen`, or the task is cancelled.
    func waitForChange(since seen: Int) async {
        let (changes, continuation) = AsyncStream<Never>.makeStream()
        let number = state.withLock { state -> Int? in
            guard state.version == seen else { return nil }
            state.waits += 1
            state.waiting[state.waits] = continuation
            return state.waits
        }
        guard let number else { return }
        for await _ in changes {}
        state.withLock { _ = $0.waiting.removeValue(forKey: number) }
    }
}
