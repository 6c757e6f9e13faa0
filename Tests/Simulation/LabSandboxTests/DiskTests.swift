import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel
import Testing

/// File sizes, and what slow and full disks do to writes and tier changes.
@Suite struct DiskTests {
    private var sandbox: Sandbox

    init() throws {
        sandbox = Sandbox(try SandboxConfiguration(parameters: ["tier": "M30"]), seed: 1)
    }

    @discardableResult
    private mutating func run(_ command: BSONDocument, _ database: String = "admin", on node: String? = nil) throws
        -> BSONDocument
    {
        let reply = sandbox.run(command, database: database, on: node)
        try #require(reply["ok"]?.truthy == true, "\(reply)")
        return reply
    }

    @discardableResult
    private mutating func call(_ method: String, _ arguments: BSONValue...) throws -> BSONValue {
        try sandbox.call(method, arguments)
    }

    private mutating func wait(_ seconds: Double) throws { try sandbox.wait(.seconds(seconds)) }

    private mutating func insert(megabytes: Int32, below high: Int32) throws {
        try call(
            "load.start",
            [
                "namespace": "shop.items", "batch": .int32(megabytes * 100), "batches": 1, "documentBytes": 10_000,
                "keys": ["high": .int32(high - 1)],
            ])
        try wait(20)
    }

    /// Leaves 40 of 100 MB on shard-01.
    private mutating func migrate() throws {
        try run(["balancerStop": 1])
        try run(["shardCollection": "shop.items", "key": ["key": 1]])
        try insert(megabytes: 100, below: 100)
        try run(["split": "shop.items", "middle": ["key": 40]])
        try run(["moveChunk": "shop.items", "find": ["key": 40], "to": "shard-02", "_waitForDelete": true])
    }

    /// Data, file and free space in MB.
    private mutating func sizes(on member: String) throws -> [Double] {
        let reply = try run(["dbStats": 1, "scale": 1_000_000, "freeStorage": 1], "shop", on: member)
        return ["dataSize", "storageSize", "freeStorageSize"].compactMap { reply[$0]?.double?.rounded() }
    }

    private mutating func startWrites() throws {
        try call("load.start", ["namespace": "shop.items", "batch": 1, "thinkTime": "1s", "clients": 2])
    }

    private mutating func p95() throws -> Double { try call("load.p95", ["last": "20s"]).double ?? .nan }

    @Test mutating func aFileReusesItsSpaceUntilItIsCompacted() throws {
        try migrate()
        #expect(try sizes(on: "shard-01-a") == [40, 100, 60])
        try insert(megabytes: 10, below: 40)
        #expect(try run(["compact": "items", "dryRun": true], "shop", on: "shard-01-b").first?.value == 50_000_000)
        #expect(try run(["compact": "items", "freeSpaceTargetMB": 60], "shop", on: "shard-01-b")["bytesFreed"] == 0)
        #expect(try run(["compact": "items"], "shop", on: "shard-01-b")["bytesFreed"] == 50_000_000)
        #expect(try sizes(on: "shard-01-b") == [50, 50, 0])
        try run(["moveChunk": "shop.items", "find": ["key": 0], "to": "shard-02", "_waitForDelete": true])
        #expect(try sizes(on: "shard-01-a") == [0, 100, 100])
        #expect(try sizes(on: "shard-01-b") == [0, 50, 50])
        try run(["drop": "items"], "shop")
        #expect(try sizes(on: "shard-01-a") == [0, 0, 0])
    }

    @Test mutating func aNewMemberCopiesNoFreeSpace() throws {
        try migrate()
        var config = try run(["replSetGetConfig": 1], on: "shard-01")["config"]?.document ?? [:]
        let member: BSONValue = ["_id": 3, "host": "shard-01-d.shardlab.test:27018"]
        config["members"] = .array((config["members"]?.array ?? []) + [member])
        try run(["replSetReconfig": .document(config.setting("version", 2))], on: "shard-01")
        try wait(60)
        #expect(try sizes(on: "shard-01-d") == [40, 40, 0])
    }

    @Test mutating func reshardingNeedsSpaceAndCapacity() throws {
        try migrate()
        try call("load.start", ["namespace": "shop.items", "batch": 10_000, "reads": 1, "clients": 30])
        try wait(60)
        let latency = try p95()
        let used = try call("metrics.last", "disk_used").double ?? .nan
        try run([
            "reshardCollection": "shop.items", "key": ["key": 1], "forceRedistribution": true, "numInitialChunks": 2,
        ])
        #expect(try p95() > 1.3 * latency)
        let peak = try call("metrics.max", "disk_used").double ?? .nan
        #expect(abs(peak - used - 0.093) < 0.002)
        #expect(try sizes(on: "shard-01-a").last == 0)
    }

    @Test(arguments: [(["c"], false), (["a"], true), (["b", "c"], true)])
    mutating func writesWaitForThePrimaryAndOneSecondary(slow: [String], waits: Bool) throws {
        try startWrites()
        for member in slow { try call("faults.slowDisk", .string("shard-01-" + member), 5_000) }
        try wait(40)
        let start = sandbox.now
        let operations = try run(["currentOp": 1, "op": "insert"])["inprog"]?.array ?? []
        #expect(operations.isEmpty != waits)
        try run(["insert": "items", "documents": [["key": 1]]], "shop")
        let expected = waits ? 5.0...11 : 0...0.02
        #expect(expected.contains((sandbox.now - start).inSeconds))
        #expect(expected.contains(try p95()))
    }

    @Test(arguments: [("slowDisk", ["c"]), ("slowDisk", ["b", "c"]), ("fullDisk", ["a"]), ("fullDisk", ["c"])])
    mutating func aLaggingMemberDoesNotBlockATierChange(fault: String, members: [String]) throws {
        sandbox = Sandbox(SandboxConfiguration(shards: 1, tier: "M30"), seed: 1)
        try startWrites()
        try wait(5)
        for member in members {
            let factor: [BSONValue] = fault == "slowDisk" ? [5_000] : []
            _ = try sandbox.call("faults." + fault, [.string("shard-01-" + member)] + factor)
        }
        try call("cluster.changeTier", "M40")
        try wait(900)
        #expect(try call("cluster.update").document?["stateName"] == "IDLE")
        #expect(sandbox.violations == [])
    }
}
