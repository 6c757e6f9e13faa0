import BSON
import Testing

@testable import ShardCluster

/// What analyzeShardKey says of sampled queries. The percentages are those of MongoDB 8.0.23 for the same queries.
@Suite struct QuerySamplerTests {
    private var harness = AdminHarness()

    init() {
        harness.run(["shardCollection": "t.c", "key": ["_id": 1]])
        let documents = (0..<200).map { BSONValue.document(["_id": .integer($0), "a": .integer($0)]) }
        harness.run(["insert": "c", "documents": .array(documents)], in: "t")
        harness.run(["createIndexes": "c", "indexes": [["key": ["a": 1], "name": "a_1"]]], in: "t")
    }

    private mutating func distribution(_ kind: String, _ key: BSONDocument) -> BSONDocument {
        let reply = harness.run(["analyzeShardKey": "t.c", "key": .document(key), "keyCharacteristics": false])
        return reply[kind]?.document ?? [:]
    }

    private func percentages(_ report: BSONDocument) -> [Int] {
        report.filter { $0.key.hasPrefix("percentage") }.map { Int($0.value.double ?? -1) }
    }

    @Test mutating func readsAreSortedByTheirTargets() {
        harness.run(["configureQueryAnalyzer": "t.c", "mode": "full", "samplesPerSecond": 50])
        for id in 0..<10 { harness.run(["find": "c", "filter": ["_id": .integer(id)]], in: "t") }
        for id in 0..<6 { harness.run(["find": "c", "filter": ["a": .integer(id)]], in: "t") }
        for _ in 0..<4 { harness.run(["count": "c", "query": ["a": ["$lt": 10]]], in: "t") }
        let report = distribution("readDistribution", ["a": 1])
        let sizes = report["sampleSize"]?.document
        #expect(sizes?.keys == ["total", "find", "aggregate", "count", "distinct"])
        #expect(sizes?.values.map(\.int64) == [20, 16, 0, 4, 0])
        #expect(percentages(report) == [30, 20, 50])
        let ranges = report["numReadsByRange"]?.array?.compactMap(\.int64) ?? []
        #expect(ranges.count == 100)
        #expect(ranges.first ?? 0 > 10 && ranges.last == 10)
        #expect(percentages(distribution("readDistribution", ["_id": 1])) == [50, 0, 50])
    }

    @Test mutating func writesShowWhatChangesTheKey() {
        harness.run(["configureQueryAnalyzer": "t.c", "mode": "full", "samplesPerSecond": 50])
        let statements: BSONValue = [
            ["q": ["_id": 1], "u": ["$set": ["z": 1]]], ["q": ["a": 20], "u": ["$set": ["z": 1]]],
            ["q": ["z": 1], "u": ["$set": ["y": 1]], "multi": true], ["q": ["_id": 50], "u": ["$set": ["a": 5_000]]],
        ]
        harness.run(["update": "c", "updates": statements], in: "t")
        // single shard, several, all; updates of the key; without the key: single, multi
        #expect(percentages(distribution("writeDistribution", ["a": 1])) == [25, 0, 75, 25, 50, 25])
    }

    @Test mutating func samplesUntilItIsOff() {
        harness.run(["configureQueryAnalyzer": "t.c", "mode": "full", "samplesPerSecond": 1])
        for _ in 0..<10 { harness.run(["find": "c"], in: "t") }
        #expect(distribution("readDistribution", ["a": 1])["sampleSize"]?.document?["total"]?.int64 == 1)
        let off = harness.run(["configureQueryAnalyzer": "t.c", "mode": "off"])
        #expect(off["oldConfiguration"] == ["mode": "full", "samplesPerSecond": 1.0])
        harness.wait(seconds: 5)
        harness.run(["find": "c"], in: "t")
        #expect(distribution("readDistribution", ["a": 1])["sampleSize"]?.document?["total"]?.int64 == 1)
        let refused = harness.run(["configureQueryAnalyzer": "t.c", "mode": "full", "samplesPerSecond": 51])
        #expect(refused["errmsg"] == "'samplesPerSecond' must be less than or equal to 50")
    }

    @Test mutating func aSampleOfPeriodicValuesHasThemAll() {
        harness.run(
            ["update": "c", "updates": [["q": [:], "u": [["$set": ["a": ["$mod": ["$a", 4]]]]], "multi": true]]],
            in: "t")
        let reply = harness.run(["analyzeShardKey": "t.c", "key": ["a": 1], "sampleSize": 50])
        let common = reply.value(at: ["keyCharacteristics", "mostCommonValues"])?.array ?? []
        #expect(common.count == 4)
        #expect(common.compactMap { $0.document?["frequency"]?.int64 }.reduce(0, +) == 50)
    }
}
