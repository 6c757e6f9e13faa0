import BSON
import SimKernel
import Testing

@testable import ShardCluster
@testable import ShardStorage

/// The events and errors of change streams. Expected values are the answers of MongoDB 8.0.
@Suite struct ChangeEventTests {
    private var harness = ReplicationHarness.sharded(by: "k")

    private static let lsid: BSONValue = ["id": .binary(BSONBinary(subtype: 4, bytes: Array(repeating: 7, count: 16)))]
    private static let descriptions: [(update: BSONValue, updated: BSONValue, removed: BSONValue)] = [
        (["$set": ["o": ["b": 1, "c": 3], "n.m": 1, "b": 1]], ["o": ["b": 1, "c": 3], "b": 1, "n": ["m": 1]], []),
        (["$push": ["r": 4, "z": 1]], ["z": [1], "r.3": 4], []),
        (["$addToSet": ["r": 5]], ["r.4": 5], []),
        (["$pop": ["r": 1]], ["r": [1, 2, 3, 4]], []),
        (["$inc": ["r.$[]": 0, "o.c": 1]], ["o.c": 4], []),
        (
            ["$set": ["r.6": 1], "$unset": ["o.b": 1, "r.0": 1], "$rename": ["b": "bb"]],
            ["bb": 1, "r.0": .null, "r.6": 1], ["b", "o.b"]
        ),
        ([["$set": ["o.c": 9, "r": [.null, 2]]]], ["o": ["c": 9], "r": [.null, 2]], []),
    ]

    @Test mutating func updateDescriptionsFollowTheOperators() {
        let pad = BSONValue.string(String(repeating: "x", count: 99))
        harness.run([
            "insert": "items", "documents": [["_id": 1, "o": ["b": 1, "c": 2], "r": [1, 2, 3], "z": [], "pad": pad]],
        ])
        var watcher = Watcher(&harness)
        for (update, updated, removed) in Self.descriptions {
            harness.update(["_id": 1], update)
            let description = watcher.next(&harness).first?["updateDescription"]
            #expect(description == ["updatedFields": updated, "removedFields": removed, "truncatedArrays": []])
        }
        harness.update(["_id": 1], [["$project": ["z": 1]]])
        #expect(watcher.types(&harness) == ["replace"])
    }

