import BSON
import Testing

@testable import ShardCluster

/// Options and stages around the query language: `let`, null arguments, upserts, `$out` and `$merge`.
@Suite struct QueryOptionsTests {
    private var harness = AdminHarness()

    init() {
        harness.run(["insert": "c", "documents": [["_id": 1, "x": 3], ["_id": 2, "x": 4]]], in: "t")
    }

    private mutating func found(_ command: BSONDocument) -> BSONValue? {
        harness.run(command, in: "t").value(at: ["cursor", "firstBatch"])
    }

    @Test mutating func letIsComputed() {
        let three: BSONValue = ["y": ["$add": [1, 2]]]
        let isThree: BSONValue = ["$expr": ["$eq": ["$x", "$$y"]]]
        let project: BSONValue = [["$match": ["_id": 1]], ["$project": ["y": "$$y"]]]
        #expect(found(["aggregate": "c", "pipeline": project, "cursor": [:], "let": three]) == [["_id": 1, "y": 3]])
        #expect(found(["find": "c", "filter": isThree, "let": three]) == [["_id": 1, "x": 3]])
        let update: BSONValue = ["q": isThree, "u": [["$set": ["z": "$$y"]]]]
        harness.run(["update": "c", "updates": [update], "let": three], in: "t")
        #expect(found(["find": "c", "filter": ["_id": 1]]) == [["_id": 1, "x": 3, "z": 3]])
        let delete: BSONValue = ["q": isThree, "limit": 0]
        #expect(harness.run(["delete": "c", "deletes": [delete], "let": three], in: "t")["n"] == 1)
    }

    @Test mutating func letReadsNoDocument() {
        let reply = harness.run(["find": "c", "let": ["y": "$x"]], in: "t")
        #expect(reply["code"] == 4_890_500)
    }

    @Test mutating func nullStandsForAMissingArgument() {
        #expect(harness.run(["distinct": "c", "key": "x", "query": .null], in: "t")["values"] == [3, 4])
        #expect(harness.run(["find": "c", "filter": .null], in: "t")["code"] == 14)
    }

    @Test(
        arguments: [
            (["q": ["$expr": true], "u": ["$set": ["y": 1]]], 224), (["q": ["_id": ["$eq": ["$a": 1]]], "u": [:]], 52),
            (["q": ["a": 1, "a.b": 2], "u": ["$set": ["y": 1]]], 54),
        ] as [(BSONDocument, Int64)])
    mutating func upsertsNeedAFilterThatMakesADocument(_ statement: BSONDocument, _ code: Int64) {
        let update = BSONValue.document(statement.setting("upsert", true))
        let errors = harness.run(["update": "c", "updates": [update]], in: "t")["writeErrors"]?.array
        #expect(errors?.first?.document?["code"]?.int64 == code)
    }

    @Test mutating func anIDHasNoDollarFields() {
        let reply = harness.run(["insert": "c", "documents": [["_id": ["a": [["$b": 1]]]]]], in: "t")
        #expect(reply["writeErrors"]?.array?.first?.document?["code"] == 52)
        #expect(harness.run(["insert": "c", "documents": [["_id": ["$ref": "c", "$id": 1]]]], in: "t")["n"] == 1)
    }

    @Test mutating func mergeMakesMissingIDs() {
        let stages: BSONValue = [["$project": ["_id": 0, "x": 1]], ["$merge": ["into": "copy"]]]
        #expect(harness.run(["aggregate": "c", "pipeline": stages, "cursor": [:]], in: "t")["ok"] == 1.0)
        let copies = found(["find": "copy"])?.array ?? []
        #expect(copies.count == 2 && copies.allSatisfy { $0.document?["_id"]?.objectID != nil })
    }

    @Test(arguments: ["$out", "$merge"]) mutating func writesAreNotLinearizable(_ stage: String) {
        let reply = harness.run(
            [
                "aggregate": "c", "pipeline": [[stage: "copy"]], "cursor": [:],
                "readConcern": ["level": "linearizable"],
            ], in: "t")
        #expect(reply["code"] == 72)
    }

    @Test mutating func indexesCoverDottedPaths() {
        harness.run(["createIndexes": "d", "indexes": [["key": ["c": 1, "a.b": 1], "name": "i"]]], in: "t")
        harness.run(
            ["insert": "d", "documents": [["_id": 1, "c": 1, "a": ["b": 2, "x": 3]], ["_id": 2, "c": 1]]], in: "t")
        let find: BSONDocument = ["find": "d", "filter": ["c": 1], "projection": ["_id": 0, "a.b": 1, "c": 1]]
        #expect(found(find) == [["c": 1, "a": ["b": .null]], ["c": 1, "a": ["b": 2]]])
        let plan = harness.run(["explain": .document(find), "verbosity": "executionStats"], in: "t")
        #expect(plan.value(at: ["executionStats", "totalDocsExamined"]) == 0)
    }
}
