import Foundation
import GRDB
import SQLDatabase

/// The open progress file. If another file takes its place, such as a backup, that one is opened instead.
///
/// `mutex` guards all mutable state.
final class SQLiteBackend: StoreBackend, @unchecked Sendable {
    private let path: String
    private let folder: URL?
    /// Held while waiting for the folder's lock, so that this program's threads need not poll for it among themselves.
    private let mutex = NSLock()
    private(set) var database: DatabaseQueue
    private var file: FileID?
    private let fileRevision: FileRevision?
    /// A backup that is copied over the file keeps its inode, and may need a migration.
    private var seemedDamaged = false
    private var report: @Sendable (String) -> Void = { _ in }

    var name: String { path }
    var revision: Int32? { fileRevision?.current }
    /// Only the lock file can tell.
    var isUnlocked: String { "FALSE" }

    /// Opens the file in `folder`, and migrates its tables.
    static func open(in folder: URL, creates: Bool) throws(ProgressError) -> SQLiteBackend {
        let path: String = folder.appendingPathComponent(ProgressStore.fileName).path
        do {
            return try SQLiteBackend(path: path, in: folder, creates: creates)
        } catch {
            throw ProgressError(sqlite: error, path: path)
        }
    }

    static func inMemory() throws(ProgressError) -> SQLiteBackend {
        do {
            return try SQLiteBackend()
        } catch {
            throw ProgressError(sqlite: error, path: "memory")
        }
    }

    private init(path: String, in folder: URL, creates: Bool) throws {
        (self.path, self.folder, fileRevision) = (path, folder, FileRevision(path: path))
        let before = FileID(path)
        database = try ProgressFile.open(path, in: folder, creates: creates)
        file = before ?? FileID(path)
    }

    private init() throws {
        (path, folder, fileRevision) = ("memory", nil, nil)
        database = try DatabaseQueue()
        try SQLiteSchema.migrator.migrate(database)
    }

    func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        mutex.withLock { self.report = report }
    }

    func transaction<T>(
        _ kind: TransactionKind, savesInput: Bool, _ body: (SQLDatabase.Database) throws -> T
    ) throws(ProgressError) -> T {
        do {
            return try use(for: kind == .reading ? .reading : .writing) { database in
                kind == .reading
                    ? try database.inDatabase { try Self.read($0, body) }
                    : try database.write { try Self.write($0, isExclusive: kind == .exclusive, body) }
            }
        } catch {
            throw ProgressError(sqlite: error, path: path, savesInput: savesInput)
        }
    }

    /// GRDB's own `read` compiles four statements each time, which costs more than most queries.
    private static func read<T>(_ db: GRDB.Database, _ body: (SQLDatabase.Database) throws -> T) throws -> T {
        try db.cachedStatement(sql: "BEGIN").execute()
        defer { if db.isInsideTransaction { try? db.cachedStatement(sql: "ROLLBACK").execute() } }
        return try body(SQLDatabase.Database(SQLiteConnection(db)))
    }

    private static func write<T>(
        _ db: GRDB.Database, isExclusive: Bool, _ body: (SQLDatabase.Database) throws -> T
    ) throws -> T {
        let changes: Int = db.totalChangesCount
        let result: T = try body(SQLDatabase.Database(SQLiteConnection(db)))
        if isExclusive, db.totalChangesCount != changes { try FileRevision.change(db) }
        return result
    }

    func lock(_ attempt: SavedAttempt) throws(ProgressError) -> (any StoreLock)? {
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
        try? use(for: .writing, ProgressFile.compact)
    }

    func checkWritable() throws(ProgressError) {
        try transaction(.exclusive, savesInput: false) { db in
            let version: Int = try Int.fetchOne(db, sql: "PRAGMA user_version") ?? 0
            try db.execute(sql: "PRAGMA user_version = \(version)")
        }
    }

    private func use<T>(for kind: FolderLock.Kind, _ body: (DatabaseQueue) throws -> T) throws -> T {
        try mutex.withLock {
            try reopenIfNeeded()
            do {
                return try FolderLock.during(kind, in: folder) { try body(database) }
            } catch let error as DatabaseError {
                let signsOfDamage: [ResultCode] = [.SQLITE_ERROR, .SQLITE_CORRUPT, .SQLITE_NOTADB]
                seemedDamaged = signsOfDamage.contains(error.resultCode)
                throw error
            }
        }
    }

    private func reopenIfNeeded() throws {
        guard let folder else { return }
        let present = FileID(path)
        guard present != file || seemedDamaged else { return }
        database = try ProgressFile.open(path, in: folder, creates: false)
        if present != file { report("\(path) was replaced and has been reopened.") }
        (file, seemedDamaged) = (present, false)
    }
}

extension ProgressStore {
    /// For tests, which damage the file on purpose. Nil for a store in PostgreSQL.
    var sqlite: DatabaseQueue? { (backend as? SQLiteBackend)?.database }
}
