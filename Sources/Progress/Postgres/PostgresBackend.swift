import Postgres
import SQLCore

/// A store in PostgreSQL, which several servers can share.
final class PostgresBackend: StoreBackend {
    /// For each process.
    static let poolSize = 4
    /// The key of the advisory lock that writing transactions take. It includes the schema, which may be one of several.
    private static let writeLock = "1936223596, hashtext(current_schema())"

    let name: String
    let url: PostgresURL
    private let pool: PostgresPool

    init(_ url: PostgresURL) throws(ProgressError) {
        self.url = url
        (name, pool) = (url.description, PostgresPool(url, size: Self.poolSize))
        try transaction(.exclusive, savesInput: false) { try PostgresSchema.migrate($0, name: name) }
    }

    func transaction<T>(
        _ kind: TransactionKind, savesInput: Bool, _ body: (Database) throws -> T
    ) throws(ProgressError) -> T {
        do {
            return try pool.withConnection { connection in
                let db = Database(connection)
                defer { if !connection.isIdle { try? db.execute(sql: "ROLLBACK") } }
                try db.execute(sql: Self.start(kind))
                let result: T = try body(db)
                try db.execute(sql: "COMMIT")
                return result
            }
        } catch let error as PostgresError {
            throw ProgressError(error, store: name)
        } catch {
            throw ProgressError(any: error, path: name)
        }
    }

    /// A writing transaction must see what was committed while it waited for the lock, so it has no snapshot.
    private static func start(_ kind: TransactionKind) -> String {
        switch kind {
        case .reading: "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"
        case .exclusive: "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(\(writeLock))"
        case .concurrent: "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock_shared(\(writeLock))"
        }
    }

    func lock(_ attempt: SavedAttempt) throws(ProgressError) -> (any StoreLock)? { nil }

    func holder(of attempt: SavedAttempt, _ db: Database) throws -> String? { nil }

    func cleanUp(afterDeleting attempts: [SavedAttempt]) {}

    func checkWritable() throws(ProgressError) {
        try transaction(.concurrent, savesInput: false) { try $0.execute(sql: "DELETE FROM lease WHERE FALSE") }
    }

    func onReopening(_ report: @escaping @Sendable (String) -> Void) {}
}

extension ProgressError {
    init(_ error: PostgresError, store: String) {
        switch error {
        case .libraryMissing: self = .databaseFailed(store: store, detail: "libpq is not installed")
        case .unreachable(let detail): self = .unreachable(store: store, detail: detail)
        case .poolExhausted: self = .unreachable(store: store, detail: "all connections are in use")
        case .statement(_, let message): self = .databaseFailed(store: store, detail: message)
        }
    }
}
