import Foundation
import SQLDatabase
import Storage
import SystemIO

/// An empty schema in a database whose other data must stay untouched.
struct TemporarySchema: Sendable {
    /// Connections to it see only this schema, and use its name as their application name.
    let url: PostgresURL
    private let name: String
    private let cleanup: Cleanup

    init(in database: PostgresURL) throws {
        let name: String = "shardlab_bench_" + String(UInt64.random(in: .min ... .max), radix: 16)
        self.name = name
        url = Self.url(database, selecting: name)
        cleanup = try Cleanup(
            after: { try Self.connect(to: database) { try $0.execute(sql: "CREATE SCHEMA \(name)") } },
            { Self.drop(name, in: database) })
        do {
            // A connection pooler may ignore the option, and the benchmark would then fill the default schema.
            guard try Self.connect(to: url, { try String.fetchOne($0, sql: "SELECT current_schema()") }) == name else {
                throw PlainError("Cannot select a temporary schema in \(database). Connect to PostgreSQL directly.")
            }
        } catch {
            drop()
            throw error
        }
    }

    func drop() { cleanup.run() }

    /// Does now what autovacuum would otherwise do during a measurement.
    func vacuum() throws {
        try Self.connect(to: url) { db in
            for table in try db.tables() { try db.execute(sql: "VACUUM ANALYZE \(name).\(table.name)") }
        }
    }

    /// All processes of the PostgreSQL server; nil unless they are visible on this machine.
    func processes() throws -> ProcessTree? {
        try Self.connect(to: url) { db -> ProcessTree? in
            let query = "SELECT pg_backend_pid(), COALESCE(inet_client_port(), 0)"
            guard let row = try Row.fetchOne(db, sql: query) else { return nil }
            let (backend, port): (Int, Int) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
            // A backend's title names its client. Another process could have the same id as a remote one.
            let title: String = ProcessTree.file("cmdline", of: Int32(backend))
            guard title.hasPrefix("postgres"), title.contains(port > 0 ? "(\(port))" : "[local]") else { return nil }
            return ProcessTree.parent(of: Int32(backend)).map(ProcessTree.init)
        }
    }

    /// If a parameter occurs twice, libpq uses the last value, so the URL's own options are repeated.
    private static func url(_ database: PostgresURL, selecting name: String) -> PostgresURL {
        let text: String = database.textWithPassword
        let address: Substring = text.firstMatch(of: /^[a-z]+:\/\/(?:[^@\/]*@)?(.*)/)?.1 ?? ""
        let own: String = address.matches(of: /[?&]options=([^&]+)/).last.map { "\($0.1)%20" } ?? ""
        let separator: String = !address.contains("?") ? "?" : text.hasSuffix("?") || text.hasSuffix("&") ? "" : "&"
        return PostgresURL("\(text)\(separator)options=\(own)-csearch_path%3D\(name)&application_name=\(name)")
            ?? database
    }

    private static func drop(_ name: String, in database: PostgresURL) {
        do {
            try connect(to: database) { db in
                // After a signal, this program may still be within a transaction.
                try db.execute(
                    sql: "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = ?",
                    arguments: [name])
                try db.execute(sql: "DROP SCHEMA \(name) CASCADE")
            }
        } catch {
            Console.printError("The temporary schema was not removed. Run: DROP SCHEMA \(name) CASCADE")
        }
    }

    private static func connect<Value>(to url: PostgresURL, _ body: (Database) throws -> Value) throws -> Value {
        do {
            return try body(Database(PostgresConnection(url)))
        } catch let error as PostgresError {
            throw PlainError("Cannot use a temporary schema in \(url): \(error.detail)")
        }
    }
}
