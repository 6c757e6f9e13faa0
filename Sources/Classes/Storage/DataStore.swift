package import Foundation
package import SQLDatabase

/// People, attempts and journals, in SQLite or PostgreSQL.
///
/// Each writing method is one transaction: committed when it returns, rolled back when it throws.
package struct DataStore: Sendable {
    package static let fileName = "progress.sqlite"

    /// Where the SQLite file is; nil for a store in memory or in PostgreSQL.
    package let folder: URL?
    /// Where the command history is kept for a store in PostgreSQL. It is local to a machine.
    package var historyFolder: URL?
    package var signalLifetimes = InputSignal.Lifetimes()
    let backend: any StoreBackend

    /// For messages: a path, or a URL without its password.
    package var name: String { backend.name }

    package var opening: StoreOpening { backend.opening }

    /// Changes with every exclusive write by any process, but not with inputs. Reading it never waits.
    ///
    /// What is read after it can be cached until it changes. Nil if the store cannot tell.
    package var revision: Int32? { backend.revision }

    /// Opens or creates the file in `folder`, and migrates its tables.
    package init(folder: URL) throws(StoreError) {
        do {
            try FileAccess.createFolder(folder)
        } catch {
            throw .unusable(path: folder.path, detail: "the folder cannot be created")
        }
        (self.folder, backend) = (folder, try SQLiteBackend.open(in: folder, creates: true))
    }

    /// Opens the file in `folder`, and fails if it is missing.
    package init(existing folder: URL) throws(StoreError) {
        (self.folder, backend) = (folder, try SQLiteBackend.open(in: folder, creates: false))
    }

    /// A store in memory.
    package init() throws(StoreError) {
        (folder, backend) = (nil, try SQLiteBackend.inMemory())
    }

    /// Connects to a database, and migrates its tables. Missing tables are created, or without `creates` are an error.
    package init(
        postgres url: PostgresURL, creates: Bool = true, timeouts: PostgresTimeouts = PostgresTimeouts()
    ) throws(StoreError) {
        (folder, backend) = (nil, try PostgresBackend(url, creates: creates, timeouts: timeouts))
    }

    init(_ backend: any StoreBackend) {
        self.backend = backend
        if case .folder(let path)? = backend.location {
            folder = StoreLocation.url(ofFolder: path)
        } else {
            folder = nil
        }
    }

    /// For this process only. Nil for SQLite.
    package var statistics: PoolStatistics? { (backend as? PostgresBackend)?.pool.statistics }

    /// `report` gets a line for the log when the database is lost or opened again. It must not use the store.
    package func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        backend.onReopening(report)
    }

    /// Runs `body` in a transaction that is rolled back if it throws. `savesInput` selects the error messages for an
    /// input.
    package func write<T>(
        _ kind: TransactionKind, savesInput: Bool = false, _ body: (Database) throws -> T
    ) throws(StoreError) -> T {
        if let outer = OuterTransaction.current { return try outer.join(store: name, body) }
        do throws(StoreError) {
            return try backend.transaction(kind, savesInput: savesInput, body)
        } catch {
            backend.fullDisk.note(error)
            throw error
        }
    }

    package func write<T>(_ body: (Database) throws -> T) throws(StoreError) -> T {
        try write(.exclusive, body)
    }

    package func read<T>(_ body: (Database) throws -> T) throws(StoreError) -> T {
        if let outer = OuterTransaction.current { return try outer.join(store: name, body) }
        return try backend.transaction(.reading, savesInput: false, body)
    }

    /// Finds out whether writing is possible, without changing anything.
    ///
    /// - Parameter waits: Whether to wait as usual for another program's lock on an SQLite file. Readers wait meanwhile.
    package func checkWritable(waits: Bool = true) throws(StoreError) {
        try backend.checkWritable(waits: waits)
    }
}
