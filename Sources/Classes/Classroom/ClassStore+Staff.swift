import LabEngine
import SQLDatabase
package import Storage

/// Administrators, and who may act for whom.
extension ClassStore {
    /// Sorted by name.
    package func administrators() throws(StoreError) -> [Person] { try people(where: "administrator") }

    /// People who were removed from their last class, or only worked at a terminal. Sorted by name.
    package func peopleWithoutClass() throws(StoreError) -> [Person] {
        try people(where: "NOT has_class AND NOT administrator AND id <> ?", [SessionIdentity.unnamed])
    }

    /// The assistants and instructors of other classes who are not in this one. Sorted by name.
    package func staff(outside classID: ClassID) throws(StoreError) -> [Person] {
        try people(
            where: """
                person IN (SELECT person FROM member WHERE role IN (?, ?))
                AND NOT EXISTS (SELECT 1 FROM member WHERE member.person = learner.person AND class = ?)
                """, [Role.assistant.rawValue, Role.instructor.rawValue, classID])
    }

    package func addAdministrator(named name: String, clock: Int64) throws(StoreError) -> Person {
        try progress.write { db in
            var person = try DataStore.addPerson(named: name, clock: clock, db)
            try Self.setAdministrator(true, person.id, db)
            person.isAdministrator = true
            return person
        }
    }

    /// - Throws: `StoreError.rejected` for the last administrator.
    package func removeAdministrator(_ person: PersonID) throws(StoreError) {
        try progress.write { db in try Self.setAdministrator(false, person, db) }
    }

    /// Gives a person a role in a class, and adds them to it if necessary. Any other role revokes administrator access.
    ///
    /// - Throws: `StoreError.rejected` for the last administrator, or if somebody in the class has the same name.
    package func appoint(_ person: Person, as role: Role, in classID: ClassID, clock: Int64) throws(StoreError) {
        try progress.write { db in
            let query = "SELECT 1 FROM member WHERE class = ? AND person = ?"
            let isMember: Bool = try Int.fetchOne(db, sql: query, arguments: [classID, person.id]) != nil
            guard try isMember || !Self.hasMember(named: person.name, in: classID, db) else {
                throw StoreError.rejected("Somebody in this class is already called \(person.name).")
            }
            try Self.set(role, of: person.id, in: classID, clock: clock, db)
            try Self.setAdministrator(role == .administrator, person.id, db)
        }
    }

    /// The person's role in each class that they were added to. Being an administrator does not affect it.
    package func roles(of person: PersonID) throws(StoreError) -> [ClassID: Role] {
        try progress.read { db in
            var roles: [ClassID: Role] = [:]
            for row in try Row.fetchAll(db, sql: "SELECT class, role FROM member WHERE person = ?", arguments: [person])
            {
                let id: ClassID = try row.decode(forColumn: "class")
                roles[id] = Role(rawValue: try row.decode(forColumn: "role")) ?? .learner
            }
            return roles
        }
    }

    /// Whether `manager` may rename and merge `person`, and create or revoke their links.
    ///
    /// These actions affect all of the person's classes, so an instructor has to outrank the person in each of them.
    package func mayManage(_ person: Person, as manager: Person) throws(StoreError) -> Bool {
        if manager.isAdministrator { return true }
        let (theirs, own) = (try roles(of: person.id), try roles(of: manager.id))
        return !person.isAdministrator && !theirs.isEmpty
            && theirs.allSatisfy { $0.value < .instructor && own[$0.key] == .instructor }
    }

    /// Whether the staff of a class may give a person a new link during an exam: only if that opens nothing else.
    package func isOnlyLearner(_ person: Person, in classID: ClassID) throws(StoreError) -> Bool {
        let roles = try roles(of: person.id)
        return !person.isAdministrator && roles == [classID: .learner]
    }

    /// Whether staff could have kept one of the person's links, and would gain access if the person got a role
    /// in this class. Nil stands for the role of administrator.
    package func linksWouldEscalate(of person: PersonID, in classID: ClassID?) throws(StoreError) -> Bool {
        let others = try people(
            where: """
                NOT administrator AND person <> :person
                AND person IN (SELECT person FROM member
                    WHERE (role = :role OR role = 'assistant' AND class IN (SELECT class FROM exam))
                    AND class IN (SELECT class FROM member WHERE person = :person))
                AND person NOT IN (SELECT person FROM member WHERE role = :role AND class = :class)
                """, ["person": person, "role": Role.instructor.rawValue, "class": classID])
        return !others.isEmpty
    }

    private static func setAdministrator(_ isAdministrator: Bool, _ person: PersonID, _ db: Database) throws {
        let all = try PersonID.fetchAll(db, sql: "SELECT person FROM learner WHERE administrator")
        guard isAdministrator || all != [person] else {
            throw StoreError.rejected("The server needs an administrator. Appoint another one first.")
        }
        try db.execute(
            sql: "UPDATE learner SET administrator = ? WHERE person = ?", arguments: [isAdministrator, person])
    }

    private func people(
        where condition: String, _ arguments: StatementArguments = []
    ) throws(StoreError) -> [Person] {
        try progress.read { db in
            try Row.fetchAll(
                db, sql: "SELECT * FROM learner WHERE \(condition) ORDER BY lower(name), person", arguments: arguments
            ).map(Person.init)
        }
    }
}
