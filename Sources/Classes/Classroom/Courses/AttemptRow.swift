import LabEngine
import LabFormat
import Storage

/// One attempt as `progress` shows it, with the points that were recorded on this machine.
package struct AttemptRow: Encodable {
    /// The owner's display name.
    package var learner: String
    /// The name in the journal, if a rename or merge has made it differ.
    package private(set) var recordedAs: String?
    package var lab: String
    package var course: String
    package var mode: String
    package var practice: Bool
    /// The attempt's number, from 2; nil for the first attempt.
    package var attempt: Int?
    package var passed: Int
    /// Nil if no step was given up.
    var givenUpSteps: Int?
    /// Nil if the lab's text is lost.
    package var steps: Int?
    package var points: Int
    package var of: Int?
    package var inputs: Int
    var began: Int64
    /// True if the labs folder has another edition of the lab than the one that was played; nil otherwise.
    package var otherEdition: Bool?
    /// The current step, from 1.
    package var step: Int
    /// The tasks of the current step that do not hold; nil if they are not known.
    package var openTasks: [String]?
    package var doneNotChecked: Bool
    /// Whether the learner was stuck at the last input.
    package var stuck: Bool
    /// In seconds since 1970.
    package var lastInput: Int64?

    package var isDone: Bool { steps.map { passed + (givenUpSteps ?? 0) >= $0 } ?? false }

    /// `played` is the edition of the lab that the attempt uses.
    init(_ summary: AttemptSummary, of name: String, lab played: Lab?) {
        let header = summary.attempt.header
        learner = name
        recordedAs = header.learner == name ? nil : header.learner
        lab = header.lab
        course = header.course
        mode = header.mode
        practice = header.practice
        attempt = header.attempt
        passed = summary.status.passedSteps
        points = summary.status.points
        inputs = summary.inputs
        began = summary.attempt.began
        let status = summary.status
        (step, doneNotChecked, stuck) = (status.step, status.isDoneUnchecked, status.isStuck)
        lastInput = status.lastInput
        if status.givenUpSteps > 0 { givenUpSteps = status.givenUpSteps }
        if let played {
            steps = played.steps(playedIn: header.mode).count
            of = played.points(in: header.mode)
        }
    }
}
