package import SQLDatabase

extension DataStore {
    package func person(id: PersonID) throws(StoreError) -> Person? {
        try read { db in try Self.person(id: id, db) }
    }

    /// The person whose journals are recorded under this name.
    package func person(learner: String) throws(StoreError) -> Person? {
        try read { db in try Self.person(learner: learner, db) }
    }

    /// The person whose journals are recorded under this name, who is added if there is none.
    package func addedPerson(learner: String, clock: Int64) throws(StoreError) -> Person {
        try write { db in try Self.addedPerson(learner: learner, clock: clock, db) }
    }

    package static func person(id: PersonID, _ db: Database) throws -> Person? {
        try Row.fetchOne(db, sql: "SELECT * FROM learner WHERE person = ?", arguments: [id])
            .map(Person.init)
    }

    static func existingPerson(id: PersonID, _ db: Database) throws -> Person {
        guard let person = try person(id: id, db) else { throw StoreError.unknownLearner(argument(id: id)) }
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
        let isNew: Bool = db.changesCount > 0
        guard let person = try person(learner: learner, db) else { throw StoreError.unknownLearner(learner) }
        if isNew { try NameIndex.add(person, db) }
        return person
    }

    /// Adds a person. If the name is or was in use, journals are recorded under the name and a number.
    package static func addPerson(named name: String, clock: Int64, _ db: Database) throws -> Person {
        let label: (Int) -> String = { $0 == 1 ? name : "\(name) (\($0))" }
        let isTaken: (Int) throws -> Bool = {
            try LearnerName.isReserved(label($0)) || NameIndex.contains(label($0), db)
        }
        // A binary search, since a platform that withholds names gives thousands of people the same one.
        var (taken, free) = (0, 1)
        while try isTaken(free) { (taken, free) = (free, free * 2) }
        while free - taken > 1 {
            let middle: Int = (taken + free) / 2
            if try isTaken(middle) { taken = middle } else { free = middle }
        }
        return try addedPerson(learner: label(free), name: name, clock: clock, db)
    }
}
