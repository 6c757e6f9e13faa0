package import SQLDatabase

extension DataStore {
    static let maxFormerNames = 20

    /// Changes a person's display name. Journals and seeds stay as they are.
    ///
    /// - Throws: `StoreError.rejected` if the name is not valid, or a classmate has it.
    package func rename(person id: PersonID, to text: String) throws(StoreError) {
        guard let name = LearnerName.normalized(text) else {
            throw .rejected("A name needs 1 to \(LearnerName.maxLength) visible characters.")
        }
        guard !LearnerName.isReserved(name) else { throw .rejected("The name \(name) is reserved.") }
        try write { db in
            let person = try Self.existingPerson(id: id, db)
            guard person.name != name else { return }
            for other in try NameIndex.people(named: name, db) where try Self.isClassmate(other, of: id, db) {
                throw StoreError.rejected(
                    "The name \(other.name) is already taken. If it is the same person, merge the two.")
            }
            try Self.setName(name, of: person, db)
        }
    }

    /// Changes a display name without checking it, and keeps the old one as a former name.
    package static func setName(_ name: String, of person: Person, _ db: Database) throws {
        var renamed: Person = person
        renamed.name = name
        try addFormerName(person.name, of: person.id, db)
        try db.execute(sql: "UPDATE learner SET name = ? WHERE person = ?", arguments: [name, person.id])
        try NameIndex.update(renamed, db)
    }

    /// Learners who are in no class count as classmates of each other.
    private static func isClassmate(_ other: Person, of person: PersonID, _ db: Database) throws -> Bool {
        guard other.id != person else { return false }
        let query = "SELECT class FROM member WHERE person = ?"
        let own: Set<ClassID> = try ClassID.fetchSet(db, sql: query, arguments: [person])
        let theirs: Set<ClassID> = try ClassID.fetchSet(db, sql: query, arguments: [other.id])
        return !own.isDisjoint(with: theirs) || (own.isEmpty && theirs.isEmpty && !other.isAdministrator)
    }

    static func addFormerName(_ name: String, of person: PersonID, _ db: Database) throws {
        try db.execute(
            sql: """
                DELETE FROM former_name WHERE person = :person AND name = :name;
                INSERT INTO former_name (person, name) VALUES (:person, :name);
                DELETE FROM former_name WHERE person = :person
                    AND id NOT IN (SELECT id FROM former_name WHERE person = :person ORDER BY id DESC LIMIT :limit)
                """,
            arguments: ["person": person, "name": name, "limit": maxFormerNames])
    }
}
