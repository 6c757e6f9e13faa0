package import LabEngine
package import Storage

extension ProgressStore {
    /// In a server's folder, members of a class get the same values as in the browser.
    package func requestedIdentity(
        of learner: String, lab: String, course: String, practiceSeed: UInt64? = nil
    ) throws -> SessionIdentity {
        let salt = try person(learner: learner).flatMap { try ClassStore(self).enrolment(of: $0, lab: lab)?.salt }
        return SessionIdentity(course: course, lab: lab, learner: learner, practiceSeed: practiceSeed, salt: salt)
    }
}
