import Classroom
import Foundation
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

/// On PostgreSQL, a copy passes through all four directions.
@Suite("A copy of a store")
struct CopyTests {
    private let filled: FilledStore

    init() throws {
        filled = try FilledStore()
    }

    /// Each one is a copy of the one before.
    private func copies() throws -> [DataStore] {
        var route: [StoreLocation] = ["first", "second"].map { .folder(filled.folder.appending(path: $0).path) }
        if TestStore.isPostgres { route += try (0..<2).map { _ in .postgres(try TestStore.emptySchema()) } }
        var source: StoreLocation = try #require(filled.store.location)
        return try route.map { destination in
            _ = try StoreCopy.run(from: source, to: destination)
            source = destination
            return try DataStore(existing: destination)
        }
    }

    /// How often each row occurs, by table.
    private func rows(of store: DataStore) throws -> [String: [[String: SQLValue]: Int]] {
        try store.read { db in
            var tables: [String: [[String: SQLValue]: Int]] = [:]
            for table in try db.tables() where !StoreCopy.transientTables.contains(table.name) {
                for row in try Row.fetchAll(db, sql: "SELECT * FROM \(table.name)") {
                    let values = Dictionary(uniqueKeysWithValues: zip(row.columns.names, row.values))
                    tables[table.name, default: [:]][values, default: 0] += 1
                }
            }
            return tables
        }
    }

    @Test("has the same rows in every table, but no leases")
    func sameRows() throws {
        let labClass: LabClass = try filled.addClass("Autumn")
        for name in ["Ada", "Zoë's \\x41 李"] { _ = try filled.addPerson(name, to: labClass) }
        try filled.execute("UPDATE grade_column SET max_points = ?", [0.1 + 0.2])
        try filled.store.write { db in
            // Several batches, each of which ends within the rows of a class.
            for number in 0..<(2 * TableReader.maxRows + 75) {
                try db.execute(
                    sql: "INSERT INTO assignment (class, lab, due) VALUES (?, ?, ?)",
                    arguments: [labClass.id, "\(["a", "B", "é"][number % 3])/\(number)", Int64.max - Int64(number)])
            }
            for size in [0, 1, TableReader.maxBytes + 1] {
                try db.execute(
                    sql: "INSERT INTO lab_file (hash, content) VALUES (?, ?)",
                    arguments: ["\(size)", Data(count: size)])
            }
        }
        #expect(try filled.store.acquireLease("job", holder: "source", seconds: 3_600))
        let expected = try rows(of: filled.store)
        for copy in try copies() {
            let found = try rows(of: copy)
            let different: [String] = Set(expected.keys).union(found.keys).filter { found[$0] != expected[$0] }.sorted()
            #expect(different == [], "in \(copy.name)")
            #expect(try copy.acquireLease("job", holder: "copy", seconds: 3_600))
        }
    }

    @Test("gives a new row neither an id that is in use, nor that of a deleted row")
    func generatedIDs() throws {
        let kept: LabClass = try filled.addClass("Kept")
        let person: Person = try filled.addPerson("Ada", to: kept)
        let deleted: LabClass = try filled.classes.addClass(named: "Deleted", clock: 1)
        try filled.execute("DELETE FROM class WHERE id = ?", [deleted.id])
        for copy in try copies() {
            #expect(try ClassStore(copy).addClass(named: "New", clock: 1).id > deleted.id, "in \(copy.name)")
            // SQLite has no counter for former names.
            try copy.rename(person: person.id, to: "Ada Lovelace")
        }
    }
}
