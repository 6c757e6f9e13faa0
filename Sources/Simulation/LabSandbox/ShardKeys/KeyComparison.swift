package import BSON
package import QueryLanguage
import ShardCluster
import SimKernel
import Wording

/// Shard keys compared on a sample of a collection, without sharding it.
package struct KeyComparison: Sendable {
    package struct Options: Sendable {
        package var keys: [BSONDocument] = []
        /// Whether keys are proposed even if some are given.
        package var addsProposals: Bool = false
        /// Filters or pipelines.
        package var queries: [BSONValue] = []
        /// What some of the queries write, by their position.
        package var updates: [Int: SampleUpdate] = [:]
        /// The fields of each unique index.
        package var unique: [[String]] = []
        package var order: String?
        package private(set) var sizeBytes: Int64?
        package private(set) var shards: Int = 4
        /// The collection in the printed commands, and its database unless that is the current one.
        package var collection: String = "sample"
        package var database: String?

        package init() {}

        package var uniqueKeys: [BSONDocument] { unique.map { BSONDocument($0.map { ($0, 1) }) } }

        package mutating func setShards(_ count: Int?) throws(CommandError) {
            guard let count, (2...maxShards).contains(count) else {
                throw .badValue("The number of shards must be a whole number from 2 to \(maxShards).")
            }
            shards = count
        }

        /// Sets the size of the whole collection from a text such as "500GB"; see `Figure.bytes(parsing:kilobyte:)`.
        package mutating func setSize(_ text: String, kilobyte: Double = 1_024) throws(CommandError) {
            guard let bytes = Figure.bytes(parsing: text, kilobyte: kilobyte) else {
                throw .badValue("\(BSONValue.string(text).excerpt) is not a valid size. Write it like 500GB or 1.5TB.")
            }
            sizeBytes = bytes
        }
    }

    package let documents: Int
    /// The field that gives the order of arrival; nil if it is unknown.
    package let order: String?
    /// The fields of the documents, each with a value as an example.
    package let fields: [(name: String, example: String)]
    /// What was assumed, and what is odd about the data.
    package var notes: [String]
    /// The given keys in their order, then the proposed ones.
    package let keys: [KeyReport]
    package let advice: IndexAdvice
    package let options: Options

    /// The limit for keys, and for queries.
    package static let maxCount: Int = 32
    package static let maxShards: Int = 1_000

    /// - Parameter hasOwnIDs: False if `_id` was generated while reading a file, and so says nothing about arrival.
    package init(of documents: [BSONDocument], hasOwnIDs: Bool = true, _ options: Options) throws(CommandError) {
        let limit = min(
            2_000_000 + 30 * documents.count * options.queries.count, WorkMeter.current?.left ?? 3 * Limits.clientWork)
        let meter = WorkMeter(limit: limit)
        let result = meter.measure {
            Result { () throws(CommandError) in try KeyComparison(unmetered: documents, hasOwnIDs: hasOwnIDs, options) }
        }
        WorkMeter.spend(limit - meter.left)
        guard !meter.isExhausted else {
            throw .badValue("The queries take too long on this sample. Simplify them, or give fewer.")
        }
        self = try result.get()
    }

    private init(unmetered documents: [BSONDocument], hasOwnIDs: Bool, _ options: Options) throws(CommandError) {
        guard !documents.isEmpty else { throw .badValue("There are no documents to compare keys on.") }
        guard max(options.keys.count, options.queries.count) <= Self.maxCount else {
            throw .badValue("At most \(Self.maxCount) keys and \(Self.maxCount) queries can be compared at once.")
        }
        let sample = try KeySample(documents, hasOwnIDs: hasOwnIDs, options)
        if documents.count < SampleChunks.minDocuments {
            let needed = Figure.grouped(Double(SampleChunks.minDocuments))
            sample.note("There are too few documents to measure inserts. That needs at least \(needed).")
        }
        for name in options.unique.joined() { _ = try sample.column(name) }
        let queries = try options.queries.map { query throws(CommandError) in try SampleQuery(query, on: sample) }
        func report(_ key: BSONDocument) throws(CommandError) -> KeyReport {
            try KeyReport(key, on: sample, queries: queries)
        }
        let proposes = options.keys.isEmpty || options.addsProposals
        let proposed = proposes ? sample.proposals(for: options.unique + queries.map(\.fields)) : []
        if proposes, queries.isEmpty { sample.noteFrequentValues() }
        let rest = try proposed.filter { !options.keys.contains($0) }.map(report)
        keys = try options.keys.map(report) + rest.sorted { $0.isPreferred(to: $1) }
        advice = try IndexAdvice(for: queries, on: sample)
        self.options = options
        self.documents = documents.count
        order = sample.order?.field
        fields = sample.survey.map { ($0.name, $0.arrays > 0 ? "an array" : $0.examples.first?.excerpt ?? "null") }
        notes = sample.notes
    }

    /// The indexes that the queries need besides the key's own, followed by that.
    package func indexes(for key: KeyReport) -> [BSONDocument] {
        let pattern = key.pattern.document
        return (advice.indexes.filter { !pattern.starts(with: $0, by: ==) } + [pattern]).filter { $0 != ["_id": 1] }
    }

    /// The start of each query, as an entry of `queries` for `load.start`.
    package func loadQueries(rate: Int) throws(CommandError) -> [BSONValue] {
        try options.queries.enumerated().map { index, query throws(CommandError) in
            var entry: BSONDocument = ["name": .string("Query \(index + 1)"), "rate": .integer(rate)]
            entry.append(fieldsOf: try SampleFind(startOf: Pipeline(query.array ?? [["$match": query]])).fields)
            return .document(entry)
        }
    }

    /// Lines for mongosh that create the indexes, confirm the key and shard the collection, unless it is ruled out.
    package func commands(for key: KeyReport) -> [String] {
        guard key.verdict != .ruledOut else { return [] }
        let database = options.database.map { ".getSiblingDB(\(BSONValue.string($0).shellLiteral))" } ?? ""
        let collection = "db\(database).getCollection(\(BSONValue.string(options.collection).shellLiteral))"
        let indexes = indexes(for: key).map {
            "\(collection).createIndex(\($0.orderedLiteral)\(options.uniqueKeys.contains($0) ? ", { unique: true }" : ""))"
        }
        let pattern = key.pattern.document.orderedLiteral
        return indexes + [
            "\(collection).analyzeShardKey(\(pattern), { readWriteDistribution: false })",
            "sh.shardCollection(\(collection).getFullName(), \(pattern))",
        ]
    }

    package var document: BSONDocument {
        let reports = keys.map { $0.document.setting("commands", .array(commands(for: $0).map(BSONValue.string))) }
        return [
            "documents": .integer(documents), "order": order.map(BSONValue.string) ?? .null,
            "notes": .array(notes.map(BSONValue.string)), "keys": .array(reports.map(BSONValue.document)),
            "shards": .integer(options.shards), "indexes": .array(advice.documents),
        ]
    }
}
