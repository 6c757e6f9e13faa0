import Foundation
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

extension Trait where Self == ConditionTrait {
    static var needsPostgres: Self {
        .enabled(if: TestStore.isPostgres, "Requires PostgreSQL. The `stores` suite runs this test.")
    }
}

@Suite("Opening a store in PostgreSQL", .needsPostgres)
struct PostgresSchemaTests {
    private let url: PostgresURL
    private let db: Database

    init() throws {
        url = try TestStore.emptySchema()
        db = Database(try PostgresConnection(url))
    }

    private func message(opening url: PostgresURL) -> String {
        #expect(throws: StoreError.self) { try DataStore(postgres: url) }?.description ?? ""
    }

    /// `TestStore` puts the parameter `options` last.
    private func url(setting: String) throws -> PostgresURL {
        try #require(PostgresURL(url.textWithPassword + "%20-c" + setting.replacing("=", with: "%3D")))
    }

    @Test("It has the tables, columns, keys and indexes of SQLite")
    func sameSchema() throws {
        let sqlite: Set<String> = try DataStore().read(Self.facts)
        let postgres: Set<String> = try DataStore(postgres: url).read(Self.facts)
        #expect(sqlite.count > 200)
        #expect(sqlite.symmetricDifference(postgres).sorted() == [])
    }

    private static func facts(_ db: Database) throws -> Set<String> {
        let tables: [String] = try db.tables().flatMap { table -> [String] in
            ["\(table.name) has \(table.columns), key \(table.primaryKey)"]
                + table.uniqueKeys.map { "\(table.name) unique \($0)" }
                + table.foreignKeys.map { "\(table.name) \($0)" }
        }
        let sqlite = """
            SELECT t.name || '.' || c.name || ' ' || replace(c.type, 'BOOLEAN', 'INTEGER')
                || CASE WHEN c."notnull" OR c.pk THEN ' required' ELSE '' END
                || CASE WHEN c.dflt_value IS NULL THEN '' ELSE ' default' END
            FROM sqlite_master AS t, pragma_table_info(t.name) AS c
            WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' AND t.name <> 'grdb_migrations'
            UNION SELECT i.name || ' on ' || tbl_name || ' ' || seqno || ' ' || COALESCE(c.name, '')
                || CASE WHEN sql LIKE '%WHERE%' THEN ' partial' ELSE '' END
            FROM sqlite_master AS i, pragma_index_info(i.name) AS c WHERE i.type = 'index' AND sql IS NOT NULL
            """
        let postgres = """
            SELECT table_name || '.' || column_name || ' '
                || CASE data_type WHEN 'bigint' THEN 'INTEGER' WHEN 'boolean' THEN 'INTEGER' WHEN 'bytea' THEN 'BLOB'
                    WHEN 'double precision' THEN 'REAL' WHEN 'text' THEN CASE collation_name WHEN 'C' THEN 'TEXT' END END
                || CASE is_nullable WHEN 'NO' THEN ' required' ELSE '' END
                || CASE WHEN column_default IS NULL THEN '' ELSE ' default' END
            FROM information_schema.columns WHERE table_schema = current_schema() AND table_name <> 'shardlab_version'
            UNION SELECT i.relname || ' on ' || t.relname || ' ' || (position - 1) || ' ' || COALESCE(attname, '')
                || CASE WHEN indpred IS NULL THEN '' ELSE ' partial' END
            FROM pg_index JOIN pg_class AS i ON i.oid = indexrelid JOIN pg_class AS t ON t.oid = indrelid
                CROSS JOIN unnest(indkey) WITH ORDINALITY AS c (number, position)
                LEFT JOIN pg_attribute ON attrelid = indrelid AND attnum = number
            WHERE t.relnamespace = CAST(current_schema() AS regnamespace)
                AND NOT EXISTS (SELECT 1 FROM pg_constraint WHERE conindid = indexrelid AND contype IN ('p', 'u'))
            """
        return Set(try tables + String.fetchAll(db, sql: db.dialect == .sqlite ? sqlite : postgres))
    }

