import LabEngine
import LabScenes

/// The replay of one journal with checkpoints, so that any input can be shown without starting from the beginning.
struct SteppedReplay: Sendable {
    /// The attempt after some of its inputs.
    private struct Checkpoint {
        var cursor: Replay.Cursor
        var exchanges: [Exchange] = []

        var position: Int { cursor.session.journal.lines.count }
        /// An upper bound: checkpoints share most of their data.
        var heldBytes: Int { cursor.session.heldBytes + exchanges.reduce(0) { $0 + $1.heldBytes } }
    }

    private static let maxCheckpoints = 32
    /// The number of checkpoints kept before the input that is shown, for stepping back.
    private static let recentCheckpoints = 8

    /// The inputs that have been replayed.
    private(set) var inputs: [ReviewedInput] = []
    /// Whether the next input after `inputs` failed to replay.
    private(set) var hasFailed = false
    /// How many lines were played, including repetitions.
    private(set) var playedLines = 0

    private let start: Checkpoint
    private let maxBytes: Int
    /// Sorted by position.
    private var checkpoints: [Checkpoint] = []
    private var lastLine: JournalLine?
    private var shown: LiveAttempt?

    init(_ edition: LabEdition, header: JournalHeader, maxBytes: Int) throws(ReplayError) {
        start = Checkpoint(cursor: try Replay.Cursor(edition, header: header))
        self.maxBytes = maxBytes
    }

    var heldBytes: Int { checkpoints.reduce(start.heldBytes) { $0 + $1.heldBytes } }

    /// Whether a journal is this one, perhaps with more lines. A restored backup can have replaced it.
    func isContinued(by header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        header == start.cursor.session.journal.header && lines.prefix(inputs.count).last == lastLine
    }

    /// The attempt after `position` inputs, or after the last one that can be replayed.
    mutating func attempt(at position: Int, of lines: [JournalLine]) throws(ReplayError) -> LiveAttempt {
        // Only a replay tells which inputs were errors, so all of them are played once.
        if !hasFailed, inputs.count < lines.count {
            hasFailed = (try? checkpoint(at: lines.count, of: lines)) == nil
        }
        let position = min(max(position, 0), inputs.count)
        if let shown, shown.session.journal.lines.count == position { return shown }
        var playable: Playable?
        if position > 0, lines[position - 1].record.undone != true, lines[position - 1].record.refused != true {
            var before = try checkpoint(at: position - 1, of: lines).cursor.session
            playable = Playable.capture(lines[position - 1].input, in: &before).playable
        }
        let after = try checkpoint(at: position, of: lines)
        let live = LiveAttempt(after.cursor.session, exchanges: after.exchanges, playable: playable)
        shown = live
        return live
    }

    private mutating func checkpoint(at target: Int, of lines: [JournalLine]) throws(ReplayError) -> Checkpoint {
        var current = checkpoints.last { $0.position <= target } ?? start
        // Keeping a checkpoint copies the journal, so most inputs get none.
        let stride = max((target - current.position) / (Self.maxCheckpoints / 2), 1)
        for line in lines[current.position..<target] {
            let isFromEarlierRelease = current.cursor.isInEarlierRelease
            let effects = try current.cursor.play(line)
            playedLines += 1
            current.exchanges.record(.done(line, effects), in: current.cursor.session)
            if line.n > inputs.count, let exchange = current.exchanges.last {
                inputs.append(
                    ReviewedInput(
                        line, after: lastLine, exchange, in: current.cursor.session,
                        isFromEarlierRelease: isFromEarlierRelease))
                lastLine = line
            }
            if line.n % stride == 0 || target - line.n < Self.recentCheckpoints { keep(current) }
        }
        return current
    }

    /// Beyond the limits, the checkpoints are thinned out, so that they get sparser with their distance from the new one.
    private mutating func keep(_ new: Checkpoint) {
        checkpoints.insert(new, at: checkpoints.firstIndex { $0.position > new.position } ?? checkpoints.count)
        while checkpoints.count > Self.maxCheckpoints || heldBytes > maxBytes {
            let positions = checkpoints.map(\.position)
            func worth(_ index: Int) -> Double {
                let gap = positions[index + 1] - (index > 0 ? positions[index - 1] : 0)
                return Double(gap) / Double(abs(positions[index] - new.position))
            }
            // The last checkpoint is kept, because the learner may add inputs.
            let candidates = positions.indices.dropLast().filter { positions[$0] != new.position }
            guard let index = candidates.min(by: { worth($0) < worth($1) }) else { return }
            checkpoints.remove(at: index)
        }
    }
}
