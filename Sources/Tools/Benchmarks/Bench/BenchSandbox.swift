import BSON
import LabSandbox
import QueryLanguage
import ShardCluster
import SystemIO

/// A sandbox for benchmarks. Any failed command throws, so that failures are never measured as work.
struct BenchSandbox {
    private(set) var sandbox: Sandbox

    init(shards: Int = 3, seed: UInt64 = 1) {
        sandbox = Sandbox(SandboxConfiguration(shards: shards), seed: seed)
    }

    @discardableResult
    mutating func run(_ command: BSONDocument, database: String = "bench") throws -> BSONDocument {
        let reply = sandbox.run(command, database: database)
        guard reply["ok"]?.double == 1, reply["writeErrors"] == nil else {
            throw PlainError(
                "A benchmark command failed: \(ExtendedJSON.relaxed(.document(reply))).", kind: .bug)
        }
        return reply
    }

    @discardableResult
    mutating func call(_ method: String, _ arguments: BSONValue...) throws -> BSONValue {
        do {
            return try sandbox.call(method, arguments)
        } catch {
            throw PlainError("\(method) failed in the benchmark: \(error.message).", kind: .bug)
        }
    }

    mutating func wait(_ span: Int64) throws {
        do {
            try sandbox.wait(span)
        } catch {
            throw PlainError("A wait failed in the benchmark: \(error.message).", kind: .bug)
        }
    }

    /// Shards `bench.docs` by `key`, and pre-splits it over all shards.
    mutating func shardCollection() throws {
        try run(["shardCollection": "bench.docs", "key": ["key": 1]], database: "admin")
        let list = try run(["listShards": 1], database: "admin")["shards"]?.array ?? []
        let shards = list.compactMap { $0.document?["_id"]?.string }
        for (index, shard) in shards.enumerated().dropFirst() {
            let low = Int64(index) << 32 / Int64(shards.count)
            try run(["split": "bench.docs", "middle": ["key": .int64(low)]], database: "admin")
            try run(["moveChunk": "bench.docs", "find": ["key": .int64(low)], "to": .string(shard)], database: "admin")
        }
    }
}
