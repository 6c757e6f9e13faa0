import BSON
import Testing

@testable import ShardCluster

/// `$rand` and `$sampleRate` draw from the sandbox's seed.
@Suite struct RandomnessTests {
    private func filled(seed: UInt64) -> AdminHarness {
        var harness = AdminHarness(seed: seed)
        let documents = (0..<1_000).map { BSONValue.document(["_id": .integer($0)]) }
        harness.run(["insert": "c", "documents": .array(documents)], in: "t")
        return harness
    }

    private func numbers(_ harness: inout AdminHarness) -> [Double] {
        harness.run(
            ["update": "c", "updates": [["q": [:], "u": [["$set": ["r": ["$rand": [:]]]]], "multi": true]]], in: "t")
        let found = harness.run(["find": "c", "sort": ["_id": 1], "batchSize": 1_000], in: "t")
        return found.value(at: ["cursor", "firstBatch"])?.array?.compactMap { $0.document?["r"]?.double } ?? []
    }

    @Test func theSameInputsGiveTheSameNumbers() {
        var (first, replay, other) = (filled(seed: 1), filled(seed: 1), filled(seed: 2))
        let drawn = numbers(&first)
        #expect(Set(drawn).count == 1_000 && drawn.allSatisfy((0..<1).contains))
        #expect((400...600).contains(drawn.filter { $0 < 0.5 }.count))
        #expect(drawn == numbers(&replay))
        #expect(drawn != numbers(&other))
        #expect(drawn != numbers(&first), "another command draws other numbers")
    }

    /// A sample is drawn once, however many batches it is read in.
    @Test func batchesBelongToOneSample() throws {
        var harness = filled(seed: 1)
        let opened = harness.run(["find": "c", "filter": ["$sampleRate": 0.5], "batchSize": 10], in: "t")
        var ids = opened.value(at: ["cursor", "firstBatch"])?.array ?? []
        #expect(ids.count == 10)
        let id = try #require(opened.value(at: ["cursor", "id"]))
        let rest = harness.run(["getMore": id, "collection": "c"], in: "t")
        ids += rest.value(at: ["cursor", "nextBatch"])?.array ?? []
        #expect((400...600).contains(ids.count))
        #expect(
            ids.compactMap { $0.document?["_id"]?.int64 } == Set(ids.compactMap { $0.document?["_id"]?.int64 }).sorted()
        )
    }
}
