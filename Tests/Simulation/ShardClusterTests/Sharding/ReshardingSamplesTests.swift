import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// The expected values are those of MongoDB 8.0.
@Suite struct ReshardingSamplesTests {
    private var harness = AdminHarness(shards: 3)

    private mutating func reshard(_ keys: [BSONValue], by kind: BSONValue = 1, _ options: BSONDocument = [:])
        -> BSONDocument
    {
        harness.run(["shardCollection": "test.items", "key": ["old": "hashed"]])
        let documents: [BSONValue] = keys.enumerated().map { ["old": .integer($0.offset), "key": $0.element] }
        harness.run(["insert": "items", "documents": .array(documents)], in: "test")
        var command: BSONDocument = ["reshardCollection": "test.items", "key": ["key": kind]]
        command.append(fieldsOf: options)
        return harness.run(command)
    }

    private func numbers(_ count: Int) -> [BSONValue] { (0..<count).map { .integer($0) } }

    @Test(arguments: [(0, 1), (1, 2), (10, 2), (11, 3), (200, 21), (880, 89)])
    mutating func fewDocumentsMakeTooFewChunks(_ documents: Int, _ chunks: Int) {
        let reply = reshard(numbers(documents))
        #expect(reply["code"]?.int64 == 4_952_606)
        #expect(reply["errmsg"]?.string?.hasSuffix("of 90, it can only make \(chunks) chunks") == true)
    }

    @Test mutating func theDefaultNeeds881Documents() throws {
        #expect(reshard(numbers(881))["ok"] == 1.0)
        #expect(try harness.bounds().count == 90)
    }

    @Test mutating func cutsAtEveryTenthKeyAndTheLast() throws {
        _ = reshard(numbers(25), ["numInitialChunks": 4])
        #expect(try harness.bounds() == ["min-9 shard-03", "9-19 shard-01", "19-24 shard-02", "24-max shard-03"])
        #expect(harness.faults.isEmpty)
    }

    @Test mutating func aFrequentKeyCountsOnce() {
        let reply = reshard((0..<2_000).map { .integer($0 % 2 == 0 ? -1 : $0) })
        #expect(reply["errmsg"]?.string?.hasSuffix("it can only make 47 chunks") == true, "\(reply)")
    }

    @Test(arguments: [1, "hashed"] as [BSONValue]) mutating func anArrayKeepsTheOldKey(_ kind: BSONValue) {
        #expect(reshard([[1, 2]], by: kind, ["numInitialChunks": 1])["code"]?.int64 == 61)
        #expect(harness.cluster.shardKey(of: Namespace("test", "items"))?.document == ["old": "hashed"])
    }

    @Test mutating func anArrayThatArrivesMeanwhileAbortsIt() {
        _ = reshard(numbers(1), ["numInitialChunks": 0])
        let command: BSONDocument = ["reshardCollection": "test.items", "key": ["key": 1], "numInitialChunks": 1]
        guard case .waiting(let operation) = harness.cluster.begin(command, database: "admin") else {
            Issue.record("The resharding did not begin.")
            return
        }
        harness.run(["insert": "items", "documents": [["old": 1, "key": [1, 2]]]], in: "test")
        harness.wait(seconds: 400)
        #expect(harness.cluster.poll(operation)?.reply["code"]?.int64 == 61)
    }

    @Test mutating func givenBoundsAreTheChunks() throws {
        let whole: BSONValue = ["shard": "shard-02", "min": ["key": .minKey], "max": ["key": .maxKey]]
        #expect(reshard(numbers(1), ["shardDistribution": [whole]])["ok"] == 1.0)
        #expect(try harness.bounds() == ["min-max shard-02"])
    }

    @Test(arguments: [(0, 4_952_602), (-1, 28747), (.max, 4_952_606)] as [(Int64, Int64)])
    mutating func refusesCounts(_ count: Int64, _ code: Int64) {
        #expect(reshard(numbers(1), ["numInitialChunks": .int64(count)])["code"]?.int64 == code)
    }

}
