import BSON
import Testing

@testable import ShardCluster

/// Side effects and direct edits of the catalog.
@Suite struct CatalogEditTests {
    private func makeHarness() -> AdminHarness {
        var harness = AdminHarness()
        harness.run(["shardCollection": "test.items", "key": ["key": 1]])
        harness.run(["insert": "items", "documents": [["key": 1]]], in: "test")
        return harness
    }

    private func update(_ collection: BSONValue, _ change: BSONValue) -> BSONDocument {
        ["update": collection, "updates": [["q": [:], "u": change]]]
    }

    @Test func refiningTheKeyResumesAStalledDrain() {
        var harness = makeHarness()
        harness.run(update("chunks", ["$set": ["jumbo": true]]), in: "config")
        harness.run(["removeShard": "shard-01"])
        harness.run(["createIndexes": "items", "indexes": [["key": ["key": 1, "n": 1], "name": "n"]]], in: "test")
        harness.run(["refineCollectionShardKey": "test.items", "key": ["key": 1, "n": 1]])
        harness.wait(seconds: 60)
        #expect(harness.documents() == [0, 1])
    }

    @Test func unsettingDrainingCancelsARemoval() {
        var harness = makeHarness()
        harness.run(["removeShard": "shard-01"])
        harness.run(update("shards", ["$unset": ["draining": true]]), in: "config")
        harness.wait(seconds: 60)
        #expect(harness.documents() == [1, 0])
        #expect(harness.faults.isEmpty)
    }

    @Test(arguments: [["draining": true], ["host": "elsewhere"]] as [BSONValue])
    func refusesOtherEditsOfAShard(fields: BSONValue) {
        var harness = makeHarness()
        let reply = harness.run(update("shards", ["$set": fields]), in: "config")
        #expect((reply["writeErrors"]?.array?.first?.document ?? reply)["code"] == 115)
    }

    @Test func refusesAMisspelledSetting() {
        var harness = makeHarness()
        harness.run(["insert": "settings", "documents": [["_id": "chunkSize", "value": 1]]], in: "config")
        #expect(harness.cluster.catalog.settings.document("chunkSize") == nil)
    }

    @Test func reportsThatTimeSeriesAreUnavailable() {
        var harness = AdminHarness()
        let command: BSONDocument = ["shardCollection": "test.t", "key": ["t": 1], "timeseries": ["timeField": "t"]]
        #expect(harness.run(command)["code"] == 115)
    }
}
