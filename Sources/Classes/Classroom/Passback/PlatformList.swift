package import LTI
import SQLDatabase
package import Storage

/// A list that is fetched from a class's platform in the background.
package struct PlatformList: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case columns, roster

        /// How often it is fetched while the class is in use.
        package var intervalSeconds: Int64 { self == .columns ? 60 : 3_600 }
    }

    /// A class is in use for this long after a launch or a changed grade.
    package static let inUseSeconds: Int64 = 3_600
    /// After that, its lists are fetched daily for this long.
    package static let dormantSeconds: Int64 = 30 * 86_400

    package let classID: ClassID
    package let kind: Kind
    package let url: String
    package let scopes: Set<ServiceScope>
    /// It has been requested, or is being fetched.
    package let isPending: Bool
    /// When it last arrived in full, and how many entries it had.
    package let fetched: Int64?
    package let length: Int?
    /// Why the last fetch failed.
    package let problem: String?
    let failures: Int
    let due: Int64?

    static let query = "SELECT platform_list.*, scopes FROM platform_list JOIN platform_service USING (class)"

    init(_ row: Row) throws {
        (classID, url) = (try row.decode(forColumn: "class"), try row.decode(forColumn: "url"))
        kind = Kind(rawValue: try row.decode(forColumn: "kind")) ?? .columns
        scopes = ServiceScope.all(in: try row.decode(forColumn: "scopes"))
        (isPending, problem) = (try row.decode(forColumn: "is_pending"), try row.decode(forColumn: "problem"))
        (fetched, length) = (try row.decode(forColumn: "fetched"), try row.decode(forColumn: "length"))
        (failures, due) = (try row.decode(forColumn: "failures"), try row.decode(forColumn: "due"))
    }
}

extension ClassStore {
    /// If a server dies during a fetch, another one repeats it after this time.
    private static let fetchSeconds: Int64 = 120

    /// Schedules an immediate fetch of the list.
    package func request(_ kind: PlatformList.Kind, of classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try Self.request(kind, of: classID, db)
            try Self.endPause(for: classID, db)
        }
    }

    static func request(_ kind: PlatformList.Kind, of classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: "UPDATE platform_list SET due = 0, is_pending = TRUE WHERE class = ? AND kind = ?",
            arguments: [classID, kind.rawValue])
    }

    static func setList(
        _ kind: PlatformList.Kind, url: String, of classID: ClassID, isRequested: Bool, _ db: Database
    ) throws {
        try db.execute(
            sql: """
                INSERT INTO platform_list (class, kind, url, due) VALUES (?, ?, ?, 0)
                ON CONFLICT (class, kind) DO UPDATE SET url = excluded.url WHERE platform_list.url <> excluded.url
                """,
            arguments: [classID, kind.rawValue, url])
        if isRequested { try request(kind, of: classID, db) }
    }

    /// Resumes the periodic work of a class.
    static func recordUse(of classID: ClassID, now: Int64, _ db: Database) throws {
        try db.execute(
            sql: "UPDATE platform_service SET used = ?2, due = COALESCE(due, ?2) WHERE class = ?1",
            arguments: [classID, now])
        for kind in PlatformList.Kind.allCases {
            try db.execute(
                sql: """
                    UPDATE platform_list SET due = COALESCE(fetched, 0) + ?3 WHERE class = ?1 AND kind = ?2
                    AND (due IS NULL OR (NOT is_pending AND failures = 0 AND due > fetched + ?3))
                    """,
                arguments: [classID, kind.rawValue, kind.intervalSeconds])
        }
    }

    /// Claims the platform's most overdue list. Pass it to `finishFetch` afterwards.
    package func startFetch(from platform: Int64, now: Int64) throws(StoreError) -> PlatformList? {
        try progress.write(.concurrent) { db in
            let query = """
                SELECT class, kind FROM platform_list JOIN platform_context USING (class)
                WHERE platform = ? AND due <= ? ORDER BY due, class, kind LIMIT 1
                """
            guard let key = try Row.fetchOne(db, sql: query, arguments: [platform, now])?.values else { return nil }
            return try Row.fetchOne(
                db,
                sql: """
                    UPDATE platform_list SET due = ?3, is_pending = TRUE WHERE class = ?1 AND kind = ?2;
                    \(PlatformList.query) WHERE class = ?1 AND kind = ?2
                    """,
                arguments: [key[0], key[1], now + Self.fetchSeconds]
            ).map(PlatformList.init)
        }
    }

    /// Schedules the next fetch, unless one was requested in the meantime. A success has the number of entries.
    package func finishFetch(of list: PlatformList, _ result: Result<Int, ServiceError>, now: Int64)
        throws(StoreError)
    {
        try progress.write(.concurrent) { db in
            let query = "SELECT used FROM platform_service WHERE class = ?"
            let idle: Int64 = now - (try Int64.fetchOne(db, sql: query, arguments: [list.classID]) ?? 0)
            var delay: Int64 = idle <= PlatformList.inUseSeconds ? list.kind.intervalSeconds : 86_400
            var (length, problem): (Int?, String?) = (nil, nil)
            switch result {
            case .success(let count): length = count
            case .failure(let error):
                problem = error.description
                delay = error.isRefusal ? max(delay, 3_600) : Backoff.seconds(after: list.failures + 1, limit: delay)
            }
            try db.execute(
                sql: """
                    UPDATE platform_list SET problem = :problem, failures = :failures,
                        fetched = COALESCE(:fetched, fetched), length = COALESCE(:length, length)
                    WHERE class = :class AND kind = :kind;
                    UPDATE platform_list SET due = :next, is_pending = FALSE
                    WHERE class = :class AND kind = :kind AND due = :due
                    """,
                arguments: [
                    "class": list.classID, "kind": list.kind.rawValue, "due": list.due, "problem": problem,
                    "failures": problem == nil ? 0 : list.failures + 1, "fetched": problem == nil ? now : nil,
                    "length": length, "next": idle > PlatformList.dormantSeconds ? nil : now + delay,
                ])
        }
    }
}
