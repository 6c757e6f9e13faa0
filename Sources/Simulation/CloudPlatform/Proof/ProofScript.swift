import PlatformCore
import ShardCluster
import SimKernel

/// One run of shard_test.py on a host.
struct ProofScript: Sendable {
    enum Phase: Sendable, Hashable {
        /// Atlas has not finished the cluster.
        case waitingForCluster
        /// The driver looks for a server that it cannot reach.
        case selectingServer
        case inserting(load: Int)
        case ended(code: Int32)
    }

    let instance: Instance
    let plan: ProofPlan
    let properties: ProofProperties
    let began: Micros
    var phase: Phase = .waitingForCluster
    var result: ProofRunDocument
    /// When inserts began.
    var insertingSince: Micros = 0
    /// Shards at the last check, and since when.
    var shards = ProofPlan.firstShards
    var shardsChangedAt: Micros = 0
    /// Whether the learner has been prompted to add the next shard.
    var prompted = false
    /// For scenes: when each client joined, when each shard was first seen to be ordered, and whether Atlas refused one.
    var clientsSince: [Micros] = []
    var ordersSince: [Micros] = []
    var wasResizeRefused: Bool = false

    static let namespace = Namespace("shard_test", "test_coll")
    /// The interval at which the script polls Atlas for the cluster's state.
    static let poll: Micros = .seconds(10)
    /// The driver's serverSelectionTimeoutMS.
    static let serverSelection: Micros = .seconds(30)
    static let loadBeforeShard: Micros = .minutes(15)
    static let settleAfterShard: Micros = .minutes(20)

    var isRunning: Bool {
        if case .ended = phase { false } else { true }
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(instance.id)
        trace.combine(began)
        trace.combine(UInt64(result.batches))
        switch phase {
        case .waitingForCluster: trace.combine(UInt64(1))
        case .selectingServer: trace.combine(UInt64(2))
        case .inserting(let load): trace.combine(UInt64(3 + load))
        case .ended(let code): trace.combine(Int64(-1 - Int64(code)))
        }
    }
}

/// The settings from the script's properties file.
struct ProofProperties: Sendable, Hashable {
    let publicKey: String
    let privateKey: String
    let projectName: String
    let clusterName: String
    let region: String
    let username: String
    let password: String

    typealias Problem = PropertyFile.Problem

    init(_ text: String) throws(Problem) {
        let file = try PropertyFile(text, script: ProofSource.fileName)
        publicKey = try file.required("public_key")
        privateKey = try file.required("private_key")
        projectName = try file.required("project_name")
        clusterName = try file.required("cluster_name")
        region = try file.required("region")
        username = try file.required("username")
        password = try file.required("password")
    }
}
