import Foundation
import LabEngine
package import SQLDatabase

/// Finds people by any name that they have or had, compared by `LearnerName.key`, which SQL cannot compute.
package enum NameIndex {
    /// The people whose display name, former name or name in a journal has this key. Oldest first.
    static func people(everNamed name: String, _ db: Database) throws -> [Person] {
        try Row.fetchAll(
            db,
            sql: "SELECT learner.* FROM name_key JOIN learner USING (person) WHERE digest = ? ORDER BY since, person",
            arguments: [digest(of: name)]
        ).map(Person.init)
    }

    /// The people whose display name has this key. Oldest first.
    package static func people(named name: String, _ db: Database) throws -> [Person] {
        let key: String = LearnerName.key(name)
        return try people(everNamed: name, db).filter { LearnerName.key($0.name) == key }
    }

    /// Whether anybody has or had this name.
    static func contains(_ name: String, _ db: Database) throws -> Bool {
        try Int.fetchOne(db, sql: "SELECT 1 FROM name_key WHERE digest = ? LIMIT 1", arguments: [digest(of: name)])
            != nil
    }

    /// Call it after a rename or merge.
    static func update(_ person: Person, _ db: Database) throws {
        try db.execute(sql: "DELETE FROM name_key WHERE person = ?", arguments: [person.id])
        try add(person, formerNames: DataStore.formerNames(of: "?1", person.id, db)[person.id] ?? [], db)
    }

    static func add(_ person: Person, formerNames: [String] = [], _ db: Database) throws {
        for digest in Set(Set([person.learner, person.name] + formerNames).map(digest)) {
            try db.execute(sql: "INSERT INTO name_key (digest, person) VALUES (?, ?)", arguments: [digest, person.id])
        }
    }

    static func addEverybody(_ db: Database) throws {
        for row in try Row.fetchAll(db, sql: "SELECT * FROM learner") { try update(Person(row), db) }
    }

    /// A hash, because PostgreSQL limits the size of an index entry. Strings that are equal in Swift get the same one.
    package static func digest(of name: String) -> String {
        SHA256Text.of(LearnerName.key(name).precomposedStringWithCanonicalMapping)
    }
}
