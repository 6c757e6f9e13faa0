import GRDB
package import Progress

/// A learner's question about a lab, and the reply to it. Times are seconds since 1970.
package struct HelpRequest: Sendable, Hashable, Codable {
    package let id: Int64
    package let person: Int64
    package let lab: String
    package let step: Int
    package let text: String
    package let asked: Int64
    package let reply: String?
    package let replied: Int64?

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        person = try row.decode(forColumn: "person")
        lab = try row.decode(forColumn: "lab")
        step = try row.decode(forColumn: "step")
        text = try row.decode(forColumn: "text")
        asked = try row.decode(forColumn: "asked")
        reply = try row.decode(forColumn: "reply")
        replied = try row.decode(forColumn: "replied")
    }
}

extension ClassStore {
    /// The requests that wait for a reply, oldest first.
    package func openHelpRequests(in classID: Int64) throws(ProgressError) -> [HelpRequest] {
        try progress.read { db in
            try Row.fetchAll(
                db, sql: "SELECT * FROM help_request WHERE class = ? AND reply IS NULL AND NOT is_closed ORDER BY id",
                arguments: [classID]
            ).map(HelpRequest.init)
        }
    }
}
