import LabEngine
import SQLDatabase

/// Updates what refers to an attempt's steps and questions by their places, when a regrade moves them.
extension DataStore {
    /// Call it while the attempt still has its old status.
    static func followMovedSteps(of saved: SavedAttempt, in journal: RegradedJournal, _ db: Database) throws {
        let query = "SELECT capped_steps, status FROM attempt WHERE id = ?"
        guard let row = try Row.fetchOne(db, sql: query, arguments: [saved.id]) else { return }
        let capped: Int = try row.decode(atIndex: 0)
        if let step = journal.place(ofStep: capped), step != capped {
            try db.execute(sql: "UPDATE attempt SET capped_steps = ? WHERE id = ?", arguments: [step, saved.id])
        }
        try moveHelpRequests(of: saved, in: journal, db)
        guard journal.movesQuestions else { return }
        let drafts: [Draft] = try drafts(ofAttempt: saved.id, db)
        let written = try status(of: saved.id, stored: row.decode(atIndex: 1), db).written
        try move(drafts, of: saved, in: journal, db)
        let versions = drafts.map { ($0.question, $0.digest) } + written.map { ($0.question, $0.digest) }
        try copyGrades(of: versions, by: saved, in: journal, db)
    }

    /// A request does not name its attempt, so it follows the last one that was begun in its class before it.
    private static func moveHelpRequests(of saved: SavedAttempt, in journal: RegradedJournal, _ db: Database) throws {
        let query = """
            SELECT id, step FROM help_request WHERE person = (SELECT person FROM learner WHERE id = ?1) AND lab = ?2
                AND ?3 = (SELECT MAX(attempt.id) FROM attempt JOIN class_attempt ON class_attempt.attempt = attempt.id
                    WHERE learner = ?1 AND attempt.lab = ?2 AND NOT practice AND began <= asked
                        AND class_attempt.class = help_request.class AND origin <> 'other')
            """
        for row in try Row.fetchAll(db, sql: query, arguments: [saved.owner, saved.header.lab, saved.id]) {
            guard let step = journal.place(ofStep: try row.decode(atIndex: 1)) else { continue }
            let id = try row.decode(Int64.self, atIndex: 0)
            try db.execute(sql: "UPDATE help_request SET step = ? WHERE id = ?", arguments: [step, id])
        }
    }

    private static func move(_ drafts: [Draft], of saved: SavedAttempt, in journal: RegradedJournal, _ db: Database)
        throws
    {
        // A question can move to the place of another, so all of them get a temporary name first.
        try db.execute(sql: "UPDATE draft SET question = '~' || question WHERE attempt = ?", arguments: [saved.id])
        for old in Set(drafts.map(\.question)) {
            guard let new = journal.place(of: old) else { continue }
            try db.execute(
                sql: "UPDATE draft SET question = ? WHERE attempt = ? AND question = ?",
                arguments: [new.description, saved.id, "~\(old)"])
        }
        try db.execute(sql: "DELETE FROM draft WHERE attempt = ? AND question LIKE '~%'", arguments: [saved.id])
    }

    /// The old rows stay, because another attempt or an upload may have the same answer.
    private static func copyGrades(
        of versions: [(question: QuestionID, digest: String)], by saved: SavedAttempt, in journal: RegradedJournal,
        _ db: Database
    ) throws {
        let owner = "person = (SELECT person FROM learner WHERE id = ?) AND lab = ?"
        let grades: [Row] = try Row.fetchAll(
            db, sql: "SELECT * FROM answer_grade WHERE \(owner)", arguments: [saved.owner, saved.header.lab])
        var copies: [(question: QuestionID, row: Row)] = []
        for row in grades {
            let digest: String = try row.decode(forColumn: "digest")
            guard let old = QuestionID(try row.decode(String.self, forColumn: "question")),
                versions.contains(where: { $0 == (old, digest) })
            else { continue }
            if let new = journal.place(of: old) { copies.append((new, row)) }
            // The same text can answer the question that moves here.
            guard versions.contains(where: { $0.digest == digest && journal.place(of: $0.question) == old }) else {
                continue
            }
            try db.execute(
                sql: "DELETE FROM answer_grade WHERE \(owner) AND question = ? AND digest = ?",
                arguments: [saved.owner, saved.header.lab, old.description, digest])
        }
        for (question, row) in copies {
            try db.execute(
                sql: """
                    INSERT INTO answer_grade (class, person, lab, question, digest, share, comment)
                    VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING
                    """,
                arguments: [
                    try row.decode(ClassID.self, forColumn: "class"),
                    try row.decode(PersonID.self, forColumn: "person"),
                    saved.header.lab, question.description, try row.decode(String.self, forColumn: "digest"),
                    try row.decode(Double.self, forColumn: "share"), try row.decode(String.self, forColumn: "comment"),
                ])
        }
    }
}
