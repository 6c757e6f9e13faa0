import Classroom
import LabEngine
import Storage

extension ProgressStore {
    /// In a server's folder, members of a class get the same values as in the browser.
    func requestedIdentity(
        of learner: String, lab: String, course: String, practiceSeed: UInt64? = nil
    ) throws -> SessionIdentity {
        let salt = try Problem.wrapping { () throws(ProgressError) -> String? in
            guard let person = try person(learner: learner) else { return nil }
            return try ClassStore(self).enrolment(of: person, lab: lab)?.salt
        }
        return SessionIdentity(course: course, lab: lab, learner: learner, practiceSeed: practiceSeed, salt: salt)
    }
}
