package import LTI
import SQLDatabase
package import Storage

extension ClassStore {
    /// The database's clock, which is the same for all servers.
    package func clock() throws(StoreError) -> Int64 {
        try progress.read { db in try Int64.fetchOne(db, sql: "SELECT \(db.dialect.now)") ?? 0 }
    }

    /// Stores the addresses and permissions that a member's launch offers, and schedules the work that they allow.
    ///
    /// - Parameter lab: The lab that the launched link opens.
    package func recordServices(
        of launch: Launch, lab: String?, person: PersonID, role: Role, in classID: ClassID, clock: Int64
    ) throws(StoreError) {
        let claims = ServiceClaims(launch)
        try progress.write { db in
            let member: StatementArguments = ["class": classID, "person": person, "now": clock]
            try db.execute(
                sql: """
                    INSERT INTO platform_service (class, used) VALUES (:class, :now)
                        ON CONFLICT (class) DO UPDATE SET used = excluded.used;
                    UPDATE roster_entry SET has_left = FALSE WHERE class = :class AND person = :person AND has_left;
                    UPDATE score SET due = 0 WHERE class = :class AND person = :person AND state = 'refused'
                    """,
                arguments: member)
            try DataStore.recordGradeChange(of: person, in: classID, db)
            if let scopes = claims.scopes { try Self.setScopes(scopes, of: classID, db) }
            if let url = claims.lineItemURL, let lab { try Self.setLineItem(url, lab: lab, in: classID, db) }
            for (kind, url) in [(PlatformList.Kind.columns, claims.lineItemsURL), (.roster, claims.membersURL)] {
                guard let url else { continue }
                try Self.setList(kind, url: url, of: classID, isRequested: role > .learner, db)
            }
            try Self.recordUse(of: classID, now: clock, db)
        }
    }

    private static func setScopes(_ scopes: Set<ServiceScope>, of classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: "UPDATE platform_service SET scopes = ?1 WHERE class = ?2 AND scopes <> ?1",
            arguments: [scopes.map(\.rawValue).sorted().joined(separator: " "), classID])
        guard db.changesCount > 0 else { return }
        try db.execute(sql: "UPDATE score SET due = 0 WHERE class = ? AND state = 'refused'", arguments: [classID])
        try request(.columns, of: classID, db)
    }

    /// Maps a column to a lab. The launched link decides the lab, even if the column was created for another one.
    private static func setLineItem(_ url: String, lab: String, in classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: """
                INSERT INTO line_item (class, url, lab) VALUES (?, ?, ?)
                ON CONFLICT (class, url) DO UPDATE SET lab = excluded.lab, is_deleted = FALSE
                WHERE line_item.lab <> excluded.lab OR line_item.is_deleted
                """,
            arguments: [classID, url, lab])
        if db.changesCount > 0 { try DataStore.recordGradeChange(in: classID, db) }
    }

    /// The lab of each of the platform's columns, by its address.
    package func lineItemLabs(in classID: ClassID) throws(StoreError) -> [String: String] {
        try progress.read { db in
            try [String: String].fetchAll(
                db, sql: "SELECT url, lab FROM line_item WHERE class = ?", arguments: [classID])
        }
    }

    /// Stores the line items that a platform has listed. Those that it no longer lists get no scores.
    ///
    /// - Parameter labs: The resource ids that name a lab.
    package func setLineItems(_ items: [LineItem], from list: PlatformList, labs: Set<String>) throws(StoreError) {
        try progress.write(.concurrent) { db in
            let lock = "SELECT class FROM platform_service WHERE class = ? \(db.dialect.forUpdate)"
            guard try Int64.fetchOne(db, sql: lock, arguments: [list.classID]) != nil else { return }
            let query = "SELECT url FROM line_item WHERE class = ? AND NOT is_deleted"
            let before: Set<String> = try String.fetchSet(db, sql: query, arguments: [list.classID])
            try db.execute(
                sql: "UPDATE line_item SET is_deleted = TRUE WHERE class = ? AND listed_in = ?",
                arguments: [list.classID, list.url])
            for item in items {
                let values: StatementArguments = [list.classID, item.url, item.resourceID, item.label, list.url]
                try db.execute(
                    sql: """
                        UPDATE line_item SET label = ?4, listed_in = ?5, is_deleted = FALSE WHERE class = ?1 AND url = ?2
                        """,
                    arguments: values)
                guard db.changesCount == 0, labs.contains(item.resourceID ?? "") else { continue }
                try db.execute(
                    sql: "INSERT INTO line_item (class, url, lab, label, listed_in) VALUES (?, ?, ?, ?, ?)",
                    arguments: values)
            }
            if try String.fetchSet(db, sql: query, arguments: [list.classID]) != before {
                try DataStore.recordGradeChange(in: list.classID, db)
            }
        }
    }
}
