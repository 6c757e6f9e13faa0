package import LabEngine

extension AttemptStatus {
    /// What went wrong in an attempt. Releases before 0.9.0 did not store this.
    package struct Mistakes: Sendable, Hashable, Codable {
        package struct Entry: Sendable, Hashable, Codable {
            package let step: Int
            /// A key of `Lab.mistakes`.
            package let key: UInt32
        }

        /// The checks that have failed since a task last became true.
        var failedChecks: Int = 0
        /// Each mistake once.
        package internal(set) var entries: [Entry] = []
        /// The first answer to each question without options.
        package internal(set) var answers: [JudgedAnswer] = []
    }

    package var failedChecks: Int { mistakes?.failedChecks ?? 0 }

    /// Whether the learner has stopped working after a failed check.
    package func hasStalled(now: Int64) -> Bool {
        !currentStep.hasEnded && failedChecks > 0 && lastInput ?? now <= now - Self.stuckSeconds
    }

    mutating func noteMistakes(_ line: JournalLine, _ outcome: InputOutcome?) {
        var all = mistakes ?? Mistakes()
        if line.input == .check, line.record.verdicts != nil, !currentStep.hasEnded { all.failedChecks &+= 1 }
        for key in outcome?.mistakes ?? [] {
            let entry = Mistakes.Entry(step: line.record.step, key: key)
            if !all.entries.contains(entry) { all.entries.append(entry) }
        }
        for answer in outcome?.answers ?? []
        where !all.answers.contains(where: { $0.step == answer.step && $0.quiz == answer.quiz }) {
            all.answers.append(answer)
        }
        mistakes = all == Mistakes() ? nil : all
    }
}
