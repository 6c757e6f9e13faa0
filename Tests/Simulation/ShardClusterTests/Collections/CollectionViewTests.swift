import BSON
import Testing

@testable import ShardCluster

/// Views: what reads of them return, and what the server refuses. The texts are those of MongoDB 8.0.23.
@Suite struct CollectionViewTests {
    private var harness = AdminHarness()

    /// `t.plain` and `t.sharded` hold documents 0 to 5 with `a` 0, 1, 0, 1 …; `v` and `w` are views on them with `a: 1`.
    init() {
        harness.run(["shardCollection": "t.sharded", "key": ["_id": 1]])
        harness.run(["moveRange": "t.sharded", "min": ["_id": 3], "max": ["_id": .maxKey], "toShard": "shard-02"])
        let documents = (0..<6).map { BSONValue.document(["_id": .integer($0), "a": .integer($0 % 2)]) }
        for name in ["plain", "sharded"] {
            harness.run(["insert": .string(name), "documents": .array(documents)], in: "t")
        }
        harness.run(["create": "v", "viewOn": "plain", "pipeline": [["$match": ["a": 1]]]], in: "t")
        harness.run(["create": "w", "viewOn": "sharded", "pipeline": [["$match": ["a": 1]]]], in: "t")
    }

    private mutating func refusal(_ command: BSONDocument, in database: String = "t") -> String {
        let reply = harness.run(command, in: database)
        return "\(reply["code"]?.int64 ?? 0) \(reply["errmsg"]?.string ?? "")"
    }

    private mutating func batch(_ command: BSONDocument) -> BSONValue? {
        harness.run(command, in: "t").value(at: ["cursor", "firstBatch"])
    }

    @Test(arguments: ["v", "w"]) mutating func readsSeeTheViewsDocuments(_ view: String) {
        let name = BSONValue.string(view)
        let found = harness.run(["find": name, "filter": ["_id": ["$gt": 1]], "sort": ["_id": -1]], in: "t")
        #expect(found.value(at: ["cursor", "firstBatch"]) == [["_id": 5, "a": 1], ["_id": 3, "a": 1]])
        #expect(found.value(at: ["cursor", "ns"]) == .string("t." + view))
        #expect(harness.run(["count": name, "query": ["_id": ["$lt": 4]]], in: "t")["n"]?.int64 == 2)
        #expect(harness.run(["distinct": name, "key": "_id"], in: "t")["values"] == [1, 3, 5])
        #expect(batch(["aggregate": name, "pipeline": [["$count": "n"]], "cursor": [:]]) == [["n": 3]])
    }

    /// A view on a view, and a view as the foreign side of a join.
    @Test mutating func viewsBuildOnViews() {
        harness.run(["create": "x", "viewOn": "w", "pipeline": [["$project": ["b": "$a"]]]], in: "t")
        #expect(batch(["find": "x", "filter": ["_id": 3]]) == [["_id": 3, "b": 1]])
        let joined = batch([
            "aggregate": "plain", "cursor": [:],
            "pipeline": [
                ["$match": ["_id": 1]],
                ["$lookup": ["from": "x", "localField": "_id", "foreignField": "_id", "as": "j"]],
            ],
        ])
        #expect(joined == [["_id": 1, "a": 1, "j": [["_id": 1, "b": 1]]]])
    }

    /// The filter of a find goes to the shards that own its keys.
    @Test mutating func explainShowsThePlanOnTheCollection() {
        let reply = harness.run(
            ["explain": ["find": "w", "filter": ["_id": 1]], "verbosity": "queryPlanner"], in: "t")
        #expect(reply.value(at: ["shards", "shard-01", "queryPlanner", "namespace"]) == "t.sharded")
        #expect(reply["shards"]?.document?.count == 1)
    }

