import BSON
import Wording

/// The external commands since the last typed input. Front ends show them as one entry, and undo takes them back as one.
struct ExternalRun: Sendable {
    private static let maxNames = 8
    private static let maxTextLength = 300

    /// Whether the undo history holds the state from before this run's first write.
    var isUndoable = false
    /// The invariants that this run has broken.
    var broken: [Effect] = []
    /// The replies to the last input only.
    var replies: [ExternalReply] = []

    private var applications: [String] = []
    /// The count per command name, in order of first use.
    private var commands: [(name: String, count: Int)] = []
    private var total = 0
    private var failures = 0
    private var lastError = ""

    mutating func count(_ command: BSONDocument, from application: String) {
        total += 1
        let application: String = Self.shortened(application)
        if !application.isEmpty, applications.count < Self.maxNames, !applications.contains(application) {
            applications.append(application)
        }
        let name: String = Self.shortened(command.firstKey ?? "")
        if let index = commands.firstIndex(where: { $0.name == name }) {
            commands[index].count += 1
        } else if commands.count < Self.maxNames {
            commands.append((name, 1))
        }
    }

    mutating func reply(_ reply: BSONDocument, to connection: Int) {
        replies.append(ExternalReply(connection, reply))
        let error: BSONDocument? =
            reply["ok"]?.truthy == true
            ? reply["writeErrors"]?.array?.first?.document ?? reply["writeConcernError"]?.document : reply
        if let error { countFailure(error["errmsg"]?.string ?? "") }
    }

    mutating func countFailure(_ message: String) {
        failures += 1
        lastError = Self.shortened(message)
    }

    /// Such as "49 commands from worker: 1 find, 24 update, 24 delete."
    func summary(waiting: Int) -> String {
        var names: [String] = commands.map { "\($0.count) \($0.name)" }
        let others: Int = commands.reduce(total) { $0 - $1.count }
        if others > 0 { names.append("\(others) more") }
        let sender: String = applications.isEmpty ? "" : " from \(listed(applications))"
        var lines: [String] = []
        if total > 0 { lines.append("\(counted(total, "command"))\(sender): \(names.joined(separator: ", ")).") }
        if failures > 0 { lines.append("\(failures) failed\(failures > 1 ? ", the last with" : ""): \(lastError)") }
        if waiting > 0 { lines.append("\(waiting) still waiting for a reply.") }
        return lines.isEmpty ? "No command is waiting any more." : lines.joined(separator: "\n")
    }

    private static func shortened(_ text: String) -> String {
        String(String.UnicodeScalarView(text.unicodeScalars.prefix(maxTextLength)))
    }
}
