import LabEngine
package import LabFormat
package import Storage
import Wording

/// The assignment in which a person works on a lab.
package struct Enrolment: Sendable, Hashable, Codable {
    package let classID: ClassID
    package let className: String
    package let role: Role
    package let timeZone: String
    package let salt: String
    package let assignment: Assignment
    package let hasEnded: Bool
    package let override: GradeOverride?
    /// The exam that the lab is part of; nil for staff.
    package let sitting: ExamSitting?
    /// Includes the person's exceptions and time limit.
    package let cutoffs: Cutoffs
    /// See `Schedule.practiceStart(of:for:)`.
    package let practiceStart: Int64?
    /// The mode of each of their attempts. It is only loaded if `isLimited`.
    package private(set) var startedModes: [Mode] = []
    private let limit: AttemptLimit?
    private var usage: AttemptLimit.Usage = .unlimited
    /// The graded attempts beyond the limit that no instructor has accepted. Practice is never among them.
    private var excessAttempts: Set<Int64> = []

    package init?(of person: Person, lab: String, in scheduled: ScheduledClass) {
        let (labClass, schedule) = (scheduled.membership.labClass, scheduled.schedule)
        guard let assignment = schedule.assignment(of: lab) else { return nil }
        (classID, className, timeZone) = (labClass.id, labClass.name, labClass.timeZone)
        (role, self.assignment) = (scheduled.membership.role, assignment)
        hasEnded = scheduled.hasEnded
        salt = labClass.salt(learner: person.learner, lab: lab)
        override = schedule.override(of: lab, for: person.id)
        sitting = scheduled.exams.first { $0.exam.id == assignment.exam }
        cutoffs = sitting?.cutoffs ?? schedule.cutoffs(of: lab, for: person.id)
        practiceStart = schedule.practiceStart(of: lab, for: person.id)
        limit = schedule.attemptLimit(of: lab)
    }

    package var dates: ClassDate { ClassDate(timeZone: timeZone) }

    /// Whether the number of attempts is limited. The staff are not bound by any rule.
    package var isLimited: Bool { role == .learner && assignment.maxAttempts != nil }

    /// Whether the learner has to confirm the first attempt in a mode. In an exam, they have done so by starting it.
    package func needsStart(in mode: Mode) -> Bool { isLimited && sitting == nil && !startedModes.contains(mode) }

    package var hasAttemptsLeft: Bool { !usage.isUsedUp }

    /// Tells the learner that an attempt earns nothing, because the limit was set after it began; nil if it counts.
    package func limitNotice(forAttempt id: Int64?) -> String? {
        guard let id, let limit, assignment.isGraded, excessAttempts.contains(id) else { return nil }
        return "This attempt does not count unless your instructor accepts it. "
            + "The assignment allows \(counted(limit.attempts, "attempt")), which you have already used."
    }

    package var scope: AttemptScope {
        guard role == .learner else { return AttemptScope(classID: classID, isExam: false) }
        var scope = AttemptScope(classID: classID, isExam: assignment.isExam, limit: limit)
        scope.scoring = assignment.checksPerStep == nil ? nil : .deferred
        return scope
    }

    /// Loads `startedModes`, and applies the limit on attempts. Only needed if `isLimited`.
    package mutating func loadAttempts(of person: Person, lab: String, in store: DataStore) throws(StoreError) {
        let summaries = try store.summaries(of: person.learner, lab: lab, in: scope)
        let attempts = summaries.map(\.attempt).filter(assignment.allows(modeOf:))
        usage = limit?.usage(by: summaries) ?? .unlimited
        excessAttempts = Set(attempts.map(\.id).filter(usage.isExceeded))
        if !excessAttempts.isEmpty {
            excessAttempts.subtract(try store.acceptedAttempts(of: person.learner, lab: lab, in: classID))
        }
        startedModes = attempts.compactMap { Mode(rawValue: $0.header.mode) }
    }
}

extension Assignment {
    package func allows(modeOf attempt: SavedAttempt) -> Bool {
        Mode(rawValue: attempt.header.mode).map(modes.contains) == true
    }
}
