import BSON
import CloudPlatform
import DataFiles
import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel

/// Plays one method of a rehearsal with the commands that an operator would run.
final class RehearsalRun {
    private let plan: RehearsalPlan
    private let observer: Rehearsal.Observer
    private let start: Sandbox
    /// The time between observations.
    private let interval: Micros
    private var outcome: Rehearsal.Outcome

    /// The server's default, and what to try if a frequent value leaves too few split points.
    private static let initialChunks: [Int] = [90, 80, 64, 48, 32, 24, 16, 12, 8, 4, 2, 1]
    private static let tooFewSplitPoints: Int64 = 4_952_606
    /// Long enough for the latency of a load to settle.
    private static let settling: Micros = .minutes(2)
    private static let queryStepsPerObservation: Micros = 20

    /// The weighted collection on the first shard, with its indexes and under its load.
    static func sandbox(for plan: RehearsalPlan) throws(CommandError) -> Sandbox {
        let configuration = SandboxConfiguration(
            shards: plan.shards, tier: RehearsalPlan.tier, maxLifetime: Limits.standaloneTime)
        var sandbox = Sandbox(configuration, seed: 1)
        sandbox.copyBytesPerSecond = Int64(plan.copySpeed) << 20
        for (number, index) in plan.indexes.enumerated() {
            let spec: BSONValue = [
                "key": .document(index.key), "name": .string("index\(number)"), "unique": .bool(index.isUnique),
            ]
            let command: BSONDocument = ["createIndexes": .string(plan.file.collection), "indexes": [spec]]
            try check(sandbox.run(command, database: DataFile.database))
        }
        do { try sandbox.load(plan.file.data, into: plan.file.namespace, sizeBytes: plan.sizeBytes) } catch {
            throw .badValue("The file does not fit the key or the unique indexes. \(error.message)")
        }
        if let load = plan.load { _ = try sandbox.call("load.start", [.document(load)]) }
        try sandbox.wait(settling)
        return sandbox
    }

    init(_ plan: RehearsalPlan, _ method: Rehearsal.Method, from start: Sandbox, observer: @escaping Rehearsal.Observer)
    {
        self.plan = plan
        self.start = start
        self.observer = observer
        interval = .seconds(max(10, (plan.sizeBytes >> 20) / Int64(plan.copySpeed) / 200))
        outcome = Rehearsal.Outcome(method: method)
        outcome.latencies = Self.queries(in: start).map {
            Rehearsal.Latency(before: $0.p95, meanwhile: 0, minThroughput: $0.rate)
        }
    }

    func play() throws(CommandError) -> Rehearsal.Outcome {
        var sandbox = start
        sandbox.queryStep = max(sandbox.queryStep, interval / Self.queryStepsPerObservation)
        try admin(["balancerStop": 1], on: &sandbox)
        try admin(["shardCollection": .string(plan.file.namespace), "key": .document(plan.key)], on: &sandbox)
        observe(sandbox)
        if outcome.method == .resharding { try reshard(&sandbox) }
        let balancerStart = sandbox.now
        try admin(["balancerStart": 1], on: &sandbox)
        while try !isBalanced(&sandbox) {
            try sandbox.wait(interval)
            observe(sandbox)
        }
        let end = max(balancerStart, sandbox.cluster.migrations.history.last?.end ?? 0)
        outcome.seconds = (end - start.now).inSeconds
        try sandbox.wait(max(Self.settling, interval))
        try measureResult(in: sandbox)
        observer(outcome.method, outcome.seconds, sandbox, true)
        return outcome
    }

