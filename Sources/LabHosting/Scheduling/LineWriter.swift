import Dispatch
import LabEngine
import Progress
import Synchronization

/// Stores the inputs of many learners: those that arrive while the disk is busy share the next transaction.
final class LineWriter: Sendable {
    private struct Waiting {
        let line: PendingLine
        let continuation: CheckedContinuation<ProgressError?, Never>
    }

    private struct State {
        var waiting: [Waiting] = []
        var isWriting = false
    }

    private let store: ProgressStore
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "lines")

    init(store: ProgressStore) {
        self.store = store
    }

    /// Returns nil once the line is on disk.
    func save(_ line: PendingLine) async -> ProgressError? {
        await withCheckedContinuation { continuation in
            let isFirst = state.withLock { state in
                state.waiting.append(Waiting(line: line, continuation: continuation))
                defer { state.isWriting = true }
                return !state.isWriting
            }
            if isFirst { queue.async { self.write() } }
        }
    }

    private func write() {
        while true {
            let waiting = state.withLock { state in
                defer { state.waiting = [] }
                if state.waiting.isEmpty { state.isWriting = false }
                return state.waiting
            }
            guard !waiting.isEmpty else { return }
            let errors = append(waiting.map(\.line))
            for (item, error) in zip(waiting, errors) { item.continuation.resume(returning: error) }
        }
    }

    /// The error for each line. One learner's damaged record or long line can make the whole transaction fail, so the
    /// lines are then retried one by one.
    private func append(_ lines: [PendingLine]) -> [ProgressError?] {
        do throws(ProgressError) {
            return try store.append(lines)
        } catch {
            if case .busy = error { return lines.map { _ in error } }
            return lines.count == 1 ? [error] : lines.flatMap { append([$0]) }
        }
    }
}
