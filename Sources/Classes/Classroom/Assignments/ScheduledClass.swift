package import Storage

/// One of a person's classes, with its assignments.
package struct ScheduledClass: Sendable {
    package let membership: Membership
    /// For a learner, it lacks the parts of the exams that they have not started. Those labs then look unassigned.
    package private(set) var schedule: Schedule
    /// For grading.
    package let completeSchedule: Schedule
    /// The earliest first; empty for staff.
    package let exams: [ExamSitting]

    package init(membership: Membership, schedule: Schedule, person: PersonID) {
        self.membership = membership
        self.schedule = schedule
        completeSchedule = schedule
        exams =
            membership.role == .learner ? schedule.orderedExams.map { ExamSitting($0, of: person, in: schedule) } : []
        for lab in exams.filter({ $0.started == nil }).flatMap(\.labs) { self.schedule.assignments[lab] = nil }
    }

    /// With the parts of all exams, for staff who prepare one.
    package var revealingExams: ScheduledClass {
        var revealed = self
        revealed.schedule = completeSchedule
        return revealed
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
            let schedule = try schedule(of: membership.labClass)
            classes.append(ScheduledClass(membership: membership, schedule: schedule, person: person.id))
        }
        return classes
    }
}
