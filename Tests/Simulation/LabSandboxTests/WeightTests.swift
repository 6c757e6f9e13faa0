import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import ShardCluster
import ShardStorage
import SimKernel
import Testing

/// 400 tickets that stand for 8 GB, so that a range has six of them. One tenant has a quarter.
@Suite struct WeightTests {
    private static let name: Namespace = Namespace("saas", "tickets")
    private static let gigabyte: Double = 0x1p30
    private var sandbox: Sandbox = Sandbox(SandboxConfiguration(shards: 2, replicas: 1), seed: 1)

    private mutating func fill(count: Int32 = 400, gigabytes: Int64 = 8, key: BSONDocument? = nil) throws {
        let documents = (0..<count).map { number -> BSONValue in
            ["_id": .int32(number), "tenant": .int32(number % 4 == 0 ? 0 : number), "number": .int32(number)]
        }
        try run(["insert": "tickets", "documents": .array(documents)])
        if let key { try run(["createIndexes": "tickets", "indexes": [["key": .document(key), "name": "key"]]]) }
        try sandbox.weigh(Self.name, as: gigabytes << 30)
        sandbox.copyBytesPerSecond = 128 << 20
        if let key { try run(["shardCollection": "saas.tickets", "key": .document(key)], "admin") }
    }

    @discardableResult
    private mutating func run(_ command: BSONDocument, _ database: String = "saas") throws -> BSONDocument {
        let reply = sandbox.run(command, database: database)
        try #require(reply["ok"]?.truthy == true, "\(reply)")
        return reply
    }

    private var gigabytes: [Double] { sandbox.cluster.shardFacts.map { Double($0.bytes) / Self.gigabyte } }

    @Test mutating func statisticsAreWeightedAndQueriesAreNot() throws {
        try fill()
        let statistics = try run(["collStats": "tickets"])
        #expect(statistics["size"]?.int64 == 8 << 30)
        #expect(statistics["count"]?.int64 == 226_050_910)
        #expect(statistics["avgObjSize"]?.double == 38)
        #expect(try run(["dbStats": 1])["dataSize"]?.double == 8 * Self.gigabyte)
        #expect(try run(["count": "tickets"])["n"]?.int64 == 400)
        let start = sandbox.now
        try run(["createIndexes": "tickets", "indexes": [["key": ["number": 1], "name": "number_1"]]])
        #expect((sandbox.now - start) / 1_000_000 == 452)
    }

    @Test(
        arguments: [
            (["tenant": 1], 2), (["tenant": 1, "number": 1], 0), (["number": "hashed"], 0),
        ] as [(BSONDocument, Int64)])
    mutating func theBalancerMovesTheRealSize(key: BSONDocument, jumboGigabytes: Int64) throws {
        try fill(key: key)
        try sandbox.wait(.minutes(3))
        #expect(abs(gigabytes[0] - gigabytes[1]) < 0.375)
        #expect(abs(sandbox.cluster.jumboBytes(of: Self.name) - jumboGigabytes << 30) < 10)
        let last = try #require(sandbox.cluster.migrations.history.last)
        #expect(last.documents / 1_000_000 == 3)
        #expect((last.end - last.start) / 10_000 == 146)
        #expect(sandbox.violations == [])
    }

    @Test mutating func coarserRangesConvergeInTheSameTime() throws {
        try fill(gigabytes: 80, key: ["number": 1])
        let start = sandbox.now
        try sandbox.wait(.minutes(30))
        let last = try #require(sandbox.cluster.migrations.history.last)
        #expect(last.bytes >> 20 == 819)
        // 39 GB are 312 ranges of 128 MB. Each takes 1 s to copy, and 1.5 s around that.
        #expect(abs((last.end - start).inSeconds - 780) < 15)
    }

    @Test mutating func reshardingKeepsTheWeightAndNeedsDiskSpace() throws {
        try fill(gigabytes: 200, key: ["number": 1])
        try run(["balancerStop": 1], "admin")
        let donor = try #require(sandbox.cluster.shardFacts.first { $0.bytes > 0 }).id
        let (start, before) = (sandbox.now, sandbox.peakDiskBytes(of: donor))
        try run(["reshardCollection": "saas.tickets", "key": ["_id": "hashed"], "numInitialChunks": 4], "admin")
        #expect(gigabytes.allSatisfy { abs($0 - 100) < 4 })
        // Copying 100 GB takes 800 s, and two indexes of 2.8 billion entries take 11,300 s.
        #expect(abs((sandbox.now - start).inSeconds - 12_100) < 400)
        #expect(abs(Double(sandbox.peakDiskBytes(of: donor) - before) / Self.gigabyte - 100) < 4)
    }

