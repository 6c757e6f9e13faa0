import BSON
import SimKernel

/// The state of an accumulator for one group.
struct AccumulatorState: Sendable {
    private let kind: AccumulatorKind
    private let maxCount: Int
    private let collation: Collation
    private var sum = NumberSum()
    private var count: Int64 = 0
    private var value: BSONValue?
    private var values: [BSONValue] = []
    private var keys: [KeyString] = []
    private var seen: Set<KeyString> = []
    private var mean = 0.0
    private var squares = 0.0
    private var merged = MergedFields()
    /// The memory of `value`, `values` and their keys.
    private var valueBytes = 0

    /// An estimate of the memory that the state has collected.
    private var bytes: Int { valueBytes + merged.bytes }

    /// The maximum number of values per group, which models the server's memory limit of 100 MB.
    static let valueLimit = 1_000_000

    /// - Parameter maxCount: How many values `$topN` and similar accumulators return.
    init(_ kind: AccumulatorKind, _ collation: Collation, keeping maxCount: Int = 1) {
        self.collation = collation
        self.kind = kind
        self.maxCount = maxCount
    }

    /// - Returns: By how many bytes the state has grown.
    @discardableResult
    mutating func add(_ new: BSONValue?, document: BSONDocument? = nil) throws(CommandError) -> Int {
        let before = bytes
        try accumulate(new, document)
        try WorkMeter.charge(max(0, bytes - before) / 4_096)
        return bytes - before
    }

    /// Repeats the last value, for the accumulators that `GroupStage.countedFields` allows.
    mutating func addAgain(_ value: BSONValue?, times: Int) {
        sum.addAgain(value, times: times)
        count += Int64(times)
    }

    private mutating func accumulate(_ new: BSONValue?, _ document: BSONDocument?) throws(CommandError) {
        switch kind {
        case .sum, .average: sum.add(new)
        case .count: count += 1
        case .minimum: keep(new) { $0 < 0 }
        case .maximum: keep(new) { $0 > 0 }
        case .first:
            if count == 0 { set(new) }
            count += 1
        case .last: set(new)
        case .push:
            if let new { try collect(new) }
        case .addToSet:
            guard let new else { return }
            let key = KeyString(collation.key(new))
            try WorkMeter.charge(key.bytes.count / 256)
            guard seen.insert(key).inserted else { return }
            valueBytes += StepBudget.entryBytes + key.bytes.count
            try collect(new)
        case .deviation: addDeviation(new)
        case .percentile:
            if let new, new.isNumber, !MatchComparison.isNaN(new) { try collect(new) }
        case .mergeObjects: try merged.merge(new)
        case .firstN:
            if values.count < maxCount { try collect(new ?? .null) }
        case .lastN:
            try collect(new ?? .null)
            guard values.count >= 2 * maxCount else { return }
            values.removeFirst(values.count - maxCount)
            valueBytes = values.reduce(0) { $0 + $1.memoryBytes }
        case .minN, .maxN:
            if let new, !new.isNullish { try collect(new) }
        case .ranked(let pattern, _, _):
            try collect(new ?? .null)
            let key = try pattern.collated(by: collation).key(document ?? BSONDocument())
            valueBytes += StepBudget.entryBytes + key.bytes.count
            keys.append(key)
        }
    }

    private mutating func collect(_ new: BSONValue) throws(CommandError) {
        guard values.count < Self.valueLimit else {
            throw .exceededMemoryLimit(
                "$push used too much memory and cannot spill to disk. Memory limit: 104857600 bytes")
        }
        valueBytes += new.memoryBytes
        values.append(new)
    }

    private mutating func set(_ new: BSONValue?) {
        value = new
        valueBytes = new?.memoryBytes ?? 0
    }

    private mutating func keep(_ new: BSONValue?, _ isBetter: (Int) -> Bool) {
        guard let new, !new.isNullish else { return }
        if value.map({ isBetter(collation.compare(new, $0)) }) ?? true { set(new) }
    }

    /// Welford's recurrence.
    private mutating func addDeviation(_ new: BSONValue?) {
        guard let new, new.isNumber, let number = new.double else { return }
        count += 1
        let distance = number - mean
        mean += distance / Double(count)
        squares += distance * (number - mean)
    }

    var result: BSONValue {
        switch kind {
        case .sum: return sum.total
        case .count: return Int32(exactly: count).map(BSONValue.int32) ?? .int64(count)
        case .average: return sum.average
        case .minimum, .maximum, .first, .last: return value ?? .null
        case .push, .addToSet, .firstN: return .array(values)
        case .lastN: return .array(Array(values.suffix(maxCount)))
        case .minN: return .array(Array(StableSort.sorted(values, by: collation.compare).prefix(maxCount)))
        case .maxN:
            return .array(Array(StableSort.sorted(values) { collation.compare($1, $0) }.prefix(maxCount)))
        case .deviation(let isSample):
            let divisor = count - (isSample ? 1 : 0)
            return divisor > 0 ? .double(Arithmetic.sqrt(squares / Double(divisor))) : .null
        case .mergeObjects: return .document(merged.document)
        case .percentile(let percentile): return percentile.result(of: values.compactMap(\.double))
        case .ranked(_, let isBottom, let isSingle):
            func precedes(_ a: Int, _ b: Int) -> Bool { keys[a] < keys[b] || (keys[a] == keys[b] && a < b) }
            // Among equal keys the earliest documents win, for `$bottom` too.
            let order = keys.indices.sorted {
                isBottom && keys[$0] != keys[$1] ? keys[$1] < keys[$0] : precedes($0, $1)
            }
            let picked = order.prefix(maxCount).sorted(by: precedes).map { values[$0] }
            return isSingle ? picked.first ?? .null : .array(picked)
        }
    }
}
