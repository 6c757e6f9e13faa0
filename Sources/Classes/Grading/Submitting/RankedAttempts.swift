package import LabEngine
package import Storage

/// A stored attempt with its journal.
package struct RecordedAttempt {
    package let saved: SavedAttempt
    let lines: [JournalLine]
    let activity: Activity

    init(_ saved: SavedAttempt, lines: [JournalLine]) {
        (self.saved, self.lines, activity) = (saved, lines, Activity(lines))
    }

    package var header: JournalHeader { saved.header }

    func score(deadline: Int64? = nil) -> AttemptScore {
        AttemptScore(history: activity.history, passedSteps: lines.last?.record.passed ?? 0, deadline: deadline)
    }
}

/// A learner's attempts on one lab, as a submission carries them.
package struct RankedAttempts {
    package let best: RecordedAttempt
    /// The attempts that had more points than `best` at some time. The learner's machine does not know the deadline.
    let others: [RecordedAttempt]
    /// Help taken in all attempts but `best`, including those that do not count.
    package let otherHelp: [HelpTaken]

    /// Nil if no attempt counts.
    init?(_ counting: [RecordedAttempt], among all: [RecordedAttempt]) {
        guard let best = counting.best(by: { $0.score() }) else { return nil }
        self.best = best
        let deadlines = Set(counting.flatMap { $0.activity.history.compactMap(\.clock) })
        let leaders = deadlines.compactMap { deadline -> Int64? in
            guard let leader = counting.best(by: { $0.score(deadline: deadline) }) else { return nil }
            return leader.score(deadline: deadline).points > best.score(deadline: deadline).points
                ? leader.saved.id : nil
        }
        others = counting.filter { leaders.contains($0.saved.id) }
        otherHelp = all.filter { $0.saved != best.saved }.map { attempt in
            let header = attempt.header
            return HelpTaken(mode: header.mode, attempt: header.attempt, practice: header.practice, attempt.activity)
        }.filter { !$0.isEmpty }
    }
}
