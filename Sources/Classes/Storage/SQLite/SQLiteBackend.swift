import Foundation
import GRDB
import GRDBSQLite
import SQLDatabase

/// The open progress file. If another file takes its place, such as a backup, that one is opened instead.
///
/// `mutex` guards all mutable state.
final class SQLiteBackend: StoreBackend, @unchecked Sendable {
    let location: StoreLocation?
    let opening: StoreOpening
    let fullDisk = FullDiskRecord()
    private let path: String
    private let folder: URL?
    /// Held while waiting for the folder's lock, so that this program's threads need not poll for it among themselves.
    private let mutex = NSLock()
    private(set) var database: DatabaseQueue
    private var file: FileID?
    private let fileRevision: FileRevision?
    /// A backup that is copied over the file keeps its inode, and may need a migration.
    private var seemedDamaged = false
    /// SQLite opens a file that it cannot write for reading only, and never tries again.
    private var isReadOnly = false
    private var busyTimeout = BusyTimeout()
    private var report: @Sendable (String) -> Void = { _ in }

    var name: String { path }
    var revision: Int32? { fileRevision?.current }
    /// Always false: locks are files, which SQL cannot check.
    var isUnlocked: String { "FALSE" }

    /// Opens the file in `folder`, and migrates its tables.
    static func open(in folder: URL, creates: Bool) throws(StoreError) -> SQLiteBackend {
        let path: String = folder.appendingPathComponent(DataStore.fileName).path
        do {
            return try SQLiteBackend(path: path, in: folder, creates: creates)
        } catch {
            throw StoreError(sqlite: error, path: path)
        }
    }

    static func inMemory() throws(StoreError) -> SQLiteBackend {
        do {
            let database = try DatabaseQueue()
            try SQLiteSchema.migrator.migrate(database)
            return SQLiteBackend(temporary: database, name: "memory", copyOf: nil)
        } catch {
            throw StoreError(sqlite: error, path: "memory")
        }
    }

    private init(path: String, in folder: URL, creates: Bool) throws {
        (self.path, self.folder, fileRevision) = (path, folder, FileRevision(path: path))
        let before = FileID(path)
        location = .folder(folder.path)
        (database, opening) = try ProgressFile.open(path, in: folder, creates: creates)
        file = before ?? FileID(path)
    }

    /// For a database that only this process can see.
    init(temporary database: DatabaseQueue, name: String, copyOf location: StoreLocation?) {
        (path, folder, fileRevision) = (name, nil, nil)
        (self.database, self.location, opening) = (database, location, .unchanged)
    }

