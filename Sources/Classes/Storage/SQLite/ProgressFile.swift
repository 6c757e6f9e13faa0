import Foundation
import GRDB

/// Opens and creates the SQLite file.
enum ProgressFile {
    /// Opens the file at `path`, which with `creates` is created with its tables if it is missing.
    ///
    /// - Throws: `ProgressError.damaged` for an empty file, or one without the tables, and SQLite's errors.
    static func open(_ path: String, in folder: URL, creates: Bool) throws -> DatabaseQueue {
        try FolderLock.during(.writing, in: folder) {
            if !FileManager.default.fileExists(atPath: path) {
                guard creates else { throw ProgressError.missing(path: path) }
                try create(path, in: folder)
            }
            guard size(of: path) != 0 else {
                throw ProgressError.damaged(path: path, detail: "it is empty")
            }
            setPermissions(path, in: folder)
            let wasInterrupted = size(of: journal(path)) ?? 0 > 0
            let database = try DatabaseQueue(path: path, configuration: configuration)
            if wasInterrupted { try checkIntegrity(database, path: path) }
            try migrate(database, path: path)
            return database
        }
    }

    /// SQLite's rollback journal, which belongs to the file beside it.
    static func journal(_ path: String) -> String { path + "-journal" }

    private static func size(of path: String) -> Int? {
        (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? Int
    }

    /// The journal is created here because SQLite would not give it the group of a shared folder.
    private static func setPermissions(_ path: String, in folder: URL) {
        let access = FileAccess(folder: folder)
        for file in [path, journal(path)] { access.correct(file, from: [0o644, 0o664]) }
        guard access.isShared else { return }
        if size(of: journal(path)) == nil, case let created = access.openOrCreate(journal(path)), created >= 0 {
            close(created)
        }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        for name in names where name.hasSuffix(".lock") {
            access.correct(folder.appendingPathComponent(name).path, from: [0o600])
        }
    }

    /// SQLite rolls a journal back into whichever file is beside it, even if that was restored from a backup meanwhile.
    private static func checkIntegrity(_ database: DatabaseQueue, path: String) throws {
        guard try database.read({ try String.fetchOne($0, sql: "PRAGMA integrity_check(1)") }) == "ok" else {
            throw ProgressError.damaged(path: path, detail: "it does not match its journal")
        }
    }

    /// The tables are created in a temporary file, which is renamed when it is complete. So an empty file was truncated
    /// later, and is never the result of an interrupted creation.
    private static func create(_ path: String, in folder: URL) throws {
        let new = path + ".new"
        // The journal of a file that was moved away would be rolled back into the new one.
        for leftover in [new, journal(new), journal(path)] { try? FileManager.default.removeItem(atPath: leftover) }
        let created = FileAccess(folder: folder).openOrCreate(new)
        guard created >= 0 else { throw ProgressError.unusable(path: path, detail: String(cString: strerror(errno))) }
        close(created)
        let database = try DatabaseQueue(path: new)
        try SQLiteSchema.migrator.migrate(database)
        try database.close()
        try install(new, as: path, in: folder)
    }

    /// Renames a complete file, and waits until its new name is on disk.
    static func install(_ new: String, as path: String, in folder: URL) throws {
        guard rename(new, path) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        let descriptor = Foundation.open(folder.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        fsync(descriptor)
        close(descriptor)
    }

    /// A transaction is on disk when it ends, after a power failure too.
    ///
    /// It ends when the rollback journal is truncated, and SQLite waits for that with `synchronous` FULL; the deletion of a
    /// journal would need EXTRA, which also waits for the folder. A write-ahead log would be faster, but needs shared memory,
    /// which network file systems don't have.
    static var configuration: Configuration {
        var configuration = Configuration()
        configuration.busyMode = .timeout(30)
        configuration.prepareDatabase { db in
            try db.execute(sql: "PRAGMA journal_mode = TRUNCATE; PRAGMA synchronous = EXTRA; PRAGMA secure_delete = ON")
        }
        return configuration
    }

    static func migrate(_ database: DatabaseQueue, path: String) throws {
        let migrator = SQLiteSchema.migrator
        let (applied, isSuperseded, isComplete) = try database.read { db in
            (
                try migrator.appliedIdentifiers(db), try migrator.hasBeenSuperseded(db),
                try migrator.hasCompletedMigrations(db)
            )
        }
        guard !applied.isEmpty else { throw ProgressError.damaged(path: path, detail: "its tables are missing") }
        if isSuperseded { throw ProgressError.newer(path: path) }
        guard !isComplete else { return }
        try migrator.migrate(database)
        // Version 0.2.0 stored the tokens of links in plain text.
        compact(database)
    }

    /// `secure_delete` overwrites deleted rows, but not the copies that SQLite left behind when it moved them earlier.
    ///
    /// Rewriting needs room for a second file. Without it the file stays as it is, and can still be used.
    static func compact(_ database: DatabaseQueue) {
        try? database.vacuum()
    }
}
