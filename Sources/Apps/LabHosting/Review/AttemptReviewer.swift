package import Classroom
package import LabEngine
import LabShell
package import Storage
import Synchronization

/// A stored attempt after one of its inputs.
package struct AttemptReview: Sendable {
    package let live: LiveAttempt
    /// All inputs that can be replayed, including those after the one that is shown.
    package let inputs: [ReviewedInput]
    /// The further inputs, which this version cannot replay.
    package let unreplayedInputs: [ReviewedInput]

    /// The number of the input that is shown; 0 before the first.
    package var position: Int { live.session.journal.lines.count }

    /// The number of the first input with a mistake. If its advice was reworded, the step's first failure.
    package func input(with mistake: MadeMistake) -> Int? {
        let own = inputs.filter { $0.step == mistake.step }
        if let exact = own.first(where: { $0.mistakes.contains(mistake) }) { return exact.number }
        let similar = own.first { $0.failures.contains(mistake.key) } ?? own.first { !$0.failures.isEmpty }
        return (similar ?? own.first)?.number
    }
}

/// Replays stored attempts for review. It takes no lock and writes nothing.
package final class AttemptReviewer: Sendable {
    private static let maxAttempts = 4

    private let host: LabHost
    private let labs: LabProvider
    private let maxBytes: Int
    /// The cached replays with their attempt ids, most recently used last.
    private let replays = Mutex<[(id: Int64, replay: SteppedReplay)]>([])

    /// - Parameter maxBytes: the memory limit for cached replays. The latest one always keeps two checkpoints.
    package init(host: LabHost, labs: LabProvider, maxBytes: Int = 96 << 20) {
        self.host = host
        self.labs = labs
        self.maxBytes = maxBytes
    }

    /// The attempt after `position` inputs; by default after all of them. Jobs of the same `viewer` run serially.
    package func review(
        _ attempt: SavedAttempt, at position: Int? = nil, for viewer: String, packs: [ClassPacks] = []
    ) async throws -> AttemptReview {
        let result: Result<(AttemptReview, SteppedReplay), any Error> = try await host.runSerially(for: viewer) {
            Result { try self.replay(attempt, to: position, labs: self.labs.including(packs)) }
        }
        // Only now is it certain that the job was not interrupted.
        let (review, replay) = try result.get()
        keep(replay, of: attempt.id)
        return review
    }

    private func replay(_ attempt: SavedAttempt, to position: Int?, labs: LabProvider) throws -> (
        AttemptReview, SteppedReplay
    ) {
        let lines = try labs.store.lines(of: attempt)
        let cached = replays.withLock { $0.first { $0.id == attempt.id }?.replay }
        do {
            var replay =
                try cached.flatMap { $0.isContinued(by: attempt.header, lines) ? $0 : nil }
                ?? SteppedReplay(edition(of: attempt.header, in: labs), header: attempt.header, maxBytes: maxBytes)
            let live = try replay.attempt(at: position ?? lines.count, of: lines)
            let rest = lines.indices.dropFirst(replay.inputs.count).map { index in
                ReviewedInput(lines[index], after: lines[..<index].last)
            }
            return (AttemptReview(live: live, inputs: replay.inputs, unreplayedInputs: rest), replay)
        } catch let error as ReplayError {
            throw HostingError.attempt(.replay(error))
        }
    }

    /// The attempts that are cached, and how many lines their replays have played.
    var usage: (attempts: Int, playedLines: Int) {
        replays.withLock { replays in (replays.count, replays.reduce(0) { $0 + $1.replay.playedLines }) }
    }

    /// The edition that the attempt was last opened with.
    private func edition(of header: JournalHeader, in labs: LabProvider) throws -> LabEdition {
        if let present = try? labs.edition(of: header.lab), present.logic == header.logic { return present }
        return try labs.store.texts(logic: header.logic)?.edition ?? labs.edition(of: header.lab)
    }

    private func keep(_ replay: SteppedReplay, of id: Int64) {
        // An interrupted replay has wrong results.
        guard !StopRequest.current.isRequested else { return }
        replays.withLock { replays in
            replays.removeAll { $0.id == id }
            replays.append((id, replay))
            while replays.count > 1 {
                let bytes = replays.reduce(0) { $0 + $1.replay.heldBytes }
                guard replays.count > Self.maxAttempts || bytes > maxBytes else { break }
                replays.removeFirst()
            }
        }
    }
}