    @Test mutating func aNewShardKeyIsADeleteAndThenAnInsert() {
        harness.run(["insert": "items", "documents": [["_id": 1, "k": 1]]])
        var watcher = Watcher(&harness, ["fullDocument": "updateLookup"])
        harness.update(["k": 1], ["$set": ["a": 1]])
        harness.run([
            "update": "items", "updates": [["q": ["k": 1], "u": ["$set": ["k": 200]]]], "lsid": Self.lsid,
            "txnNumber": .int64(1),
        ])
        harness.update(["k": 200], ["$set": ["a": 2]])
        harness.update(["k": 200], ["k": 200, "a": 3])
        let events = watcher.next(&harness)
        #expect(events.map { $0["operationType"] } == ["update", "delete", "insert", "update", "replace"])
        #expect(
            events.prefix(3).map { $0["documentKey"] } == [
                ["k": 1, "_id": 1], ["k": 1, "_id": 1], ["k": 200, "_id": 1],
            ])
        #expect(events.first?["fullDocument"] == .some(.null))
        #expect(events.dropFirst(3).first?["fullDocument"] == ["_id": 1, "k": 200, "a": 3])
    }

    @Test mutating func aTransactionAppearsAtItsCommitAndCanBeResumedInTheMiddle() {
        var watcher = Watcher(&harness)
        let session: BSONDocument = [
            "lsid": Self.lsid,
            "txnNumber": .int64(4), "autocommit": false,
        ]
        var insert: BSONDocument = [
            "insert": "items", "documents": [["_id": 1, "k": 1], ["_id": 2, "k": 2], ["_id": 3, "k": 300]],
            "startTransaction": true,
        ]
        insert.append(fieldsOf: session)
        harness.run(insert)
        #expect(watcher.next(&harness).isEmpty)
        var commit: BSONDocument = ["commitTransaction": 1]
        commit.append(fieldsOf: session)
        harness.run(commit, in: "admin")
        harness.wait(.seconds(1))
        let first = watcher.next(&harness, batchSize: 1).first
        #expect(first?["txnNumber"] == .int64(4) && first?["lsid"] != nil)
        var resumed = Watcher(&harness, ["resumeAfter": watcher.token])
        #expect(resumed.ids(&harness) == [2, 3])
    }

    @Test mutating func dropAndRenameAreReportedOnceAndInvalidate() {
        var collection = Watcher(&harness)
        var database = Watcher(&harness, of: 1)
        harness.run(["renameCollection": "test.items", "to": "test.other"], in: "admin")
        #expect(collection.types(&harness) == ["rename", "invalidate"])
        #expect(collection.id == 0)
        harness.run(harness.insertion(1))
        #expect(Watcher(&harness, ["resumeAfter": collection.token]).error?["code"] == 260)
        var later = Watcher(&harness, ["startAfter": collection.token])
        #expect(later.ids(&harness) == [1])
        harness.run(["create": "view", "viewOn": "items"])
        harness.run(["drop": "view"])
        harness.run(["dropDatabase": 1])
        #expect(database.types(&harness) == ["rename", "insert", "drop", "drop", "dropDatabase", "invalidate"])
    }

    @Test mutating func imagesExistOnlyWhileTheCollectionRecordsThem() {
        harness.run(["insert": "items", "documents": [["_id": 1, "k": 1]]])
        var lenient = Watcher(&harness, ["fullDocument": "whenAvailable", "fullDocumentBeforeChange": "whenAvailable"])
        var strict = Watcher(&harness, ["fullDocumentBeforeChange": "required"])
        harness.update(["k": 1], ["$set": ["a": 1]])
        harness.run(["collMod": "items", "changeStreamPreAndPostImages": ["enabled": true]])
        harness.update(["k": 1], ["$set": ["a": 2]])
        let events = lenient.next(&harness)
        #expect(events.map { $0["fullDocumentBeforeChange"] } == [.some(.null), ["_id": 1, "k": 1, "a": 1]])
        #expect(events.map { $0["fullDocument"] } == [.some(.null), ["_id": 1, "k": 1, "a": 2]])
        #expect(strict.next(&harness).isEmpty && strict.error?["code"] == 47)
    }

    @Test mutating func stagesFilterEventsButMayNotChangeTheToken() {
        var filtered = Watcher(&harness, stages: [["$match": ["fullDocument._id": 2]]])
        var broken = Watcher(&harness, stages: [["$set": ["_id": 1]]])
        for id in 1...3 { harness.run(harness.insertion(id)) }
        #expect(filtered.ids(&harness) == [2])
        var resumed = Watcher(&harness, ["resumeAfter": filtered.token])
        #expect(resumed.next(&harness).isEmpty)
        #expect(broken.next(&harness).isEmpty && broken.error?["code"] == 280)
        #expect(broken.error?["errorLabels"] == ["NonResumableChangeStreamError"])
        #expect(Watcher(&harness, stages: [["$limit": 1]]).error?["code"] == 20)
    }

    @Test mutating func anyTokenGetsAnAnswer() {
        var generator = Generator(seed: 1)
        for _ in 0..<200 {
            let time =
                generator.below(2) == 0 ? generator.next() : harness.cluster.clock.latest.raw - generator.below(9)
            let number = [0, 1, .max, generator.next()][Int(generator.below(4))]
            var watcher = Watcher(
                &harness, ["startAfter": ResumeToken(time: BSONTimestamp(raw: time), number: number).value])
            _ = watcher.next(&harness)
            #expect(watcher.error == nil || watcher.error?["code"] == 280)
        }
        #expect(Watcher(&harness, ["resumeAfter": ["_data": "82"]]).error?["code"] == 50811)
    }

    @Test mutating func generatedDocumentsAreInserts() throws {
        var watcher = Watcher(&harness)
        _ = try harness.cluster.insertBulk(
            Namespace("test", "items"), BulkBatch(field: "k", low: 0, width: 200, count: 20, firstNumber: 0))
        var events = watcher.next(&harness, batchSize: 7)
        var resumed = Watcher(&harness, ["resumeAfter": watcher.token])
        events += resumed.next(&harness)
        let stored = harness.run(["find": "items", "sort": ["k": 1]]).value(at: ["cursor", "firstBatch"])?.array
        #expect(events.count == 20 && events.compactMap { $0["fullDocument"] } == stored)
    }
}
