import LTI
import SQLDatabase
package import Storage

/// A platform copies a course with its links, but not with the packs and rules that are stored here.
extension ClassStore {
    /// Whether the first launch of a course suggests that it was copied from one with packs or rules of its own.
    ///
    /// Not every platform names the earlier course. But choosing a lab creates the class, so a link to a lab that
    /// exists before its class was either copied or entered manually.
    static func mayHaveLostRules(_ launch: Launch, from platform: Int64, _ db: Database) throws -> Bool {
        let named = try launch.earlierContextIDs.flatMap { context in
            try ClassID.fetchAll(
                db, sql: "SELECT class FROM platform_context WHERE platform = ? AND context = ?",
                arguments: [platform, context])
        }
        let linking = "class IN (SELECT class FROM assignment WHERE lab = :lab OR exam = :lab)"
        let query = """
            SELECT 1 FROM platform_context
            WHERE platform = :platform AND \(named.isEmpty ? linking : db.dialect.isOneOf("class", named)) AND class IN (
                SELECT class FROM pack WHERE state = 'current'
                UNION SELECT class FROM assignment
                WHERE exam IS NOT NULL OR NOT is_graded OR NOT has_hints OR solutions = '\(Assignment.Solutions.withheld.rawValue)'
                    OR COALESCE(opens, closes, max_attempts) IS NOT NULL OR due IS NOT NULL AND NOT follows_platform)
            LIMIT 1
            """
        return try Int.fetchOne(db, sql: query, arguments: ["platform": platform, "lab": launch.lab]) != nil
    }

    /// Lets learners into a class that awaits its rules, and asks its platform for the labs' columns and due dates.
    package func stopAwaitingRules(in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "UPDATE class SET awaits_rules = FALSE WHERE id = ?", arguments: [classID])
            try Self.request(.columns, of: classID, db)
        }
    }
}
