import Foundation
import SQLDatabase
import Storage

/// An empty store for one measurement: a data folder, and for PostgreSQL also a schema.
struct BenchStore: Sendable {
    let folder: URL
    /// Nil for SQLite.
    let schema: TemporarySchema?

    private static let variable = "SHARDLAB_STORE"

    /// Removes the store afterwards.
    ///
    /// - Parameters:
    ///   - database: Nil for SQLite.
    ///   - inMemory: For work that need not reach a disk.
    static func with<Value>(
        _ database: PostgresURL? = nil, inMemory: Bool = false, _ body: (BenchStore) throws -> Value
    ) throws -> Value {
        let usesMemory: Bool = inMemory && FileManager.default.isWritableFile(atPath: "/dev/shm")
        let parent: URL = usesMemory ? URL(filePath: "/dev/shm") : FileManager.default.temporaryDirectory
        let folder: URL = parent.appending(path: "shardlab-bench-\(UUID().uuidString)")
        let cleanup = Cleanup(after: {}, { try? FileManager.default.removeItem(at: folder) })
        defer { cleanup.run() }
        let schema: TemporarySchema? = try database.map(TemporarySchema.init)
        defer { schema?.drop() }
        return try body(BenchStore(folder: folder, schema: schema))
    }

    var kind: String { schema == nil ? "SQLite" : "PostgreSQL" }

    var location: StoreLocation { schema.map { .postgres($0.url) } ?? .folder(folder.path) }

    func open() throws -> DataStore {
        try schema.map { try DataStore(postgres: $0.url) } ?? DataStore(folder: folder)
    }

    /// The arguments for `serve`. The URL is in the environment, because other users can read a process's arguments.
    var arguments: [String] {
        ["--data-dir", folder.path] + (schema == nil ? [] : ["--store", "env:\(Self.variable)"])
    }

    /// The user's own store must not reach the benchmarked server.
    var environment: [String: String] {
        var environment: [String: String] = ProcessInfo.processInfo.environment
        environment[Self.variable] = schema?.url.textWithPassword
        return environment
    }
}
