import BSON
import QueryLanguage
import ShardStorage

/// `min` and `max` of a find: the hinted index is scanned from one key up to the other.
struct IndexLimits: Sendable {
    private let min: BSONDocument?
    private let max: BSONDocument?

    /// Nil if there is neither. An empty document means no limit.
    ///
    /// - Throws: Location51176 for different fields.
    init?(min: BSONDocument?, max: BSONDocument?) throws(CommandError) {
        self.min = min.flatMap { $0.isEmpty ? nil : $0 }
        self.max = max.flatMap { $0.isEmpty ? nil : $0 }
        if let min = self.min, let max = self.max, min.keys != max.keys {
            throw .location(51176, "min and max must have the same field names")
        }
        if self.min == nil, self.max == nil { return nil }
    }

    /// - Throws: NoQueryExecutionPlans (291) without the hint of an index.
    func requireIndex(_ hint: BSONValue?, of name: String) throws(CommandError) {
        let reason: String
        if hint == nil {
            reason = "When using min()/max() a hint of which index to use must be provided"
        } else if hint?.document?.first?.key == "$natural" {
            reason = "min and max are incompatible with $natural"
        } else {
            return
        }
        throw CommandError(.noQueryExecutionPlans, Self.planning(name, reason))
    }

    /// - Throws: Location51174 if the index has other fields, Location51175 if the limits are in the wrong order.
    func range(in index: IndexSpec, of name: String) throws(CommandError) -> KeyRange {
        let key = index.key
        guard [min, max].allSatisfy({ $0 == nil || $0?.keys == key.keys }) else {
            throw .location(51174, Self.planning(name, "The index chosen is not compatible with min/max"))
        }
        let directions = key.map { ($0.value.double ?? 1) < 0 ? -1 : 1 }
        func bound(_ limit: BSONDocument?) -> KeyString? {
            limit.map { KeyString(index.collation.keys($0.map(\.value)), directions: directions) }
        }
        let range = KeyRange(low: bound(min) ?? .lowest, high: bound(max) ?? .highest)
        guard !range.isEmpty else {
            throw .location(
                51175,
                Self.planning(
                    name,
                    "The value provided for min() does not come before the value provided for max() in the hinted "
                        + "index"))
        }
        return range
    }

    private static func planning(_ name: String, _ reason: String) -> String {
        "error processing query: ns=\(name): planner returned error :: caused by :: \(reason)"
    }
}
