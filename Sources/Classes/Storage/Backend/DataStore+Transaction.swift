import SQLDatabase

/// A transaction that the store's methods join. Only the thread that began it uses it.
final class OuterTransaction: @unchecked Sendable {
    @TaskLocal static var current: OuterTransaction?

    private let db: Database
    /// The first error of a joined method, before it was translated.
    fileprivate var failure: (any Error)?
    fileprivate var afterCommit: [() -> Void] = []

    fileprivate init(_ db: Database) { self.db = db }

    func join<T>(store: String, _ body: (Database) throws -> T) throws(StoreError) -> T {
        do { return try body(db) } catch {
            failure = failure ?? error
            throw StoreError(any: error, path: store)
        }
    }
}

extension DataStore {
    private struct Rollback: Error {}

    /// Makes all reads and writes in `body` one exclusive transaction. It is rolled back if one of them fails, or if
    /// `body` throws. `body` must not use another store, or wait for a thread that uses this one.
    package func transaction<T>(_ body: () throws -> T) throws -> T {
        guard OuterTransaction.current == nil else { return try body() }
        var thrown: (any Error)?
        do {
            let (value, afterCommit) = try write { db -> (T, [() -> Void]) in
                let outer = OuterTransaction(db)
                let result = Result { try OuterTransaction.$current.withValue(outer, operation: body) }
                if let failure = outer.failure { throw failure }
                do { return (try result.get(), outer.afterCommit) } catch {
                    thrown = error
                    throw Rollback()
                }
            }
            for action in afterCommit { action() }
            return value
        } catch {
            throw thrown ?? error
        }
    }

    /// Runs an action that cannot be rolled back: now, or once the surrounding `transaction` has committed.
    func afterCommit(_ action: @escaping () -> Void) {
        guard let outer = OuterTransaction.current else { return action() }
        outer.afterCommit.append(action)
    }
}
