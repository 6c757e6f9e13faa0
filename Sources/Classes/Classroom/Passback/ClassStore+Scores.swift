import LTI
import SQLDatabase
package import Storage

extension ClassStore {
    /// The limit per class.
    package static let maxScoreLogEntries = 10_000
    /// The maximum number of tries for a refused score. The delay starts at about an hour and doubles, up to a day.
    private static let maxRefusals = 12

    /// New scores are due at time 0, so they come before retries and repeated checks.
    package func dueScores(for platform: Int64, now: Int64, limit: Int) throws(StoreError) -> [QueuedScore] {
        try progress.read { db in
            try Row.fetchAll(
                db, sql: "\(QueuedScore.query) AND platform = ? AND score.due <= ? ORDER BY score.due LIMIT ?",
                arguments: [platform, now, limit]
            ).map(QueuedScore.init)
        }
    }

    /// Stores and logs the outcome. If a newer score was queued in the meantime, that one stays waiting.
    package func record(_ outcome: ScoreOutcome, of score: QueuedScore, now: Int64) throws(StoreError) {
        var (state, problem, delay): (ScoreState, String?, Int64?) = (.waiting, nil, nil)
        var (stamp, shown): (Int64, String?) = (score.stamp, nil)
        switch outcome {
        case .accepted(let previous): return try recordAcceptance(of: score, previous: previous, now: now)
        case .sent: state = .sent
        case .adjusted(let grade, let note): (state, problem, shown) = (.sent, note, Self.text(grade))
        case .kept(let reason): (state, problem) = (.kept, reason)
        case .failed(let reason): problem = reason
        case .refused(let reason), .keepsFailing(let reason): (state, problem) = (.refused, reason)
        case .needsLaterTimestamp:
            (stamp, problem) = (max(now, stamp + 1), "The platform asked for a later timestamp.")
        }
        let failures: Int = state == score.state ? score.failures + 1 : 1
        if state == .waiting { delay = Backoff.seconds(after: failures) }
        // After server errors the delay starts at about a minute.
        let refusals: Int = if case .keepsFailing = outcome { failures - 6 } else { failures }
        if state == .refused, refusals < Self.maxRefusals {
            delay = Backoff.seconds(after: refusals + 11, limit: 86_400)
        }
        // An empty score needs no request if the platform never got a score from us.
        let wasSent: Bool = score.wasSent || score.score != .empty
        let values: StatementArguments = [
            "item": score.lineItem, "subject": score.subject, "stamp": score.stamp, "next": stamp,
            "state": state.rawValue, "problem": problem, "due": delay.map { now + $0 }, "failures": failures,
            "offered": QueuedScore.entry(score.points, of: score.maxPoints), "lab": score.lab, "now": now,
            "points": score.points, "max": score.maxPoints, "shown": shown, "sent": wasSent,
        ]
        let isRepeated: Bool =
            state == .sent
            ? score.isConfirmed && !score.needsReadBack : state == score.state && problem == score.problem
        let row = "line_item = :item AND subject = :subject"
        let confirm = """
            UPDATE score SET was_sent = :sent, shown = :shown WHERE \(row);
            UPDATE score SET offered = :offered, replaces = FALSE WHERE \(row) AND stamp = :stamp
            """
        let update = """
            UPDATE score SET state = :state, problem = :problem, due = :due, failures = :failures, stamp = :next
            WHERE \(row) AND stamp = :stamp
            """
        let log = """
            INSERT INTO score_log (class, person, lab, logged, points, max_points, state, problem)
            SELECT class, person, :lab, :now, :points, :max, :state, :problem FROM score WHERE \(row)
            """
        try progress.write(.concurrent) { db in
            if state == .sent { try db.execute(sql: confirm, arguments: values) }
            if state == .sent || state == .kept {
                try db.execute(sql: "UPDATE score SET previous = NULL WHERE \(row)", arguments: values)
            }
            try db.execute(sql: update, arguments: values)
            if !isRepeated { try db.execute(sql: log, arguments: values) }
        }
    }

    /// Records that the platform accepted a score. It stays `waiting` until it is read back, after any new scores.
    private func recordAcceptance(of score: QueuedScore, previous: Score?, now: Int64) throws(StoreError) {
        let row = "line_item = :item AND subject = :subject"
        try progress.write(.concurrent) { db in
            try db.execute(
                sql: """
                    UPDATE score SET was_sent = TRUE, previous = :previous WHERE \(row);
                    UPDATE score SET offered = :offered, replaces = FALSE, state = 'waiting', problem = NULL, failures = 0,
                        due = :now
                    WHERE \(row) AND stamp = :stamp
                    """,
                arguments: [
                    "item": score.lineItem, "subject": score.subject, "stamp": score.stamp, "now": now,
                    "previous": previous.map(Self.text) ?? "",
                    "offered": QueuedScore.entry(score.points, of: score.maxPoints),
                ])
        }
    }

    private static func text(_ grade: Score) -> String { "\(grade.given)/\(grade.maximum)" }

    package func trimScoreLog(of classID: ClassID) throws(StoreError) {
        try progress.write(.concurrent) { db in
            try db.execute(
                sql: """
                    DELETE FROM score_log WHERE class = ?1 AND id <= (
                        SELECT id FROM score_log WHERE class = ?1 ORDER BY id DESC LIMIT 1 OFFSET ?2)
                    """,
                arguments: [classID, Self.maxScoreLogEntries])
        }
    }

    /// Compares all scores of a class with the platform again, without waiting for a retry. It replaces no grade that
    /// was given there.
    package func sendAgain(in classID: ClassID, now: Int64) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    UPDATE score SET due = CASE WHEN state = 'sent' THEN CAST(?2 AS BIGINT) ELSE 0 END, state = 'waiting',
                        failures = 0, problem = NULL
                    WHERE class = ?1 AND state <> 'suspended'
                    """,
                arguments: [classID, now])
            try DataStore.recordGradeChange(in: classID, db)
            try Self.request(.columns, of: classID, db)
            try Self.endPause(for: classID, db)
        }
    }

    /// Lets our scores overwrite the grades that were kept because they were entered on the platform.
    ///
    /// - Parameter only: One learner's score in one column; nil for all.
    package func replaceKeptGrades(
        in classID: ClassID, only: (lineItem: Int64, person: PersonID)?, now: Int64
    ) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: """
                    UPDATE score SET state = 'waiting', replaces = TRUE, due = 0, failures = 0, problem = NULL,
                        stamp = CASE WHEN ?2 > stamp THEN ?2 ELSE stamp + 1 END
                    WHERE class = ?1 AND state = 'kept' \(only == nil ? "" : "AND line_item = ?3 AND person = ?4")
                    """,
                arguments: [classID, now, only?.lineItem, only?.person])
            try Self.endPause(for: classID, db)
        }
    }
}
