import BSON
import SimKernel
import Testing

@testable import QueryLanguage
@testable import ShardCluster

/// Each operator gives the same result without and with an index, on one shard and on two, and after a migration.
@Suite("Every operator, however the documents are distributed") struct OperatorAnswersTests {
    private static let collections: [String] = ["plain", "indexed", "sharded"]

    @Test(arguments: 1...3 as ClosedRange<UInt64>) func answersAreTheSameEverywhere(_ seed: UInt64) throws {
        var harness = try Self.filled(seed)
        let expected = Self.answers(of: "plain", harness)
        compare(Self.answers(of: "indexed", harness), with: expected, "with indexes")
        compare(Self.answers(of: "sharded", harness), with: expected, "on two shards")
        let first = try #require(harness.cluster.chunkFacts(Namespace("t", "sharded")).first?.shard)
        let other = BSONValue.string(first == "shard-01" ? "shard-02" : "shard-01")
        try #require(harness.run(["moveChunk": "t.sharded", "find": ["k": 2], "to": other])["ok"] == 1.0)
        compare(Self.answers(of: "sharded", harness), with: expected, "after a migration")
        #expect(harness.faults.isEmpty, "\(harness.faults)")
    }

    private func compare(_ answers: [String: BSONValue], with expected: [String: BSONValue], _ where: String) {
        #expect(answers.count == expected.count)
        for (use, answer) in expected { #expect(answers[use] == answer, "\(use) \(`where`)") }
    }

    /// Three collections with the same documents. The sharded one has a chunk on each shard.
    private static func filled(_ seed: UInt64) throws -> AdminHarness {
        var random = RandomQueries(seed: seed)
        var harness = AdminHarness(shards: 2, seed: seed)
        for command in [
            ["shardCollection": "t.sharded", "key": ["k": 1]], ["split": "t.sharded", "middle": ["k": 2]],
            ["split": "t.sharded", "middle": ["k": 5]],
        ] as [BSONDocument] { try #require(harness.run(command)["ok"] == 1.0) }
        let first = try #require(harness.cluster.chunkFacts(Namespace("t", "sharded")).first?.shard)
        let other = BSONValue.string(first == "shard-01" ? "shard-02" : "shard-01")
        try #require(harness.run(["moveChunk": "t.sharded", "find": ["k": 7], "to": other])["ok"] == 1.0)
        let indexes = ["a", "a.b", "n", "i", "l", "s", "k"].map { field -> BSONValue in
            ["key": [field: 1], "name": .string(field)]
        }
        try #require(harness.run(["createIndexes": "indexed", "indexes": .array(indexes)], in: "t")["ok"] == 1.0)
        let numbers: [BSONValue] = [1, 2, 2.5, .int64(3), -1, 4]
        let documents = (0..<30).map { id -> BSONValue in
            var document = random.document(id: id)
            document.append("k", .integer(random.number(below: 8)))
            document.append("n", numbers[random.number(below: 6)])
            document.append("i", .int32(Int32(random.number(below: 8))))
            document.append("l", .array((0..<random.number(below: 4)).map { _ in .integer(random.number(below: 4)) }))
            document.append("s", ["x", "xy", "Y", ""][random.number(below: 4)])
            return .document(document)
        }
        for name in collections {
            let reply = harness.run(["insert": .string(name), "documents": .array(documents)], in: "t")
            try #require(reply["n"] == 30, "\(reply)")
        }
        return harness
    }

    /// The result of each row on one collection, keyed by the row's text.
    private static func answers(of name: String, _ harness: AdminHarness) -> [String: BSONValue] {
        var answers: [String: BSONValue] = [:]
        var reader = harness
        let collection = BSONValue.string(name)
        for filter in OperatorRows.filters.values.joined() {
            let query = BSONValue.document(filter)
            let found = reader.run(["find": collection, "filter": query, "sort": ["_id": 1]], in: "t")
            answers[filter.serverText] = [
                Self.result(found), reader.run(["count": collection, "query": query], in: "t")["n"] ?? .null,
            ]
        }
        for update in OperatorRows.updates.values.joined() {
            var writer = harness
            let statement: BSONValue = ["q": ["n": ["$gt": 1]], "u": update, "multi": true]
            let reply = writer.run(["update": collection, "updates": [statement]], in: "t")
            let found = writer.run(["find": collection, "sort": ["_id": 1], "projection": projection(update)], in: "t")
            answers[update.serverText] = [reply["n"] ?? .null, reply["writeErrors"] ?? .null, Self.result(found)]
        }
        for accumulator in OperatorRows.accumulators.values {
            let stages: [BSONValue] = [["$sort": ["_id": 1]], ["$group": ["_id": "$s", "x": accumulator]]]
            answers[accumulator.serverText] = Self.results(of: stages, on: name, harness)
        }
        for stages in OperatorRows.stages.values {
            answers[BSONValue.array(stages).serverText] = Self.results(of: stages, on: name, harness)
        }
        return answers
    }

    /// Hides the field that `$currentDate` sets, because the collections are updated at different times.
    private static func projection(_ update: BSONValue) -> BSONValue {
        update.document?["$currentDate"] == nil ? [:] : ["a": 0]
    }

    private static func result(_ reply: BSONDocument) -> BSONValue {
        reply.value(at: ["cursor", "firstBatch"]) ?? reply["errmsg"] ?? .null
    }

    /// A pipeline's results in a fixed order, or what it has written.
    private static func results(of stages: [BSONValue], on name: String, _ harness: AdminHarness) -> BSONValue {
        var harness = harness
        let own = stages.map { $0.replacing("SELF", with: name) }
        let reply = harness.run(["aggregate": .string(name), "pipeline": .array(own), "cursor": [:]], in: "t")
        let isWritten = ["$merge", "$out"].contains(stages.last?.document?.firstKey)
        let shown = result(isWritten ? harness.run(["find": "result"], in: "t") : reply)
        guard let documents = shown.array else { return shown }
        return .array(documents.sorted { $0.encoded.lexicographicallyPrecedes($1.encoded) })
    }

    /// An operator without a row must be one that the sandbox refuses by name.
    @Test func everyOperatorHasARow() {
        var harness = AdminHarness(shards: 1)
        harness.run(["insert": "c", "documents": [["_id": 1]]], in: "t")
        func isRefused(_ command: BSONDocument) -> Bool {
            let code = harness.run(command, in: "t")["code"]?.int64
            // CommandNotSupported, SearchNotEnabled, and an internal stage.
            return code == 115 || code == 31082 || code == 5_491_300
        }
        func isRefused(stage: BSONValue) -> Bool { isRefused(["aggregate": "c", "pipeline": [stage], "cursor": [:]]) }
        for name in OperatorRows.serverFilters where OperatorRows.filters[name] == nil {
            let isKnown =
                isRefused(["find": "c", "filter": [name: 1]]) || isRefused(["find": "c", "filter": ["a": [name: 1]]])
            #expect(isKnown, "\(name) has no row")
        }
        for name in OperatorRows.serverAccumulators where OperatorRows.accumulators[name] == nil {
            #expect(isRefused(stage: ["$group": ["_id": 1, "x": [name: [:]]]]), "\(name) has no row")
        }
        for name in OperatorRows.serverStages
        where OperatorRows.stages[name] == nil && !OperatorRows.stagesAboutTheCluster.contains(name) {
            #expect(isRefused(stage: [name: [:]]), "\(name) has no row")
        }
        #expect(Set(UpdateParser.names) == Set(OperatorRows.updates.keys))
        #expect(Set(OperatorRows.filters.keys).isSubset(of: OperatorRows.serverFilters))
        #expect(Set(OperatorRows.accumulators.keys).isSubset(of: OperatorRows.serverAccumulators))
        #expect(Set(OperatorRows.stages.keys).isSubset(of: OperatorRows.serverStages))
    }
}

extension BSONValue {
    fileprivate var encoded: [UInt8] { BSONDocument([("", self)]).bytes }

    fileprivate func replacing(_ name: String, with other: String) -> BSONValue {
        switch self {
        case .string(name): .string(other)
        case .array(let elements): .array(elements.map { $0.replacing(name, with: other) })
        case .document(let document):
            .document(BSONDocument(document.map { ($0.key, $0.value.replacing(name, with: other)) }))
        default: self
        }
    }
}
