package import LabEngine

/// Where an attempt stands. It is stored with each input, so that a class can be shown and graded without its journals.
package struct AttemptStatus: Sendable, Hashable, Codable {
    package struct Step: Sendable, Hashable, Codable {
        package var points = 0
        package var isPassed = false
        /// Active time, without long pauses.
        package var seconds: Int64 = 0
    }

    package var inputs = 0
    /// The current step, from 1.
    package var step = 1
    package var points = 0
    package var passedSteps = 0
    /// The points after each input that changed them.
    package var history: [Activity.Reached] = []
    /// When the last input arrived, in seconds since 1970.
    package var lastInput: Int64?
    package var hints = 0
    package var revealedBlanks = 0
    package var solutions = 0

    /// What the journal alone tells.
    package init(_ lines: [JournalLine]) {
        let activity = Activity(lines)
        guard let record = lines.last?.record else { return }
        (inputs, step, points, passedSteps) = (lines.count, record.step, record.points, record.passed)
        (history, lastInput) = (activity.history, activity.ended)
        (hints, revealedBlanks, solutions) = (activity.hints, activity.revealedBlanks, activity.solutions)
    }

    package func score(deadline: Int64?) -> AttemptScore {
        AttemptScore(history: history, passedSteps: passedSteps, deadline: deadline)
    }
}
