package import Classroom
import LabLibrary
import SQLDatabase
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

    /// Replaces the class's assignments with Homework that has these due dates. A class with all labs keeps the others,
    /// unless `hasAllLabs` is false.
    package func setAssignments(_ dues: [String: Int64?], of classID: ClassID, hasAllLabs: Bool = true) throws {
        try changeSchedule(of: classID) { schedule in
            let implicit = schedule.assignments.filter { hasAllLabs && $0.value.isImplicit }.keys
            schedule.assignments = dues.mapValues(Assignment.init(due:))
            for lab in implicit { schedule.assignments[lab, default: Assignment()].isImplicit = true }
        }
    }

    /// A new class with these labs, which it treats like a class of an earlier release that had all labs.
    package func addClass(named name: String, labs: [String], clock: Int64 = 0) throws -> LabClass {
        let labClass = try addClass(named: name, clock: clock)
        try assignImplicitly(labs, to: labClass.id)
        return labClass
    }

    /// Lets a member open a lab that is neither assigned nor bundled, as if they had begun it in an earlier release.
    package func keepOpen(_ lab: String, for person: PersonID, in classID: ClassID) throws {
        try progress.write { db in
            try db.execute(
                sql: "INSERT INTO begun_lab (class, person, lab) VALUES (?, ?, ?)", arguments: [classID, person, lab])
            try DataStore.markSchedulesChanged(of: classID, db)
        }
    }

    /// Nil removes the extension.
    package func setExtension(_ due: Int64?, of lab: String, for person: PersonID, in classID: ClassID) throws {
        try changeSchedule(of: classID) { $0.extensions[person, default: [:]][lab] = due }
    }

    package func enrolment(of person: Person, lab: String) throws -> Enrolment? {
        try access(of: person.learner, to: lab, in: LabSearchPath(folders: [])).enrolment
    }
}
