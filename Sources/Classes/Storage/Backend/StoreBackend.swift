import SQLDatabase

/// What a `DataStore` needs from a database. Its queries are the same for all of them.
protocol StoreBackend: Sendable {
    /// For messages: a path, or a URL without its password.
    var name: String { get }

    /// Nil for a store in memory.
    var location: StoreLocation? { get }

    var opening: StoreOpening { get }

    var fullDisk: FullDiskRecord { get }

    /// See `DataStore.revision`.
    var revision: Int32? { get }

    /// Commits when `body` returns, and rolls back when it throws. `savesInput` selects the error messages for an
    /// input.
    func transaction<T>(
        _ kind: TransactionKind, savesInput: Bool, _ body: (Database) throws -> T
    ) throws(StoreError) -> T

    /// Nil if no other process can use the store.
    ///
    /// - Throws: `StoreError.attemptTaken` if the attempt is locked already.
    func lock(_ attempt: SavedAttempt) throws(StoreError) -> (any StoreLock)?

    /// An SQL condition on a row of `attempt`. If it is true, `holder` would be nil, so that query can be skipped.
    var isUnlocked: String { get }

    /// The process that has the attempt locked; nil if none has.
    func holder(of attempt: SavedAttempt, _ db: Database) throws -> String?

    /// Removes what deleted rows leave behind, such as lock files and data in free pages.
    func cleanUp(afterDeleting attempts: [SavedAttempt])

    /// See `DataStore.checkWritable`.
    func checkWritable(waits: Bool) throws(StoreError)

    /// `report` gets a line for the log when the database is lost or opened again. It must not use the store.
    func onReopening(_ report: @escaping @Sendable (String) -> Void)
}

/// What opening a store has done to it.
package enum StoreOpening: Sendable {
    case unchanged, created, migrated
}

package enum TransactionKind: Sendable {
    /// Reads a consistent snapshot.
    case reading
    /// Writes while no other transaction does, so that what it has read stays true.
    case exclusive
    /// Writes, possibly while other transactions of this kind do. It locks the rows that it depends on with
    /// `Dialect.forUpdate`, or uses single statements. After a deadlock it is run again.
    case concurrent
}

/// A lock that is released when its process ends, even by a crash, and when it is no longer referenced.
package protocol StoreLock: AnyObject, Sendable {
    func release()
}
