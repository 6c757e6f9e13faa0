import BSON
import Testing

@testable import ShardCluster

/// Fields with rules of their own: `_id`, and those of a DBRef. The expected answers are those of MongoDB 8.0.
@Suite struct SpecialFieldTests {
    private var harness = AdminHarness(shards: 1)

    init() {
        let documents: BSONValue = [
            ["_id": 1, "t": ["b"], "links": [["$ref": "c", "$id": 3]]], ["_id": 2, "t": "c"],
            ["_id": 3, "t": ["a", "z"]],
        ]
        harness.run(["insert": "c", "documents": documents], in: "t")
    }

    private mutating func aggregate(_ pipeline: BSONValue) -> BSONValue? {
        harness.run(["aggregate": "c", "pipeline": pipeline, "cursor": [:]], in: "t")["cursor"]?.document?["firstBatch"]
    }

    @Test mutating func pathsLeadIntoADBRef() {
        let pipeline: BSONValue = [
            ["$match": ["links": ["$elemMatch": ["$id": 3]]]],
            ["$lookup": ["from": "c", "localField": "links.$id", "foreignField": "_id", "as": "linked"]],
            ["$project": ["to": "$links.$ref", "t": "$linked.t"]],
        ]
        #expect(aggregate(pipeline) == [["_id": 1, "to": ["c"], "t": [["a", "z"]]]])
        for (field, ok) in [("links.$id", 1), ("$id", 0), ("links.$other", 0)] as [(String, Int64)] {
            let index: BSONValue = ["key": .document([field: 1]), "name": "i"]
            #expect(harness.run(["createIndexes": "c", "indexes": [index]], in: "t")["ok"]?.int64 == ok)
        }
    }

    @Test mutating func aSortByIDComparesWholeArrays() {
        let expected: [BSONValue] = ["c", ["a", "z"], ["b"]]
        #expect(aggregate([["$group": ["_id": "$t"]], ["$sort": ["_id": 1]]]) == .array(expected.map { ["_id": $0] }))
    }

    @Test mutating func aPipelineUpdateKeepsIDInFront() {
        let update: BSONValue = [["$replaceWith": ["$mergeObjects": [["x": 0], "$$ROOT"]]]]
        let reply = harness.run(["findAndModify": "c", "query": ["_id": 2], "update": update, "new": true], in: "t")
        #expect(reply["value"]?.document?.firstKey == "_id")
    }
}
