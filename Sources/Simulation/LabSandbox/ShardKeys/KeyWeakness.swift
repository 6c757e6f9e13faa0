import BSON
import QueryLanguage
import ShardCluster
import Wording

/// A reason against a shard key.
package struct KeyWeakness: Sendable {
    package enum Kind: String, Sendable {
        case missingField, hashedFractions, fewValues, largeValue, monotonic, bursts, hotChunk, scatterGather, freeText
        case changingKey, refusedUpdate
    }

    package let kind: Kind
    /// A few words for a table.
    package fileprivate(set) var summary: String
    package fileprivate(set) var message: String
    /// False for a trade-off.
    package fileprivate(set) var rulesOut: Bool
    /// Whether one chunk at a time takes all inserts, although the measured ones may be spread.
    var takesAllInserts: Bool = false

    package static let lab: String = "mongodb/shard-keys"

    /// The number of the step of `lab` that teaches it.
    package var step: Int {
        switch kind {
        case .monotonic: 1
        case .fewValues, .hashedFractions, .scatterGather, .freeText: 2
        case .changingKey, .refusedUpdate: 3
        case .largeValue, .hotChunk: 4
        case .missingField, .bursts: 6
        }
    }
}

extension KeyReport {
    static let chunkBytes: Int64 = 128 << 20
    /// Without the collection's size, a value is called large above this share.
    private static let largeShare: Double = 0.05

    mutating func findWeaknesses(in chunks: SampleChunks, of sample: KeySample) throws(CommandError) {
        checkFields(chunks)
        checkValues(chunks)
        if let size = sample.options.sizeBytes, largestBytes == nil { checkRareValues(chunks.ranking, sizeBytes: size) }
        for column in chunks.columns where column.isProse {
            add(
                .freeText, "\(column.name) is free text",
                "\(column.name) is long text, which queries rarely match exactly. Editing it can move the document."
            )
        }
        if chunks.alwaysGrows {
            add(
                .monotonic, "The key only grows",
                "_id only grows, because an ObjectId begins with the time. The last chunk takes all inserts.")
        } else if let order = sample.order {
            let index = weaknesses.count
            let first = chunks.columns[0]
            let isUnmeasured = hottestChunk == nil && first.values.count >= Self.minOccurrences
            if isUnmeasured, !pattern.fields[0].hashed, first.followsFile {
                add(
                    .monotonic, "The key follows time",
                    "\(first.name) follows the order of arrival, so one chunk takes most inserts.")
            } else {
                checkInserts(chunks)
            }
            if !weaknesses[index...].contains(where: \.rulesOut) { checkFirstField(first, replacingFrom: index) }
            if order.certainty == .doubtful, index < weaknesses.count {
                weaknesses[index].rulesOut = false
                weaknesses[index].summary = "Inserts may crowd together"
                weaknesses[index].message =
                    "If documents arrive in the order of \(order.field): \(weaknesses[index].message)"
            }
        }
        checkQueries(shards: sample.options.shards)
        try checkUpdates(sample.options.updates)
    }

    /// The busiest chunk's share of the inserts at one time. A sample has too few documents of each minute or month for
    /// `hottestChunk` to show that they all meet in one chunk.
    package var peakShare: Double? { weaknesses.contains(where: \.takesAllInserts) ? 1 : hottestChunk }

    package func has(_ kinds: KeyWeakness.Kind...) -> Bool { weaknesses.contains { kinds.contains($0.kind) } }

    private mutating func checkQueries(shards: Int) {
        let first = pattern.fields[0]
        for (index, query) in queries.enumerated() where query.isScattered {
            let summary =
                "Query \(index + 1) asks "
                + (query.shards == shards ? "every shard" : "\(query.shards) of \(shards) shards")
            let reason =
                if query.kind == .all {
                    "it does not limit \(first.name) to " + (first.hashed ? "single values" : "a value or a range")
                } else if let share = query.severalShardsShare {
                    "at this size \(Figure.percent(share)) of the documents have a value that spans several chunks"
                } else {
                    "it typically needs \(Figure.percent(query.typical)) of the chunks"
                }
            add(.scatterGather, summary, "\(summary), because \(reason).")
        }
    }

    /// The newest tenth of the sample shows a hot chunk only if a new value happens to begin in it.
    private mutating func checkFirstField(_ column: SampleColumn, replacingFrom index: Int) {
        let isHashed = pattern.fields[0].hashed
        guard !isHashed || column.isCoarseTime || column.isEpochMinute, column.followsArrival else { return }
        weaknesses.removeSubrange(index...)
        if isHashed {
            add(
                .bursts, "Equal values arrive together",
                "Inserts that arrive together have the same \(column.name), and so the same hash. "
                    + "Each new value starts in one chunk, which takes all its inserts.", rulesOut: true)
        } else {
            add(
                .monotonic, "The key follows time",
                "\(column.name) follows the order of arrival. Each new value starts in one chunk, which takes all its inserts."
            )
        }
        weaknesses[index].takesAllInserts = true
    }

    private mutating func checkUpdates(_ updates: [Int: SampleUpdate]) throws(CommandError) {
        for (index, update) in updates.sorted(by: { $0.key < $1.key }) {
            let refusal = "MongoDB refuses query \(index + 1)"
            if try update.lacksKey(pattern) {
                add(.refusedUpdate, refusal, "\(refusal): an upsert with updateMany needs the whole key in its filter.")
            } else if let field = update.changedField(of: pattern), update.isMulti {
                add(.refusedUpdate, refusal, "\(refusal): it changes \(field), and updateMany must not change the key.")
            } else if let field = update.changedField(of: pattern) {
                add(
                    .changingKey, "Query \(index + 1) changes the key",
                    "Query \(index + 1) changes \(field). That needs a retryable write or a transaction, and can move the "
                        + "document to another shard.")
            }
        }
    }

