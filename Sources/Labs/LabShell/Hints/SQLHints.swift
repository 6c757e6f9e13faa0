/// How MongoDB spells the parts of SQL.
enum SQLHints {
    static let operators: [String: String] = [
        ">": "$gt", ">=": "$gte", "<": "$lt", "<=": "$lte", "!=": "$ne", "!==": "$ne", "<>": "$ne",
    ]
    static let alternatives: String = "For OR and IN, write { FIELD: { $in: [A, B] } } or { $or: [FILTER, FILTER] }."
    static let patterns: String = "For LIKE, use a regular expression: { FIELD: /^A/ } matches what 'A%' does."

    static func comparison(_ symbol: String, of field: String) -> String? {
        let key = field.contains(".") ? "\"\(field)\"" : field
        if ["=", "==", "==="].contains(symbol) { return "Instead of \(symbol), write { \(key): VALUE }." }
        return operators[symbol].map { "Instead of \(symbol), write { \(key): { \($0): VALUE } }." }
    }

    /// - Parameter word: A keyword, or a method, stage or operator that was named after one.
    static func equivalent(of word: String) -> String? {
        switch word.lowercased() {
        case "select": "For SELECT, use find(FILTER, { FIELD: 1 }), or the stage $project."
        case "where": "For WHERE, use find({ FIELD: VALUE }), or the stage $match."
        case "having": "For HAVING, put a $match stage after $group."
        case "groupby": "For GROUP BY, use aggregate([{ $group: { _id: \"$FIELD\" } }])."
        case "orderby": "For ORDER BY, use sort({ FIELD: 1 }), or the stage $sort."
        case "asc", "desc": "Sort with { FIELD: 1 } for ascending order, or { FIELD: -1 } for descending order."
        case "sum", "avg": "In a $group stage, write { NAME: { $\(word.lowercased()): \"$FIELD\" } }."
        case "join": "For JOIN, use aggregate with the stage $lookup."
        case "and": "For AND, separate the conditions with a comma: { a: 1, b: 2 }."
        case "or", "in": alternatives
        case "like": patterns
        case "between": "For BETWEEN, write { FIELD: { $gte: LOW, $lte: HIGH } }."
        case "is", "null": "For IS NULL, write { FIELD: null }, and for IS NOT NULL, { FIELD: { $ne: null } }."
        default: nil
        }
    }

    /// - Parameter clauses: All words of the statement, in upper case like `verb`.
    static func statement(_ verb: String, on table: String, clauses: Set<String>) -> String? {
        let call: String? =
            switch verb {
            case "SELECT" where clauses.contains("JOIN"): "aggregate([{ $lookup: ... }])"
            case "SELECT" where !clauses.isDisjoint(with: ["GROUP", "SUM", "AVG"]): "aggregate([{ $group: ... }])"
            case "SELECT" where clauses.contains("COUNT"): "countDocuments(FILTER)"
            case "SELECT": clauses.contains("WHERE") ? "find({ FIELD: VALUE })" : "find()"
            case "INSERT": "insertOne({ FIELD: VALUE })"
            case "UPDATE": "updateMany(FILTER, { $set: { FIELD: VALUE } })"
            case "DELETE": "deleteMany(FILTER)"
            case "CREATE" where clauses.contains("INDEX"): "createIndex({ FIELD: 1 })"
            case "CREATE": "insertOne({ FIELD: VALUE }), which also creates the collection"
            default: nil
            }
        return call.map { "This looks like SQL. In MongoDB, write db.\(table).\($0)." }
    }
}
