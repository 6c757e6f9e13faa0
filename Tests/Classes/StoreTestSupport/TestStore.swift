package import Foundation
package import SQLDatabase
package import Storage
import Synchronization

/// Opens the stores of tests: in SQLite, or as schemas of the database whose URL is in `SHARDLAB_TEST_POSTGRES`.
package enum TestStore {
    package static let postgres: PostgresURL? = ProcessInfo.processInfo.environment["SHARDLAB_TEST_POSTGRES"]
        .flatMap(PostgresURL.init)

    package static var isPostgres: Bool { postgres != nil }

    private static let schemas = Mutex<[String: PostgresURL]>([:])

    /// An empty store.
    package static func open() throws -> DataStore {
        try isPostgres ? DataStore(postgres: emptySchema()) : DataStore()
    }

    /// The store of a data folder, which is created if it is missing. Each call opens it as another process would.
    package static func open(folder: URL) throws -> DataStore {
        guard isPostgres else { return try DataStore(folder: folder) }
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let url: PostgresURL = try schemas.withLock { schemas in
            let url: PostgresURL = try schemas[folder.path] ?? emptySchema()
            schemas[folder.path] = url
            return url
        }
        var store = try DataStore(postgres: url)
        store.historyFolder = folder
        return store
    }

    /// The URL of a new schema without tables. It is not dropped, since the database is temporary.
    package static func emptySchema() throws -> PostgresURL {
        guard let postgres else { throw StoreError.rejected("SHARDLAB_TEST_POSTGRES is not set.") }
        let name = "test_\(UInt64.random(in: .min ... .max))"
        try Database(PostgresConnection(postgres)).execute(sql: "CREATE SCHEMA \(name)")
        return postgres.adding("options=-csearch_path%3D\(name)")
    }
}

extension PostgresURL {
    /// With another parameter, such as `user=ann`. It overrides what the URL has.
    package func adding(_ parameter: String) -> PostgresURL {
        PostgresURL(textWithPassword + (textWithPassword.contains("?") ? "&" : "?") + parameter) ?? self
    }
}
