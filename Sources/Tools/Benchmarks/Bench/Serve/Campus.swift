import Classroom
import LabLibrary
import SQLDatabase
import Storage

/// Fills a store with classes, each with an instructor. Every learner has a link, a session and work on two labs.
enum Campus {
    static let labs = ["scale-out/overview", "scale-out/setup"]
    /// The number of learners whose attempts are stored input by input, and then copied for everybody else.
    private static let templates = 4
    /// Learners per transaction. The server is running, and would report long ones as blocked writes.
    private static let batchSize = 250

    /// The bundled labs without the puzzles.
    static let allLabs: [String] = LabsFolder.bundled.ids().filter { !$0.hasPrefix("puzzles/") }

    /// The store's first class gets the first size.
    ///
    /// - Returns: The id and the instructor of each class.
    static func fill(_ classes: ClassStore, sizes: [Int]) throws -> [(id: ClassID, instructor: Person)] {
        let (store, clock) = (classes.progress, WallTime.now())
        var filled: [(id: ClassID, instructor: Person)] = []
        var learners: [Person] = []
        for (index, size) in sizes.enumerated() {
            let existing: LabClass? = index == 0 ? try classes.classes().first : nil
            let id: ClassID = try (existing ?? classes.addClass(named: "Class \(index + 1)", clock: clock)).id
            try classes.assignImplicitly(allLabs, to: id)
            let instructor: Person = try store.write {
                try add("Instructor \(index + 1)", as: .instructor, to: id, clock: clock, $0)
            }
            filled.append((id, instructor))
            for numbers in store.batches(of: Array(learners.count..<learners.count + size), size: batchSize) {
                learners += try store.write { db in
                    try numbers.map { try add("Learner \($0)", as: .learner, to: id, clock: clock, db) }
                }
            }
        }
        let originals = Array(learners.prefix(templates))
        try LargeClass.addWork(on: labs, for: originals, in: store) { ($0 + 1) * $1 / originals.count }
        for batch in store.batches(of: learners.dropFirst(templates).map(\.id), size: batchSize) {
            try store.write { db in
                let people: String = db.dialect.isOneOf("member.person", batch)
                try copyWork(of: originals, to: people, db)
                try DataStore.adoptAttempts(where: "\(people) AND member.role = ?", Role.learner.rawValue, db)
            }
        }
        return filled
    }

    private static func add(_ name: String, as role: Role, to id: ClassID, clock: Int64, _ db: Database) throws
        -> Person
    {
        let person: Person = try DataStore.addPerson(named: name, clock: clock, db)
        try db.execute(
            sql: """
                INSERT INTO member (class, person, role, joined) VALUES (?1, ?2, ?3, ?4);
                INSERT INTO link (hash, person, created) VALUES (?5, ?2, ?4);
                INSERT INTO session (hash, person, created, expires) VALUES (?5, ?2, ?4, ?6)
                """,
            arguments: [id, person.id, role.rawValue, clock, Token.hash(name), clock + DataStore.sessionSeconds])
        return person
    }

    /// A copy's id and seed are derived from its owner's id.
    ///
    /// - Parameter owners: An SQL condition on the table `member`.
    private static func copyWork(of originals: [Person], to owners: String, _ db: Database) throws {
        let columns = "course, lab, mode, practice, number, options, behaviour, logic, text, began, selected, status"
        for (remainder, original) in originals.enumerated() {
            let people = "\(owners) AND member.person % \(originals.count) = \(remainder)"
            let query = "SELECT id FROM attempt WHERE learner = ?"
            for (index, source) in try Int64.fetchAll(db, sql: query, arguments: [original.learner]).enumerated() {
                let id = "member.person * \(labs.count) + \(index)"
                try db.execute(
                    sql: """
                        INSERT INTO attempt (id, learner, seed, last_input, \(columns))
                            SELECT \(id), learner.id, CAST(member.person AS TEXT), last_input, \(columns)
                            FROM member JOIN learner USING (person) CROSS JOIN attempt
                            WHERE \(people) AND attempt.id = \(source);
                        INSERT INTO line (attempt, n, json) SELECT \(id), n, json FROM member CROSS JOIN line
                            WHERE \(people) AND attempt = \(source) ORDER BY 1, 2
                        """)
            }
        }
    }
}
