import LabEngine
import LabFormat
import Progress

/// One attempt as `progress` shows it, with the points that were recorded on this machine.
package struct AttemptRow: Encodable {
    package var learner: String
    package var lab: String
    package var course: String
    package var mode: String
    package var practice: Bool
    /// From 2 where the learner started the lab over.
    package var attempt: Int?
    package var passed: Int
    /// Nil if the lab's text is lost.
    package var steps: Int?
    package var points: Int
    package var of: Int?
    package var inputs: Int
    var began: Int64
    /// True if the folder labs has another edition of the lab than the one that was played; nil otherwise.
    package var otherEdition: Bool?

    package var isDone: Bool { steps.map { passed >= $0 } ?? false }

    /// `played` is the edition of the lab that the attempt uses.
    init(_ summary: AttemptSummary, lab played: Lab?) {
        let header = summary.attempt.header
        learner = header.learner
        lab = header.lab
        course = header.course
        mode = header.mode
        practice = header.practice
        attempt = header.attempt
        passed = summary.last?.record.passed ?? 0
        points = summary.last?.record.points ?? 0
        inputs = summary.inputs
        began = summary.attempt.began
        if let played {
            steps = played.steps(playedIn: header.mode).count
            of = played.points(in: header.mode)
        }
    }
}
