import LabEngine
import SQLDatabase
package import Storage

/// One attempt in the regrade of a lab.
package struct RegradeEntry: Sendable {
    package enum State: String, Sendable {
        case pending, replayed
        /// An instructor has confirmed the regrade.
        case moved, stayed
    }

    package let attempt: Int64
    /// The hash of the edition that it is to move to.
    package let logic: String
    package let state: State
    /// Why it cannot move.
    package let problem: String?
    /// Only set while it is `replayed`. It has no lines, since those of a whole class may not fit in memory.
    package let journal: RegradedJournal?

    fileprivate init(_ row: Row) throws {
        (attempt, logic) = (try row.decode(forColumn: "attempt"), try row.decode(forColumn: "logic"))
        state = State(rawValue: try row.decode(forColumn: "state")) ?? .pending
        problem = try row.decode(forColumn: "problem")
        journal = try row.decode(String?.self, forColumn: "result").map {
            try JSONLine.decode(RegradedJournal.self, from: $0)
        }
    }
}

/// The replays of a regrade and their results are in the store, so that it continues after a restart.
extension ClassStore {
    package func regradeEntries(of lab: String, in classID: ClassID) throws(StoreError) -> [RegradeEntry] {
        let rows: [Row] = try progress.read { db in
            try Row.fetchAll(
                db, sql: "SELECT attempt, logic, state, problem, result FROM regrade WHERE class = ? AND lab = ?",
                arguments: [classID, lab])
        }
        do { return try rows.map(RegradeEntry.init) } catch { throw StoreError(any: error, path: progress.name) }
    }

    /// A replayed attempt's `RegradedJournal` with its lines, as JSON.
    package func fullJournal(ofAttempt attempt: Int64, logic: String, in classID: ClassID) throws(StoreError) -> String?
    {
        let query = "SELECT journal FROM regrade WHERE attempt = ? AND class = ? AND logic = ?"
        return try progress.read { try String.fetchOne($0, sql: query, arguments: [attempt, classID, logic]) }
    }

    /// The attempts that a confirmed regrade to this edition did not move.
    package func unmovedAttempts(of lab: String, logic: String, in classID: ClassID) throws(StoreError) -> Set<Int64> {
        let query = "SELECT attempt FROM regrade WHERE class = ? AND lab = ? AND logic = ? AND state = 'stayed'"
        return try progress.read { try Int64.fetchSet($0, sql: query, arguments: [classID, lab, logic]) }
    }

    /// The attempts of a class that also count in another one.
    package func sharedAttempts(in classID: ClassID, among attempts: [Int64]? = nil) throws(StoreError) -> Set<Int64> {
        let query = """
            SELECT own.attempt FROM class_attempt AS own
            JOIN class_attempt AS other ON other.attempt = own.attempt AND other.class <> own.class
            JOIN attempt ON attempt.id = own.attempt JOIN learner ON learner.id = attempt.learner
            JOIN member ON member.class = other.class AND member.person = learner.person AND role = 'learner'
            JOIN assignment ON assignment.class = other.class AND assignment.lab = attempt.lab
            WHERE own.class = ? AND (other.origin <> 'other' OR other.is_accepted)
            """
        return try progress.read { db in
            let condition: String = db.dialect.isAmong("own.attempt", attempts)
            return try Int64.fetchSet(db, sql: "\(query) AND \(condition)", arguments: [classID])
        }
    }

    /// Also discards the entries for other editions.
    package func queueRegrade(of attempts: [Int64], lab: String, logic: String, in classID: ClassID)
        throws(StoreError)
    {
        try progress.write { db in
            try db.execute(
                sql: "DELETE FROM regrade WHERE class = ? AND lab = ? AND logic <> ?", arguments: [classID, lab, logic])
            try db.execute(
                sql: """
                    INSERT INTO regrade (class, attempt, lab, logic, state)
                    SELECT ?, id, lab, ?, 'pending' FROM attempt WHERE \(db.dialect.isOneOf("id", attempts))
                    ON CONFLICT (attempt, class) DO UPDATE SET state = 'pending', problem = NULL, result = NULL,
                        journal = NULL
                    """, arguments: [classID, logic])
        }
    }

    package func pendingRegrades() throws(StoreError) -> [(classID: ClassID, lab: String)] {
        try progress.read { db in
            try Row.fetchAll(db, sql: "SELECT DISTINCT class, lab FROM regrade WHERE state = 'pending'")
                .map { (try $0.decode(atIndex: 0), try $0.decode(atIndex: 1)) }
        }
    }

    package func regradeProgress(of lab: String, in classID: ClassID) throws(StoreError) -> ReplayProgress {
        let query = "SELECT state FROM regrade WHERE class = ? AND lab = ? AND state IN ('pending', 'replayed')"
        let states: [String] = try progress.read { try String.fetchAll($0, sql: query, arguments: [classID, lab]) }
        return ReplayProgress(
            done: states.count { $0 == RegradeEntry.State.replayed.rawValue }, total: states.count, pendingUploads: 0,
            verified: nil)
    }

    /// Does nothing if the attempt has been queued for another edition since.
    package func setRegrade(
        ofAttempt attempt: Int64, logic: String, in classID: ClassID, to state: RegradeEntry.State,
        problem: String? = nil,
        journal: RegradedJournal? = nil, fullJournal: String? = nil
    ) throws(StoreError) {
        try progress.write(.concurrent) { db in
            try db.execute(
                sql:
                    "UPDATE regrade SET state = ?, problem = ?, result = ?, journal = ? WHERE attempt = ? AND class = ? AND logic = ?",
                arguments: [
                    state.rawValue, problem, try journal.map { try JSONLine.encode($0) }, fullJournal, attempt, classID,
                    logic,
                ])
        }
    }
}
