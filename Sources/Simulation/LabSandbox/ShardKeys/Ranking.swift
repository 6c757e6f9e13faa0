import BSON

/// Documents sorted by a value. Each distinct value has a rank, so later steps compare only integers.
struct Ranking {
    /// The documents' positions by rank. Equal values keep their order.
    let sorted: [Int]
    /// The rank of each document.
    private(set) var ranks: [Int]
    /// Where each rank begins in `sorted`, followed by the end.
    private var starts: [Int] = []

    /// The first bytes of a key, which decide most comparisons without following a pointer.
    private struct Prefix {
        var bits: UInt128 = 0
        let isWhole: Bool
        let position: Int

        init(_ key: KeyString, position: Int) {
            isWhole = key.bytes.count <= 16
            self.position = position
            for index in 0..<16 { bits = bits << 8 | UInt128(index < key.bytes.count ? key.bytes[index] : 0) }
        }
    }

    init(_ keys: [KeyString]) {
        let prefixes = keys.indices.map { Prefix(keys[$0], position: $0) }.sorted {
            $0.bits != $1.bits || $0.isWhole ? $0.bits < $1.bits : keys[$0.position] < keys[$1.position]
        }
        self.init(sorted: prefixes.map { $0.position }) { index in
            let (one, other) = (prefixes[index - 1], prefixes[index])
            return one.bits == other.bits && (one.isWhole || keys[one.position] == keys[other.position])
        }
    }

    private init(sorted: [Int], equalsPrevious: (Int) -> Bool) {
        self.sorted = sorted
        ranks = sorted
        for index in sorted.indices {
            if index == 0 || !equalsPrevious(index) { starts.append(index) }
            ranks[sorted[index]] = starts.count - 1
        }
        starts.append(sorted.count)
    }

    /// The number of distinct values.
    var count: Int { starts.count - 1 }

    var mostFrequent: Int { (0..<count).max { frequency($0) < frequency($1) } ?? 0 }

    /// The number of pairs of documents that have the same value.
    var equalPairs: Int { (0..<count).reduce(0) { $0 + frequency($1) * (frequency($1) - 1) } / 2 }

    func frequency(_ rank: Int) -> Int { starts[rank + 1] - starts[rank] }

    func documents(in ranks: Range<Int>) -> Int { starts[ranks.upperBound] - starts[ranks.lowerBound] }

    /// The position of the first document with a value.
    func first(_ rank: Int) -> Int { sorted[starts[rank]] }

    func positions(_ rank: Int) -> ArraySlice<Int> { sorted[starts[rank]..<starts[rank + 1]] }

    /// The ranking of a compound key, by a counting sort in linear time.
    func refined(by next: Ranking) -> Ranking {
        var free = starts
        var order = sorted
        for position in next.sorted {
            order[free[ranks[position]]] = position
            free[ranks[position]] += 1
        }
        return Ranking(sorted: order) {
            ranks[order[$0 - 1]] == ranks[order[$0]] && next.ranks[order[$0 - 1]] == next.ranks[order[$0]]
        }
    }
}

extension Range<Int> {
    /// At most `limit` numbers at even distances.
    func spaced(_ limit: Int) -> [Int] {
        count <= limit ? Array(self) : (0..<limit).map { lowerBound + (2 * $0 + 1) * count / (2 * limit) }
    }
}

extension [Double] {
    var median: Double? {
        let sorted = sorted()
        return isEmpty ? nil : (sorted[(count - 1) / 2] + sorted[count / 2]) / 2
    }
}
