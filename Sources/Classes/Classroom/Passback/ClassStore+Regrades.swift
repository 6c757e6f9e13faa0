import SQLDatabase
package import Storage

/// The learners of a class whose grades must be compared with their queued scores.
package struct Regrade: Sendable {
    package let classID: ClassID
    /// Nil for all learners.
    package var people: [PersonID]?
    /// The rows of `grade_change` that it covers.
    fileprivate let notes: [Int64]
    fileprivate let changes: Int64
    fileprivate let version: Int64
    fileprivate let isInUse: Bool
}

/// What the gradebook shows for a learner and a lab.
package struct GradeToSend: Sendable {
    package let points: Double
    /// Zero if the work cannot be graded. The platform then keeps what it has.
    package let maxPoints: Double
    /// The time of submission that the platform is told, in seconds since 1970.
    package let reached: Int64?

    package init(points: Double, maxPoints: Double, reached: Int64?) {
        (self.points, self.maxPoints, self.reached) = (points, maxPoints, reached)
    }
}

extension ClassStore {
    /// Keeps transactions short.
    static let rowsPerTransaction = 200
    /// An active class is also regraded at this interval without a recorded change, in case a lab was edited.
    private static let reconcileSeconds: Int64 = 600

    /// Read the grades after this, and pass them to `queue`.
    package func regrades(now: Int64) throws(StoreError) -> [Regrade] {
        try progress.read { db in
            let classes = "SELECT class FROM grade_change UNION SELECT class FROM platform_service WHERE due <= ?"
            let query = "SELECT * FROM platform_service WHERE class IN (\(classes)) ORDER BY class"
            return try Row.fetchAll(db, sql: query, arguments: [now]).map { row in
                let id: ClassID = try row.decode(forColumn: "class")
                let notes: [Row] = try Row.fetchAll(
                    db, sql: "SELECT id, person FROM grade_change WHERE class = ? LIMIT 5000", arguments: [id])
                let people = Set<PersonID>(try notes.map { try $0.decode(atIndex: 1) })
                let isFullRegrade: Bool =
                    try row.decode(Int64?.self, forColumn: "due") ?? .max <= now || people.count > 200
                let idle: Int64 = now - (try row.decode(Int64.self, forColumn: "used"))
                return Regrade(
                    classID: id, people: isFullRegrade ? nil : people.sorted(),
                    notes: try notes.map { try $0.decode(atIndex: 0) },
                    changes: try row.decode(forColumn: "changes"), version: try row.decode(forColumn: "version"),
                    isInUse: !notes.isEmpty || idle <= PlatformList.inUseSeconds)
            }
        }
    }

    /// Queues the grades that differ from the queued scores.
    ///
    /// If another server has queued scores of the class since `regrade` was read, these grades may be the older ones.
    /// They are dropped then, and the regrade stays due.
    ///
    /// - Parameters:
    ///   - grades: By person and lab. A queued score that has no grade here is cleared.
    ///   - nextChange: When one of them may next change without any input, because its work is due.
    package func queue(
        _ grades: [PersonID: [String: GradeToSend]], for regrade: Regrade, schedule: Schedule, nextChange: Int64?,
        now: Int64
    ) throws(StoreError) {
        var updates: ArraySlice<ScoreUpdate> = try progress.read { db in
            try ScoreUpdate.all(for: grades, regrade: regrade, schedule: schedule, db)[...]
        }
        var version: Int64? = regrade.version
        while let expected = version {
            let batch: ArraySlice<ScoreUpdate> = updates.prefix(Self.rowsPerTransaction)
            updates = updates.dropFirst(batch.count)
            version = try progress.write(.concurrent) { db in
                try db.execute(
                    sql: "UPDATE platform_service SET version = version + 1 WHERE class = ? AND version = ?",
                    arguments: [regrade.classID, expected])
                guard db.changesCount == 1 else { return nil }
                for update in batch { try update.apply(in: regrade.classID, now: now, db) }
                guard updates.isEmpty else { return expected + 1 }
                try Self.finish(regrade, now: now, db)
                guard let nextChange else { return nil }
                try db.execute(
                    sql: "UPDATE platform_service SET due = ?1 WHERE class = ?2 AND (due IS NULL OR due > ?1)",
                    arguments: [max(nextChange, now + Int64(DataStore.regradePauseSeconds) + 1), regrade.classID])
                return nil
            }
        }
    }

    private static func finish(_ regrade: Regrade, now: Int64, _ db: Database) throws {
        for note in regrade.notes { try db.execute(sql: "DELETE FROM grade_change WHERE id = ?", arguments: [note]) }
        if !regrade.notes.isEmpty { try recordUse(of: regrade.classID, now: now, db) }
        guard regrade.people == nil else { return }
        try db.execute(
            sql: """
                UPDATE platform_service SET regraded = :now, due = :soon WHERE class = :class;
                UPDATE platform_service SET due = :next WHERE class = :class AND changes = :changes
                """,
            arguments: [
                "class": regrade.classID, "now": now, "changes": regrade.changes,
                "soon": now + Int64(DataStore.regradePauseSeconds),
                "next": regrade.isInUse ? now + reconcileSeconds : nil,
            ])
    }
}
