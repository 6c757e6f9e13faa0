package import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Indexes for the queries, tried on an unsharded copy of the sample.
package struct IndexAdvice: Sendable {
    /// One query with typical values, or with the most frequent one if only that needs an index.
    package struct Trial: Sendable {
        /// Such as `.find({ a: 1 }).limit(5)`.
        package let calls: String
        /// Empty if no index helps; several for an `$or`.
        package fileprivate(set) var indexes: [BSONDocument] = []
        /// The documents examined with only `_id` and the unique indexes, and with `indexes` too.
        package let examinedWithout: Int
        package fileprivate(set) var examined: Int
    }

    package private(set) var trials: [Trial] = []

    /// An index that fetches more of what a scan examines is hardly faster.
    private static let maxExaminedShare: Double = 0.75

    init(for queries: [SampleQuery], on sample: KeySample) throws(CommandError) {
        guard !queries.isEmpty else { return }
        var finds = queries.map(\.example)
        let collection = try TrialCollection(sample.documents).adding(sample.options.uniqueKeys)
        trials = try finds.map(collection.trial)
        let candidates = try finds.map(IndexCandidate.all)
        let uses = Dictionary(candidates.joined().flatMap(\.equalities).map { ($0, 1) }, uniquingKeysWith: +)
        let wanted = candidates.map { $0.map { $0.key(on: sample, uses: uses) } }
        for query in finds.indices where !wanted[query].contains(where: \.isEmpty) {
            try attempt(wanted[query], for: query, finds[query], on: collection)
            // A typical value may have too few documents in a sample to show what an index saves.
            guard trials[query].indexes.isEmpty, let frequent = try queries[query].frequentExample() else { continue }
            let typical = trials[query]
            trials[query] = try collection.trial(of: frequent)
            try attempt(wanted[query], for: query, frequent, on: collection)
            if trials[query].indexes.isEmpty { trials[query] = typical } else { finds[query] = frequent }
        }
        // An index that is a prefix of another is replaced by it.
        let longestFirst = indexes.sorted { $0.count > $1.count }
        for query in finds.indices where !trials[query].indexes.isEmpty {
            let shared = zip(candidates[query], wanted[query]).map { candidate, key in
                longestFirst.first { $0.keys.starts(with: key.keys) && candidate.canSort(by: $0) } ?? key
            }
            if shared != wanted[query] { try attempt(shared, for: query, finds[query], on: collection) }
        }
    }

    package var indexes: [BSONDocument] { trials.flatMap(\.indexes).distinct }

    var documents: [BSONValue] {
        indexes.map { key in
            let served = trials.enumerated().filter { $1.indexes.contains(key) }.map { index, trial -> BSONValue in
                [
                    "query": .integer(index + 1), "examined": .integer(trial.examined),
                    "examinedWithout": .integer(trial.examinedWithout),
                ]
            }
            return ["key": .document(key), "queries": .array(served)]
        }
    }

    private mutating func attempt(
        _ keys: [BSONDocument], for query: Int, _ find: SampleFind, on collection: TrialCollection
    ) throws(CommandError) {
        let added = keys.distinct.filter { !collection.indexes.contains($0) }
        let examined = try collection.adding(added).examined(by: find)
        let before = trials[query].examinedWithout
        guard before > 1, Double(examined) <= Self.maxExaminedShare * Double(before) else { return }
        trials[query].indexes = added
        trials[query].examined = examined
    }
}

/// The sample in a sandbox of its own, so that the figures come from the query planner.
private struct TrialCollection {
    private var sandbox: Sandbox = Sandbox(SandboxConfiguration(shards: 1, replicas: 1), seed: 1, sharded: false)
    private(set) var indexes: [BSONDocument] = [IndexSpec.id.key]

    init(_ documents: [BSONDocument]) throws(CommandError) {
        let largest = documents.lazy.map(\.bytes.count).max() ?? 1
        let batch = min(1_000, 1 + (4 << 20) / largest)
        for start in stride(from: 0, to: documents.count, by: batch) {
            let part = documents[start...].prefix(batch).map(BSONValue.document)
            try run(["insert": "sample", "documents": .array(part), "ordered": false])
        }
    }

    /// An index that MongoDB refuses is left out, and so does not help.
    func adding(_ keys: [BSONDocument]) -> TrialCollection {
        var copy = self
        for key in keys where !WorkMeter.isExhausted {
            let index: BSONValue = ["key": .document(key), "name": .string("index\(copy.indexes.count)")]
            if (try? copy.run(["createIndexes": "sample", "indexes": [index]])) != nil { copy.indexes.append(key) }
        }
        return copy
    }

    func trial(of find: SampleFind) throws(CommandError) -> IndexAdvice.Trial {
        let count = try examined(by: find)
        return IndexAdvice.Trial(calls: find.calls, examinedWithout: count, examined: count)
    }

    func examined(by find: SampleFind) throws(CommandError) -> Int {
        var command: BSONDocument = ["find": "sample"]
        command.append(fieldsOf: find.fields)
        var copy = self
        let reply = try copy.run(["explain": .document(command), "verbosity": "executionStats"])
        guard let count = reply.value(at: ["executionStats", "totalDocsExamined"])?.int64 else {
            throw .badValue("Cannot explain \(BSONValue.document(find.filter).excerpt).")
        }
        return Int(count)
    }

    @discardableResult
    private mutating func run(_ command: BSONDocument) throws(CommandError) -> BSONDocument {
        let reply = sandbox.run(command, database: "test")
        if let message = reply["errmsg"]?.string { throw .badValue("Cannot run the queries on the sample: \(message)") }
        return reply
    }
}

extension [BSONDocument] {
    /// Without repetitions, in the same order.
    var distinct: [BSONDocument] {
        var seen: Set<BSONDocument> = []
        return filter { seen.insert($0).inserted }
    }
}
