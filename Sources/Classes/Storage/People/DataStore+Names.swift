import LabEngine
import SQLDatabase
import Wording

/// Finds people by the names that are typed on the command line.
extension DataStore {
    /// `id:42` selects a person whose name is ambiguous.
    private static let idPrefix = "id:"

    /// The person with this name, or else with this former name; nil if there is none. An exact match wins.
    ///
    /// - Throws: `StoreError.rejected` if the name fits several people, or is an unknown id.
    package func person(named name: String) throws(StoreError) -> Person? {
        try read { db in
            let people = try Self.people(named: name, db)
            if people.count > 1 {
                let choices = try people.map { try Self.choice($0, db) }
                throw StoreError.rejected(
                    "\"\(name)\" matches \(people.count) people. Instead of the name, use \(listed(choices, "or")).")
            }
            if people.isEmpty, Self.id(in: name) != nil { throw StoreError.unknownLearner(name) }
            return people.first
        }
    }

    /// - Throws: `StoreError.unknownLearner` if there is no such person.
    package func existingPerson(named name: String) throws(StoreError) -> Person {
        guard let person = try person(named: name) else { throw .unknownLearner(name) }
        return person
    }

    /// For a change that cannot be undone, or that gives access. A former name is refused, because somebody else may be meant by it.
    package func existingPerson(currentlyNamed name: String) throws(StoreError) -> Person {
        let person = try existingPerson(named: name)
        guard Self.id(in: name) == person.id || !Self.matching(name, among: [person], names: { [$0.name] }).isEmpty
        else {
            throw .rejected(
                "\"\(name)\" is a former name of \(person.name). Use the current name, or \(Self.argument(id: person.id))."
            )
        }
        return person
    }

    /// The `Person.learner` for a name, or the name itself for a new learner.
    package func knownName(_ name: String) throws(StoreError) -> String { try person(named: name)?.learner ?? name }

    /// The `Person.learner` for a name.
    ///
    /// - Throws: `StoreError.unknownLearner` if there is no such person.
    package func existing(_ name: String) throws(StoreError) -> String { try existingPerson(named: name).learner }

    /// The display name for a `Person.learner`, which is itself the name of somebody who is not stored yet.
    package func displayName(of learner: String) throws(StoreError) -> String {
        try person(learner: learner)?.name ?? learner
    }

    /// What `--learner` needs to select a learner: the display name, or the id if that name is ambiguous.
    package func argument(for learner: String) throws(StoreError) -> String {
        try read { db in
            guard let person = try Self.person(learner: learner, db) else { return learner }
            return try Self.people(named: person.name, db) == [person] ? person.name : Self.argument(id: person.id)
        }
    }

    package static func argument(id: PersonID) -> String { "\(idPrefix)\(id)" }

    /// The names that the members of a class had before a rename or merge, by `Person.id`. Their journals and
    /// submissions carry these.
    package func formerNames(inClass classID: ClassID) throws(StoreError) -> [PersonID: [String]] {
        try read { db in try Self.formerNames(of: "SELECT person FROM member WHERE class = ?1", classID, db) }
    }

    /// - Parameter people: SQL for a list of `Person.id`, with `argument` as `?1`.
    static func formerNames(
        of people: String, _ argument: some SQLConvertible, _ db: Database
    ) throws -> [PersonID: [String]] {
        let rows = try Row.fetchAll(
            db,
            sql: """
                SELECT person, id AS name FROM learner WHERE person IN (\(people)) AND id <> name
                UNION SELECT person, name FROM former_name WHERE person IN (\(people))
                UNION SELECT person, recorded_as FROM learner CROSS JOIN attempt
                    WHERE person IN (\(people)) AND attempt.learner = learner.id AND recorded_as <> attempt.learner
                ORDER BY 1, 2
                """,
            arguments: [argument])
        var names: [PersonID: [String]] = [:]
        for row in rows {
            let (person, name): (PersonID, String) = (
                try row.decode(forColumn: "person"), try row.decode(forColumn: "name")
            )
            if name != SessionIdentity.unnamed { names[person, default: []].append(name) }
        }
        return names
    }

    private static func id(in name: String) -> PersonID? {
        name.hasPrefix(idPrefix) ? PersonID(name.dropFirst(idPrefix.count)) : nil
    }

    private static func people(named name: String, _ db: Database) throws -> [Person] {
        if let id = id(in: name), let person = try person(id: id, db) { return [person] }
        if name == SessionIdentity.unnamed, let person = try person(learner: name, db) { return [person] }
        let candidates: [Person] = try NameIndex.people(everNamed: name, db)
        var found = matching(name, among: candidates) { [$0.name] }
        if found.isEmpty {
            let former = try formerNames(
                of: "SELECT person FROM name_key WHERE digest = ?1", NameIndex.digest(of: name), db)
            found = matching(name, among: candidates) { former[$0.id] ?? [] }
        }
        // The server names its first administrator, whose name must not hide a learner's.
        let others = found.filter { !$0.isAdministrator }
        return others.isEmpty ? found : others
    }

    private static func matching(_ name: String, among people: [Person], names: (Person) -> [String]) -> [Person] {
        for spelling in [name, LearnerName.normalized(name) ?? name] {
            let exact = people.filter { names($0).contains(spelling) }
            if !exact.isEmpty { return exact }
        }
        let key = LearnerName.key(name)
        return people.filter { names($0).contains { LearnerName.key($0) == key } }
    }

    /// Such as "id:42 (Databases, 3 attempts)".
    private static func choice(_ person: Person, _ db: Database) throws -> String {
        let classes = try String.fetchAll(
            db, sql: "SELECT name FROM class JOIN member ON class = id WHERE person = ? ORDER BY id",
            arguments: [person.id])
        let facts = classes + [counted(try attempts(of: person.learner, db).count, "attempt")]
        return "\(argument(id: person.id)) (\(facts.joined(separator: ", ")))"
    }
}
