import BSON
import LabSandbox
import QueryLanguage
import SimKernel
import Testing

struct PartialResultsTests {
    private var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: 1)

    init() throws {
        _ = sandbox.run(["shardCollection": "test.c", "key": ["_id": 1]], database: "admin")
        _ = sandbox.run(["moveRange": "test.c", "min": ["_id": 5], "toShard": "shard-02"], database: "admin")
        _ = sandbox.run(["insert": "c", "documents": [["_id": 1], ["_id": 2], ["_id": 7]]], database: "test")
        for member in ["a", "b", "c"] { _ = try sandbox.call("faults.kill", [.string("shard-02-" + member)]) }
    }

    private mutating func cursor(_ command: BSONDocument) throws -> BSONDocument {
        let reply = sandbox.run(command, database: "test")
        return try #require(reply["cursor"]?.document)
    }

    @Test(arguments: [(0, 15), (1_000, 1)])
    mutating func omitsTheShardAfterTheSearchTimesOut(maxTimeMS: Int, seconds: Int) throws {
        let start = sandbox.now
        let first = try cursor([
            "find": "c", "allowPartialResults": true, "batchSize": 1, "maxTimeMS": .integer(maxTimeMS),
        ])
        #expect(Int((sandbox.now - start).inSeconds) == seconds)
        #expect(first["firstBatch"] == [["_id": 1]])
        #expect(first["partialResultsReturned"] == true)
        let next = try cursor(["getMore": first["id"] ?? .null, "collection": "c"])
        #expect(next["nextBatch"] == [["_id": 2]])
        #expect(next["partialResultsReturned"] == true)
    }

    @Test mutating func doesNotMarkACompleteResult() throws {
        let complete = try cursor(["find": "c", "filter": ["_id": 1], "allowPartialResults": true])
        #expect(complete["partialResultsReturned"] == nil)
    }

    @Test mutating func failsWithoutTheOption() {
        #expect(sandbox.run(["find": "c", "allowPartialResults": false], database: "test")["code"] == 133)
    }
}