    func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        mutex.withLock { self.report = report }
    }

    func transaction<T>(
        _ kind: TransactionKind, savesInput: Bool, _ body: (SQLDatabase.Database) throws -> T
    ) throws(StoreError) -> T {
        do {
            return try use(for: kind == .reading ? .reading : .writing) { db in
                try kind == .reading ? Self.read(db, body) : write(db, isExclusive: kind == .exclusive, body)
            }
        } catch {
            throw StoreError(sqlite: error, path: path, savesInput: savesInput)
        }
    }

    /// GRDB's own `read` compiles four statements each time, which costs more than most queries.
    private static func read<T>(_ db: GRDB.Database, _ body: (SQLDatabase.Database) throws -> T) throws -> T {
        try db.cachedStatement(sql: "BEGIN").execute()
        defer { if db.isInsideTransaction { try? db.cachedStatement(sql: "ROLLBACK").execute() } }
        return try body(SQLDatabase.Database(SQLiteConnection(db)))
    }

    private func write<T>(
        _ db: GRDB.Database, isExclusive: Bool, _ body: (SQLDatabase.Database) throws -> T
    ) throws -> T {
        try db.cachedStatement(sql: "BEGIN IMMEDIATE").execute()
        defer { if db.isInsideTransaction { try? db.cachedStatement(sql: "ROLLBACK").execute() } }
        // A later version may have migrated the file since it was opened.
        let version: Int = try Int.fetchOne(db.cachedStatement(sql: "SELECT COUNT(*) FROM grdb_migrations")) ?? 0
        guard version <= DataStore.schemaVersion else { throw StoreError.newer(path: path) }
        let changes: Int = db.totalChangesCount
        let result: T = try body(SQLDatabase.Database(SQLiteConnection(db)))
        if isExclusive, db.totalChangesCount != changes { try FileRevision.change(db) }
        try db.cachedStatement(sql: "COMMIT").execute()
        return result
    }

    func lock(_ attempt: SavedAttempt) throws(StoreError) -> (any StoreLock)? {
        guard let folder else { return nil }
        return try AttemptLock(attempt: attempt, folder: folder)
    }

    func holder(of attempt: SavedAttempt, _ db: SQLDatabase.Database) -> String? {
        folder.flatMap { AttemptLock.holder(of: attempt, in: $0) }
    }

    /// Rewrites the file, so that no data from deleted rows remains in it.
    func cleanUp(afterDeleting attempts: [SavedAttempt]) {
        guard let folder else { return }
        for attempt in attempts { AttemptLock.removeFile(of: attempt, in: folder) }
        try? use(for: .writing) { ProgressFile.compact($0) }
    }

    func checkWritable(waits: Bool) throws(StoreError) {
        do {
            try use(for: .writing, waits: waits) { connection in
                // This connection could still write, but that of a new worker could not.
                if folder != nil, access(path, W_OK) != 0 { throw DatabaseError(resultCode: .SQLITE_READONLY) }
                try write(connection, isExclusive: false) { (db: SQLDatabase.Database) in
                    let version: Int = try Int.fetchOne(db, sql: "PRAGMA user_version") ?? 0
                    try db.execute(sql: "PRAGMA user_version = \(version)")
                }
            }
        } catch {
            throw StoreError(sqlite: error, path: path)
        }
    }

    private func use<T>(for kind: FolderLock.Kind, waits: Bool = true, _ body: (GRDB.Database) throws -> T) throws -> T
    {
        let requested: ContinuousClock.Instant = .now
        return try mutex.withLock {
            try reopenIfNeeded()
            do {
                return try FolderLock.during(kind, in: folder) {
                    let seconds: Int = waits ? busyTimeout.remainingSeconds(since: requested) : BusyTimeout.minSeconds
                    return try database.inDatabase { (db: GRDB.Database) throws -> T in
                        isReadOnly = sqlite3_db_readonly(db.sqliteConnection, "main") == 1
                        sqlite3_busy_timeout(db.sqliteConnection, Int32(seconds * 1_000))
                        return try body(db)
                    }
                }
            } catch let error as DatabaseError {
                if waits, error.resultCode == .SQLITE_BUSY { busyTimeout.lastExpiry = ContinuousClock.now }
                let signsOfDamage: [ResultCode] = [.SQLITE_ERROR, .SQLITE_CORRUPT, .SQLITE_NOTADB]
                seemedDamaged = signsOfDamage.contains(error.resultCode)
                throw error
            }
        }
    }

    private func reopenIfNeeded() throws {
        guard let folder else { return }
        let present = FileID(path)
        guard present != file || seemedDamaged || isReadOnly && access(path, W_OK) == 0 else { return }
        (database, _) = try ProgressFile.open(path, in: folder, creates: false)
        if present != file { report("\(path) was replaced and has been reopened.") }
        file = present
        seemedDamaged = false
        isReadOnly = false
    }
}

/// How long SQLite waits for another program's lock. Transactions queue up, so their timeouts must not add up.
struct BusyTimeout {
    static let seconds: Int = 30
    static let minSeconds: Int = 1

    /// When a transaction last timed out. Transactions that start soon afterwards get the minimum timeout.
    var lastExpiry: ContinuousClock.Instant?

    /// The time that a transaction has spent in the queue counts towards its timeout.
    func remainingSeconds(since requested: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Int {
        if let lastExpiry, now - lastExpiry < Duration.seconds(Self.seconds) { return Self.minSeconds }
        let waited: Duration = now - requested
        return max(Self.minSeconds, Self.seconds - Int(waited.components.seconds))
    }
}
