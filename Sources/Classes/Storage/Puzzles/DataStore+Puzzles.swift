package import LabFormat
import SQLDatabase

/// The store knows which labs are puzzles, because their cases can be skipped without using up an attempt.
extension DataStore {
    /// A query for the ids of all puzzles. Each has a row in `setting`, and an uploaded one has a row for each class.
    static let puzzleIDs = "SELECT value FROM setting WHERE name LIKE 'puzzle %'"

    /// A query for the ids of the server's puzzles, and of those that a class has uploaded.
    ///
    /// - Parameter classID: An SQL expression.
    package static func puzzleIDs(inClass classID: String) -> String {
        "\(puzzleIDs) AND name IN ('puzzle ' || value, 'puzzle ' || value || ' in ' || CAST(\(classID) AS TEXT))"
    }

    /// Records which of the labs of the server, or of a class's packs, are puzzles. What is known about others stays.
    package func recordPuzzles(among labs: [Lab], uploadedTo classID: ClassID? = nil) throws(StoreError) {
        func name(of lab: Lab) -> String { "puzzle \(lab.id)" + (classID.map { " in \($0)" } ?? "") }
        let known = try read { db in try String.fetchSet(db, sql: "SELECT name FROM setting") }
        let changed = labs.filter { $0.isPuzzle != known.contains(name(of: $0)) }
        guard !changed.isEmpty else { return }
        try write { db in
            for lab in changed {
                let statement =
                    lab.isPuzzle
                    ? "INSERT INTO setting (name, value) VALUES (?1, ?2) ON CONFLICT DO NOTHING"
                    : "DELETE FROM setting WHERE name = ?1 AND value = ?2"
                try db.execute(sql: statement, arguments: [name(of: lab), lab.id])
            }
            try Self.markSchedulesChanged(of: classID, db)
        }
    }

    /// The skills of those who have tried a puzzle, in the order of `puzzles`. Practice with a chosen seed is left out.
    ///
    /// - Parameter conditions: For each puzzle, SQL for the tables `attempt` and `learner` that selects the work.
    package func skills(in puzzles: [Lab], where conditions: [String]) throws(StoreError) -> [PersonID: [Skill]] {
        let untried = puzzles.map { Skill($0) }
        var skills: [PersonID: [Skill]] = [:]
        for (index, puzzle) in puzzles.enumerated() {
            // CROSS JOIN makes SQLite start from the learners, so that the cost does not depend on other classes.
            let query = """
                SELECT learner.person, lab_case, status FROM learner CROSS JOIN attempt
                WHERE attempt.learner = learner.id AND attempt.lab = ? AND NOT practice AND \(conditions[index])
                """
            let rows = try read { db in try Row.fetchAll(db, sql: query, arguments: [puzzle.id]) }
            // Rows are decoded after the transaction, so that inputs can be saved in the meantime.
            for row in rows {
                guard let person = try? row.decode(PersonID.self, atIndex: 0),
                    let status = (try? row.decode(String.self, atIndex: 2)).flatMap(AttemptStatus.init(stored:))
                else { continue }
                skills[person, default: untried][index].add(status, inCase: try? row.decode(String.self, atIndex: 1))
            }
        }
        return skills
    }
}
