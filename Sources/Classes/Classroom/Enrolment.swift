package import Storage

/// The class for which a person works on a lab.
package struct Enrolment: Sendable, Hashable, Codable {
    package let classID: ClassID
    package let className: String
    package let role: Role
    package let timeZone: String
    /// In seconds since 1970, with the person's extension.
    package let deadline: Int64?
    package let salt: String
}

/// One of a person's classes, with its labs and deadlines.
package struct ScheduledClass: Sendable {
    package let membership: Membership
    package let schedule: Schedule

    package init(membership: Membership, schedule: Schedule) {
        (self.membership, self.schedule) = (membership, schedule)
    }
}

extension Enrolment {
    /// In the last of the classes that has the lab, preferably one that they do not teach; nil if there is none. A
    /// class that they have launched from a platform more recently counts as later.
    package init?(of person: Person, lab: String, in classes: [ScheduledClass]) {
        let candidates = classes.filter { $0.schedule.contains(lab) }
            .sorted { $0.membership.lastLaunch < $1.membership.lastLaunch }
        guard let found = candidates.last(where: { $0.membership.role == .learner }) ?? candidates.last else {
            return nil
        }
        let labClass = found.membership.labClass
        self.init(
            classID: labClass.id, className: labClass.name, role: found.membership.role, timeZone: labClass.timeZone,
            deadline: found.schedule.deadline(of: lab, for: person.id),
            salt: labClass.salt(learner: person.learner, lab: lab))
    }
}

extension ClassStore {
    /// Oldest class first.
    package func scheduledClasses(of person: Person) throws(ProgressError) -> [ScheduledClass] {
        var classes: [ScheduledClass] = []
        for membership in try memberships(of: person) {
            classes.append(ScheduledClass(membership: membership, schedule: try schedule(of: membership.labClass)))
        }
        return classes
    }

    /// Nil if none of the person's classes has the lab.
    package func enrolment(of person: Person, lab: String) throws(ProgressError) -> Enrolment? {
        Enrolment(of: person, lab: lab, in: try scheduledClasses(of: person))
    }
}
