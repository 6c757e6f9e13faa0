import BSON
import QueryLanguage
import SimKernel
import TestSupport
import Testing

@testable import ShardCluster
@testable import ShardStorage

/// Compares reads that are computed from the rule of generated documents with the scans of the same plans.
@Suite struct BulkReadTests {
    private static let name = Namespace("test", "c")

    private static let filters: [BSONValue] = [
        [:], ["status": "paid"], ["status": .null], ["status": ["$ne": "paid"]], ["status.x": ["$exists": false]],
        ["key": 7], ["key": ["$gt": 4.5, "$lte": 21]], ["key": ["$gte": 9], "status": "paid"],
        ["key": ["$lt": 17], "status": .null], ["key": ["$in": [1, 2, 13, 25, "x"]], "total": .null],
        ["key": ["$nin": [0, 11]]], ["$or": [["key": 12], ["total": ["$gt": 1]]]], ["$nor": [["key": ["$lt": 8]]]],
        ["$expr": ["$lt": ["$total", 2]]], ["$expr": ["$lt": ["$key", 9]]], ["key": ["$mod": [4, 1]]],
        ["pad": ["$exists": true]], ["key": ["$type": "int"]],
    ]
    private static let sorts: [BSONValue] = [
        ["total": -1], ["status": 1, "total": 1], ["status": -1], ["key": 1], ["key": -1], ["_id": 1], ["_id": -1],
        ["total": 1, "key": -1],
    ]
    private static let groups: [BSONValue] = [
        ["$sortByCount": "$key"], ["$group": ["_id": "$key", "n": ["$sum": 1.0]]], ["$group": ["_id": "$key"]],
        ["$group": ["_id": "$status", "n": ["$count": [:]], "total": ["$avg": "$total"]]],
        [
            "$group": [
                "_id": ["$mod": ["$key", 3]], "a": ["$avg": "$key"], "f": ["$first": "$key"],
                "s": ["$addToSet": "$key"],
            ]
        ],
        ["$group": ["_id": .null, "min": ["$min": "$key"], "sum": ["$sum": "$key"]]],
        ["$group": ["_id": "$status", "last": ["$last": "$key"]]],
        ["$group": ["_id": "$key", "d": ["$first": "$$ROOT"]]],
    ]

