import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel
import TestSupport
import Testing

/// 600 orders of 300 customers, on three shards of two vCPUs each.
private struct Shop {
    var sandbox = Sandbox(SandboxConfiguration(shards: 3, tier: "M30"), seed: 1)

    static let mine: BSONDocument = ["name": "mine", "rate": 3_000, "filter": ["customer": "$$doc.customer"]]
    static let track: BSONDocument = ["name": "track", "rate": 2_000, "filter": ["parcel": "$$doc.parcel"]]
    static let index: BSONDocument = [
        "createIndexes": "orders", "indexes": [["key": ["parcel": 1], "name": "parcel_1"]],
    ]

    init(_ queries: BSONDocument...) throws {
        try admin(["shardCollection": "shop.orders", "key": ["customer": 1]])
        let owners: [(BSONValue, BSONValue)] = [(100, "shard-02"), (200, "shard-03")]
        for (bound, shard) in owners {
            try admin(["split": "shop.orders", "middle": ["customer": bound]])
            try admin(["moveChunk": "shop.orders", "find": ["customer": bound], "to": shard])
        }
        try insert(0..<600)
        if !queries.isEmpty { try call("load.start", Self.load(queries)) }
    }

    static func load(_ queries: [BSONDocument], on name: BSONValue = "shop.orders", clients: BSONValue = 200)
        -> BSONValue
    {
        ["namespace": name, "clients": clients, "queries": .array(queries.map(BSONValue.document))]
    }

    mutating func insert(_ numbers: Range<Int32>) throws {
        let documents = numbers.map { number -> BSONValue in
            ["_id": .int32(number), "customer": .int32(number % 300), "parcel": .int32(number)]
        }
        try run(["insert": "orders", "documents": .array(documents)])
    }

    @discardableResult
    mutating func run(_ command: BSONDocument, _ database: String = "shop", on node: String? = nil) throws
        -> BSONDocument
    {
        let reply = sandbox.run(command, database: database, on: node)
        try #require(reply["ok"]?.truthy == true, "\(reply)")
        return reply
    }

    @discardableResult
    mutating func admin(_ command: BSONDocument, on node: String? = nil) throws -> BSONDocument {
        try run(command, "admin", on: node)
    }

    @discardableResult
    mutating func call(_ method: String, _ arguments: BSONValue...) throws -> BSONValue {
        try sandbox.call(method, arguments)
    }

    mutating func wait(_ seconds: Double) throws {
        try sandbox.wait(.seconds(seconds))
        #expect(sandbox.violations == [])
    }

    mutating func work(ofWaiting seconds: Double) throws -> Int {
        let meter = WorkMeter(limit: .max)
        try meter.measure { Result { try wait(seconds) } }.get()
        return .max - meter.left
    }

    mutating func figure(_ field: String, of query: Int = 0) throws -> Double {
        try call("load.queries").array?[query].document?[field]?.double ?? .nan
    }

    mutating func metric(_ name: BSONValue) throws -> [Double] {
        try call("metrics.last", name).document?.values.compactMap(\.double) ?? []
    }

    mutating func operations() throws -> [BSONDocument] {
        try admin(["currentOp": 1])["inprog"]?.array?.compactMap(\.document) ?? []
    }

    mutating func status(_ path: String..., on node: String? = nil) throws -> Double {
        try admin(["serverStatus": 1], on: node).value(at: path)?.double ?? .nan
    }

    mutating func uses(of index: BSONValue) throws -> Double {
        let reply = try run([
            "aggregate": "orders", "pipeline": [["$indexStats": [:]], ["$match": ["name": index]]], "cursor": [:],
        ])
        let entries = reply.value(at: ["cursor", "firstBatch"])?.array ?? []
        return entries.compactMap { $0.document?.value(at: ["accesses", "ops"])?.double }.reduce(0, +)
    }

    mutating func seconds(of command: BSONDocument) throws -> Double {
        let start = sandbox.now
        try run(command)
        return (sandbox.now - start).inSeconds
    }
}

private func expect(
    _ value: Double, near wanted: Double, within share: Double = 0.01, sourceLocation: SourceLocation = #_sourceLocation
) {
    #expect(abs(value - wanted) <= share * wanted, "\(value), not \(wanted)", sourceLocation: sourceLocation)
}

