import BSON
import QueryLanguage
package import ShardCluster
import Wording

/// What one shard key would do with a sample. Shares are between 0 and 1.
package struct KeyReport: Sendable {
    /// Neighbouring chunks that begin with the same value of the first field.
    package struct Group: Sendable {
        package let value: String
        /// The value's share of the documents.
        package let share: Double
        package fileprivate(set) var chunks: Range<Int>
    }

    /// A sample can prove a key bad, but never good.
    package enum Verdict: String, Sendable {
        case ruledOut, tradeOff, notRuledOut
    }

    package let pattern: ShardKeyPattern
    /// Why MongoDB would not shard by the key.
    package private(set) var refused: String?
    /// The share of the documents that have the most frequent value. Nil for a key with an array.
    package private(set) var largestValue: Double?
    package private(set) var largestCount: Int = 0
    package private(set) var largestBytes: Int64?
    package private(set) var distinctValues: Int?
    /// Each chunk's share of the inserts, in consecutive windows.
    package private(set) var windows: [[Double]] = []
    package private(set) var bounds: [KeyBound] = []
    package private(set) var groups: [Group] = []
    package private(set) var queries: [QueryRouting] = []
    package internal(set) var weaknesses: [KeyWeakness] = []
    package private(set) var unchecked: [UncheckedQuestion] = []

    package static let hotShare: Double = 0.25
    /// A value that was seen less often says little about the whole collection.
    static let minOccurrences: Int = 20

    init(_ key: BSONDocument, on sample: KeySample, queries: [SampleQuery])
        throws(CommandError)
    {
        guard key.count <= 32, Set(key.keys).count == key.count, let pattern = try? ShardKeyPattern(key) else {
            throw .badValue(
                "\(BSONValue.document(key).excerpt) is not a valid shard key. Give each field the value 1, or at most one \"hashed\"."
            )
        }
        self.pattern = pattern
        let options = sample.options
        let columns = try key.keys.map(sample.column)
        let chunks = SampleChunks(pattern, columns: columns, of: sample)
        bounds = chunks.bounds
        for query in queries { self.queries.append(try query.routing(in: chunks, bounds: bounds)) }
        if let column = columns.first(where: { $0.arrays > 0 }) {
            refused =
                "A shard key cannot contain an array, and \(column.name) has one in \(counted(column.arrays, "document"))."
            return
        }
        if let index = options.unique.first(where: { $0.first != "_id" && !$0.starts(with: key.keys) }) {
            refused = "The unique index on \(listed(index)) does not begin with the whole key."
        }
        measure(chunks, sizeBytes: options.sizeBytes)
        try findWeaknesses(in: chunks, of: sample)
        unchecked = openQuestions(in: chunks, of: sample, queries: queries)
    }

    package var verdict: Verdict {
        if refused != nil || weaknesses.contains(where: \.rulesOut) { return .ruledOut }
        return weaknesses.isEmpty ? .notRuledOut : .tradeOff
    }

    /// A field that may change counts more than a scattered query, because usually no key targets all queries.
    func isPreferred(to other: KeyReport) -> Bool {
        func objections(_ key: KeyReport) -> [Int] {
            [
                key.refused == nil ? 0 : 1, key.verdict == .ruledOut ? 1 : 0,
                key.unchecked.count { $0.kind == .changes },
                key.weaknesses.count { $0.kind != .scatterGather }, key.weaknesses.count,
                key.queries.count { $0.kind == .all },
                key.unchecked.count { $0.remedy != .size },
            ]
        }
        return objections(self).lexicographicallyPrecedes(objections(other))
    }

    /// The key as it is typed in the shell.
    package var text: String { BSONValue.document(pattern.document).shellLiteral }

    /// The busiest chunk's share of the inserts, in the median window.
    package var hottestChunk: Double? { windows.compactMap { $0.max() }.median }

    package var isHot: Bool { hottestChunk ?? 0 > Self.hotShare }

    package static func percent(_ share: Double) -> String {
        share < 0.001 ? "under 0.1 %" : Figure.decimal(100 * share, places: share < 0.01 ? 1 : 0) + " %"
    }

    private mutating func measure(_ chunks: SampleChunks, sizeBytes: Int64?) {
        let total = Double(chunks.ranking.ranks.count)
        distinctValues = chunks.ranking.count
        largestCount = chunks.ranking.frequency(chunks.ranking.mostFrequent)
        largestValue = Double(largestCount) / total
        if let sizeBytes, largestCount >= Self.minOccurrences {
            largestBytes = Int64(Double(sizeBytes) * Double(largestCount) / total)
        }
        windows = chunks.windows
        let leading = chunks.columns[0].ranged
        for (chunk, position) in chunks.starts.enumerated() {
            let rank = leading.ranks[position]
            if let last = groups.last, leading.ranks[chunks.starts[chunk - 1]] == rank {
                groups[groups.count - 1].chunks = last.chunks.lowerBound..<chunk + 1
            } else {
                let value = chunks.columns[0].values[position].excerpt
                groups.append(
                    Group(value: value, share: Double(leading.frequency(rank)) / total, chunks: chunk..<chunk + 1))
            }
        }
    }

    var document: BSONDocument {
        let routings = queries.map { query -> BSONValue in
            [
                "routing": .string(query.kind.rawValue), "typicalChunks": .double(query.typical),
                "mostFrequentChunks": .double(query.mostFrequent), "shards": .integer(query.shards),
                "shardsForLargest": .integer(query.shardsForLargest),
            ]
        }
        let warnings = weaknesses.map { weakness -> BSONValue in
            [
                "id": .string(weakness.kind.rawValue), "message": .string(weakness.message),
                "lab": .string(KeyWeakness.lab), "step": .integer(weakness.step), "rulesOut": .bool(weakness.rulesOut),
            ]
        }
        var document: BSONDocument = ["key": .document(pattern.document)]
        document.append("verdict", .string(verdict.rawValue))
        document.append("refused", refused.map(BSONValue.string) ?? .null)
        document.append("distinctValues", distinctValues.map { BSONValue.integer($0) } ?? .null)
        document.append("largestValue", largestValue.map(BSONValue.double) ?? .null)
        document.append("largestValueBytes", largestBytes.map(BSONValue.int64) ?? .null)
        document.append("hottestChunk", hottestChunk.map(BSONValue.double) ?? .null)
        document.append("queries", .array(routings))
        document.append("warnings", .array(warnings))
        document.append("unchecked", .array(unchecked.map { .document($0.document) }))
        return document
    }
}
