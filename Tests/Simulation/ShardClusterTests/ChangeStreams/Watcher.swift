import BSON
import SimKernel

@testable import ShardCluster

/// A client of one change stream on the database "test". It resumes as a driver does.
struct Watcher {
    private let target: BSONValue
    private let options: BSONDocument
    private let stages: [BSONValue]
    private let node: NodeAddress?
    private(set) var id: Int64 = 0
    private(set) var token = BSONValue.null
    private(set) var resumes = 0
    /// The last error that it did not resume from.
    private(set) var error: BSONDocument?
    private var received: [BSONDocument] = []

    init(
        _ harness: inout ReplicationHarness, _ options: BSONDocument = [:], of target: BSONValue = "items",
        stages: [BSONValue] = [], on node: NodeAddress? = nil
    ) {
        self.target = target
        self.options = options
        self.stages = stages
        self.node = node
        open(&harness, options)
    }

    func getMore(_ extra: BSONDocument = ["maxTimeMS": 10]) -> BSONDocument {
        var command: BSONDocument = ["getMore": .int64(id), "collection": .string(target.string ?? "$cmd.aggregate")]
        command.append(fieldsOf: extra)
        return command
    }

    /// The events of one getMore.
    mutating func next(_ harness: inout ReplicationHarness, batchSize: Int = 0) -> [BSONDocument] {
        if received.isEmpty, id != 0 {
            let reply = harness.run(getMore(["maxTimeMS": 10, "batchSize": .integer(batchSize)]), on: node)
            if reply["errorLabels"] == ["ResumableChangeStreamError"] || reply["codeName"] == "CursorNotFound" {
                resumes += 1
                open(&harness, options.setting("startAfter", token))
            } else {
                take(reply)
            }
        }
        defer { received = [] }
        return received
    }

    mutating func types(_ harness: inout ReplicationHarness) -> [String] {
        next(&harness).compactMap { $0["operationType"]?.string }
    }

    mutating func ids(_ harness: inout ReplicationHarness, batchSize: Int = 0) -> [Int64] {
        next(&harness, batchSize: batchSize).compactMap { $0.value(at: ["documentKey", "_id"])?.int64 }
    }

    private mutating func open(_ harness: inout ReplicationHarness, _ options: BSONDocument) {
        let pipeline = [["$changeStream": .document(options)]] + stages
        take(harness.run(["aggregate": target, "pipeline": .array(pipeline), "cursor": [:]], on: node))
    }

    private mutating func take(_ reply: BSONDocument) {
        guard let cursor = reply["cursor"]?.document else {
            error = reply
            return
        }
        id = cursor["id"]?.int64 ?? 0
        token = cursor["postBatchResumeToken"] ?? .null
        received = (cursor["firstBatch"] ?? cursor["nextBatch"])?.array?.compactMap(\.document) ?? []
    }
}

extension ReplicationHarness {
    /// Two shards: keys below 100 on the first, the others on the second.
    static func sharded(by key: String = "_id", seed: UInt64 = 1) -> ReplicationHarness {
        var harness = ReplicationHarness(shards: 2, seed: seed)
        harness.run(["balancerStop": 1], in: "admin")
        harness.run(["shardCollection": "test.items", "key": [key: 1]], in: "admin")
        harness.run(["split": "test.items", "middle": [key: 100]], in: "admin")
        harness.run(["moveChunk": "test.items", "find": [key: 100], "to": "shard-02"], in: "admin")
        return harness
    }

    mutating func update(_ filter: BSONValue, _ change: BSONValue) {
        run(["update": "items", "updates": [["q": filter, "u": change]]])
    }
}
