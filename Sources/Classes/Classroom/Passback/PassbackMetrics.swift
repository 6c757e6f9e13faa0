import SQLDatabase
package import Storage

/// The queue of scores in all classes, for monitoring.
package struct PassbackMetrics: Sendable, Hashable {
    package let waiting: Int
    package let refused: Int
    /// Zero if nothing is waiting.
    package let oldestWaitingSeconds: Int64
    package let unavailablePlatforms: Int
}

extension ClassStore {
    package func passbackMetrics(now: Int64) throws(StoreError) -> PassbackMetrics {
        try progress.read { db in
            var (counts, oldest): ([ScoreState?: Int], Int64) = ([:], now)
            let query = "SELECT state, COUNT(*), MIN(stamp) FROM score WHERE state <> 'sent' GROUP BY state"
            for row in try Row.fetchAll(db, sql: query) {
                let state: ScoreState? = ScoreState(rawValue: try row.decode(atIndex: 0))
                counts[state] = try row.decode(Int.self, atIndex: 1)
                if state == .waiting { oldest = try row.decode(atIndex: 2) }
            }
            return PassbackMetrics(
                waiting: counts[.waiting] ?? 0, refused: counts[.refused] ?? 0,
                oldestWaitingSeconds: max(now - oldest, 0),
                unavailablePlatforms: try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM platform_outage") ?? 0)
        }
    }
}