    private func reshard(_ sandbox: inout Sandbox) throws(CommandError) {
        let generation = sandbox.cluster.routingTable(of: plan.namespace)?.generation
        var reply = BSONDocument()
        for count in Self.initialChunks {
            outcome.initialChunks = count
            let command: BSONDocument = [
                "reshardCollection": .string(plan.file.namespace), "key": .document(plan.key),
                "forceRedistribution": true, "numInitialChunks": .integer(count),
            ]
            reply = sandbox.run(command, database: "admin", every: interval, from: sandbox.now + interval) {
                observe($0)
            }
            if reply["code"]?.int64 != Self.tooFewSplitPoints { break }
        }
        if sandbox.cluster.resharding == nil { return try Self.check(reply) }
        // The command stops waiting after a day, while the resharding continues.
        while sandbox.cluster.resharding != nil {
            try sandbox.wait(interval, each: { $0.cluster.resharding != nil })
            observe(sandbox)
        }
        guard sandbox.cluster.routingTable(of: plan.namespace)?.generation != generation else {
            throw .badValue("The resharding was aborted, because a disk is full. Rehearse with a smaller size.")
        }
    }

    /// Shards that take part in a migration do not count as violations, so the status is read between rounds.
    private func isBalanced(_ sandbox: inout Sandbox) throws(CommandError) -> Bool {
        guard !sandbox.cluster.balancer.inRound else { return false }
        let status = try admin(["balancerCollectionStatus": .string(plan.file.namespace)], on: &sandbox)
        return status["balancerCompliant"]?.truthy == true && !sandbox.cluster.balancer.inRound
    }

    private func observe(_ sandbox: Sandbox) {
        for (index, query) in Self.queries(in: sandbox).enumerated() {
            var latency = outcome.latencies[index]
            latency.meanwhile = latency.meanwhile.flatMap { highest in query.p95.map { max($0, highest) } }
            latency.minThroughput = min(latency.minThroughput, query.throughput)
            outcome.latencies[index] = latency
        }
        observer(outcome.method, (sandbox.now - start.now).inSeconds, sandbox, false)
    }

    private func measureResult(in sandbox: Sandbox) throws(CommandError) {
        let cluster = sandbox.cluster
        for (index, query) in Self.queries(in: sandbox).enumerated() { outcome.latencies[index].after = query.p95 }
        outcome.shards = cluster.shardFacts.map {
            ($0.name, cluster.ownedBytes(of: plan.namespace, on: $0.id), sandbox.peakDiskBytes(of: $0.id))
        }
        var copy = sandbox
        let jumboChunks = try cluster.chunkFacts(plan.namespace).filter(\.jumbo).sorted { $0.bytes > $1.bytes }
        outcome.jumboChunks = jumboChunks.map { ($0, keyValue(in: $0, on: &copy)) }
        let sizes = outcome.shards.map(\.bytes).sorted()
        // The balancer tolerates a difference of three ranges.
        outcome.isEven = sizes[sizes.count - 1] - sizes[0] <= 3 * plan.rangeBytes(in: cluster)
    }

    /// A chunk's bounds may be `MinKey` or hashes, so this reads one of its documents.
    private func keyValue(in chunk: ChunkFacts, on sandbox: inout Sandbox) -> BSONDocument {
        let find: BSONDocument = [
            "find": .string(plan.file.collection), "min": .document(chunk.min), "max": .document(chunk.max),
            "hint": .document(plan.key), "limit": 1,
        ]
        let batch = sandbox.run(find, database: DataFile.database)["cursor"]?.document?["firstBatch"]?.array
        guard let document = batch?.first?.document else { return chunk.min }
        let fields = plan.key.map { field in
            (field.key, document.value(at: field.key.split(separator: ".").map(String.init)) ?? .null)
        }
        return BSONDocument(fields)
    }

    @discardableResult
    private func admin(_ command: BSONDocument, on sandbox: inout Sandbox) throws(CommandError) -> BSONDocument {
        let reply = sandbox.run(command, database: "admin")
        try Self.check(reply)
        return reply
    }

    private static func check(_ reply: BSONDocument) throws(CommandError) {
        if let message = reply["errmsg"]?.string { throw .badValue("The rehearsal failed: \(message)") }
    }

    private static func queries(in sandbox: Sandbox) -> [QueriesSnapshot.Query] {
        sandbox.platform.queriesSnapshot(in: sandbox.cluster).queries
    }
}
