package import Classroom
package import Storage
import Testing

/// Shortcuts for setting up a class without its pages.
extension ClassStore {
    package func changeSchedule(of classID: ClassID, _ change: (inout Schedule) -> Void) throws {
        let old = try schedule(of: #require(try labClass(id: classID)))
        var new = old
        change(&new)
        try save(new, replacing: old)
    }

    /// Replaces the class's assignments with Homework that has these due dates.
    package func setAssignments(_ dues: [String: Int64?], of classID: ClassID, hasAllLabs: Bool? = nil) throws {
        try changeSchedule(of: classID) {
            $0.assignments = dues.mapValues(Assignment.init(due:))
            $0.labClass.hasAllLabs = hasAllLabs ?? $0.hasAllLabs
        }
    }

    /// Nil removes the extension.
    package func setExtension(_ due: Int64?, of lab: String, for person: PersonID, in classID: ClassID) throws {
        try changeSchedule(of: classID) { $0.extensions[person, default: [:]][lab] = due }
    }

    package func enrolment(of person: Person, lab: String) throws -> Enrolment? {
        try access(of: person.learner, to: lab).enrolment
    }
}