@Suite struct QueryLoadTests {
    @Test func utilisationIsRateTimesPrice() throws {
        var shop = try Shop(Shop.mine, Shop.track)
        try shop.wait(30)
        let cores = try 3 * shop.figure("cpuMs") + 2 * shop.figure("cpuMs", of: 1)
        expect(try shop.metric("utilisation").reduce(0, +) * 2, near: cores)
        expect(try shop.metric("query_cpu").reduce(0, +), near: cores)
        #expect(try shop.metric("query_served") == [1, 1])
        #expect(try shop.figure("shards") == 1)
        #expect(try shop.figure("shards", of: 1) == 3)
        #expect(try shop.figure("docsExamined") == 2)
        #expect(try shop.figure("docsExamined", of: 1) == 600)
    }

    @Test(arguments: [18_000.0, 1e6])
    func operationsInFlightObeyLittlesLaw(rate: Double) throws {
        var shop = try Shop(Shop.mine.setting("rate", .double(rate)))
        try shop.wait(10)
        var seen = 0
        for _ in 0..<50 { seen += try shop.operations().count }
        let millisecondsOnShard = try shop.figure("meanMs") - 0.7
        expect(Double(seen) / 50, near: try shop.figure("throughput") * millisecondsOnShard / 1_000, within: 0.05)
    }

    @Test func latencyAgreesWithASimulationOfSingleQueries() throws {
        var shop = try Shop(["name": "one", "rate": 7_000, "filter": ["customer": 5]])
        let service = try shop.figure("cpuMs")
        var (generator, time, free) = (Generator(seed: 1), 0.0, (0.0, 0.0))
        let times = (0..<50_000).map { _ in
            time += generator.exponential(mean: 1.0 / 7)
            free = (free.1, max(time, free.0) + service)
            return free.1 - time
        }
        expect(try shop.figure("meanMs") - 0.7, near: times.reduce(0, +) / 50_000, within: 0.1)
        expect(try shop.figure("p95Ms") - 0.7, near: times.sorted()[47_500], within: 0.15)
    }

    @Test(arguments: 1...sampled(2, full: 12))
    func meanCostIsCloseToTheExactMeanOnSkewedData(seed: Int) throws {
        var shop = try Shop()
        try shop.run(["delete": "orders", "deletes": [["q": [:], "limit": 0]]])
        var chance = Generator(seed: UInt64(seed))
        // Either one large customer, or a long tail of ever smaller ones.
        let customers = (0..<3_000).map { (number: Int) -> Int in
            seed % 2 == 0 ? (chance.unit() < 0.2 ? 0 : number) : Int(chance.below(1 << chance.below(11)))
        }
        let documents = customers.enumerated().map { number, customer -> BSONValue in
            ["_id": .integer(10_000 * seed + number), "customer": .integer(customer), "parcel": .integer(number)]
        }
        try shop.run(["insert": "orders", "documents": .array(documents)])
        let both = Shop.track.setting("filter", ["customer": "$$doc.customer", "parcel": "$$doc.parcel"])
        try shop.call("load.start", Shop.load([Shop.mine, both]))
        let pairs = Dictionary(grouping: customers) { $0 }.values.reduce(0) { $0 + $1.count * $1.count }
        expect(try shop.figure("docsExamined"), near: Double(pairs) / 3_000, within: 0.25)
        expect(try shop.figure("returned"), near: Double(pairs) / 3_000, within: 0.25)
        expect(try shop.figure("docsExamined", of: 1), near: Double(pairs) / 3_000, within: 0.25)
    }

    @Test func everyShardReadsWhatTheRouterSkips() throws {
        var shop = try Shop(
            ["name": "page", "rate": 1, "sort": ["_id": 1], "skip": 300, "limit": 10], Shop.mine.setting("skip", 1))
        #expect(try shop.figure("docsExamined") == 600)
        #expect(try shop.figure("returned") == 10)
        #expect(try shop.figure("returned", of: 1) == 1)
    }

    @Test func aHintForcesItsIndexAndFailsWithoutIt() throws {
        var shop = try Shop()
        try shop.run(Shop.index)
        try shop.call("load.start", Shop.load([Shop.mine.setting("hint", ["parcel": 1])]))
        #expect(try shop.figure("docsExamined") == 200)
        try shop.run(["dropIndexes": "orders", "index": "parcel_1"])
        #expect(try shop.figure("throughput") == 0)
    }

