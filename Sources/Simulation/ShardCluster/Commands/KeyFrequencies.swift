import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// How often each value of a shard key occurs in a sample of a collection's documents.
struct KeyFrequencies {
    typealias Group = (value: BSONDocument, frequency: Int)

    /// The server's `numMostCommonValues`.
    private static let reported = 5

    let sampled: Int
    private let pattern: ShardKeyPattern
    private let budget = StepBudget()
    private var groups: [KeyString: Group] = [:]
    /// Unique values that are counted without a group, because they cannot be reported.
    private var omitted = 0

    init(_ shares: [StoredCollection], _ pattern: ShardKeyPattern, sampleSize: Int) throws(CommandError) {
        let total = shares.reduce(0) { $0 + $1.count }
        self.pattern = pattern
        sampled = min(sampleSize, total)
        if sampled < total { try budget.require(sampled) }
        var places = sampled < total ? Self.places(sampled, among: total)[...] : []
        var position = 0
        for share in shares {
            try share.withoutBulk.forEach(.collectionScan) { (_, document) throws(CommandError) in
                if sampled == total || places.first == position { try add(document) } else { try budget.take() }
                if places.first == position { places.removeFirst() }
                position += 1
                return true
            }
            guard share.bulkCount > 0 else { continue }
            let selection = BulkSelection(share.bulk.runs, keys: [.min..<(.max)], order: .number, isReverse: false)
            if sampled == total {
                try addAll(selection)
            } else {
                while let place = places.first, place < position + selection.count {
                    places.removeFirst()
                    try add(Self.unpadded(selection[place - position]))
                }
            }
            position += selection.count
        }
    }

    /// A random position in each of `count` equal parts. Even steps would miss the values of periodic data.
    static func places(_ count: Int, among total: Int) -> [Int] {
        var chance = Generator(seed: UInt64(total))
        func start(_ part: Int) -> Int { total / count * part + total % count * part / count }
        return (0..<count).map { start($0) + Int(chance.below(UInt64(start($0 + 1) - start($0)))) }
    }

    var distinct: Int { groups.count + omitted }

    /// Ties are in key order.
    var mostCommon: [Group] {
        var best: [(key: KeyString, group: Group)] = []
        for (key, group) in groups {
            let place = best.lastIndex { ($0.group.frequency, key) > (group.frequency, $0.key) }.map { $0 + 1 } ?? 0
            best.insert((key, group), at: place)
            if best.count > Self.reported { best.removeLast() }
        }
        return best.map(\.group)
    }

    /// A key needs an index, and none on the padding can hold generated documents.
    private static func unpadded(_ entry: BulkSelection.Entry) -> BSONDocument {
        var entry = entry
        entry.isPadded = false
        return entry.document
    }

    private mutating func addAll(_ selection: BulkSelection) throws(CommandError) {
        var need = BulkSelection.Need.counts(of: Set(pattern.fields.map { $0.path[0] }))
        if pattern.fields[0].name == "_id" {
            need = .first(Self.reported, sortedBy: [])
            omitted += max(0, selection.count - Self.reported)
        }
        if selection.summary(need) == nil { try budget.require(selection.count) }
        for entry in selection.entries(need) { try add(Self.unpadded(entry), count: entry.count) }
    }

    private mutating func add(_ document: BSONDocument, count: Int = 1) throws(CommandError) {
        try budget.take()
        let value = try pattern.extract(from: document)
        let key = KeyString(value.values, directions: [])
        let known = groups.count
        groups[key, default: (value, 0)].frequency += count
        guard groups.count > known else { return }
        try budget.hold(key)
        try budget.hold(value)
    }
}