    @Test mutating func reshardingAbortsOnADiskThatCannotGrow() throws {
        sandbox = Sandbox(SandboxConfiguration(shards: 0), seed: 1)
        _ = try sandbox.call("atlas.createProject", [["name": "p"]])
        let cluster: BSONValue = [
            "project": "p", "name": "c", "instanceSize": "M30", "diskSizeGB": 20, "numShards": 2,
            "autoScaling": ["diskGBEnabled": false],
        ]
        _ = try sandbox.call("atlas.createCluster", [cluster])
        try sandbox.wait(.minutes(20))
        try run(["balancerStop": 1], "admin")
        try fill(key: ["number": 1])
        let reply = sandbox.run(
            ["reshardCollection": "saas.tickets", "key": ["_id": 1], "numInitialChunks": 2], database: "admin")
        #expect(reply["codeName"] == "OutOfDiskSpace")
        #expect(sandbox.cluster.shardKey(of: Self.name)?.document == ["number": 1])
    }

    @Test(
        arguments: [
            ["insert": "tickets", "documents": [["_id": -1]]],
            ["update": "tickets", "updates": [["q": ["_id": -1], "u": ["a": 1], "upsert": true]]],
            ["findAndModify": "tickets", "query": ["_id": -1], "update": ["a": 1], "upsert": true],
            ["aggregate": "tickets", "pipeline": [["$unset": "_id"], ["$merge": "tickets"]], "cursor": [:]],
            ["aggregate": "tickets", "pipeline": [["$out": "tickets"]], "cursor": [:]],
        ] as [BSONDocument])
    mutating func insertsAreRefused(command: BSONDocument) throws {
        try fill(count: 10)
        let reply = sandbox.run(command, database: "saas")
        let error = reply["writeErrors"]?.array?.first?.document ?? reply
        #expect(error["errmsg"]?.string?.contains("it is a sample") == true, "\(reply)")
        #expect(gigabytes.reduce(0, +) == 8)
    }

    @Test mutating func aLoadCannotInsert() throws {
        try fill(count: 10)
        let error = #expect(throws: CommandError.self) {
            try sandbox.call("load.start", [["namespace": "saas.tickets"]])
        }
        #expect(error?.message.contains("it is a sample") == true)
    }

    @Test(
        arguments: [
            (["filter": ["_id": "$$doc._id"]], 1), (["filter": [:], "limit": 5], 5),
            (["filter": ["number": "$$doc.number"]], 225_485_784),
        ] as [(BSONDocument, Double)])
    mutating func aLoadsScansAreWeighted(query: BSONDocument, documents: Double) throws {
        try fill()
        var profiler = try QueryProfiler(of: Self.name, in: sandbox.cluster)
        let template = QueryTemplate(
            namespace: Self.name, filter: query["filter"]?.document ?? [:], options: query.setting("filter", nil),
            newest: nil)
        #expect(try profiler.profile(template).total(\.documents).rounded() == documents)
    }

    @Test mutating func aLoadIsNotPricedAgainAfterEachSmallMigration() throws {
        try fill(count: 1_600, gigabytes: 50, key: ["number": 1])
        let query: BSONValue = ["name": "open", "rate": 100, "filter": ["number": "$$doc.number"]]
        _ = try sandbox.call("load.start", [["namespace": "saas.tickets", "queries": [query]]])
        let meter = WorkMeter(limit: 10_000_000)
        try meter.measure { Result { try sandbox.wait(.minutes(3)) } }.get()
        #expect(sandbox.cluster.migrations.history.count > 60)
        #expect(10_000_000 - meter.left < 50_000)
        let operations = try sandbox.cluster.shardNames.map { name in
            try #require(
                sandbox.run(["serverStatus": 1], database: "admin", on: name)["opcounters"]?.document?["query"]?.int64)
        }
        // The recipient's share has grown evenly to 17 %.
        #expect((1_000...1_700).contains(operations.min() ?? 0))
    }
}
