package import Progress

/// The class for which a person works on a lab.
package struct Enrolment: Sendable, Hashable, Codable {
    package let classID: Int64
    package let className: String
    package let role: Role
    package let timeZone: String
    /// In seconds since 1970, with the person's extension.
    package let deadline: Int64?
    package let salt: String
}

extension ClassStore {
    /// Of the classes that have the lab, the one that was created last; nil if there is none.
    package func enrolment(of person: Person, lab: String) throws(ProgressError) -> Enrolment? {
        for membership in try memberships(of: person).reversed() {
            let labClass = membership.labClass
            let schedule = try schedule(of: labClass)
            guard schedule.contains(lab) else { continue }
            return Enrolment(
                classID: labClass.id, className: labClass.name, role: membership.role, timeZone: labClass.timeZone,
                deadline: schedule.deadline(of: lab, for: person.id),
                salt: labClass.salt(learner: person.learner, lab: lab))
        }
        return nil
    }
}
