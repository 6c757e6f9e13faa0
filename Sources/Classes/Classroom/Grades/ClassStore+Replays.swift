import SQLDatabase
package import Storage

/// What the last replay of a stored attempt found.
package struct AttemptCheck: Sendable, Hashable, Codable {
    /// The attempt's inputs and recorded points at that time.
    package let inputs: Int
    package let points: Int
    /// Nil if the replay gave the recorded results.
    package let problem: String?
    /// The points at the last replay that had no problem. They stay valid, whatever later replays find.
    package let verifiedPoints: Int?

    package init(inputs: Int, points: Int, problem: String?, verifiedPoints: Int? = nil) {
        self.verifiedPoints = problem == nil ? points : verifiedPoints
        (self.inputs, self.points, self.problem) = (inputs, points, problem)
    }
}

/// The progress of a class's replays.
package struct ReplayProgress: Sendable, Hashable {
    package let done: Int
    package let total: Int
    /// How many of the remaining replays are uploads.
    package let pendingUploads: Int
    /// When the whole class was last queued for verification, in seconds since 1970.
    package let verified: Int64?

    package var isRunning: Bool { done < total }
}

/// The queue of replays is in the store, so that a run continues after a restart.
extension ClassStore {
    /// By the attempt's id.
    package func checks(in classID: ClassID, attempts: [Int64]? = nil) throws(StoreError) -> [Int64: AttemptCheck] {
        try progress.read { db in
            var checks: [Int64: AttemptCheck] = [:]
            let query =
                "SELECT attempt, inputs, points, problem, verified_points FROM attempt_check"
                + " WHERE class = ? AND inputs IS NOT NULL AND \(db.dialect.isAmong("attempt", attempts))"
            for row in try Row.fetchAll(db, sql: query, arguments: [classID]) {
                checks[try row.decode(atIndex: 0)] = AttemptCheck(
                    inputs: try row.decode(atIndex: 1), points: try row.decode(atIndex: 2),
                    problem: try row.decode(atIndex: 3), verifiedPoints: try row.decode(atIndex: 4))
            }
            return checks
        }
    }

    /// Queues these attempts and all uploads, unless the class is being verified already.
    package func queueVerification(of attempts: [Int64], in classID: ClassID, clock: Int64) throws(StoreError) {
        try progress.write { db in
            guard try Self.pendingAttempts(in: classID, db).isEmpty else { return }
            try Self.queueReplays(in: classID, db) {
                try db.execute(
                    sql: """
                        INSERT INTO attempt_check (class, attempt, is_pending)
                        SELECT ?, id, TRUE FROM attempt WHERE \(db.dialect.isOneOf("id", attempts))
                        ON CONFLICT (class, attempt) DO UPDATE SET is_pending = TRUE
                        """, arguments: [classID])
                try db.execute(sql: "UPDATE upload SET is_pending = TRUE WHERE class = ?", arguments: [classID])
            }
            try db.execute(sql: "UPDATE replay_run SET verified = ? WHERE class = ?", arguments: [clock, classID])
        }
    }

    /// Nil takes the attempt off the queue without a result.
    package func finishReplay(
        ofAttempt id: Int64, in classID: ClassID, check: AttemptCheck?, fingerprint: String? = nil
    ) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    UPDATE attempt_check SET is_pending = FALSE, fingerprint = ?,
                        verified_points = COALESCE(CASE WHEN problem IS NULL THEN points END, verified_points),
                        inputs = ?, points = ?, problem = ?
                    WHERE class = ? AND attempt = ?
                    """,
                arguments: [fingerprint, check?.inputs, check?.points, check?.problem, classID, id])
            try DataStore.recordGradeChange(in: classID, db)
        }
    }

    package func pendingAttempts(in classID: ClassID) throws(StoreError) -> Set<Int64> {
        try progress.read { db in try Self.pendingAttempts(in: classID, db) }
    }

    package func classesWithPendingReplays() throws(StoreError) -> [ClassID] {
        try progress.read { db in
            try ClassID.fetchAll(
                db,
                sql: """
                    SELECT class FROM upload WHERE is_pending = TRUE
                    UNION SELECT class FROM attempt_check WHERE is_pending = TRUE
                    """)
        }
    }

    package func replayProgress(in classID: ClassID) throws(StoreError) -> ReplayProgress {
        try progress.read { db in
            let run = try Row.fetchOne(db, sql: "SELECT * FROM replay_run WHERE class = ?", arguments: [classID])
            let pending = try Self.pendingReplays(in: classID, db)
            let total = max(try run?.decode(Int.self, forColumn: "total") ?? 0, pending)
            return ReplayProgress(
                done: total - pending, total: total, pendingUploads: try Self.pending("upload", in: classID, db),
                verified: try run?.decode(Int64?.self, forColumn: "verified"))
        }
    }

    /// Adds the replays that `queue` marks as pending to the class's run, or starts a run. Returns their number.
    @discardableResult
    static func queueReplays(in classID: ClassID, _ db: Database, queue: () throws -> Void) throws -> Int {
        let before = try pendingReplays(in: classID, db)
        try queue()
        let added = try pendingReplays(in: classID, db) - before
        try db.execute(
            sql: """
                INSERT INTO replay_run (class, total) VALUES (?, ?)
                ON CONFLICT (class) DO UPDATE SET total = excluded.total + CASE WHEN ? THEN replay_run.total ELSE 0 END
                """,
            arguments: [classID, added, before > 0])
        return added
    }

    private static func pendingAttempts(in classID: ClassID, _ db: Database) throws -> Set<Int64> {
        try Int64.fetchSet(
            db, sql: "SELECT attempt FROM attempt_check WHERE class = ? AND is_pending = TRUE", arguments: [classID])
    }

    private static func pendingReplays(in classID: ClassID, _ db: Database) throws -> Int {
        try pending("attempt_check", in: classID, db) + pending("upload", in: classID, db)
    }

    private static func pending(_ table: String, in classID: ClassID, _ db: Database) throws -> Int {
        try Int.fetchOne(
            db, sql: "SELECT COUNT(*) FROM \(table) WHERE class = ? AND is_pending = TRUE", arguments: [classID]) ?? 0
    }
}
