import BSON
import Testing

@testable import ShardCluster

/// Commands run on the plan that explain names. The plans and their counts are those of MongoDB 8.0.
@Suite struct PlannerTests {
    @Test(
        arguments: [
            (["a", "b"], ["filter": ["a": 1, "b": 7], "limit": 2], "LIMIT FETCH b: 2, 2", [7, 107]),
            (
                ["bn"], ["filter": ["b": ["$in": [1, 2]]], "sort": ["n": 1], "limit": 3],
                "LIMIT FETCH SORT_MERGE bn bn: 4, 3", [1, 2, 101]
            ),
            (
                ["bn"], ["filter": ["$or": [["b": 1], ["b": 2]]], "sort": ["n": -1], "limit": 3],
                "LIMIT FETCH SORT_MERGE bn bn: 4, 3", [902, 901, 802]
            ),
            (
                ["b", "n"], ["filter": ["a": 1, "$or": [["b": 7], ["n": 5]]], "skip": 9],
                "SKIP FETCH OR b n: 11, 11", [907, 5]
            ),
            (["tn"], ["filter": ["t": 2], "sort": ["n": 1], "limit": 3], "LIMIT FETCH tn: 3, 3", [2, 7, 12]),
        ] as [([String], BSONDocument, String, [Int64])])
    func runsTheServersPlan(_ indexes: [String], _ options: BSONDocument, _ plan: String, _ ids: [Int64]) {
        var numbers = Numbers(indexes)
        #expect(numbers.plan(find(options)) == plan)
        #expect(numbers.ids(find(options)) == ids)
        #expect(numbers.uses() == indexes.filter { plan.contains($0) })
    }

    @Test func everyCommandCountsItsIndex() {
        let filter: BSONValue = ["a": 1, "b": 7]
        let commands: [BSONDocument] = [
            find(["filter": filter]), ["count": "c", "query": filter], ["distinct": "c", "key": "n", "query": filter],
            ["aggregate": "c", "pipeline": [["$match": filter]], "cursor": [:]],
            ["update": "c", "updates": [["q": filter, "u": ["$set": ["x": 1]], "multi": true]]],
            ["delete": "c", "deletes": [["q": filter, "limit": 1]]],
            ["findAndModify": "c", "query": filter, "remove": true],
        ]
        let filled = Numbers(["a", "b"])
        for command in commands {
            var numbers = filled
            #expect(numbers.plan(command).contains("FETCH b:"), "\(command.serverText)")
            numbers.run(command)
            #expect(numbers.uses() == ["b"], "\(command.serverText)")
        }
    }

    @Test func aCursorContinuesOnItsPlan() {
        var numbers = Numbers(["b", "n"])
        let first = numbers.run(find(["filter": ["a": 1, "$or": [["b": 7], ["n": 5]]], "batchSize": 9]))
        #expect(numbers.ids(["getMore": first.value(at: ["cursor", "id"]) ?? .null, "collection": "c"]) == [907, 5])
    }

    @Test func anEmptyHintIsNoHint() {
        let filter: BSONValue = ["b": 7]
        let empty = BSONValue.document(BSONDocument())
        let change: BSONValue = ["$set": ["x": 1]]
        let commands: [BSONDocument] = [
            ["find": "c", "filter": filter, "hint": empty],
            ["count": "c", "query": filter, "hint": empty],
            ["distinct": "c", "key": "n", "query": filter, "hint": empty],
            ["aggregate": "c", "pipeline": [["$match": filter]], "cursor": empty, "hint": empty],
            ["update": "c", "updates": [["q": filter, "u": change, "hint": empty]]],
            ["update": "c", "updates": [["q": filter, "u": change, "multi": true, "hint": empty]]],
            ["delete": "c", "deletes": [["q": filter, "limit": 1, "hint": empty]]],
            ["delete": "c", "deletes": [["q": filter, "limit": 0, "hint": empty]]],
            ["findAndModify": "c", "query": filter, "remove": true, "hint": empty],
        ]
        let filled = Numbers(["b"])
        for command in commands {
            var numbers = filled
            let isExplained = numbers.run(["explain": .document(command)])["ok"]?.double == 1
            #expect(isExplained, "\(command)")
            numbers.run(command)
            #expect(numbers.uses() == ["b"], "\(command)")
        }
    }

