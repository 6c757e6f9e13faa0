package import LabEngine
import SQLDatabase

/// A line to append after `previous`, the last known line of its attempt.
package struct PendingLine: Sendable {
    let line: JournalLine
    let previous: JournalLine?
    let attempt: SavedAttempt
    /// Without it, the attempt's status is updated from the line alone.
    package var outcome: InputOutcome?
    /// False for a server, whose line is refused while a terminal has the attempt locked.
    package var holdsLock = true
    package var areSolutionsWithheld = false
    package var hasQuota = false
    /// The two lines as JSON, if they have already been encoded.
    fileprivate var json: (line: String?, previous: String?)

    package init(_ line: JournalLine, after previous: JournalLine?, to attempt: SavedAttempt) {
        self.line = line
        self.previous = previous
        self.attempt = attempt
    }

    /// The line that one input added to a session; nil if the input was not recorded.
    package init?(after before: Session, in after: Session, to attempt: SavedAttempt) {
        guard after.journal.lines.count > before.journal.lines.count, let line = after.journal.lines.last else {
            return nil
        }
        self.init(line, after: before.journal.lines.last, to: attempt)
        json = (after.journal.lastLineJSON, before.journal.lastLineJSON)
    }
}

extension DataStore {
    /// Adds the line that follows `previous` to an attempt's journal. It is on disk when this returns.
    package func append(
        _ line: JournalLine, after previous: JournalLine?, to attempt: SavedAttempt
    ) throws(StoreError) {
        if let error = try append([PendingLine(line, after: previous, to: attempt)])[0] { throw error }
    }

    /// Appends lines of several attempts in one transaction, which syncs to disk once. Returns each line's error, if
    /// any.
    ///
    /// The file may have changed since an attempt was opened, for example because a backup was restored. So a line is only
    /// added if the same attempt still ends with the line before it.
    package func append(_ lines: [PendingLine]) throws(StoreError) -> [StoreError?] {
        // This query cannot also lock the row: after waiting for the lock, its subquery would return a stale line.
        let query = """
            SELECT *, \(unlockedColumn), \(Quota.journalBytesColumn),
                (SELECT json FROM line WHERE line.attempt = attempt.id ORDER BY n DESC LIMIT 1) AS last_line
            FROM attempt WHERE id = ?
            """
        return try write(.concurrent, savesInput: true) { db in
            try Self.lockAttempts(lines.map(\.attempt.id), db)
            return try lines.map { pending in
                let changed = StoreError.changedElsewhere(lab: pending.attempt.header.lab)
                guard let row = try Row.fetchOne(db, sql: query, arguments: [pending.attempt.id]) else {
                    return changed
                }
                if !pending.holdsLock, let conflict = try lockConflict(on: pending.attempt, row, db) { return conflict }
                guard try Self.fits(pending, row) else { return changed }
                let json = try pending.json.line ?? JSONLine.encode(pending.line)
                if pending.hasQuota, let refusal = try Quota.refusal(ofLine: json, row) { return refusal }
                try Self.updateStatus(with: pending, stored: row.decode(forColumn: "status"), db)
                try db.execute(
                    sql: "UPDATE attempt SET line_bytes = line_bytes + ? WHERE id = ?",
                    arguments: [json.utf8.count, pending.attempt.id])
                try db.execute(
                    sql: "INSERT INTO line (attempt, n, json, unchecked, deduction) VALUES (?, ?, ?, ?, ?)",
                    arguments: [
                        pending.attempt.id, pending.line.n, json, pending.outcome?.uncheckedPoints ?? 0,
                        pending.outcome?.deduction ?? 0,
                    ])
                try Self.removeDraft(committedBy: pending.line, ofAttempt: pending.attempt.id, db)
                if pending.attempt.header.scoring == .deferred { try Self.removeCodeDrafts(replacedBy: pending, db) }
                return nil
            }
        }
    }

    /// Two transactions that lock attempts in the same order cannot deadlock.
    static func lockAttempts(_ ids: [Int64], _ db: Database) throws {
        for id in Set(ids).sorted() where db.dialect == .postgres {
            try db.execute(sql: "SELECT 1 FROM attempt WHERE id = ? \(db.dialect.forUpdate)", arguments: [id])
        }
    }

    private static func fits(_ pending: PendingLine, _ row: Row) throws -> Bool {
        var stored: SavedAttempt = try attempt(row)
        // A merge does not interrupt an open attempt.
        stored.owner = pending.attempt.owner
        guard pending.line.n == (pending.previous?.n ?? 0) + 1, stored == pending.attempt else { return false }
        let last: String? = try row.decode(forColumn: "last_line")
        if last != nil, last == pending.json.previous { return true }
        return JournalLine.isSame(try last.map { try JSONLine.decode(JournalLine.self, from: $0) }, pending.previous)
    }

    /// The attempt's journal, in order.
    package func lines(of attempt: SavedAttempt) throws(StoreError) -> [JournalLine] {
        let texts: [String] = try read { db in try Self.lineTexts(of: attempt.id, from: .min, db) }
        // Decoding a full journal takes seconds, and must not keep other learners' inputs from being saved.
        do {
            return try texts.map { try JSONLine.decode(JournalLine.self, from: $0) }
        } catch {
            throw StoreError(any: error, path: name)
        }
    }

    /// The lines that follow `known`; nil if the journal does not have that line, as after restoring a backup.
    package func lines(of attempt: SavedAttempt, after known: JournalLine?) throws(StoreError) -> [JournalLine]? {
        try read { db in try Self.lines(of: attempt.id, from: known?.n ?? 0, db).following(known) }
    }

    static func lines(of attempt: Int64, from first: Int = .min, _ db: Database) throws -> [JournalLine] {
        try lineTexts(of: attempt, from: first, db).map { try JSONLine.decode(JournalLine.self, from: $0) }
    }

    private static func lineTexts(of attempt: Int64, from first: Int, _ db: Database) throws -> [String] {
        let query = "SELECT json FROM line WHERE attempt = ? AND n >= ? ORDER BY n"
        return try String.fetchAll(db, sql: query, arguments: [attempt, first])
    }
}

extension JournalLine {
    /// Whether both lines record the same input of the same session. Titles of verdicts may differ, since a replay has
    /// the present ones.
    static func isSame(_ stored: JournalLine?, _ known: JournalLine?) -> Bool {
        guard let stored, let known else { return stored == nil && known == nil }
        return stored.n == known.n && stored.at == known.at && stored.clock == known.clock
            && stored.input == known.input && stored.record.state == known.record.state
            && stored.record.points == known.record.points
    }
}

extension [JournalLine] {
    /// All lines if `known` is nil. Otherwise those after the first, or nil if the first is not `known`.
    func following(_ known: JournalLine?) -> [JournalLine]? {
        if known == nil { return self }
        return JournalLine.isSame(first, known) ? Array(dropFirst()) : nil
    }
}
