import SQLCore

extension ProgressStore {
    static let maxFormerNames = 20

    /// Changes a person's display name. Journals and seeds stay as they are.
    ///
    /// - Throws: `ProgressError.rejected` if the name is not valid, or a classmate has it.
    package func rename(person id: Int64, to text: String) throws(ProgressError) {
        guard let name = LearnerName.normalized(text) else {
            throw .rejected("A name needs 1 to \(LearnerName.maxLength) visible characters.")
        }
        guard !LearnerName.isReserved(name) else { throw .rejected("The name \(name) is reserved.") }
        try write { db in
            let person = try Self.existingPerson(id: id, db)
            guard person.name != name else { return }
            let key = LearnerName.key(name)
            if let taken = try Self.namesOfClassmates(of: id, db).first(where: { LearnerName.key($0) == key }) {
                throw ProgressError.rejected(
                    "The name \(taken) is already taken. If it is the same person, merge the two.")
            }
            try Self.addFormerName(person.name, of: id, db)
            try db.execute(sql: "UPDATE learner SET name = ? WHERE person = ?", arguments: [name, id])
        }
    }

    /// Learners who are in no class count as classmates of each other.
    private static func namesOfClassmates(of person: Int64, _ db: Database) throws -> [String] {
        try String.fetchAll(
            db,
            sql: """
                SELECT name FROM learner WHERE person <> ?1 AND (
                    person IN (SELECT person FROM member WHERE class IN (SELECT class FROM member WHERE person = ?1))
                    OR (NOT administrator AND NOT EXISTS (SELECT 1 FROM member WHERE person IN (?1, learner.person))))
                """,
            arguments: [person])
    }

    static func addFormerName(_ name: String, of person: Int64, _ db: Database) throws {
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
