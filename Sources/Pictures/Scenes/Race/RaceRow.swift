import BSON
import LabSandbox
import LabViews
import ShardCluster
import Wording

/// A step of a race in words.
struct RaceRow {
    struct Change {
        let collection: String
        let text: String
        /// Whether the failed condition names this document.
        var isEvidence: Bool = false

        var sentence: String { "\(collection): \(text)\(isEvidence ? " (!)" : "")" }
    }

    /// Nil for a remark about the history.
    var lane: RaceHistory.Lane?
    var kind: RaceHistory.Step.Kind = .note
    let action: String
    var line: String?
    var reply: String = ""
    var changes: [Change] = []

    private static let maxSteps: Int = 24
    private static let maxChanges: Int = 6

    var detail: String { line.map { "\($0): \(reply)" } ?? reply }
    var isCommand: Bool { kind == .command || kind == .failedCommand }

    static func all(in history: RaceHistory, fields: [String]) -> [RaceRow] {
        var rows = history.steps.map { step in
            var changes = step.changes.prefix(maxChanges).map { change in
                Change(
                    collection: change.collection, text: text(of: change, fields),
                    isEvidence: change.after.map(history.evidence.contains) ?? false)
            }
            if let next = step.changes.dropFirst(maxChanges).first {
                changes.append(Change(collection: next.collection, text: "and more"))
            }
            return RaceRow(
                lane: step.lane, kind: step.kind, action: step.action, line: step.line.map { "line \($0)" },
                reply: step.reply, changes: changes)
        }
        if rows.count > maxSteps {
            let middle = maxSteps / 2..<rows.count - maxSteps / 2
            rows.replaceSubrange(middle, with: [RaceRow(action: counted(middle.count, "more step"))])
        }
        let written = history.steps.flatMap(\.changes).compactMap(\.after)
        let older = history.evidence.filter { !written.contains($0) }
        guard let collection = history.evidenceCollection, !older.isEmpty else { return rows }
        let changes = older.map { Change(collection: collection, text: text(of: $0, fields), isEvidence: true) }
        return [RaceRow(action: "Already stored", changes: changes)] + rows
    }

    /// "+ 21, eve@x.test", "deleted 21, eve@x.test" or "4: balance 100 -> 95".
    private static func text(of change: DocumentChange, _ fields: [String]) -> String {
        guard let after = change.after else { return "deleted " + text(of: change.before ?? [:], fields) }
        guard let before = change.before else { return "+ " + text(of: after, fields) }
        let keys = after.keys.prefix(50) + before.keys.prefix(50).filter { after[$0] == nil }
        let parts = chosen(keys.filter { before[$0] != after[$0] }, fields).map { key in
            "\(text(key, before[key])) -> \(text(after[key]))"
        }
        return "\(text(after["_id"])): " + parts.joined(separator: ", ")
    }

    private static func text(of document: BSONDocument, _ fields: [String]) -> String {
        let keys = ["_id"] + chosen(document.keys.filter { $0 != "_id" }, fields)
        return keys.map { text($0, document[$0]) }.joined(separator: ", ")
    }

    private static func chosen(_ keys: [String], _ fields: [String]) -> [String] {
        Array((keys.contains(where: fields.contains) ? keys.filter(fields.contains) : keys).prefix(3))
    }

    /// Strings usually explain themselves, so only other values get their field's name.
    private static func text(_ key: String, _ value: BSONValue?) -> String {
        key == "_id" || value?.string != nil ? text(value) : "\(key.cut(to: 30)) \(text(value))"
    }

    private static func text(_ value: BSONValue?) -> String {
        switch value {
        case .none: "none"
        case .objectID(let id)?: "#" + id.hex.suffix(3)
        case .array(let values)?: "[\(ValueText.of(.array(values)).cut(to: 30))]"
        case let value?: ValueText.of(value).cut(to: 30)
        }
    }
}
