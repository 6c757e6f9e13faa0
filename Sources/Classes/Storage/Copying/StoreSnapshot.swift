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

    init(_ location: StoreLocation) throws(ProgressError) {
        self.location = location
        do {
            switch location {
            case .folder(let path): source = .sqlite(try Self.temporaryCopy(of: path))
            case .postgres(let url): source = .postgres(try Self.transaction(in: url))
            }
        } catch {
            throw location.translated(error)
        }
    }

    func read<T>(_ body: (SQLDatabase.Database) throws -> T) throws(ProgressError) -> T {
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

    /// A reader of the file blocks all writers, so it only copies the pages, without waiting for the disk.
    ///
    /// The copy is migrated instead of the original, which a server of an earlier version may be using.
    private static func temporaryCopy(of folder: String) throws -> DatabaseQueue {
        let path: String = StoreLocation.file(inFolder: folder)
        // SQLite creates a private file without a name, which disappears even if the process is killed.
        let copy = try DatabaseQueue(path: "")
        do {
            try FolderLock.during(.reading, in: StoreLocation.url(ofFolder: folder)) {
                try DatabaseQueue(path: path, configuration: ProgressFile.configuration).backup(to: copy)
            }
            try ProgressFile.migrate(copy, path: path)
        } catch let error as DatabaseError
            where error.resultCode == .SQLITE_FULL || error.extendedResultCode == .SQLITE_IOERR_WRITE
        {
            throw ProgressError.rejected(
                "There is not enough space for a temporary copy of \(path). Set TMPDIR to a folder with more space.")
        }
        return copy
    }

    private static func transaction(in url: PostgresURL) throws -> PostgresConnection {
        let connection = try PostgresConnection(url)
        let db = SQLDatabase.Database(connection)
        try db.execute(sql: "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
        try db.removeTimeLimits()
        let version: Int = try Int.fetchOne(db, sql: "SELECT MAX(version) FROM \(PostgresSchema.versionTable)") ?? 0
        guard version == ProgressStore.schemaVersion else {
            let age: String = version > ProgressStore.schemaVersion ? "a newer" : "an older"
            throw ProgressError.rejected("\(url) was written by \(age) version of shardlab. Copy it with that version.")
        }
        return connection
    }
}
