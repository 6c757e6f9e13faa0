import BSON
import QueryLanguage
import SimKernel

/// A finished operation on one process, as its log and its profiler show it.
struct LoggedOperation: Sendable {
    /// The profiler's `op`.
    enum Kind: String, Sendable {
        case query, insert, update, remove, getmore, command
    }

    let kind: Kind
    let namespace: Namespace
    /// The command, or one statement of an update or delete.
    let command: BSONDocument
    var originatingCommand: BSONDocument?
    /// The fields that both formats share, such as `planSummary`.
    let figures: BSONDocument
    var application: String?
    var time: Micros = 0
    var duration: Micros = 0
    /// The part of the duration that it waited in a member's queue.
    var queued: Micros = 0

    /// What `slowms` applies to.
    var workingTime: Micros { duration - queued }

    static let maxCommandBytes: Int = 10_240

    var profileDocument: BSONDocument {
        var document: BSONDocument = ["op": .string(kind.rawValue), "ns": .string(namespace.text)]
        document.append(fieldsOf: commands)
        document.append(fieldsOf: figures)
        document.append("millis", .integer(duration / 1_000))
        document.append("ts", .date(VirtualDate.ms(time)))
        if let application { document.append("appName", .string(application)) }
        return document
    }

    func logLine(isOnRouter: Bool) -> String {
        var attributes: BSONDocument = [
            "type": .string(isStatement ? kind.rawValue : "command"), "ns": .string(namespace.text),
        ]
        if let application { attributes.append("appName", .string(application)) }
        attributes.append(fieldsOf: commands)
        attributes.append(fieldsOf: figures)
        if !isOnRouter { attributes.append("workingMillis", .integer(workingTime / 1_000)) }
        attributes.append("durationMillis", .integer(duration / 1_000))
        return ExtendedJSON.relaxed([
            "t": .date(VirtualDate.ms(time)), "s": "I", "c": .string(isStatement ? "WRITE" : "COMMAND"), "id": 51803,
            "svc": .string(isOnRouter ? "R" : "S"), "ctx": "conn", "msg": "Slow query", "attr": .document(attributes),
        ])
    }

    private var isStatement: Bool { (kind == .update || kind == .remove) && command.contains("q") }

    private var commands: BSONDocument {
        func shown(_ command: BSONDocument) -> BSONValue {
            .document(
                isStatement || command.contains("$db") ? command : command.setting("$db", .string(namespace.database)))
        }
        return BSONDocument([("command", shown(command))]).setting("originatingCommand", originatingCommand.map(shown))
    }

    /// A large command loses its batch. If that is not enough, only the start of its text and a short comment are kept.
    static func truncated(_ command: BSONDocument) -> BSONDocument {
        guard command.bytes.count > maxCommandBytes else { return command }
        var rest = BSONDocument()
        command.withCursor { cursor in
            while cursor.next() {
                if cursor.key(isOneOf: ["documents", "updates", "deletes", "ops"]) { continue }
                rest.append(cursor.key, cursor.value)
            }
        }
        guard rest.bytes.count > maxCommandBytes else { return rest }
        var start: BSONDocument = ["$truncated": .string(truncated(text: rest.serverText))]
        if let comment = rest["comment"], comment.memoryBytes <= maxCommandBytes / 4 {
            start.append("comment", comment)
        }
        return start
    }

    static func truncated(text: String) -> String {
        guard text.utf8.count > maxCommandBytes else { return text }
        return String(decoding: text.utf8.prefix(maxCommandBytes), as: UTF8.self) + "..."
    }

    static func figures(of plan: QueryProfile.Plan, _ statistics: ReadStatistics) -> BSONDocument {
        var figures: BSONDocument = [
            "planSummary": .string(plan.summary), "keysExamined": .integer(statistics.keysExamined),
            "docsExamined": .integer(statistics.documentsExamined),
        ]
        if plan.sortsInMemory { figures.append("hasSortStage", true) }
        return figures
    }
}