    /// A few hundred documents of several shapes, with migrations, orphans, deletions and stored documents.
    private static func cluster(seed: UInt64) throws -> Cluster {
        var (harness, chance) = (AdminHarness(shards: 3, seed: seed), Generator(seed: seed))
        let isSharded = seed % 4 != 0
        if isSharded { harness.run(["shardCollection": "test.c", "key": ["key": 1]]) }
        let indexes: [BSONValue] = [["status": 1], ["key": 1, "status": 1], ["other": 1]]
        harness.run(["createIndexes": "c", "indexes": [["key": indexes[Int(seed % 3)], "name": "extra"]]], in: "test")
        var number: Int64 = 1_000
        for round in 0..<4 {
            for _ in 0..<4 {
                let (low, width, count): (Int64, Int64, Int64) = [(0, 30, 12), (-3, 20, 27), (10, 3, 7)][
                    Int(chance.below(3))]
                let batch = BulkBatch(
                    field: "key", low: low, width: width, count: count, firstNumber: number, padBytes: low == 10 ? 5 : 0
                )
                _ = try harness.cluster.insertBulk(name, batch)
                number += count
            }
            func key() -> BSONValue { .integer(chance.int(in: 0...25)) }
            let changes: BSONValue = ["$set": ["status": "paid", "total": .integer(round)]]
            let writes: [BSONDocument] = [
                ["insert": "c", "documents": [["_id": .integer(round), "key": key(), "total": 0.1]]],
                ["update": "c", "updates": [["q": ["key": key()], "u": changes]]],
                ["delete": "c", "deletes": [["q": ["key": key()], "limit": .integer(round % 2)]]],
            ]
            for write in writes { #expect(harness.run(write, in: "test")["n"] != nil) }
            guard isSharded else { continue }
            let low = 7 * round + Int(chance.below(3))
            let move: BSONDocument = [
                "moveRange": "test.c", "min": ["key": .integer(low)], "max": ["key": .integer(low + 4)],
                "toShard": .string("shard-0\(round % 3 + 1)"),
            ]
            #expect(harness.run(move)["errmsg"] == nil)
            if round == 1, seed % 2 == 1 { harness.wait(seconds: 1_000) }
        }
        #expect(harness.cluster.shards.contains { !$0.orphans.isEmpty } == isSharded)
        return harness.cluster
    }

    /// The reply with the command's latency, and the work that it took.
    private func run(_ command: BSONDocument, on cluster: Cluster, computes: Bool = true) -> (
        reply: BSONDocument, work: Int
    ) {
        var cluster = cluster
        cluster.computesBulkReads = computes
        let meter = WorkMeter(limit: 20_000_000)
        meter.freeBytes = 1 << 30
        let isAdmin = command.firstValue?.string == Self.name.text
        let outcome = meter.measure { cluster.begin(command, database: isAdmin ? "admin" : "test", on: nil) }
        guard case .reply(var reply, let latency) = outcome else { return (["errmsg": "the command is waiting"], 0) }
        reply.append("latency", .int64(latency))
        return (reply, 20_000_000 - meter.left)
    }

    private func documents(_ command: BSONDocument, on cluster: Cluster, computes: Bool = true) throws -> [BSONValue] {
        try #require(run(command, on: cluster, computes: computes).reply.value(at: ["cursor", "firstBatch"])?.array)
    }

    private static func aggregate(_ stages: BSONValue...) -> BSONDocument {
        ["aggregate": "c", "pipeline": .array(stages), "cursor": ["batchSize": 1_000]]
    }

    @Test(arguments: UInt64(1)...sampled(3, full: 12))
    func repliesAndLatenciesEqualThoseOfTheScan(seed: UInt64) throws {
        let cluster = try Self.cluster(seed: seed)
        var chance = Generator(seed: seed)
        func pick(_ values: [BSONValue]) -> BSONValue { values[Int(chance.below(UInt64(values.count)))] }
        for filter in Self.filters {
            var hint: BSONValue?
            if chance.below(2) == 0 { hint = pick(["_id_", "extra", ["$natural": 1]]) }
            let count: BSONDocument = ["count": "c", "query": filter]
            let find: BSONDocument = [
                "find": "c", "filter": filter, "skip": pick([0, 0, 3]), "limit": pick([0, 1, 2, 9, 40]),
            ]
            let explained: [BSONDocument] = [
                find.setting("hint", hint), find.setting("sort", pick(Self.sorts)),
                count.setting("hint", hint),
            ]
            let others: [BSONDocument] = [
                find.setting("sort", pick(Self.sorts)), find.setting("sort", ["$natural": -1]),
                ["distinct": "c", "key": pick(["key", "key", "status", "_id"]), "query": filter],
                Self.aggregate(["$match": filter], pick(Self.groups)).setting("hint", hint),
                Self.aggregate(["$match": filter], ["$sort": pick(Self.sorts)], ["$limit": 4]),
                ["delete": "c", "deletes": [["q": filter, "limit": 0]]],
            ]
            let explains = explained.map { ["explain": .document($0), "verbosity": "executionStats"] as BSONDocument }
            for command in explained + others + explains {
                let reply = run(command, on: cluster).reply
                #expect(reply["errmsg"] == nil, "\(command)")
                #expect(reply == run(command, on: cluster, computes: false).reply, "\(command)")
            }
        }
    }

    @Test(arguments: UInt64(1)...6) func keyFrequenciesEqualThoseOfTheDocuments(seed: UInt64) throws {
        let shares = try Self.cluster(seed: seed).donors(of: Self.name).map(\.stored)
        var all: [BSONDocument] = []
        for share in shares {
            try share.forEach(.collectionScan) { _, document in
                all.append(document)
                return true
            }
        }
        for key: BSONDocument in [["key": 1], ["_id": 1], ["status": 1], ["key": 1, "status": 1]] {
            for size in [1, 17, all.count - 1, all.count] {
                let pattern = try ShardKeyPattern(key)
                let values = try KeyFrequencies.places(size, among: all.count).map {
                    try pattern.extract(from: all[$0])
                }
                let groups = Dictionary(grouping: values) { KeyString($0.values, directions: []) }
                let common = groups.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.prefix(5).map(
                    \.value)
                let computed = try KeyFrequencies(shares, pattern, sampleSize: size)
                #expect(computed.distinct == groups.count)
                #expect(computed.mostCommon.map(\.value) == common.map { $0[0] })
                #expect(computed.mostCommon.map(\.frequency) == common.map(\.count))
            }
        }
    }

    @Test(arguments: UInt64(1)...2) func samplesAreDistinctMatchesAndEvenlySpread(seed: UInt64) throws {
        var cluster = try Self.cluster(seed: seed)
        let match: BSONValue = ["$match": ["key": ["$nin": [3, 11]], "typo": .null]]
        let matches = try documents(Self.aggregate(match), on: cluster, computes: false)
        let size = matches.count / 2
        let command = Self.aggregate(match, ["$sample": ["size": .integer(size)]])
        var counts: [BSONValue: Int] = [:]
        for _ in 0..<100 {
            _ = cluster.generator.next()
            let sample = try documents(command, on: cluster)
            #expect(Set(sample).count == size)
            for document in sample { counts[document, default: 0] += 1 }
        }
        #expect(Set(counts.keys) == Set(matches))
        // The mean is 50, and the standard deviation 5.
        #expect(counts.values.allSatisfy { (28...72).contains($0) })
        #expect(
            run(command, on: cluster).reply["latency"] == run(command, on: cluster, computes: false).reply["latency"])
    }

