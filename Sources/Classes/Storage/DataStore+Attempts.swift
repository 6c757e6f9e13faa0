package import LabEngine
package import SQLDatabase

extension DataStore {
    /// The attempt with this recorded name, course, lab, mode and seed; nil if it has not started.
    package func attempt(like header: JournalHeader) throws(StoreError) -> SavedAttempt? {
        try read { db in try Self.attempt(like: header, db) }
    }

    /// Stores a new attempt with the texts of its lab and makes it the current one, or returns the one that exists.
    ///
    /// - Throws: `StoreError.unknownLearner` if the learner is not stored and `addsLearner` is false, and
    ///   `StoreError.rejected` at the limit of `scope`.
    package func begin(
        _ header: JournalHeader, texts: LogicTexts, clock: Int64, addsLearner: Bool = true, scope: AttemptScope? = nil
    ) throws(StoreError) -> SavedAttempt {
        try write { db in
            if let saved = try Self.attempt(like: header, db) { return saved }
            guard try addsLearner || Self.person(learner: header.learner, db) != nil else {
                throw StoreError.unknownLearner(header.learner)
            }
            try Self.addedPerson(learner: header.learner, clock: clock, db)
            try Self.store(texts, of: header, db)
            let id: Int64 = try Self.newID(db, clock: clock)
            try db.execute(
                sql: """
                    INSERT INTO attempt
                    (id, learner, course, lab, mode, seed, practice, number, options, behaviour, logic, text, began, salt,
                        lab_case, scoring)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                    """,
                arguments: [
                    id, header.learner, header.course, header.lab, header.mode,
                    header.seed.description, header.practice, header.number,
                    (header.options ?? .file).rawValue, header.behaviour, header.logic, header.text, clock, header.salt,
                    header.labCase, header.scoring?.rawValue,
                ])
            let saved = SavedAttempt(id: id, header: header, began: clock)
            try Self.store(AttemptStatus(), of: saved.id, db)
            try Self.add(saved, to: scope, db)
            try Self.select(saved, in: scope, db)
            return saved
        }
    }

    /// Changes an attempt's edition of the lab to that of `present`. It keeps its case, if it has one.
    func adopt(
        _ present: JournalHeader, texts: LogicTexts, for attempt: SavedAttempt
    ) throws(StoreError) -> SavedAttempt {
        var adopted = attempt
        (adopted.header.logic, adopted.header.text) = (present.logic, present.text)
        adopted.header.labCase = attempt.header.labCase ?? present.labCase
        return try write { [adopted] db in
            try Self.store(texts, of: adopted.header, db)
            try db.execute(
                sql: "UPDATE attempt SET logic = ?, text = ?, lab_case = ? WHERE id = ?",
                arguments: [present.logic, present.text, adopted.header.labCase, attempt.id])
            return adopted
        }
    }

    /// All attempts, or those of one owner or lab, sorted by owner, lab, course, mode and start.
    package func summaries(learner: String? = nil, lab: String? = nil) throws(StoreError) -> [AttemptSummary] {
        try read { db in try Self.summaries(learner: learner, lab: lab, db) }
    }

    static func summaries(learner: String?, lab: String?, _ db: Database) throws -> [AttemptSummary] {
        // With `?1 IS NULL OR learner = ?1`, SQLite would scan the whole table.
        let (owner, onLab) = (learner == nil ? "TRUE" : "learner = ?1", lab == nil ? "TRUE" : "lab = ?2")
        let query = """
            SELECT * FROM attempt WHERE \(owner) AND \(onLab) ORDER BY learner, lab, course, mode, id
            """
        var summaries = try Row.fetchAll(db, sql: query, arguments: [learner, lab]).map { row in
            let attempt = try attempt(row)
            return AttemptSummary(
                attempt: attempt, status: try status(of: attempt.id, stored: row.decode(forColumn: "status"), db),
                isSelected: try row.decode(forColumn: "selected"))
        }
        let series = Dictionary(grouping: summaries, by: \.attempt.series)
        let current = Set(series.values.compactMap { $0.current(preferring: nil)?.attempt.id })
        for index in summaries.indices { summaries[index].isCurrent = current.contains(summaries[index].attempt.id) }
        return summaries
    }

    /// An id that no attempt has had before, larger than those of earlier attempts.
    ///
    /// SQLite would reuse the id of a deleted attempt, and ids given out after a backup that is restored later.
    private static func newID(_ db: Database, clock: Int64) throws -> Int64 {
        let last = try Int64.fetchOne(db, sql: "SELECT MAX(id) FROM attempt") ?? 0
        return max(last, clock << 30) + Int64.random(in: 1...(1 << 28))
    }

    private static func attempt(like header: JournalHeader, _ db: Database) throws -> SavedAttempt? {
        // Many learners may practise with the same seed, so the rows are found by name.
        let same = "course = ?2 AND lab = ?3 AND mode = ?4 AND seed = ?5 AND practice = ?6 AND number = ?7"
        return try Row.fetchOne(
            db,
            sql: """
                SELECT * FROM attempt WHERE learner = ?1 AND recorded_as IS NULL AND \(same)
                UNION ALL SELECT * FROM attempt WHERE recorded_as = ?1 AND \(same)
                """,
            arguments: [
                header.learner, header.course, header.lab, header.mode, header.seed.description, header.practice,
                header.number,
            ]
        ).map(attempt)
    }

    static func attempts(of learner: String, _ db: Database) throws -> [SavedAttempt] {
        try Row.fetchAll(db, sql: "SELECT * FROM attempt WHERE learner = ? ORDER BY id", arguments: [learner])
            .map(attempt)
    }

    static func attempt(id: Int64, _ db: Database) throws -> SavedAttempt? {
        try Row.fetchOne(db, sql: "SELECT * FROM attempt WHERE id = ?", arguments: [id]).map(attempt)
    }

    package static func attempt(_ row: Row) throws -> SavedAttempt {
        // Not `row["id"]`, which crashes if a damaged file has another type there.
        let digits: String = try row.decode(forColumn: "seed")
        guard let seed = UInt64(digits, radix: 16) else {
            throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: "\(digits) is not a valid seed"))
        }
        let number: Int = try row.decode(forColumn: "number")
        let options: String = try row.decode(forColumn: "options")
        let owner: String = try row.decode(forColumn: "learner")
        let recordedAs: String? = try row.decode(forColumn: "recorded_as")
        return SavedAttempt(
            id: try row.decode(forColumn: "id"),
            header: JournalHeader(
                lab: try row.decode(forColumn: "lab"), course: try row.decode(forColumn: "course"),
                learner: recordedAs ?? owner, mode: try row.decode(forColumn: "mode"),
                seed: Hex64(seed), practice: try row.decode(forColumn: "practice"),
                behaviour: try row.decode(forColumn: "behaviour"), logic: try row.decode(forColumn: "logic"),
                text: try row.decode(forColumn: "text"), attempt: number > 1 ? number : nil,
                options: options == OptionOrder.drawn.rawValue ? .drawn : nil, salt: try row.decode(forColumn: "salt"),
                labCase: try row.decode(forColumn: "lab_case"),
                scoring: try row.decode(String?.self, forColumn: "scoring").flatMap(Scoring.init)),
            began: try row.decode(forColumn: "began"), owner: owner)
    }
}
