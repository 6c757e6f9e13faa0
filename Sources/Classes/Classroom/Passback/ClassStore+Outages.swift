package import LTI
import SQLDatabase
package import Storage

/// The delay before a retry: 2 s after the first failure, and twice as long after each further one.
enum Backoff {
    /// Short, so that grades arrive soon after a long outage.
    static let maxSeconds: Int64 = 60

    static func seconds(after failures: Int, limit: Int64 = maxSeconds) -> Int64 { min(1 << min(failures, 30), limit) }
}

/// A platform that cannot be used. Nothing is sent to it until the next retry.
package struct PlatformOutage: Sendable, Hashable {
    package let since: Int64
    package let problem: String
}

/// The background work that is due.
package struct DueWork: Sendable {
    package let hasRegrades: Bool
    /// The ids of platforms.
    package let scores: [Int64]
    package let lists: [Int64]
}

extension ClassStore {
    /// Reads only the first entries of indexes, so it can be called every second.
    package func dueWork(now: Int64) throws(StoreError) -> DueWork {
        try progress.read { db in
            let available = "NOT IN (SELECT platform FROM platform_outage WHERE platform_outage.due > ?1)"
            let regrades = """
                SELECT EXISTS (SELECT 1 FROM grade_change) OR EXISTS (SELECT 1 FROM platform_service WHERE due <= ?)
                """
            let scores = """
                SELECT id FROM platform WHERE id \(available)
                AND EXISTS (SELECT 1 FROM score WHERE score.platform = platform.id AND score.due <= ?1)
                """
            let lists = """
                SELECT DISTINCT platform FROM platform_list CROSS JOIN platform_context
                WHERE due <= ?1 AND platform_context.class = platform_list.class AND platform \(available)
                """
            return DueWork(
                hasRegrades: try Bool.fetchOne(db, sql: regrades, arguments: [now]) ?? false,
                scores: try Int64.fetchAll(db, sql: scores, arguments: [now]),
                lists: try Int64.fetchAll(db, sql: lists, arguments: [now]))
        }
    }

    /// Pauses all requests to a platform. Returns whether the outage or its cause is new.
    package func recordOutage(of platform: Int64, _ error: ServiceError, now: Int64) throws(StoreError) -> Bool {
        try progress.write(.concurrent) { db in
            let query = "SELECT * FROM platform_outage WHERE platform = ?"
            let known: Row? = try Row.fetchOne(db, sql: query, arguments: [platform])
            let failures: Int = (try known?.decode(Int.self, forColumn: "failures") ?? 0) + 1
            var delay: Int64 = Backoff.seconds(after: failures)
            if case .unavailable(let requested?) = error.kind { delay = max(delay, requested) }
            try db.execute(
                sql: """
                    INSERT INTO platform_outage (platform, since, failures, due, problem) VALUES (?, ?, ?, ?, ?)
                    ON CONFLICT (platform) DO UPDATE SET failures = excluded.failures, problem = excluded.problem,
                        due = CASE WHEN excluded.due > platform_outage.due THEN excluded.due ELSE platform_outage.due END
                    """,
                arguments: [platform, now, failures, now + delay, error.description])
            return try known?.decode(String.self, forColumn: "problem") != error.description
        }
    }

    /// Call it when the platform has answered. A pause that another request has just started is kept.
    package func endOutage(of platform: Int64, now: Int64) throws(StoreError) {
        try progress.write(.concurrent) { db in
            try db.execute(
                sql: "DELETE FROM platform_outage WHERE platform = ? AND due <= ?", arguments: [platform, now])
        }
    }

    /// Allows an immediate retry.
    static func endPause(for classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: """
                UPDATE platform_outage SET due = 0
                WHERE platform IN (SELECT platform FROM platform_context WHERE class = ?)
                """,
            arguments: [classID])
    }
}
