package import SQLCore

extension ProgressStore {
    package func person(id: Int64) throws(ProgressError) -> Person? {
        try read { db in try Self.person(id: id, db) }
    }

    /// The person whose journals are recorded under this name.
    package func person(learner: String) throws(ProgressError) -> Person? {
        try read { db in try Self.person(learner: learner, db) }
    }

    /// The person whose journals are recorded under this name, who is added if there is none.
    package func addedPerson(learner: String, clock: Int64) throws(ProgressError) -> Person {
        try write { db in try Self.addedPerson(learner: learner, clock: clock, db) }
    }

    package static func person(id: Int64, _ db: Database) throws -> Person? {
        try Row.fetchOne(db, sql: "SELECT * FROM learner WHERE person = ?", arguments: [id])
            .map(Person.init)
    }

    static func existingPerson(id: Int64, _ db: Database) throws -> Person {
        guard let person = try person(id: id, db) else { throw ProgressError.unknownLearner(argument(id: id)) }
        return person
    }

    static func person(learner: String, _ db: Database) throws -> Person? {
        try Row.fetchOne(db, sql: "SELECT * FROM learner WHERE id = ?", arguments: [learner])
            .map(Person.init)
    }

    @discardableResult
    static func addedPerson(learner: String, name: String? = nil, clock: Int64, _ db: Database) throws -> Person {
        // A random id is not given out again after a deletion, or after a backup was restored.
        try db.execute(
            sql: "INSERT INTO learner (id, since, person, name) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
            arguments: [learner, clock, Int64.random(in: 1 << 32..<1 << 52), name ?? learner])
        guard let person = try person(learner: learner, db) else { throw ProgressError.unknownLearner(learner) }
        return person
    }

    /// Adds a person. If the name is or was in use, journals are recorded under the name and a number.
    package static func addPerson(named name: String, clock: Int64, _ db: Database) throws -> Person {
        let labels = """
            SELECT id FROM learner UNION SELECT name FROM former_name
            UNION SELECT recorded_as FROM attempt WHERE recorded_as IS NOT NULL
            """
        let taken = Set(try String.fetchAll(db, sql: labels).map(LearnerName.key))
        var (learner, number) = (name, 1)
        while taken.contains(LearnerName.key(learner)) || LearnerName.isReserved(learner) {
            number += 1
            learner = "\(name) (\(number))"
        }
        return try addedPerson(learner: learner, name: name, clock: clock, db)
    }
}