    /// No value is frequent enough to extrapolate, but the chance that two documents are equal gives their mean share.
    private mutating func checkRareValues(_ ranking: Ranking, sizeBytes: Int64) {
        let pairs = ranking.equalPairs
        guard pairs >= Self.minOccurrences else { return }
        let total = Double(ranking.ranks.count)
        let share = Double(2 * pairs) / (total * (total - 1))
        let bytes = Int64(share * Double(sizeBytes))
        guard bytes > Self.chunkBytes else { return }
        add(
            .largeValue, "Values cannot be split",
            "An average value has about \(Figure.bytes(bytes)), and can never be split. A chunk should hold 128 MB.")
    }

    private mutating func add(_ kind: KeyWeakness.Kind, _ summary: String, _ message: String, rulesOut: Bool = false) {
        let isDecisive = rulesOut || [.fewValues, .largeValue, .monotonic, .hotChunk, .refusedUpdate].contains(kind)
        weaknesses.append(KeyWeakness(kind: kind, summary: summary, message: message, rulesOut: isDecisive))
    }

    private mutating func checkFields(_ chunks: SampleChunks) {
        for (field, column) in zip(chunks.pattern.fields, chunks.columns) {
            let missing = Double(column.nulls) / Double(column.values.count)
            if missing >= 0.01 {
                add(
                    .missingField, "\(field.name) can be missing",
                    "\(field.name) is missing or null in \(Figure.percent(missing)) of the documents. "
                        + "They all count as one value.")
            }
            if field.hashed, column.hashed.count < column.ranged.count {
                add(
                    .hashedFractions, "Hashing drops fractions",
                    "Hashing drops the fractions of \(field.name), so 2.1 and 2.9 count as one value.")
            }
        }
    }

    private mutating func checkValues(_ chunks: SampleChunks) {
        let ranking = chunks.ranking
        let hasFew = ranking.count < SampleChunks.maxCount && ranking.ranks.count >= 10 * ranking.count
        if hasFew {
            add(
                .fewValues, "Only \(counted(ranking.count, "value"))",
                "The key has only \(counted(ranking.count, "value")), so there can be no more chunks than that.")
        }
        guard let share = largestValue, largestCount >= Self.minOccurrences,
            largestBytes.map({ $0 > Self.chunkBytes })
                ?? (share > Self.largeShare && (!hasFew || share * Double(ranking.count) > 1.5))
        else { return }
        let position = ranking.first(ranking.mostFrequent)
        let value = listed(chunks.columns.map { "\($0.name) \($0.values[position].excerpt)" })
        let size = largestBytes.map { " That is about \(Figure.bytes($0)), and a chunk should hold 128 MB." } ?? ""
        add(
            .largeValue, "One value cannot be split",
            "\(capitalised(Self.percent(share))) of the documents have \(value), and can never be split.\(size)")
    }

    private mutating func checkInserts(_ chunks: SampleChunks) {
        let column = chunks.columns[0]
        let leading = column.ranged
        let share = Figure.percent(hottestChunk ?? 0)
        if isHot, !chunks.pattern.fields[0].hashed {
            let unseen = chunks.inserts.filter { chunks.inserts.contains(leading.first(leading.ranks[$0])) }
            for (end, verb, place) in [(chunks.starts.count - 1, "grows", "last"), (0, "decreases", "first")]
            where 4 * unseen.count(where: { chunks.chunk(of: $0) == end }) > chunks.inserts.count {
                return add(
                    .monotonic, "The key only \(verb)",
                    "\(column.name) only \(verb), so the \(place) chunk takes \(share) of the inserts.")
            }
        }
        let crowded = "One chunk takes \(share) of the inserts, and more shards would not relieve it."
        let divided = groups.filter { group in
            guard let last = group.chunks.dropFirst().last else { return false }
            let own = leading.positions(leading.ranks[chunks.starts[last]])
            return 4 * own.count { chunks.inserts.contains($0) && chunks.chunk(of: $0) == last } > chunks.inserts.count
        }
        if isHot, let group = divided.max(by: { $0.share < $1.share }) {
            return add(
                .hotChunk, "Inserts crowd into one chunk",
                "Old documents of \(column.name) \(group.value) can be split, but its new ones sort last. \(crowded)")
        }
        if chunks.ranking.hasRuns || isHot && leading.hasRuns {
            let result =
                isHot
                ? "so one chunk at a time takes \(share) of the inserts."
                : "and go to the same chunk. If such runs are long in the whole collection, one shard at a time is hot."
            return add(
                .bursts, "Equal values arrive together", "Equal values arrive one after another, \(result)",
                rulesOut: isHot)
        }
        if isHot { add(.hotChunk, "Inserts crowd into one chunk", crowded) }
    }
}

extension Ranking {
    /// Whether neighbouring documents have equal values far more often than by chance.
    fileprivate var hasRuns: Bool {
        let total = Double(ranks.count)
        let chance = (0..<count).reduce(0.0) { $0 + Double(frequency($1) * frequency($1)) } / (total * total)
        let equal = zip(ranks, ranks.dropFirst()).count { $0 == $1 }
        return equal >= KeyReport.minOccurrences && Double(equal) / total - chance > 0.25
    }
}
