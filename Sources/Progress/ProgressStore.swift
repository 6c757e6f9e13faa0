package import Foundation
package import GRDB

/// Learners, attempts and journals in one SQLite file.
///
/// Each writing method is one transaction: committed when it returns, rolled back when it throws.
package struct ProgressStore: Sendable {
    package static let fileName = "progress.sqlite"

    /// Nil for a store in memory.
    package let folder: URL?
    private let connection: Connection

    var path: String { connection.path }
    /// For tests, which damage the file on purpose.
    var database: DatabaseQueue { connection.database }

    /// Opens or creates the file in `folder`, and migrates its tables.
    package init(folder: URL) throws(ProgressError) {
        do {
            try FileAccess.createFolder(folder)
        } catch {
            throw .unusable(path: folder.path, detail: "the folder cannot be created")
        }
        try self.init(folder: folder, creates: true)
    }

    /// Opens the file in `folder`, and fails if it is missing.
    package init(existing folder: URL) throws(ProgressError) {
        try self.init(folder: folder, creates: false)
    }

    /// A store in memory.
    package init() throws(ProgressError) {
        folder = nil
        do {
            connection = try Connection()
        } catch {
            throw ProgressError(any: error, path: "memory")
        }
    }

    private init(folder: URL, creates: Bool) throws(ProgressError) {
        self.folder = folder
        let path = folder.appendingPathComponent(Self.fileName).path
        do {
            connection = try Connection(path: path, in: folder, creates: creates)
        } catch {
            throw ProgressError(any: error, path: path)
        }
    }

    /// `report` gets a line for the log when the file was replaced and opened again. It must not use the store.
    package func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        connection.onReopening(report)
    }

    /// Runs `body` in a transaction that is rolled back if it throws. `savesInput` words errors for a learner's input.
    package func write<T>(savesInput: Bool = false, _ body: (Database) throws -> T) throws(ProgressError) -> T {
        do {
            return try connection.use(for: .writing) { try $0.write(body) }
        } catch {
            throw ProgressError(any: error, path: path, savesInput: savesInput)
        }
    }

    package func read<T>(_ body: (Database) throws -> T) throws(ProgressError) -> T {
        do {
            return try connection.use(for: .reading) { try $0.read(body) }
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

    /// Rewrites the file, so that nothing of deleted rows stays in it.
    func compact() {
        try? connection.use(for: .writing, ProgressFile.compact)
    }
}
