package import LabEngine
import SQLDatabase

extension DataStore {
    /// Moves attempts to the edition with these texts and hashes, and replaces their journals.
    ///
    /// - Throws: `StoreError.changedElsewhere` if one of them has changed since it was replayed.
    package func move(
        _ attempts: [(attempt: SavedAttempt, journal: RegradedJournal)], to texts: LogicTexts, logic: String,
        text: String
    ) throws(StoreError) {
        guard var header = attempts.first?.attempt.header else { return }
        header.logic = logic
        try write { db in
            try Self.store(texts, of: header, db)
            for (attempt, journal) in attempts {
                try Self.replaceJournal(of: attempt, with: journal, db)
                try Self.followMovedSteps(of: attempt, in: journal, db)
                try db.execute(
                    sql: """
                        UPDATE attempt SET logic = :logic, text = :text WHERE id = :id;
                        DELETE FROM attempt_check WHERE attempt = :id
                        """, arguments: ["logic": logic, "text": text, "id": attempt.id])
                try Self.store(journal.status, of: attempt.id, db)
                try Self.recordGradeChange(ofAttempt: attempt.id, db)
            }
        }
    }

    /// Writes only the lines that differ.
    private static func replaceJournal(of saved: SavedAttempt, with journal: RegradedJournal, _ db: Database) throws {
        let rows: [Row] = try Row.fetchAll(
            db, sql: "SELECT n, json, unchecked, deduction FROM line WHERE attempt = ? ORDER BY n",
            arguments: [saved.id])
        guard let stored = try attempt(id: saved.id, db), journal.isUpToDate(with: stored, lines: rows.count),
            journal.lines.count == journal.status.lines
        else {
            throw StoreError.changedElsewhere(lab: saved.header.lab)
        }
        for (row, line) in zip(rows, journal.lines) {
            let old: (String, Int, Int) = try (row.decode(atIndex: 1), row.decode(atIndex: 2), row.decode(atIndex: 3))
            guard old != (line.json, line.uncheckedPoints, line.deduction ?? 0) else { continue }
            try db.execute(
                sql: "UPDATE line SET json = ?, unchecked = ?, deduction = ? WHERE attempt = ? AND n = ?",
                arguments: [
                    line.json, line.uncheckedPoints, line.deduction ?? 0, saved.id,
                    try row.decode(Int.self, atIndex: 0),
                ])
        }
        for (number, line) in zip(1..., journal.lines).dropFirst(rows.count) {
            try db.execute(
                sql: "INSERT INTO line (attempt, n, json, unchecked, deduction) VALUES (?, ?, ?, ?, ?)",
                arguments: [saved.id, number, line.json, line.uncheckedPoints, line.deduction ?? 0])
        }
        guard journal.lines.count < rows.count else { return }
        try db.execute(sql: "DELETE FROM line WHERE attempt = ? AND n > ?", arguments: [saved.id, journal.lines.count])
    }

    /// Whether a class grades the attempt, so that only its instructor may regrade it.
    func countsInClass(_ attempt: SavedAttempt) throws(StoreError) -> Bool {
        let query = """
            SELECT 1 FROM class_attempt WHERE attempt = ?1 AND (origin <> 'other' OR is_accepted) AND class NOT IN (
                SELECT class FROM member JOIN learner USING (person) WHERE id = ?2 AND role <> 'learner')
            AND NOT (SELECT administrator FROM learner WHERE id = ?2)
            """
        guard attempt.header.isGraded else { return false }
        return try read { try Int.fetchOne($0, sql: query, arguments: [attempt.id, attempt.owner]) } != nil
    }
}
