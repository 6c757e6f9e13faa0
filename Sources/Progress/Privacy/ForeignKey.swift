import GRDB

/// A reference from one table to another.
///
/// Merge, export and deletion all follow these, so a new table is covered as soon as it declares its keys.
struct ForeignKey {
    let table: String
    let parent: String
    private(set) var columns: [String] = []
    private(set) var parentColumns: [String] = []
    /// Whether a row is deleted with its parent.
    let cascades: Bool

    static func all(_ db: Database) throws -> [ForeignKey] {
        let rows = try Row.fetchAll(
            db,
            sql: """
                SELECT name, keys.* FROM sqlite_master JOIN pragma_foreign_key_list(name) AS keys
                WHERE type = 'table' ORDER BY name, id, seq
                """)
        var keys: [ForeignKey] = []
        for row in rows {
            let (position, parent): (Int, String) = (row["seq"], row["table"])
            if position == 0 {
                let action: String = row["on_delete"]
                keys.append(ForeignKey(table: row["name"], parent: parent, cascades: action == "CASCADE"))
            }
            let named: String? = row["to"]
            keys[keys.count - 1].columns.append(row["from"])
            keys[keys.count - 1].parentColumns.append(try named ?? db.primaryKey(parent).columns[position])
        }
        return keys
    }
}
