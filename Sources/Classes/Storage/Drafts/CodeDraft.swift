package import LabEngine

/// The text of an editor in an exam, saved while it is typed. If the learner does not run it, then Check, Next or the
/// end of the exam does.
package struct CodeDraft: Sendable, Hashable {
    /// Limits the rows of an attempt.
    package static let maxExercises = 100

    package let attempt: Int64
    package let step: Int
    package let exercise: Int
    /// How many inputs the page had sent. A later run of the exercise replaces the draft.
    let inputs: Int
    /// When it was saved, in seconds since 1970.
    let clock: Int64
    package let text: String

    package init(attempt: Int64, step: Int, exercise: Int, inputs: Int, clock: Int64, text: String) {
        self.attempt = attempt
        self.step = step
        self.exercise = exercise
        self.inputs = inputs
        self.clock = clock
        self.text = text
    }

    package var input: Input { .exercise(exercise, text) }

    package func isUnrun(in session: Session) -> Bool {
        step == session.stepNumber && session.isUnrun(text, inExercise: exercise, savedAfter: inputs)
    }
}
