/// Describes the tables of the current schema.
package enum PostgresCatalog {
    /// Has a row for each migration. Like SQLite's counterpart, it is not listed.
    package static let versionTable = "shardlab_version"

    static func tables(_ db: Database) throws -> [Table] {
        let own = """
            relnamespace = CAST(quote_ident(current_schema()) AS regnamespace) AND relkind = 'r'
            AND relname <> '\(versionTable)'
            """
        var tables: [String: Table] = [:]
        let columns = """
            SELECT relname, attname FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
            WHERE \(own) AND attnum > 0 AND NOT attisdropped ORDER BY attnum
            """
        for row in try Row.fetchAll(db, sql: columns) {
            let name: String = try row.decode(atIndex: 0)
            tables[name, default: Table(name: name)].columns.append(try row.decode(atIndex: 1))
        }
        let constraints = """
            SELECT relname, contype, confdeltype, (SELECT relname FROM pg_class WHERE oid = confrelid) AS parent,
                \(Self.names(of: "conkey", in: "conrelid")) AS own, \(Self.names(of: "confkey", in: "confrelid")) AS theirs
            FROM pg_class JOIN pg_constraint ON conrelid = pg_class.oid WHERE \(own) ORDER BY conname
            """
        for row in try Row.fetchAll(db, sql: constraints) {
            try tables[row.decode(forColumn: "relname")]?.add(constraint: row)
        }
        return tables.values.sorted { $0.name < $1.name }
    }

    /// The names for an array of column numbers, separated by spaces.
    private static func names(of numbers: String, in table: String) -> String {
        """
        (SELECT COALESCE(string_agg(attname, ' ' ORDER BY array_position(\(numbers), attnum)), '') FROM pg_attribute
            WHERE attrelid = \(table) AND attnum = ANY (\(numbers)))
        """
    }
}

extension Table {
    fileprivate mutating func add(constraint row: Row) throws {
        let names: (String) throws -> [String] = {
            try row.decode(String.self, forColumn: $0).split(separator: " ").map(String.init)
        }
        switch try row.decode(String.self, forColumn: "contype") {
        case "p": primaryKey = try names("own")
        case "u": uniqueKeys.append(try names("own"))
        case "f":
            var key = ForeignKey(
                parent: try row.decode(forColumn: "parent"), cascades: try row.decode(forColumn: "confdeltype") == "c")
            (key.columns, key.parentColumns) = (try names("own"), try names("theirs"))
            foreignKeys.append(key)
        default: break
        }
    }
}
