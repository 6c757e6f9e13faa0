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
    /// Includes the person's exceptions, and their time limit once `loadAttempts` has run.
    package private(set) var cutoffs: Cutoffs
    /// The mode of each of their attempts. It is only loaded if `isLimited`.
    package private(set) var startedModes: [Mode] = []
    /// Whether they must enter a code before they can start. It is only loaded if `isLimited`.
    package private(set) var lacksStartCode = false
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
        override = schedule.overrides[person.id]?[lab]
        cutoffs = schedule.cutoffs(of: lab, for: person.id)
        limit = schedule.attemptLimit(of: lab)
    }

    package var dates: ClassDate { ClassDate(timeZone: timeZone) }

    /// Whether starting an attempt uses up attempts or time, or needs a code. The staff are not bound by any rule.
    package var isLimited: Bool {
        role == .learner && (assignment.maxAttempts != nil || assignment.minutes != nil || assignment.startCode != nil)
    }

    package var hasAttemptsLeft: Bool { !usage.isUsedUp }

    /// Tells the learner that an attempt earns nothing, because the limit was set after it began; nil if it counts.
    package func limitNotice(forAttempt id: Int64?) -> String? {
        guard let id, let limit, assignment.isGraded, excessAttempts.contains(id) else { return nil }
        return "This attempt does not count unless your instructor accepts it. "
            + "The assignment allows \(counted(limit.attempts, "attempt")), which you have already used."
    }

    package var scope: AttemptScope {
        guard role == .learner else { return AttemptScope(classID: classID, isExam: false) }
        return AttemptScope(classID: classID, isExam: assignment.isExam, limit: limit)
    }

    /// Loads `startedModes`, and applies the limits on attempts and time. Only needed if `isLimited`.
    package mutating func loadAttempts(of person: Person, lab: String, in store: DataStore) throws(StoreError) {
        let summaries = try store.summaries(of: person.learner, lab: lab, in: scope)
        let attempts = summaries.map(\.attempt).filter(assignment.allows(modeOf:))
        usage = limit?.usage(by: summaries) ?? .unlimited
        excessAttempts = Set(attempts.map(\.id).filter(usage.isExceeded))
        if !excessAttempts.isEmpty {
            excessAttempts.subtract(try store.acceptedAttempts(of: person.learner, lab: lab, in: classID))
        }
        startedModes = attempts.compactMap { Mode(rawValue: $0.header.mode) }
        cutoffs = cutoffs.started(at: attempts.map(\.began).min())
        guard assignment.startCode != nil, summaries.isEmpty else { return }
        lacksStartCode = try store.lacksStartCode(person.learner, lab: lab, in: scope)
    }
}

extension Assignment {
    package func allows(modeOf attempt: SavedAttempt) -> Bool {
        Mode(rawValue: attempt.header.mode).map(modes.contains) == true
    }
}

/// One of a person's classes, with its assignments.
package struct ScheduledClass: Sendable {
    package let membership: Membership
    package let schedule: Schedule

    package init(membership: Membership, schedule: Schedule) {
        (self.membership, self.schedule) = (membership, schedule)
    }

    package var labClass: LabClass { membership.labClass }
    package var hasEnded: Bool { labClass.ended != nil }
}

extension [ScheduledClass] {
    /// Whether a member of these classes sees a lab. Only a bundled one is open without an assignment.
    package func shows(_ lab: String, isBundled: Bool, to person: PersonID) -> Bool {
        if contains(where: { $0.schedule.contains(lab) }) { return true }
        guard isBundled else { return contains { $0.schedule.begunLabs[person, default: []].contains(lab) } }
        let active = filter { !$0.hasEnded }
        return active.isEmpty || active.contains { !$0.labClass.hidesBundledLabs }
    }

    /// The classes in which a person can work on a lab. Those that they teach are only included if there is no other.
    ///
    /// The last is the default: the one that they launched last from a platform, or else the newest.
    package func assigning(_ lab: String) -> [ScheduledClass] {
        let all: [ScheduledClass] = filter { !$0.hasEnded && $0.schedule.contains(lab) }
            .sorted { $0.membership.lastLaunch < $1.membership.lastLaunch }
        let attended: [ScheduledClass] = all.filter { $0.membership.role == .learner }
        return attended.isEmpty ? all : attended
    }
}

extension ClassStore {
    /// Oldest class first.
    package func scheduledClasses(of person: Person) throws(StoreError) -> [ScheduledClass] {
        var classes: [ScheduledClass] = []
        for membership in try memberships(of: person) {
            classes.append(ScheduledClass(membership: membership, schedule: try schedule(of: membership.labClass)))
        }
        return classes
    }
}