    private func loaded(_ count: Int64, bytes: Int32 = 100) throws -> Cluster {
        var harness = AdminHarness()
        try harness.load(count: count, bytes: bytes, name: "c")
        return harness.cluster
    }

    @Test(
        arguments: [
            ["find": "c", "filter": ["typo": 1]], ["find": "c", "sort": ["typo": 1]],
            ["find": "c", "sort": ["$natural": -1]],
            ["find": "c", "filter": ["typo": 1], "sort": ["_id": -1]],
            ["count": "c", "query": ["key": ["$gt": 3], "typo": .null]],
            ["explain": ["find": "c", "sort": ["typo": 1]]],
            ["explain": ["find": "c", "filter": ["key": ["$gt": 3], "typo": 1]]],
            ["distinct": "c", "key": "key"], ["distinct": "c", "key": "typo"], aggregate(["$sortByCount": "$key"]),
            aggregate(["$sample": ["size": 2]]), ["analyzeShardKey": "test.c", "key": ["key": 1]],
            ["analyzeShardKey": "test.c", "key": ["_id": 1]],
            ["delete": "c", "deletes": [["q": ["typo": 1], "limit": 0]]],
            ["createIndexes": "c", "indexes": [["key": ["typo": 1], "name": "typo"]]],
        ] as [BSONDocument])
    func workDoesNotGrowWithTheCollection(command: BSONDocument) throws {
        let (reply, work) = run(command, on: try loaded(100_000_000))
        #expect(reply["errmsg"] ?? reply["writeErrors"] == nil)
        #expect(work < 1_000)
    }

    @Test(
        arguments: [
            (30_000_000, 100, ["count": "c", "query": ["pad": "y"]], "20,000,000"),
            (30_000_000, 100, ["find": "c", "sort": ["typo": 1, "_id": 1]], "20,000,000"),
            (15_000_000, 100, aggregate(["$unwind": "$typo"]), "20,000,000"),
            (30_000, 1_000_000, ["distinct": "c", "key": "pad"], "20,000,000"),
            (2_000_000, 100, aggregate(["$sort": ["typo": 1]]), "100 MiB"),
            (2_000_000, 100, aggregate(), "100 MiB"),
            (2_000_000, 1_000, aggregate(["$limit": 1], ["$unionWith": "c"]), "memory limit"),
            (
                30_000_000, 100, ["createIndexes": "c", "indexes": [["key": ["key": "hashed"], "name": "h"]]], "100,000"
            ),
        ] as [(Int64, Int32, BSONDocument, String)])
    func refusesInAdvanceAndNamesTheLimit(count: Int64, bytes: Int32, command: BSONDocument, limit: String) throws {
        let (reply, work) = run(command, on: try loaded(count, bytes: bytes))
        let message = try #require(reply["errmsg"]?.string)
        #expect(message.contains("valid on a MongoDB server"))
        #expect(message.contains(limit))
        #expect(work < 100)
    }

    @Test func aScanThatCanEndEarlyIsNotRefused() throws {
        let cluster = try loaded(100_000_000)
        let filter: BSONValue = ["pad": ["$exists": true]]
        #expect(
            try documents(["find": "c", "filter": filter, "sort": ["key": -1], "limit": 2], on: cluster).count == 2)
        #expect(
            try documents(Self.aggregate(["$match": filter], ["$unset": "pad"], ["$limit": 2]), on: cluster).count == 2)
    }
}
