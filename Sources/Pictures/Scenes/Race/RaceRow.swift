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
    private static let maxFields: Int = 3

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

    /// "+ 21, eve@x.test", "deleted 21, eve@x.test", "4: balance 100 -> 95" or "4: reviews.1.name: Ada -> Eve".
    private static func text(of change: DocumentChange, _ fields: [String]) -> String {
        guard let after = change.after else { return "deleted " + text(of: change.before ?? [:], fields) }
        guard let before = change.before else { return "+ " + text(of: after, fields) }
        let parts = chosen(changedKeys(from: before, to: after), fields).flatMap { key in
            nestedChanges(at: key.cut(to: 30), from: before[key], to: after[key])
                ?? ["\(DocumentText.text(of: before[key], named: key)) -> \(DocumentText.text(of: after[key]))"]
        }
        return "\(DocumentText.text(of: after["_id"])): " + parts.prefix(maxFields).joined(separator: ", ")
    }

    private static func changedKeys(from before: BSONDocument, to after: BSONDocument) -> [String] {
        (after.keys.prefix(50) + before.keys.prefix(50).filter { after[$0] == nil }).filter { before[$0] != after[$0] }
    }

    /// Nil if the values are best shown whole, as is a list of plain values that has grown or shrunk.
    private static func nestedChanges(at path: String, from before: BSONValue?, to after: BSONValue?) -> [String]? {
        let changes: [(key: String, before: BSONValue?, after: BSONValue?)]
        switch (before, after) {
        case (.document(let old)?, .document(let new)?):
            changes = changedKeys(from: old, to: new).prefix(maxFields).map { ($0.cut(to: 30), old[$0], new[$0]) }
        case (.array(let old)?, .array(let new)?)
        where old.count == new.count || (new.first ?? old.first)?.document != nil:
            let places = (0..<max(old.count, new.count)).filter { old.dropFirst($0).first != new.dropFirst($0).first }
            changes = places.prefix(maxFields).map { (String($0), old.dropFirst($0).first, new.dropFirst($0).first) }
        default: return nil
        }
        return changes.flatMap { key, before, after in
            nestedChanges(at: "\(path).\(key)", from: before, to: after)
                ?? ["\(path).\(key): \(DocumentText.text(of: before)) -> \(DocumentText.text(of: after))"]
        }
    }

    private static func text(of document: BSONDocument, _ fields: [String]) -> String {
        let keys = ["_id"] + chosen(document.keys.filter { $0 != "_id" }, fields)
        return keys.map { DocumentText.text(of: document[$0], named: $0) }.joined(separator: ", ")
    }

    private static func chosen(_ keys: [String], _ fields: [String]) -> [String] {
        Array((keys.contains(where: fields.contains) ? keys.filter(fields.contains) : keys).prefix(maxFields))
    }
}
