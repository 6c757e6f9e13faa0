package import LTI
import SQLDatabase
package import Storage

/// The state of a class's connection to its platform.
package struct PassbackReport: Sendable {
    package struct Column: Sendable {
        package let lab: String
        /// Its name on the platform, if the platform has listed it.
        package let label: String?
        package let isDeleted: Bool
        package fileprivate(set) var counts: [ScoreState: Int] = [:]
    }

    package static let maxUnsent = 100

    package private(set) var scopes: Set<ServiceScope> = []
    package private(set) var columns: [Column] = []
    /// The first `maxUnsent` scores that were refused or kept.
    package private(set) var unsent: [QueuedScore] = []
    package private(set) var lists: [PlatformList.Kind: PlatformList] = [:]
    package private(set) var outage: PlatformOutage?
    /// The people who have left the course.
    package private(set) var left: Set<PersonID> = []
    /// The members whom the platform knows. Others have joined with a code.
    package private(set) var linked: Set<PersonID> = []
    /// Whether changed grades have yet to be queued.
    private var hasRegrade = false

    package func count(_ state: ScoreState) -> Int { columns.reduce(0) { $0 + ($1.counts[state] ?? 0) } }

    package var hasUnsentGrades: Bool { hasRegrade && !columns.isEmpty || count(.waiting) + count(.refused) > 0 }

    package var isIdle: Bool { !hasRegrade && count(.waiting) == 0 && !lists.values.contains(where: \.isPending) }

    fileprivate init(of classID: ClassID, _ db: Database) throws {
        let rows: (String) throws -> [Row] = { try Row.fetchAll(db, sql: $0, arguments: [classID]) }
        let service = """
            SELECT scopes, COALESCE(due <= regraded + \(DataStore.regradePauseSeconds), FALSE)
                OR EXISTS (SELECT 1 FROM grade_change WHERE class = ?1)
            FROM platform_service WHERE class = ?1
            """
        for row in try rows(service) {
            (scopes, hasRegrade) = (ServiceScope.all(in: try row.decode(atIndex: 0)), try row.decode(atIndex: 1))
        }
        var counts: [Int64: [ScoreState: Int]] = [:]
        for row in try rows("SELECT line_item, state, COUNT(*) FROM score WHERE class = ? GROUP BY line_item, state") {
            let (item, state): (Int64, String) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
            counts[item, default: [:]][ScoreState(rawValue: state) ?? .waiting] = try row.decode(Int.self, atIndex: 2)
        }
        columns = try rows("SELECT * FROM line_item WHERE class = ? ORDER BY id").map { row in
            Column(
                lab: try row.decode(forColumn: "lab"), label: try row.decode(forColumn: "label"),
                isDeleted: try row.decode(forColumn: "is_deleted"),
                counts: counts[try row.decode(Int64.self, forColumn: "id")] ?? [:])
        }
        let problems = "AND score.class = ? AND state IN ('refused', 'kept') ORDER BY stamp DESC, person"
        unsent = try rows("\(QueuedScore.query) \(problems) LIMIT \(Self.maxUnsent)").map(QueuedScore.init)
        for list in try rows("\(PlatformList.query) WHERE class = ?").map(PlatformList.init) { lists[list.kind] = list }
        let pause = "SELECT since, problem FROM platform_outage JOIN platform_context USING (platform) WHERE class = ?"
        outage = try rows(pause).first.map {
            PlatformOutage(since: try $0.decode(atIndex: 0), problem: try $0.decode(atIndex: 1))
        }
        let entries = "SELECT person FROM roster_entry WHERE class = ? AND has_left"
        left = try PersonID.fetchSet(db, sql: entries, arguments: [classID])
        linked = try PersonID.fetchSet(
            db, sql: "SELECT person FROM platform_member WHERE class = ?", arguments: [classID])
    }
}

/// A score that was sent, or could not be sent.
package struct ScoreLogEntry: Sendable {
    package let id: Int64
    package let logged: Int64
    package let person: PersonID
    package let lab: String
    package let points: Double
    package let maxPoints: Double
    package let state: ScoreState
    package let problem: String?

    fileprivate init(_ row: Row) throws {
        (id, logged) = (try row.decode(forColumn: "id"), try row.decode(forColumn: "logged"))
        (person, lab) = (try row.decode(forColumn: "person"), try row.decode(forColumn: "lab"))
        (points, maxPoints) = (try row.decode(forColumn: "points"), try row.decode(forColumn: "max_points"))
        state = ScoreState(rawValue: try row.decode(forColumn: "state")) ?? .waiting
        problem = try row.decode(forColumn: "problem")
    }
}

extension ClassStore {
    package func passbackReport(of classID: ClassID) throws(StoreError) -> PassbackReport {
        try progress.read { db in try PassbackReport(of: classID, db) }
    }

    /// A learner's scores for a lab: one for each of the platform's columns for it.
    package func scores(of lab: String, for person: PersonID, in classID: ClassID) throws(StoreError)
        -> [QueuedScore]
    {
        try progress.read { db in
            try Row.fetchAll(
                db, sql: "\(QueuedScore.query) AND score.class = ? AND person = ? AND lab = ? AND NOT is_deleted",
                arguments: [classID, person, lab]
            ).map(QueuedScore.init)
        }
    }

    /// Newest first. `before` is the id of an entry.
    package func scoreLog(of classID: ClassID, before: Int64?, limit: Int) throws(StoreError) -> [ScoreLogEntry] {
        try progress.read { db in
            try Row.fetchAll(
                db, sql: "SELECT * FROM score_log WHERE class = ? AND id < ? ORDER BY id DESC LIMIT ?",
                arguments: [classID, before ?? Int64.max, limit]
            ).map(ScoreLogEntry.init)
        }
    }
}