    @Test mutating func listCollectionsNamesThem() {
        let entries = batch(["listCollections": 1, "filter": ["type": "view"]])
        #expect(
            entries?.array?.first == [
                "name": "v", "type": "view", "options": ["viewOn": "plain", "pipeline": [["$match": ["a": 1]]]],
                "info": ["readOnly": true],
            ])
        let names = batch(["listCollections": 1, "nameOnly": true])?.array?.compactMap { $0.document?["name"]?.string }
        #expect(names == ["plain", "sharded", "system.views", "v", "w"])
        #expect(batch(["find": "system.views"])?.array?.first?.document?["_id"] == "t.v")
        harness.run(["dropDatabase": 1], in: "t")
        #expect(batch(["listCollections": 1]) == [])
    }

    @Test mutating func collModChangesTheDefinition() {
        #expect(harness.run(["collMod": "v", "pipeline": [["$match": ["a": 0]]]], in: "t")["ok"]?.double == 1)
        #expect(batch(["find": "v", "limit": 1]) == [["_id": 0, "a": 0]])
        #expect(refusal(["collMod": "v", "validator": [:]]) == "72 option not supported on a view: validator")
        #expect(refusal(["collMod": "plain", "pipeline": []]) == "72 option only supported on a view: pipeline")
    }

    @Test mutating func refusesWritesByStatement() {
        let message = "Namespace t.v is a view, not a collection"
        let writes: [BSONDocument] = [
            ["insert": "v", "documents": [[:], [:]]],
            ["update": "v", "updates": [["q": [:], "u": ["$set": ["a": 1]]]]],
            ["delete": "v", "deletes": [["q": [:], "limit": 1]]],
        ]
        for write in writes {
            let errors = harness.run(write, in: "t")["writeErrors"]?.array
            #expect(errors == [["index": 0, "code": 166, "errmsg": .string(message)]])
        }
        for command: BSONDocument in [
            ["findAndModify": "v", "query": [:], "remove": true], ["listIndexes": "v"], ["collStats": "v"],
            ["createIndexes": "v", "indexes": [["key": ["a": 1], "name": "a_1"]]], ["dropIndexes": "v", "index": "*"],
            ["convertToCapped": "v", "size": 1_000],
        ] {
            #expect(refusal(command) == "166 \(message)", "\(command)")
        }
        #expect(refusal(["validate": "v"]) == "166 Cannot validate a view")
        #expect(
            refusal(["shardCollection": "t.v", "key": ["a": 1]], in: "admin")
                == "166 Cannot shard collection 't.v' because a view already exists with the same namespace")
    }

    @Test mutating func refusesDefinitionsThatCannotBeRead() {
        let cases: [(BSONDocument, String)] = [
            (["create": "y", "pipeline": []], "72 'pipeline' requires 'viewOn' to also be specified"),
            (["create": "y", "viewOn": "", "pipeline": []], "2 'viewOn' cannot be empty"),
            (
                ["create": "y", "viewOn": "t", "pipeline": [["$nope": 1]]],
                "40324 Unrecognized pipeline stage name: '$nope'"
            ),
            (
                ["create": "y", "viewOn": "t", "pipeline": [["$out": "x"]]],
                "167 Invalid pipeline for view t.y :: caused by :: The aggregation stage $out in location 0 of the "
                    + "pipeline cannot be used in the view definition of t.y because it writes to disk"
            ),
            (["create": "y", "viewOn": "y"], "5 View cycle detected: t.y => t.y => t.y"),
            (
                ["create": "v", "viewOn": "plain", "pipeline": []],
                "48 namespace t.v already exists, but with pipeline { 0: { $match: { a: 1 } } } rather than {}"
            ),
            (["create": "v"], "48 namespace t.v already exists, but is a view on t.plain rather than t"),
        ]
        for (command, expected) in cases { #expect(refusal(command) == expected) }
        harness.run(["create": "b", "viewOn": "c"], in: "t")
        #expect(refusal(["create": "c", "viewOn": "b"]) == "5 View cycle detected: t.c => t.c => t.b => t.c")
        #expect(harness.run(["create": "b", "viewOn": "c"], in: "t")["ok"]?.double == 1)
    }

    @Test mutating func dropRemovesOnlyTheView() {
        #expect(harness.run(["drop": "v"], in: "t")["ok"]?.double == 1)
        #expect(batch(["find": "v"]) == [])
        #expect(harness.run(["count": "plain"], in: "t")["n"]?.int64 == 6)
    }
}
