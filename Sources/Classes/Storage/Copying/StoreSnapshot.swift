import Foundation
import GRDB
import SQLDatabase

/// A consistent view of a store, with the tables of this version. Reading it does not block running servers.
struct StoreSnapshot {
    private enum Source {
        /// A temporary copy of the file.
        case sqlite(DatabaseQueue)
        /// Within a transaction, which ends with the connection.
        case postgres(PostgresConnection)
    }

    private let location: StoreLocation
    private let source: Source

    init(_ location: StoreLocation) throws(StoreError) {
        self.location = location
        do {
            switch location {
            case .folder(let path): source = .sqlite(try Self.temporaryCopy(of: path))
            case .postgres(let url):
                let (connection, version): (PostgresConnection, Int) = try Self.transaction(in: url)
                guard version == DataStore.schemaVersion else {
                    let age: String = version > DataStore.schemaVersion ? "a newer" : "an older"
                    throw StoreError.rejected(
                        "\(url) was written by \(age) version of shardlab. Copy it with that version.")
                }
                source = .postgres(connection)
            }
        } catch {
            throw location.translated(error)
        }
    }

    private init(_ location: StoreLocation, _ source: Source) {
        (self.location, self.source) = (location, source)
    }

    /// Nil unless the store is of an earlier version.
    static func migratedCopy(ifOutdated location: StoreLocation) throws(StoreError) -> (any StoreBackend)? {
        do {
            switch location {
            case .folder(let folder):
                let path: String = StoreLocation.file(inFolder: folder)
                guard try ProgressFile.isOutdated(path, in: StoreLocation.url(ofFolder: folder)) else { return nil }
                return SQLiteBackend(temporary: try temporaryCopy(of: folder), name: path, copyOf: location)
            case .postgres(let url):
                let (connection, version): (PostgresConnection, Int) = try transaction(in: url)
                guard (Schema.baselineVersion..<DataStore.schemaVersion).contains(version) else { return nil }
                let copy: DatabaseQueue = try StoreSnapshot(location, .postgres(connection)).migrated(from: version)
                return SQLiteBackend(temporary: copy, name: url.description, copyOf: location)
            }
        } catch {
            throw location.translated(error)
        }
    }

    func read<T>(_ body: (SQLDatabase.Database) throws -> T) throws(StoreError) -> T {
        do {
            switch source {
            case .sqlite(let queue):
                return try queue.inDatabase { try body(SQLDatabase.Database(SQLiteConnection($0))) }
            case .postgres(let connection): return try body(SQLDatabase.Database(connection))
            }
        } catch {
            throw location.translated(error)
        }
    }

    /// Copies the rows into SQLite tables of the same version, and migrates those.
    private func migrated(from version: Int) throws -> DatabaseQueue {
        try Self.temporaryDatabase(for: location.description) { copy in
            let migrator: DatabaseMigrator = SQLiteSchema.migrator
            try migrator.migrate(copy, upTo: migrator.migrations[version - 1])
            try copy.write { (connection: GRDB.Database) in
                let db = SQLDatabase.Database(SQLiteConnection(connection))
                _ = try StoreCopy.copy(StoreCopy.copiedTables(of: db.tables()), from: self, to: db, at: location)
            }
        }
    }

    /// A reader of the file blocks all writers, so it only copies the pages, without waiting for the disk.
    ///
    /// The copy is migrated instead of the original, which a server of an earlier version may be using.
    private static func temporaryCopy(of folder: String) throws -> DatabaseQueue {
        let path: String = StoreLocation.file(inFolder: folder)
        return try temporaryDatabase(for: path) { copy in
            try FolderLock.during(.reading, in: StoreLocation.url(ofFolder: folder)) {
                try ProgressFile.connect(to: path).backup(to: copy)
            }
        }
    }

    /// Fills a new database, and then migrates it.
    private static func temporaryDatabase(for path: String, fill: (DatabaseQueue) throws -> Void) throws
        -> DatabaseQueue
    {
        // SQLite creates a private file without a name, which disappears even if the process is killed.
        let copy = try DatabaseQueue(path: "")
        do {
            try fill(copy)
            try ProgressFile.migrate(copy, path: path)
        } catch let error as DatabaseError
            where error.resultCode == .SQLITE_FULL || error.extendedResultCode == .SQLITE_IOERR_WRITE
        {
            throw StoreError.rejected(
                "There is not enough space for a temporary copy of \(path). Set TMPDIR to a folder with more space.")
        }
        return copy
    }

    private static func transaction(in url: PostgresURL) throws -> (PostgresConnection, version: Int) {
        let connection = try PostgresConnection(url)
        let db = SQLDatabase.Database(connection)
        try db.execute(sql: "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
        try db.removeTimeLimits()
        let version: Int = try Int.fetchOne(db, sql: "SELECT MAX(version) FROM \(PostgresSchema.versionTable)") ?? 0
        return (connection, version)
    }
}
