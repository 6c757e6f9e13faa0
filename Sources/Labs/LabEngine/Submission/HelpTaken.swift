/// The help that a learner took in one attempt.
package struct HelpTaken: Sendable, Hashable, Codable {
    package var mode: String
    /// The attempt's number, from 1.
    package var attempt: Int
    package var practice: Bool
    package var hints: Int
    package var revealedBlanks: Int
    package var solutions: Int
    /// Nil if no step was given up.
    package var givenUpSteps: Int?

    package init(mode: String, attempt: Int?, practice: Bool = false, _ activity: Activity) {
        self.mode = mode
        self.attempt = attempt ?? 1
        self.practice = practice
        (hints, revealedBlanks, solutions) = (activity.hints, activity.revealedBlanks, activity.solutions)
        givenUpSteps = activity.givenUpSteps
    }

    package init(
        mode: String, attempt: Int, practice: Bool, hints: Int, revealedBlanks: Int, solutions: Int,
        givenUpSteps: Int = 0
    ) {
        self.givenUpSteps = givenUpSteps > 0 ? givenUpSteps : nil
        (self.mode, self.attempt, self.practice) = (mode, attempt, practice)
        (self.hints, self.revealedBlanks, self.solutions) = (hints, revealedBlanks, solutions)
    }

    package var isEmpty: Bool { hints <= 0 && revealedBlanks <= 0 && solutions <= 0 && givenUpSteps ?? 0 <= 0 }
}
