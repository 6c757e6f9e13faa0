import BSON
import QueryLanguage
import SimKernel

/// Walks an index as the server's IndexBoundsChecker does: from a key outside the bounds it seeks to the next key that
/// may be inside. Each key that it lands on counts as examined.
struct KeyWalk {
    private struct Field {
        let path: [String]
        let isHashed: Bool
        let isDescending: Bool
        /// The encoded intervals, in the order of the scan.
        let ranges: [KeyRange]
        /// The same intervals, each from its start to its end in the scan.
        let intervals: [ValueInterval]
    }

    private enum Verdict {
        case inside
        case seek(KeyString)
        case done
    }

    private let scan: IndexScan
    private let fields: [Field]

    /// Nil if a document does not determine its key.
    init?(_ scan: IndexScan) {
        guard !scan.isMultikey, scan.index.collation.isSimple else { return nil }
        self.scan = scan
        fields = zip(scan.index.key, scan.intervals).map { field, intervals in
            let isDescending = (field.value.double ?? 1) < 0
            let ranges = intervals.map { $0.keyRange(descending: isDescending) }
            return Field(
                path: FieldPath(field.key).parts, isHashed: field.value.string == "hashed", isDescending: isDescending,
                ranges: isDescending == scan.isReverse ? ranges : ranges.reversed(),
                intervals: isDescending == scan.isReverse ? intervals : intervals.reversed().map(\.reversed))
        }
    }

    /// Calls `body` for each examined key until it returns false: with its document, or nil if it is outside the
    /// bounds. Returns false if `body` did, and nil if the last key ended the scan.
    ///
    /// - Parameter distinctFields: After each match, skips the keys with the same values in this many fields.
    func visit(
        _ stored: StoredCollection, distinctFields: Int?, _ budget: StepBudget,
        _ body: (BSONDocument?) throws(CommandError) -> Bool
    ) throws(CommandError) -> Bool? {
        guard fields.allSatisfy({ !$0.ranges.isEmpty }) else { return true }
        var next: KeyString? = start(after: [], interval: 0)
        var outcome: Bool? = true
        while let position = next.take() {
            try budget.take(1 + stored.bulk.runs.count)
            let rest = scan.isReverse ? KeyRange(low: .lowest, high: position) : KeyRange(low: position, high: .highest)
            try stored.forEach(.index(scan.index.name, ranges: [rest], reverse: scan.isReverse)) {
                (_, document) throws(CommandError) in
                let key = key(of: document)
                var isInside = false
                switch check(key) {
                case .inside: (isInside, next) = (true, distinctFields.map { end(of: key[..<$0]) })
                case .seek(let target): next = target
                case .done: outcome = nil
                }
                if try !body(isInside ? document : nil) { (outcome, next) = (false, nil) }
                return outcome == true && next == nil
            }
        }
        return outcome
    }

    private func key(of document: BSONDocument) -> [KeyString] {
        fields.map { field in
            let value = document.value(at: field.path) ?? .null
            return KeyString(field.isHashed ? .int64(HashedKey.hash(value)) : value, descending: field.isDescending)
        }
    }

    private func check(_ key: [KeyString]) -> Verdict {
        for (place, field) in fields.enumerated() {
            let value = key[place]
            let ahead = field.ranges.indices.partitioningIndex {
                scan.isReverse ? !(value < field.ranges[$0].low) : value < field.ranges[$0].high
            }
            guard ahead < field.ranges.count else {
                return isLast(key[..<place]) ? .done : .seek(end(of: key[..<place]))
            }
            if !field.ranges[ahead].contains(value) {
                return .seek(start(after: key[..<place], interval: ahead))
            }
        }
        return .inside
    }

    /// The position after all keys with a prefix.
    private func end(of prefix: ArraySlice<KeyString>) -> KeyString {
        let key = KeyString(bytes: prefix.flatMap(\.bytes))
        return scan.isReverse ? key : key.afterPrefix
    }

    /// Whether the bounds contain no later prefix.
    private func isLast(_ prefix: ArraySlice<KeyString>) -> Bool {
        zip(prefix, fields).allSatisfy { value, field in
            field.intervals.last.map { KeyString($0.high, descending: field.isDescending) } == value
        }
    }

    /// The first position with a prefix and the next field in one of its intervals.
    private func start(after prefix: ArraySlice<KeyString>, interval place: Int) -> KeyString {
        guard prefix.count < fields.count else {
            let key = KeyString(bytes: prefix.flatMap(\.bytes))
            return scan.isReverse ? key.afterPrefix : key
        }
        let field = fields[prefix.count]
        let interval = field.intervals[place]
        let longer = prefix + [KeyString(interval.low, descending: field.isDescending)]
        return interval.includesLow ? start(after: longer, interval: 0) : end(of: longer)
    }
}
