package import Foundation
import GRDB
package import SQLDatabase
import Synchronization
import Testing

@testable package import Storage

/// Opens the stores of tests: in SQLite, or as schemas of the database whose URL is in `SHARDLAB_TEST_POSTGRES`.
package enum TestStore {
    package static let postgres: PostgresURL? = ProcessInfo.processInfo.environment["SHARDLAB_TEST_POSTGRES"]
        .flatMap(PostgresURL.init)

    package static var isPostgres: Bool { postgres != nil }

    private static let schemas = Mutex<[String: PostgresURL]>([:])

    /// Copying an empty database is much faster than running the migrations.
    private static let template = Result { try #require(try DataStore().sqlite) }

    /// An empty store.
    package static func open() throws -> DataStore {
        TestClock.freeze()
        guard !isPostgres else { return try DataStore(postgres: emptySchema()) }
        let database = try DatabaseQueue()
        try template.get().backup(to: database)
        return DataStore(SQLiteBackend(temporary: database, name: "memory", copyOf: nil))
    }

    /// The store of a data folder, which is created if it is missing. Each call opens it as another process would.
    package static func open(folder: URL) throws -> DataStore {
        TestClock.freeze()
        try FileAccess.createFolder(folder)
        guard isPostgres else {
            try copyTemplate(to: folder.appending(path: DataStore.fileName).path)
            return try DataStore(folder: folder)
        }
        let url: PostgresURL = try schemas.withLock { schemas in
            let url: PostgresURL = try schemas[folder.path] ?? emptySchema()
            schemas[folder.path] = url
            return url
        }
        var store = try DataStore(postgres: url)
        store.historyFolder = folder
        return store
    }

    /// Keeps an existing file. Linking is atomic, so several threads may open a new folder.
    private static func copyTemplate(to path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        let copy = "\(path).\(UUID())"
        var configuration = Configuration()
        configuration.prepareDatabase { try $0.execute(sql: "PRAGMA synchronous = OFF") }
        try template.get().backup(to: DatabaseQueue(path: copy, configuration: configuration))
        link(copy, path)
        unlink(copy)
    }

    /// The URL of a new schema without tables. It is not dropped, since the database is temporary.
    package static func emptySchema() throws -> PostgresURL {
        guard let postgres else { throw StoreError.rejected("SHARDLAB_TEST_POSTGRES is not set.") }
        let name = "test_\(UInt64.random(in: .min ... .max))"
        try SQLDatabase.Database(PostgresConnection(postgres)).execute(sql: "CREATE SCHEMA \(name)")
        return postgres.adding("options=-csearch_path%3D\(name)")
    }
}

extension PostgresURL {
    /// With another parameter, such as `user=ann`. It overrides what the URL has.
    package func adding(_ parameter: String) -> PostgresURL {
        PostgresURL(textWithPassword + (textWithPassword.contains("?") ? "&" : "?") + parameter) ?? self
    }
}
