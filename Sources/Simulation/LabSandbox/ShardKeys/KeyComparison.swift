package import BSON
package import QueryLanguage
import Wording

/// Shard keys compared on a sample of a collection, without sharding it.
package struct KeyComparison: Sendable {
    package struct Options: Sendable {
        package var keys: [BSONDocument] = []
        /// Whether keys are proposed even if some are given.
        package var addsProposals: Bool = false
        /// Filters or pipelines.
        package var queries: [BSONValue] = []
        /// The fields of each unique index.
        package var unique: [[String]] = []
        package var order: String?
        private(set) var sizeBytes: Int64?

        package init() {}

        /// Sets the size of the whole collection from a text such as "500GB" or "1.5 TiB".
        package mutating func setSize(_ text: String) throws(CommandError) {
            let units: [String: Double] = [
                "b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "pb": 1e15, "kib": 0x1p10, "mib": 0x1p20,
                "gib": 0x1p30, "tib": 0x1p40,
            ]
            let digits = text.prefix { $0.isNumber || $0 == "." }
            let name = text.dropFirst(digits.count).drop { $0 == " " }.lowercased()
            guard let number = Double(digits), let unit = units[name] ?? units[name + "b"], !name.isEmpty,
                (1...1e18).contains(number * unit)
            else {
                throw .badValue("\(BSONValue.string(text).excerpt) is not a valid size. Write it like 500GB or 1.5TB.")
            }
            sizeBytes = Int64(number * unit)
        }
    }

    package let documents: Int
    /// The field that gives the order of arrival; nil if it is unknown.
    package let order: String?
    /// The fields of the documents, each with a value as an example.
    package let fields: [(name: String, example: String)]
    /// What was assumed, and what is odd about the data.
    package let notes: [String]
    /// The given keys in their order, then the proposed ones.
    package let keys: [KeyReport]

    /// The limit for keys, and for queries.
    package static let maxCount: Int = 32

    /// - Parameter hasOwnIDs: False if `_id` was generated while reading a file, and so says nothing about arrival.
    package init(of documents: [BSONDocument], hasOwnIDs: Bool = true, _ options: Options) throws(CommandError) {
        guard !documents.isEmpty else { throw .badValue("There are no documents to compare keys on.") }
        guard max(options.keys.count, options.queries.count) <= Self.maxCount else {
            throw .badValue("At most \(Self.maxCount) keys and \(Self.maxCount) queries can be compared at once.")
        }
        let sample = try KeySample(documents, order: options.order, hasOwnIDs: hasOwnIDs)
        if documents.count < SampleChunks.minDocuments {
            let needed = Figure.grouped(Double(SampleChunks.minDocuments))
            sample.note("There are too few documents to measure inserts. That needs at least \(needed).")
        }
        for name in options.unique.joined() { _ = try sample.column(name) }
        let queries = try options.queries.map { query throws(CommandError) in try SampleQuery(query, on: sample) }
        func report(_ key: BSONDocument) throws(CommandError) -> KeyReport {
            try KeyReport(key, on: sample, queries: queries, options)
        }
        let proposes = options.keys.isEmpty || options.addsProposals
        let proposed = proposes ? sample.proposals(for: options.unique + queries.map(\.fields)) : []
        let rest = try proposed.filter { !options.keys.contains($0) }.map(report)
            .sorted { $0.weaknesses.count < $1.weaknesses.count }
        keys = try options.keys.map(report) + rest.filter { $0.refused == nil } + rest.filter { $0.refused != nil }
        self.documents = documents.count
        order = sample.order
        fields = sample.survey.map { ($0.name, $0.arrays > 0 ? "an array" : $0.examples.first?.excerpt ?? "null") }
        notes = sample.notes
    }

    package var document: BSONDocument {
        [
            "documents": .integer(documents), "order": order.map(BSONValue.string) ?? .null,
            "notes": .array(notes.map(BSONValue.string)), "keys": .array(keys.map { .document($0.document) }),
        ]
    }
}
