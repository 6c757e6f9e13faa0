import Foundation
import GRDB

/// Opens and creates the SQLite file.
enum ProgressFile {
    /// Opens the file at `path`, which with `creates` is created with its tables if it is missing.
    ///
    /// - Throws: `StoreError.damaged` for an empty file, or one without the tables, and SQLite's errors.
    static func open(_ path: String, in folder: URL, creates: Bool) throws -> (DatabaseQueue, StoreOpening) {
        try FolderLock.during(.writing, in: folder) {
            let isNew: Bool = !FileManager.default.fileExists(atPath: path)
            if isNew {
                guard creates else { throw StoreError.missing(path: path) }
                try create(path, in: folder)
            }
            guard size(of: path) != 0 else {
                throw StoreError.damaged(path: path, detail: "it is empty")
            }
            setPermissions(path, in: folder)
            let database: DatabaseQueue = try connect(to: path)
            let opening: StoreOpening = try migrate(database, path: path)
            return (database, isNew ? StoreOpening.created : opening)
        }
    }

    /// Whether `open` would migrate the file.
    static func isOutdated(_ path: String, in folder: URL) throws -> Bool {
        guard size(of: path) ?? 0 > 0 else { return false }
        return try FolderLock.during(.reading, in: folder) { try needsMigration(connect(to: path), path: path) }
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
    /// That uses up the journal, so a marker file stays until the check has passed. The caller holds the folder's lock.
    static func connect(to path: String) throws -> DatabaseQueue {
        let marker: String = path + "-unchecked"
        let wasInterrupted: Bool = size(of: journal(path)) ?? 0 > 0
        if wasInterrupted { try? Data().write(to: URL(filePath: marker), options: .withoutOverwriting) }
        let database = try DatabaseQueue(path: path, configuration: configuration)
        guard wasInterrupted || size(of: marker) != nil else { return database }
        guard try database.read({ try String.fetchOne($0, sql: "PRAGMA integrity_check(1)") }) == "ok" else {
            throw StoreError.damaged(path: path, detail: "it does not match its journal")
        }
        unlink(marker)
        return database
    }

    /// The tables are created in a temporary file, which is renamed when it is complete. So an empty file was truncated
    /// later, and is never the result of an interrupted creation.
    private static func create(_ path: String, in folder: URL) throws {
        let new = path + ".new"
        // The journal of a file that was moved away would be rolled back into the new one.
        for leftover in [new, journal(new), journal(path)] { try? FileManager.default.removeItem(atPath: leftover) }
        let created = FileAccess(folder: folder).openOrCreate(new)
        guard created >= 0 else { throw StoreError.unusable(path: path, detail: String(cString: strerror(errno))) }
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
        configuration.busyMode = .timeout(TimeInterval(BusyTimeout.seconds))
        configuration.prepareDatabase { db in
            try db.execute(sql: "PRAGMA journal_mode = TRUNCATE; PRAGMA synchronous = EXTRA; PRAGMA secure_delete = ON")
        }
        return configuration
    }

    private static func needsMigration(_ database: DatabaseQueue, path: String) throws -> Bool {
        let migrator = SQLiteSchema.migrator
        let (applied, isSuperseded, isComplete) = try database.read { db in
            (
                try migrator.appliedIdentifiers(db), try migrator.hasBeenSuperseded(db),
                try migrator.hasCompletedMigrations(db)
            )
        }
        guard !applied.isEmpty else { throw StoreError.damaged(path: path, detail: "its tables are missing") }
        if isSuperseded { throw StoreError.newer(path: path) }
        return !isComplete
    }

    @discardableResult
    static func migrate(_ database: DatabaseQueue, path: String) throws -> StoreOpening {
        guard try needsMigration(database, path: path) else { return .unchanged }
        try SQLiteSchema.migrator.migrate(database)
        // Version 0.2.0 stored the tokens of links in plain text.
        database.inDatabase { compact($0) }
        return .migrated
    }

    /// `secure_delete` overwrites deleted rows, but not the copies that SQLite left behind when it moved them earlier.
    ///
    /// VACUUM needs disk space for a second file. If it fails, the file is unchanged and still usable.
    static func compact(_ db: GRDB.Database) {
        try? db.execute(sql: "VACUUM")
    }
}
