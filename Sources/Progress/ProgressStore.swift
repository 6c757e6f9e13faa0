package import Foundation
package import GRDB

/// Learners, attempts and journals in one SQLite file.
///
/// Each writing method is one transaction: committed when it returns, rolled back when it throws.
package struct ProgressStore: Sendable {
    package static let fileName = "progress.sqlite"

    /// Nil for a store in memory.
    package let folder: URL?
    let path: String
    let database: DatabaseQueue
    /// Held while the folder's lock is waited for, so that this program's threads need not poll for it among themselves.
    private let access = NSLock()

    /// Opens or creates the file in `folder`, and migrates its tables.
    package init(folder: URL) throws(ProgressError) {
        let path = folder.appendingPathComponent(Self.fileName).path
        do {
            try FileAccess.createFolder(folder)
        } catch {
            throw .unusable(path: folder.path, detail: "the folder cannot be created")
        }
        try self.init(folder: folder, path: path) { try ProgressFile.open(path, in: folder) }
    }

    /// A store in memory.
    package init() throws(ProgressError) {
        try self.init(folder: nil, path: "memory") {
            let database = try DatabaseQueue()
            try Schema.migrator.migrate(database)
            return database
        }
    }

    private init(folder: URL?, path: String, open: () throws -> DatabaseQueue) throws(ProgressError) {
        self.folder = folder
        self.path = path
        do {
            database = try open()
        } catch {
            throw ProgressError(any: error, path: path)
        }
    }

    /// Runs `body` in a transaction that is rolled back if it throws. `savesInput` words errors for a learner's input.
    package func write<T>(savesInput: Bool = false, _ body: (Database) throws -> T) throws(ProgressError) -> T {
        do {
            return try access.withLock {
                try FolderLock.during(.writing, in: folder) { try database.write(body) }
            }
        } catch {
            throw ProgressError(any: error, path: path, savesInput: savesInput)
        }
    }

    package func read<T>(_ body: (Database) throws -> T) throws(ProgressError) -> T {
        do {
            return try access.withLock {
                try FolderLock.during(.reading, in: folder) { try database.read(body) }
            }
        } catch {
            throw ProgressError(any: error, path: path)
        }
    }

    /// Writes to the file without a change, to find out before any work is lost whether that is possible.
    package func checkWritable() throws(ProgressError) {
        try write { db in
            let version = try Int.fetchOne(db, sql: "PRAGMA user_version") ?? 0
            try db.execute(sql: "PRAGMA user_version = \(version)")
        }
    }
}
