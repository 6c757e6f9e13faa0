import LabEngine
package import SQLDatabase

extension DataStore {
    /// The status of an attempt, given its column `status`. Without a usable one, it is derived from the journal.
    package static func status(of attempt: Int64, stored: String?, _ db: Database) throws -> AttemptStatus {
        try stored.flatMap(AttemptStatus.init(stored:)) ?? rebuiltStatus(of: attempt, db)
    }

    private static func rebuiltStatus(of attempt: Int64, _ db: Database) throws -> AttemptStatus {
        let query = "SELECT unchecked, deduction FROM line WHERE attempt = ? ORDER BY n"
        var status = AttemptStatus()
        for (line, row) in try zip(lines(of: attempt, db), Row.fetchAll(db, sql: query, arguments: [attempt])) {
            let outcome = try InputOutcome(uncheckedPoints: row.decode(atIndex: 0), deduction: row.decode(atIndex: 1))
            status.add(line, outcome)
        }
        return status
    }

    /// Brings an attempt's status up to date. Call it before the line is inserted, in the same transaction.
    static func updateStatus(with pending: PendingLine, stored: String?, _ db: Database) throws {
        let id = pending.attempt.id
        var status = try status(of: id, stored: stored, db)
        if status.lines != pending.line.n - 1 { status = try rebuiltStatus(of: id, db) }
        let graded = { (status: AttemptStatus) in
            (status.points, status.passedSteps, status.inputs > 0, status.written.count)
        }
        let before = graded(status)
        status.add(pending.line, pending.outcome)
        if pending.line.input == .giveUp, pending.areSolutionsWithheld {
            try db.execute(
                sql: "UPDATE attempt SET capped_steps = ? WHERE id = ?", arguments: [pending.line.record.step, id])
        }
        if pending.attempt.header.isGraded, before != graded(status) {
            try recordGradeChange(ofAttempt: id, db)
        }
        try store(status, of: id, db)
    }

    /// Gives a status to the attempts that earlier versions stored. A damaged journal is reported when it is opened.
    static func addMissingStatuses(_ db: Database) throws {
        for id in try Int64.fetchAll(db, sql: "SELECT id FROM attempt WHERE status IS NULL") {
            if let lines = try? lines(of: id, db) { try store(AttemptStatus(lines), of: id, db) }
        }
    }

    static func store(_ status: AttemptStatus, of attempt: Int64, _ db: Database) throws {
        try db.execute(
            sql: "UPDATE attempt SET status = ?, last_input = ? WHERE id = ?",
            arguments: [status.text, status.lastInput, attempt])
    }
}