    @Test func anEqualityUsesTheExplainedOneOfTwoSimilarIndexes() {
        var numbers = Numbers(["n"])
        numbers.run(["createIndexes": "c", "indexes": [["key": ["n": -1], "name": "unique", "unique": true]]])
        #expect(numbers.plan(find(["filter": ["n": 5]])) == "unique: 1, 1")
        #expect(numbers.ids(find(["filter": ["n": 5]])) == [5])
        #expect(numbers.uses() == ["unique"])
    }

    @Test(arguments: [(200, true), (201, false)]) func mergesAtMost200Scans(_ count: Int, _ merges: Bool) {
        var numbers = Numbers(["nb"])
        let values = BSONValue.array((0..<count).map { .integer($0) })
        let plan = numbers.plan(find(["filter": ["n": ["$in": values]], "sort": ["b": 1]]))
        #expect(plan.contains("SORT_MERGE") == merges)
    }

    private func find(_ options: BSONDocument) -> BSONDocument {
        var command: BSONDocument = ["find": "c"]
        command.append(fieldsOf: options)
        return command
    }
}

/// A collection of 1,000 documents. Each letter of an index's name is one of its fields.
private struct Numbers {
    private var harness = AdminHarness(shards: 1)

    init(_ indexes: [String]) {
        let documents = (0..<1_000).map { (number: Int) -> BSONValue in
            let parts: [BSONValue] = [1_000, 2, 100, 5].map { (count: Int) in .integer(number % count) }
            return ["_id": parts[0], "a": parts[1], "b": parts[2], "n": parts[0], "t": [parts[3], 9]]
        }
        run(["insert": "c", "documents": .array(documents)])
        for name in indexes {
            let key = BSONDocument(name.map { (String($0), BSONValue.int32(1)) })
            run(["createIndexes": "c", "indexes": [["key": .document(key), "name": .string(name)]]])
        }
    }

    @discardableResult
    mutating func run(_ command: BSONDocument) -> BSONDocument { harness.run(command, in: "t") }

    mutating func ids(_ command: BSONDocument) -> [Int64] { batch(command).compactMap { $0["_id"]?.int64 } }

    /// The stages with index names for the scans, then the keys and the documents examined.
    mutating func plan(_ command: BSONDocument) -> String {
        func names(_ value: BSONValue) -> [String] {
            let stage = value.document ?? [:]
            let inputs: [BSONValue] = stage["inputStages"]?.array ?? stage["inputStage"].map { [$0] } ?? []
            return [(stage["indexName"] ?? stage["stage"])?.string ?? ""] + inputs.flatMap(names)
        }
        let reply = run(["explain": .document(command)])
        let ofPipeline = reply["shards"]?.document?.first?.value.document?["executionStats"]
        let ofQuery = reply.value(at: ["executionStats", "executionStages", "shards"])?.array?.first
        let shard = (ofPipeline ?? ofQuery)?.document ?? [:]
        let counts = ["totalKeysExamined", "totalDocsExamined"].map { String(shard[$0]?.int64 ?? -1) }
        return names(shard["executionStages"] ?? .null).joined(separator: " ") + ": " + counts.joined(separator: ", ")
    }

    /// An index's name for each use that `$indexStats` has counted.
    mutating func uses() -> [String] {
        batch(["aggregate": "c", "pipeline": [["$indexStats": [:]]], "cursor": [:]]).flatMap { entry -> [String] in
            Array(repeating: entry["name"]?.string ?? "", count: Int(entry.value(at: ["accesses", "ops"])?.int64 ?? 0))
        }
    }

    private mutating func batch(_ command: BSONDocument) -> [BSONDocument] {
        let cursor = run(command)["cursor"]?.document ?? [:]
        return (cursor["firstBatch"] ?? cursor["nextBatch"])?.array?.compactMap(\.document) ?? []
    }
}
