import BSON
import Wording

/// A command's reply in a few words.
struct RaceReply {
    let text: String
    let isError: Bool
    let isTransient: Bool

    private static let errors: [Int64: String] = [11000: "duplicate key", 112: "write conflict", 251: "was aborted"]

    /// - Parameter remark: Follows the outcome of a successful command.
    init(_ reply: BSONDocument, to name: String, remark: String?) {
        let writeError = reply["writeErrors"]?.array?.first ?? reply["writeConcernError"]
        let error = reply["ok"]?.truthy == true ? writeError?.document : reply
        isError = error != nil
        isTransient = Machine.labels(of: reply).contains("TransientTransactionError")
        if let error {
            let code = error["code"]?.int64 ?? 0
            text = Self.errors[code] ?? "error \(code)"
        } else {
            text = Self.outcome(reply, of: name) + (remark.map { ", " + $0 } ?? "")
        }
    }

    private static func outcome(_ reply: BSONDocument, of name: String) -> String {
        if let found = reply["cursor"]?.document?["firstBatch"]?.array ?? reply["values"]?.array, name != "bulkWrite" {
            if found.isEmpty { return "nothing found" }
            return name == "find" ? "found \(found.count)" : counted(found.count, "result")
        }
        let result = reply["lastErrorObject"]?.document ?? reply
        guard let count = result["n"]?.int64 else { return "ok" }
        if count == 0 { return "no match" }
        if name == "insert" || result["upserted"] != nil { return "inserted \(count)" }
        if let changed = result["nModified"]?.int64 { return changed == 0 ? "no change" : "changed \(changed)" }
        return name == "delete" ? "deleted \(count)" : "matched \(count)"
    }
}