    @Test(arguments: [1_000.0, 6_000])
    func aLongerStepGivesTheSameResultWithLessWork(rate: Double) throws {
        var fine = try Shop(Shop.track.setting("rate", .double(rate)))
        var coarse = fine
        coarse.sandbox.queryStep = .minutes(1)
        let fineWork = try fine.work(ofWaiting: 600)
        let coarseWork = try coarse.work(ofWaiting: 600)
        for name in ["throughput", "p95Ms"] { expect(try coarse.figure(name), near: try fine.figure(name)) }
        #expect(coarseWork < fineWork / 2)
    }

    @Test func anIndexEndsSaturation() throws {
        var shop = try Shop(Shop.track.setting("rate", 6_000))
        try shop.wait(30)
        for share in try shop.metric("utilisation") { expect(share, near: 1) }
        expect(try shop.figure("throughput") * shop.figure("meanMs") / 1_000, near: 200)
        #expect(try Set(shop.operations().map { $0["planSummary"] }) == ["COLLSCAN"])
        #expect(try shop.status("globalLock", "currentQueue", "readers", on: "shard-01") > 0)
        var copy = shop
        try shop.run(Shop.index)
        #expect(try shop.figure("docsExamined") == 1)
        try shop.wait(20)
        #expect(try shop.metric("query_served") == [1])
        #expect(try shop.figure("p95Ms") < 2)
        #expect(try copy.figure("docsExamined") == 600)
        try copy.run(Shop.index)
        try copy.wait(20)
        #expect(copy.sandbox.contentsHash() == shop.sandbox.contentsHash())
    }

    @Test func loadsShareASaturatedShardByTheirClients() throws {
        var shop = try Shop(Shop.track.setting("rate", 1e6))
        try shop.call("load.start", Shop.load([Shop.track.setting("rate", 1e5).setting("name", "other")], clients: 50))
        try shop.wait(5)
        expect(try shop.figure("throughput"), near: try 4 * shop.figure("throughput", of: 1))
    }

    @Test func readsWaitOnlyForTheShardsThatTheyNeed() throws {
        var shop = try Shop(["name": "hot", "rate": 1e6, "filter": ["customer": 5]])
        try shop.wait(5)
        let hot: BSONDocument = ["find": "orders", "filter": ["customer": 6]]
        let latency = try shop.figure("meanMs") / 1_000
        expect(try shop.seconds(of: hot), near: latency, within: 0.05)
        expect(try shop.seconds(of: hot.setting("readConcern", ["level": "majority"])), near: latency, within: 0.05)
        #expect(try shop.seconds(of: ["insert": "orders", "documents": [["customer": 6]]]) > latency)
        #expect(shop.sandbox.run(hot.setting("maxTimeMS", 5), database: "shop")["code"] == 50)
        #expect(try shop.seconds(of: ["find": "orders", "filter": ["customer": 250]]) < 0.001)
        #expect(try shop.seconds(of: ["listIndexes": "orders"]) < 0.005)
        shop.sandbox.waitsBehindLoads = false
        #expect(try shop.seconds(of: hot) < 0.001)
    }

    @Test func queriesAndBatchesSlowEachOther() throws {
        var (both, alone) = (try Shop(Shop.track.setting("rate", 4_000)), try Shop())
        let before = try both.figure("p95Ms")
        let batches: BSONValue = ["namespace": "shop.log", "batch": 500, "clients": 4, "thinkTime": "100ms"]
        try both.call("load.start", batches)
        try alone.call("load.start", batches)
        try both.wait(30)
        try alone.wait(30)
        #expect(try both.metric("query_p95")[0] > 5 * before)
        let times = try [both.call("load.mean"), alone.call("load.mean")].compactMap(\.double)
        #expect(times[0] > 1.2 * times[1])
    }

