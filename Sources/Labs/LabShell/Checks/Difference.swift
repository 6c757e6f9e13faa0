import BSON
import ShellSyntax
import SimKernel
import Wording

extension Machine {
    /// Describes where two values first differ; nil if they are equal. Numbers of different types can be equal, as for the
    /// server.
    mutating func difference(_ left: Value, _ right: Value, at span: SourceSpan) throws(Interruption) -> String? {
        Difference.find(try bson(of: left, at: span), try bson(of: right, at: span), path: "")
    }
}

/// Compares two values and describes their first difference, with chunks and shards by name.
enum Difference {
    static func find(_ left: BSONValue, _ right: BSONValue, path: String) -> String? {
        switch (left, right) {
        case (.document(let a), .document(let b)): return find(a, b, path: path)
        case (.array(let a), .array(let b)): return find(a, b, path: path)
        default:
            if BSONValue.compare(left, right) == 0 { return nil }
            return "\(path.isEmpty ? "it" : path) is \(text(left)); expected \(text(right))"
        }
    }

    private static func find(_ a: BSONDocument, _ b: BSONDocument, path: String) -> String? {
        if let chunk = chunkName(a), chunkName(b) == chunk, let here = a["shard"]?.string,
            let there = b["shard"]?.string, here != there
        {
            return "\(chunk) is on \(here); expected on \(there)"
        }
        if a == b { return nil }
        let owner = subject(a, path)
        let (left, right) = (fields(of: a), fields(of: b))
        for (key, value) in a {
            let place = owner.isEmpty ? key : "\(owner).\(key)"
            guard let other = right[Array(key.utf8)] else {
                return "\(place) is \(text(value)); expected no such field"
            }
            if let found = find(value, other, path: place) { return found }
        }
        for (key, value) in b where left[Array(key.utf8)] == nil {
            return "\(owner.isEmpty ? key : "\(owner).\(key)") is missing; expected \(text(value))"
        }
        return nil
    }

    private static func fields(of document: BSONDocument) -> [[UInt8]: BSONValue] {
        let fields = document.map { (Array($0.key.utf8), $0.value) }
        WorkMeter.spend(fields.count / 4)
        return Dictionary(fields) { first, _ in first }
    }

    private static func find(_ a: [BSONValue], _ b: [BSONValue], path: String) -> String? {
        for (index, (left, right)) in zip(a, b).enumerated() {
            if let found = find(left, right, path: "\(path)[\(index)]") { return found }
        }
        guard a.count != b.count else { return nil }
        let name = path.isEmpty ? "the list" : path
        return "\(name) has \(counted(a.count, "element")); expected \(b.count)"
    }

    /// `chunk [k, m)` if the document has `min` and `max` bounds, else nil.
    private static func chunkName(_ document: BSONDocument) -> String? {
        guard let min = document["min"]?.document, let max = document["max"]?.document else { return nil }
        return "chunk [\(bound(min)), \(bound(max)))"
    }

    private static func bound(_ document: BSONDocument) -> String {
        document.map { $0.value.string ?? text($0.value) }.joined(separator: ", ")
    }

    /// The name of a document in messages: a chunk's bounds, its `name` or `_id`, or else its path.
    private static func subject(_ document: BSONDocument, _ path: String) -> String {
        if let chunk = chunkName(document) { return chunk }
        return document["name"]?.string ?? document["_id"]?.string ?? path
    }

    private static func text(_ value: BSONValue) -> String {
        switch value {
        case .string(let text): StringLiteral.quoted(text)
        case .minKey: "MinKey"
        case .maxKey: "MaxKey"
        case .date(let milliseconds): DateString.iso(Double(milliseconds)) ?? "an invalid date"
        case .int32, .int64, .double, .decimal128: BSONText.plain(value)
        case .document, .array: String(ExtendedJSON.relaxed(value).prefix(60))
        default: BSONText.printed(value)
        }
    }
}
