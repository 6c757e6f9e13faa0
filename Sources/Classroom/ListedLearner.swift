package import Progress
import SQLCore

/// What a live page needs to know of a learner. It is several times quicker to read than a `Member`.
package struct ListedLearner: Sendable, Hashable {
    package let id: Int64
    package let name: String
    package let rosterKey: String?
}

extension ClassStore {
    /// In the order in which they joined.
    package func learners(of classID: Int64) throws(ProgressError) -> [ListedLearner] {
        let rows = try progress.read { db in
            let query = """
                SELECT \(PackedRow.column(["person", "roster_key", "name"])) FROM member JOIN learner USING (person)
                WHERE class = ? AND role = ? ORDER BY joined, person
                """
            return try String.fetchAll(db, sql: query, arguments: [classID, Role.learner.rawValue])
        }
        return rows.map(PackedRow.fields).compactMap { fields in
            Int64(fields[0]).map {
                ListedLearner(id: $0, name: fields[fields.count - 1], rosterKey: fields[1].isEmpty ? nil : fields[1])
            }
        }
    }
}