    @Test func theDatabaseCountsTheReads() throws {
        var shop = try Shop()
        try shop.admin(["configureQueryAnalyzer": "shop.orders", "mode": "full", "samplesPerSecond": 50])
        try shop.call("load.start", Shop.load([Shop.mine, Shop.track]))
        try shop.wait(10)
        #expect(try shop.status("connections", "current") == 201)
        try shop.call("load.stop")
        expect(try shop.status("opcounters", "query"), near: 50_000)
        expect(try shop.status("metrics", "queryExecutor", "scannedObjects", on: "shard-02"), near: 20_000 * 201)
        expect(try shop.uses(of: "customer_1"), near: 30_000)
        let reply = try shop.admin([
            "analyzeShardKey": "shop.orders", "key": ["customer": 1], "keyCharacteristics": false,
        ])
        expect(
            reply.value(at: ["readDistribution", "percentageOfScatterGatherReads"])?.double ?? 0, near: 40, within: 0.15
        )
        #expect(try shop.operations() == [])
    }

    @Test func theAnalyzerSeesAnEvenLoadAsEven() throws {
        var shop = try Shop()
        try shop.insert(600..<1_500)
        try shop.call("load.start", Shop.load([Shop.track]))
        try shop.admin(["configureQueryAnalyzer": "shop.orders", "mode": "full", "samplesPerSecond": 50])
        try shop.wait(180)
        let reply = try shop.admin(["analyzeShardKey": "shop.orders", "key": ["parcel": 1]])
        let counts = reply.value(at: ["readDistribution", "numReadsByRange"])?.array?.compactMap(\.int64) ?? []
        #expect(counts.count { (50...130).contains($0) } == 100, "\(counts)")
    }

    @Test func pricesAreKeptUntilATenthHasChanged() throws {
        var shop = try Shop(Shop.track, Shop.mine.setting("newest", 20))
        try shop.call("load.pause", "track")
        try shop.wait(20)
        #expect(try shop.metric("utilisation").map { $0 > 0 } == [false, false, true])
        try shop.insert(600..<630)
        try shop.wait(20)
        #expect(try shop.metric("utilisation").map { $0 > 0 } == [true, false, false])
        #expect(try shop.figure("docsExamined") == 600)
        try shop.run(["update": "orders", "updates": [["q": [:], "u": ["$set": ["parcel": 1]], "multi": true]]])
        try shop.wait(1)
        #expect(try shop.figure("returned") == 630)
    }

    @Test func aShardWithoutAPrimaryFailsItsShare() throws {
        var shop = try Shop(Shop.mine, Shop.track)
        try shop.call("faults.kill", try shop.admin(["hello": 1], on: "shard-02")["primary"] ?? .null)
        try shop.wait(3)
        expect(try shop.figure("throughput"), near: 2_000, within: 0.1)
        #expect(try shop.figure("throughput", of: 1) == 0)
        #expect(try shop.call("load.errors").array?.first?.document?["code"] == 133)
        try shop.wait(30)
        #expect(try shop.figure("throughput", of: 1) == 2_000)
    }

    @Test func reshardingTakesCapacityAndChangesTheRouting() throws {
        var shop = try Shop(Shop.track)
        try shop.wait(20)
        let before = try shop.metric("utilisation")[0]
        try shop.admin(["reshardCollection": "shop.orders", "key": ["parcel": 1], "numInitialChunks": 3])
        expect(try shop.metric("utilisation")[0], near: before + 0.3)
        #expect(try shop.figure("shards") == 1)
    }

    @Test func pausesAndResumes() throws {
        var shop = try Shop(Shop.mine)
        try shop.call("load.start", ["name": "import", "namespace": "shop.log", "batch": 10])
        try shop.call("load.pause")
        try shop.wait(20)
        #expect(try shop.call("load.running") == false)
        #expect(try shop.metric("utilisation") == [0, 0, 0])
        for _ in 0..<2 { try shop.call("load.resume", "import") }
        try shop.wait(10)
        #expect(try shop.call("load.batches") == 10)
        #expect(try shop.figure("throughput") == 0)
        try shop.call("load.resume", 1)
        try shop.call("load.rate", "mine", 7)
        #expect(try shop.figure("throughput") == 7)
    }

    @Test func survivesAnEmptyOrDroppedCollection() throws {
        var shop = try Shop(Shop.track)
        let commands: [BSONDocument] = [
            ["delete": "orders", "deletes": [["q": [:], "limit": 0]]], ["drop": "orders"], ["dropDatabase": 1],
        ]
        for command in commands {
            try shop.run(command)
            try shop.wait(2)
            #expect(try shop.figure("throughput") == 2_000)
            #expect(try shop.figure("docsExamined") == 0)
        }
        try shop.insert(0..<50)
        try shop.wait(2)
        #expect(try shop.figure("docsExamined") == 50)
    }

