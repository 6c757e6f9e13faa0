package import Foundation
import SQLDatabase
package import Storage
import SystemIO

/// Export and deletion for the instructor of one class. They never reveal or delete what belongs to another class.
extension ClassStore {
    /// A member's data as JSON. For somebody who is also in other classes, it has only the attempts on this class's labs.
    package func export(person: PersonID, in labClass: LabClass) throws(StoreError) -> Data {
        guard try member(person, of: labClass.id) != nil else { throw Self.notAMember }
        let labs = try exportedLabs(of: person, in: labClass)
        return try Self.json(progress.export(person: person, classes: .only(labClass.id), labs: labs))
    }

    /// The class as JSON: `records` has its own rows by table, and `people` each member's attempts, one member per line.
    package func export(_ labClass: LabClass) throws(StoreError) -> Data {
        let records = try progress.read { try StoredRows(from: "class", where: "id = \(labClass.id)", $0) }
        var json = Data(#"{"records":"#.utf8) + (try Self.json(records)) + Data(#","people":["#.utf8)
        // One member at a time, so that inputs are stored in between.
        for (index, member) in try members(of: labClass.id).enumerated() {
            let labs = try exportedLabs(of: member.person.id, in: labClass)
            json += Data((index == 0 ? "\n" : ",\n").utf8)
            json += try Self.json(progress.export(person: member.person.id, classes: .excluded, labs: labs))
        }
        return json + Data("\n]}\n".utf8)
    }

    /// Removes a member with their extensions, help requests and uploads. The person, their attempts and the history of
    /// their grades stay.
    package func removeMember(_ person: PersonID, from classID: ClassID) throws(StoreError) {
        try progress.erase { db in
            try Self.removeMember(person, from: classID, db)
            return []
        }
    }

    /// Removes a member, and deletes the person unless they are in another class or an administrator.
    ///
    /// - Returns: Whether the person was deleted.
    /// - Throws: `StoreError.learnerBusy` if one of their attempts is in use; nothing is deleted then.
    @discardableResult
    package func deleteMember(_ person: PersonID, of classID: ClassID) throws(StoreError) -> Bool {
        let deleted = try progress.erase { db in
            let people = try Self.people(onlyIn: classID, db).filter { $0.id == person }
            try Self.removeMember(person, from: classID, db)
            return people
        }
        return !deleted.isEmpty
    }

    /// Deletes a class, and returns the people who were deleted with it.
    ///
    /// The class is marked, and then its learners go, a few at a time. After an interruption, its staff can finish.
    ///
    /// - Throws: `StoreError.learnerBusy` before it deletes anything, if one of their attempts is in use.
    @discardableResult
    package func deleteClass(_ classID: ClassID) throws(StoreError) -> [Person] {
        for person in try people(onlyIn: classID) { try progress.requireIdle(person) }
        try changeClass(classID) {
            $0.isBeingDeleted = true
            $0.ended = $0.ended ?? WallTime.now()
        }
        let fewLearners = "AND role = '\(Role.learner.rawValue)' LIMIT \(DataStore.peoplePerTransaction)"
        let nextBatch = { (db: Database) in try Self.people(onlyIn: classID, limitedBy: fewLearners, db) }
        return try progress.erase(after: nextBatch) { db in
            let people = try Self.people(onlyIn: classID, db)
            try db.execute(
                sql: """
                    UPDATE attempt SET lost_class = TRUE WHERE id IN (SELECT attempt FROM class_attempt WHERE class = ?1)
                        AND NOT EXISTS (
                            SELECT 1 FROM class_attempt WHERE attempt = attempt.id AND class <> ?1 AND origin <> 'other');
                    DELETE FROM class WHERE id = ?1
                    """,
                arguments: [classID])
            try Self.forgetUnusedPrivateLabs(deleting: people, db)
            return people
        }
    }

    /// The members who would be deleted with a class: those who are in no other class and are not administrators.
    package func people(onlyIn classID: ClassID) throws(StoreError) -> [Person] {
        try progress.read { db in try Self.people(onlyIn: classID, db) }
    }

    private static let notAMember = StoreError.rejected("This person is not in the class.")

    private static func people(onlyIn classID: ClassID, limitedBy restriction: String = "", _ db: Database) throws
        -> [Person]
    {
        try Row.fetchAll(
            db,
            sql: """
                SELECT learner.* FROM member JOIN learner USING (person) WHERE class = ?1 AND NOT administrator
                    AND NOT EXISTS (SELECT 1 FROM member AS other WHERE other.person = learner.person AND other.class <> ?1)
                    \(restriction)
                """,
            arguments: [classID]
        ).map(Person.init)
    }

    private static func removeMember(_ person: PersonID, from classID: ClassID, _ db: Database) throws {
        try db.execute(sql: "DELETE FROM member WHERE class = ? AND person = ?", arguments: [classID, person])
        guard db.changesCount == 1 else { throw notAMember }
        try db.execute(sql: "DELETE FROM exam_adjustment WHERE class = ? AND person = ?", arguments: [classID, person])
        try DataStore.markSchedulesChanged(of: classID, db)
        // These rows refer to the class and the attempt, both of which stay.
        for table in ["attempt_check", "regrade"] {
            try db.execute(
                sql: """
                    DELETE FROM \(table) WHERE class = ? AND attempt IN (
                        SELECT attempt.id FROM attempt JOIN learner ON learner.id = attempt.learner WHERE person = ?)
                    """, arguments: [classID, person])
        }
    }

    /// The labs to include in a member's export; nil for all labs.
    private func exportedLabs(of person: PersonID, in labClass: LabClass) throws(StoreError) -> Set<String>? {
        let (classes, played) = try progress.read { db -> (Int?, Set<String>) in
            let labs = "SELECT lab FROM attempt JOIN learner ON learner.id = attempt.learner WHERE person = ?"
            return (
                try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM member WHERE person = ?", arguments: [person]),
                try String.fetchSet(db, sql: labs, arguments: [person])
            )
        }
        if classes == 1 { return nil }
        let schedule = try schedule(of: labClass)
        return schedule.hasAllLabs && played.allSatisfy(schedule.contains) ? nil : played.filter(schedule.contains)
    }

    private static func json(_ value: some Encodable) throws(StoreError) -> Data {
        do {
            return try JSONEncoder.sorted().encode(value)
        } catch {
            throw .rejected("The data cannot be written as JSON.")
        }
    }
}
