import BSON
import QueryLanguage
import Testing

@testable import ShardCluster

/// These tests need no real server. In `Tests/EndToEnd/conformance/mongodb`, `test_collations.py` and
/// `scenarios/collations.cases` compare with one.
@Suite struct CollationTests {
    private var harness = AdminHarness(shards: 2)
    private static let caseBlind: BSONValue = ["locale": "en", "strength": 2]

    private mutating func insert(_ texts: [String]) -> BSONDocument {
        harness.run(["insert": "c", "documents": .array(texts.map { ["s": .string($0)] })], in: "t")
    }

    private mutating func find(_ options: BSONDocument) -> [String] {
        var command: BSONDocument = ["find": "c"]
        command.append(fieldsOf: options)
        let batch = harness.run(command, in: "t")["cursor"]?.document?["firstBatch"]?.array ?? []
        return batch.compactMap { $0.document?["s"]?.string }
    }

    @Test mutating func sortsLettersThenAccentsThenCase() {
        let sorted = ["_", "10", "9", "a", "A", "á", "Á", "ab", "B", "ss", "ß", "z", "б", "Б", "я"]
        _ = insert(sorted.reversed())
        #expect(find(["sort": ["s": 1], "collation": ["locale": "en"]]) == sorted)
        let numeric = find(["sort": ["s": 1], "limit": 3, "collation": ["locale": "en", "numericOrdering": true]])
        #expect(numeric == ["_", "9", "10"])
    }

    @Test mutating func anIndexServesOnlyItsOwnCollation() {
        _ = insert(["ann", "Ann", "bob"])
        let index: BSONValue = ["key": ["s": 1], "name": "s", "collation": Self.caseBlind]
        harness.run(["createIndexes": "c", "indexes": [index]], in: "t")
        for (collation, found) in [(Self.caseBlind, ["ann", "Ann"]), (["locale": "simple"], ["Ann"])] {
            #expect(find(["filter": ["s": "Ann"], "collation": collation]) == found)
            #expect(find(["filter": ["s": "Ann"], "collation": collation, "hint": "s"]) == found)
            let plan = harness.run(["explain": ["find": "c", "filter": ["s": "Ann"], "collation": collation]], in: "t")
            #expect(plan.serverText.contains("IXSCAN") == (collation == Self.caseBlind))
        }
    }

    @Test mutating func aUniqueIndexRefusesAnotherCase() {
        let index: BSONValue = ["key": ["s": 1], "name": "s", "unique": true, "collation": Self.caseBlind]
        harness.run(["createIndexes": "c", "indexes": [index]], in: "t")
        let reply = insert(["ann", "änn", "ANN"])
        #expect(reply["n"]?.int64 == 2)
        #expect(reply["writeErrors"]?.array?.first?.document?["keyValue"] == ["s": "ANN"])
    }

    @Test mutating func aDefaultCollationFindsEqualKeysOnAllShards() {
        harness.run(["enableSharding": "t", "primaryShard": "shard-01"])
        harness.run(["create": "c", "collation": Self.caseBlind], in: "t")
        harness.run(["shardCollection": "t.c", "key": ["s": 1], "collation": ["locale": "simple"]])
        _ = insert(["ANN", "ann"])
        let moved = harness.run(["moveRange": "t.c", "min": ["s": "a"], "toShard": "shard-02"])
        #expect(moved["ok"]?.int64 == 1)
        for _ in 0..<2 { #expect(find(["filter": ["s": "ann"]]) == ["ANN", "ann"]) }
        #expect(harness.faults.isEmpty)
    }

    @Test mutating func aCollectionWithADefaultCollationMoves() {
        harness.run(["enableSharding": "t", "primaryShard": "shard-01"])
        harness.run(["create": "c", "collation": Self.caseBlind], in: "t")
        harness.run(["insert": "c", "documents": [["_id": "a", "s": "a"], ["_id": "B", "s": "B"]]], in: "t")
        #expect(harness.run(["moveCollection": "t.c", "toShard": "shard-02"])["ok"]?.int64 == 1)
        #expect(find(["filter": ["_id": "b"]]) == ["B"])
        #expect(find(["sort": ["_id": 1]]) == ["a", "B"])
        #expect(harness.faults.isEmpty)
    }

    @Test(
        arguments: [
            (["locale": "sv"], "locale 'sv'"), (["locale": "en_US_POSIX"], "locale 'en_US_POSIX'"),
            (["locale": "en", "strength": 4], "strength 4"),
            (["locale": "en", "normalization": true], "normalization"),
        ] as [(BSONValue, String)])
    mutating func reportsUnsupportedOptions(collation: BSONValue, name: String) {
        let index: BSONValue = ["key": ["s": 1], "name": "s", "collation": collation]
        let commands: [BSONDocument] = [
            ["find": "c", "collation": collation], ["create": "c", "collation": collation],
            ["createIndexes": "c", "indexes": [index]],
        ]
        for command in commands {
            let reply = harness.run(command, in: "t")
            #expect(reply["code"]?.int64 == 115)
            #expect(reply["errmsg"]?.string?.contains(name) == true)
        }
    }
}
