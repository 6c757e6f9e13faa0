package import Classroom
package import LabEngine
package import LabFormat
package import Storage

/// Identifies a learner's current attempt at a lab, in a mode and an assignment.
package struct AttemptKey: Sendable, Hashable {
    package var learner: String
    /// The lab's id.
    package var lab: String
    /// The course that the lab is opened from. Its rules apply, and a new attempt records it.
    package var course: String
    package var mode: Mode
    /// Practice with this seed, which is not graded.
    package var practiceSeed: UInt64?
    /// The step that a preview starts at. Nil outside of a preview.
    package var start: PracticeStart?
    /// The salt from which the seed of a new attempt is derived.
    package var salt: String?
    /// The packs of the learner's classes, which may contain the lab or the course.
    package var packs: [ClassPacks] = []
    /// Nil outside of an assignment.
    package var scope: AttemptScope?
    package var limits = InputLimits()

    package init(
        learner: String, lab: String, course: String = "", mode: Mode = .lab, practiceSeed: UInt64? = nil,
        start: PracticeStart? = nil, salt: String? = nil
    ) {
        self.learner = learner
        self.lab = lab
        self.course = course
        self.mode = mode
        self.practiceSeed = practiceSeed
        self.start = start
        self.salt = salt
    }

    var isStored: Bool {
        PersistedSession.isStored(mode: mode, startsAtStep: start != nil) && StartingPoint.hosted(as: lab) == nil
    }

    /// The key for its scratch work and its running input in the store.
    var scratch: Scratch {
        Scratch(learner: learner, lab: lab, variant: mode.rawValue + (practiceSeed.map { " \($0)" } ?? ""))
    }

    package var identity: SessionIdentity {
        SessionIdentity(course: course, lab: lab, learner: learner, practiceSeed: practiceSeed, salt: salt)
    }
}

/// Where a preview starts.
package struct PracticeStart: Sendable, Hashable {
    /// One of the author's answers to a step.
    package enum Answer: Sendable, Hashable {
        case solution
        /// A wrong answer, numbered from 1 within its step.
        case wrong(Int)
    }

    /// The 1-based step number. The steps before it are solved.
    package var step: Int
    /// Played as soon as the step starts.
    package var answer: Answer?

    package init(step: Int, answer: Answer? = nil) {
        self.step = step
        self.answer = answer
    }
}
