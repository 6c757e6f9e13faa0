import Foundation
import SQLDatabase

/// Copies a snapshot of a whole store between SQLite and PostgreSQL, in either direction. The source is not changed.
package struct StoreCopy: Sendable, Encodable {
    /// The source and the destination, without passwords.
    package let from: String
    package let to: String
    /// The number of rows in each table.
    package let tables: [String: Int]
    package let rows: Int

    /// Tables that are not copied, because their rows belong to the processes that use the source.
    static let transientTables: Set<String> = ["lease", "rate_limit", "running_input", "stop_signal"]

    /// The copy is atomic.
    package static func run(from source: StoreLocation, to destination: StoreLocation) throws(StoreError)
        -> StoreCopy
    {
        guard resolved(source) != resolved(destination) else {
            throw .rejected("The source and the destination are the same store, \(source).")
        }
        guard try source.hasStore() else { throw .rejected(source.missingStoreMessage) }
        // The tables of this version. Others may have been added to a schema in PostgreSQL.
        let all: [Table] = try DataStore().read { try $0.tables() }
        let tables: [Table] = copiedTables(of: all)
        let counts: [String: Int]
        switch destination {
        case .folder(let path):
            let file = try NewProgressFile(in: path)
            let snapshot = try StoreSnapshot(source)
            counts = try file.create { try copy(tables, from: snapshot, to: $0, at: destination) }
        case .postgres(let url):
            let snapshot = try StoreSnapshot(source)
            // A transaction reports its failed statement, not the explanation that was thrown for it.
            var explained: StoreError?
            do throws(StoreError) {
                counts = try DataStore(postgres: url).write { db -> [String: Int] in
                    try db.removeTimeLimits()
                    do {
                        let counts: [String: Int] = try copy(tables, from: snapshot, to: db, at: destination)
                        // Otherwise the first queries are planned for empty tables.
                        try db.execute(sql: "ANALYZE " + tables.map(\.name).joined(separator: ", "))
                        return counts
                    } catch let error as StoreError {
                        explained = error
                        throw error
                    }
                }
            } catch {
                throw explained ?? error
            }
        }
        return StoreCopy(
            from: source.description, to: destination.description, tables: counts, rows: counts.values.reduce(0, +))
    }

    static func copiedTables(of all: [Table]) -> [Table] {
        parentsFirst(all.filter { !transientTables.contains($0.name) })
    }

    static func copy(
        _ tables: [Table], from snapshot: StoreSnapshot, to db: Database, at destination: StoreLocation
    ) throws -> [String: Int] {
        for table in tables where try Int.fetchOne(db, sql: "SELECT 1 FROM \(table.name) LIMIT 1") != nil {
            throw StoreError.rejected("\(destination) is not empty. Create a new database for the copy.")
        }
        var counts: [String: Int] = [:]
        for table in tables {
            var reader = TableReader(table)
            while let rows = try snapshot.read({ try reader.next($0) }) {
                try TableWriter(table: table).insert(rows, db)
            }
            let query = "SELECT COUNT(*) FROM \(table.name)"
            let expected: Int = try snapshot.read { try Int.fetchOne($0, sql: query) } ?? 0
            let copied: Int = try Int.fetchOne(db, sql: query) ?? 0
            guard copied == expected else {
                throw StoreError.rejected(
                    "The table \(table.name) has \(expected) rows, but its copy has \(copied). The copy was discarded.")
            }
            counts[table.name] = copied
        }
        try GeneratedIDs.advance(to: snapshot.read(GeneratedIDs.highest), of: tables, db)
        return counts
    }

    /// Sorts parent tables first, so that every foreign key can be checked when its row is inserted.
    private static func parentsFirst(_ tables: [Table]) -> [Table] {
        var (sorted, seen): ([Table], Set<String>) = ([], [])
        func visit(_ name: String) {
            guard seen.insert(name).inserted, let table = tables.first(where: { $0.name == name }) else { return }
            for key in table.foreignKeys { visit(key.parent) }
            sorted.append(table)
        }
        for table in tables { visit(table.name) }
        return sorted
    }

    /// Normalizes a location for comparison. Another URL of the same database is not detected here, but is refused
    /// later because the destination is not empty.
    private static func resolved(_ location: StoreLocation) -> String? {
        switch location {
        case .folder(let path): StoreLocation.url(ofFolder: path).resolvingSymlinksInPath().path
        case .postgres(let url): url.textWithoutPassword ?? url.textWithPassword
        }
    }
}