    @Test("Servers that start at once create or migrate the tables once", arguments: [false, true])
    func atOnce(hasOlderTables: Bool) throws {
        if hasOlderTables {
            try db.execute(sql: PostgresSchema.translated(PostgresSchema.baseline))
            try db.execute(
                sql: "CREATE TABLE shardlab_version (version BIGINT); INSERT INTO shardlab_version VALUES (6)")
        }
        let errors: [String] = Samples.onThreads(6) { [url] _ in _ = try DataStore(postgres: url).learners() }
        #expect(errors == [])
        let versions: [Int] = try Int.fetchAll(db, sql: "SELECT version FROM shardlab_version WHERE version > 6")
        #expect(versions == [DataStore.schemaVersion])
    }

    @Test("A current store opens while another server writes")
    func noLock() throws {
        try DataStore(postgres: url).write { db in
            _ = try Int.fetchOne(db, sql: "SELECT 1")
            _ = try DataStore(postgres: url).learners()
        }
    }

    @Test("A newer store, a schema without tables, and one with foreign tables stay as they are")
    func refused() throws {
        let uninitialized = StoreError.uninitialized(store: url.description)
        #expect(throws: uninitialized) { try DataStore(postgres: url, creates: false) }
        try db.execute(sql: "CREATE TABLE recipe (name TEXT)")
        #expect(message(opening: url).contains("it has other tables, such as recipe"))
        #expect(try !PostgresSchema.exists(in: db))
        try db.execute(sql: "CREATE TABLE shardlab_version (version BIGINT); INSERT INTO shardlab_version VALUES (99)")
        #expect(message(opening: url).hasSuffix("newer version of shardlab. Use that version, or another --store."))
        #expect(try db.tables().map(\.name) == ["recipe"])
    }

    @Test("Only creating the tables needs the right to do so")
    func rights() throws {
        let name: String = try #require(try String.fetchOne(db, sql: "SELECT current_schema()"))
        let limited: PostgresURL = try url(setting: "role=\(name)")
        try db.execute(sql: "CREATE ROLE \(name)")
        #expect(message(opening: limited).contains("search_path has no schema that this role may use"))
        try db.execute(sql: "GRANT USAGE ON SCHEMA \(name) TO \(name)")
        #expect(message(opening: limited).contains("permission denied for schema \(name); make this role the owner"))
        _ = try DataStore(postgres: url)
        try db.execute(sql: "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA \(name) TO \(name)")
        let store = try DataStore(postgres: limited)
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        _ = try store.lock(attempt)
        try store.rename(person: store.existingPerson(named: "ann").id, to: "Ann Lee")
        try store.forget(learner: "ann")
    }

    @Test("A missing database and another encoding are named")
    func database() throws {
        let name = "latin_\(UInt32.random(in: .min ... .max))"
        #expect(message(opening: url.adding("dbname=\(name)")).hasSuffix("database \"\(name)\" does not exist)."))
        try db.execute(sql: "CREATE DATABASE \(name) ENCODING LATIN1 LOCALE 'C' TEMPLATE template0")
        #expect(message(opening: url.adding("dbname=\(name)")).contains("its encoding is LATIN1"))
    }

    @Test("An idle session, which may hold the lock of an attempt, is not ended")
    func idleSession() throws {
        let connection = try PostgresConnection(url(setting: "idle_session_timeout=60000"))
        #expect(try String.fetchOne(Database(connection), sql: "SHOW idle_session_timeout") == "0")
    }

    @Test(
        "A commit waits for the disk, and a stricter setting stays",
        arguments: [("off", "on"), ("remote_apply", "remote_apply")])
    func durable(configured: String, used: String) throws {
        let connection = try PostgresConnection(url(setting: "synchronous_commit=\(configured)"))
        #expect(try String.fetchOne(Database(connection), sql: "SHOW synchronous_commit") == used)
    }
}
