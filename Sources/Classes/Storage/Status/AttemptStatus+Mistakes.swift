package import LabEngine

extension AttemptStatus {
    /// What went wrong in an attempt. Releases before 0.9.0 did not store this.
    package struct Mistakes: Sendable, Hashable, Codable {
        /// How many different texts of one piece of advice are stored.
        fileprivate static let maxVariants: Int = 8

        /// The checks that have failed since a task last became true.
        var failedChecks: Int = 0
        /// Each mistake once.
        package internal(set) var entries: [MadeMistake] = []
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
        for entry in outcome?.mistakes ?? [] where !all.entries.contains(entry) {
            let variants = all.entries.count { $0.step == entry.step && $0.key == entry.key }
            if variants < Mistakes.maxVariants { all.entries.append(entry) }
        }
        for answer in outcome?.answers ?? []
        where !all.answers.contains(where: { $0.step == answer.step && $0.quiz == answer.quiz }) {
            all.answers.append(answer)
        }
        mistakes = all == Mistakes() ? nil : all
    }
}