    @Test func failsWhileAViewReplacesTheCollection() throws {
        var shop = try Shop(Shop.track)
        try shop.run(["drop": "orders"])
        try shop.run(["create": "orders", "viewOn": "other", "pipeline": []])
        try shop.wait(2)
        #expect(try shop.figure("throughput") == 0)
        try shop.run(["drop": "orders"])
        try shop.wait(2)
        #expect(try shop.figure("throughput") == 2_000)
    }

    @Test func refusesBadInputAndChangesNothing() throws {
        var shop = try Shop(Shop.mine)
        try shop.call("load.start", ["namespace": "shop.big", "batch": 200_001, "batches": 1])
        try shop.wait(1)
        let cases: [(BSONValue, String)] = [
            (Shop.load([Shop.track.setting("filter", ["a": ["$nope": 1]])]), "unknown operator: $nope"),
            (Shop.load([Shop.track.setting("filter", ["a": "$$doc.parsel"])]), "value for parsel"),
            (Shop.load([Shop.track.setting("sort", ["a": 7])]), "cannot run \"track\""),
            (Shop.load([Shop.track.setting("hint", 1)]), "hint must be"),
            (Shop.load([Shop.track.setting("hint", "none")]), "an existing index"),
            (Shop.load([Shop.track.setting("rate", -1)]), "rate must be from"),
            (Shop.load([Shop.track.setting("rate", .double(.nan))]), "rate must be from"),
            (Shop.load([Shop.track.setting("rate", nil)]), "needs a rate"),
            (Shop.load([Shop.track.setting("name", "1")]), "not a number"),
            (Shop.load([Shop.mine]), "already named"), (Shop.load([]), "must not be empty"),
            (Shop.load(Array(repeating: Shop.track, count: 16)), "at most 16 queries"),
            (Shop.load([Shop.track], on: "shop.big"), "shop.big is too large"),
            (["namespace": "shop.orders", "batch": 5, "queries": []], "batch does not apply"),
        ]
        let before = shop.sandbox.contentsHash()
        for (options, message) in cases {
            let error = #expect(throws: CommandError.self) { try shop.call("load.start", options) }
            #expect(error?.message.contains(message) == true, "\(error?.message ?? message)")
        }
        #expect(throws: CommandError.self) { try shop.call("load.rate", "mine", -1) }
        let unknown = #expect(throws: CommandError.self) { try shop.call("load.pause", "nothing") }
        #expect(unknown?.message.hasPrefix("load.pause: there is no load \"nothing\".") == true)
        #expect(shop.sandbox.contentsHash() == before)
    }

    @Test func batchesOfReadsFollowTheirKeys() throws {
        var shop = try Shop()
        let keys: BSONValue = ["field": "customer", "low": 150, "high": 150]
        try shop.call(
            "load.start", ["namespace": "shop.orders", "batch": 10_000, "reads": 1, "clients": 10, "keys": keys])
        try shop.wait(20)
        #expect(try shop.metric("utilisation").map { $0 > 0 } == [false, true, false])
        #expect(try Set(shop.operations().map { $0["shard"] }) == ["shard-02"])
        #expect(try shop.operations().first?["planSummary"] == "IXSCAN { customer: 1 }")
        let reads = try shop.status("opcounters", "query", on: "shard-02")
        #expect(reads > 100_000)
        expect(try shop.uses(of: "customer_1"), near: reads, within: 0.02)
    }

    /// The longest of three exponential times has 11/6 of their mean.
    @Test func aPoolsBroadcastWaitsForEveryShard() throws {
        var shop = try Shop()
        try shop.call("pools.create", "app", [:])
        try shop.call(
            "pools.run",
            [
                "pool": "app", "collection": "shop.orders", "clients": 1, "writeShare": 0, "readWork": "100ms",
                "duration": "60s",
            ])
        try shop.wait(60)
        expect(Double(shop.sandbox.platform.requestCounts.answered), near: 600 / (11.0 / 6), within: 0.15)
    }
}
