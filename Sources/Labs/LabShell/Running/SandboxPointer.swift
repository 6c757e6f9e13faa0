import BSON
import CloudPlatform
import ElasticModel
import LabSandbox
import PromQL
import QueryLanguage
import ShardCluster
import SimKernel

/// Access to the sandbox that an input works on. `Shell.run` holds the sandbox meanwhile; going through its address means
/// that a command copies nothing.
struct SandboxPointer {
    private let sandbox: UnsafeMutablePointer<Sandbox>

    init(_ sandbox: UnsafeMutablePointer<Sandbox>) { self.sandbox = sandbox }

    var now: Micros { sandbox.pointee.now }

    /// Milliseconds since 1970.
    var date: Int64 { sandbox.pointee.date }

    var cluster: Cluster { sandbox.pointee.cluster }

    var shardCount: Int { sandbox.pointee.cluster.shards.count }

    /// The number of partitions moved so far.
    var partitionMoves: Int { sandbox.pointee.platform.elastic.rebalancing.totalMoved }

    /// The number of requests so far, without those of batch loads.
    var requestCounts: RequestCounts { sandbox.pointee.platform.requestCounts }

    /// The number of events of nodes and data so far.
    var eventCount: Int { sandbox.pointee.platform.eventCount }

    func event(_ number: Int) -> (name: String, document: BSONDocument)? { sandbox.pointee.platform.event(number) }

    func promotions(since event: Int) -> [Promotion] { sandbox.pointee.platform.promotions(since: event) }

    func recoveries(since event: Int) -> [String] { sandbox.pointee.platform.recoveries(since: event) }

    var storeCounts: [StoreCounts] { sandbox.pointee.platform.storeCounts }

    var sendsBatches: Bool { sandbox.pointee.platform.sendsBatches }

    var hasCluster: Bool { sandbox.pointee.platform.hasCluster }

    var outages: [Outage] { sandbox.pointee.platform.outages }

    func lostWrites(since event: Int) -> [(database: String, count: Int64)] {
        sandbox.pointee.platform.lostWrites(since: event)
    }

    /// The processes outside the MongoDB cluster that are down or paused.
    var stopped: (down: [String], paused: [String]) { sandbox.pointee.platform.stopped }

    var shellRequests: ShellRequests {
        get { sandbox.pointee.shellRequests }
        nonmutating set { sandbox.pointee.shellRequests = newValue }
    }

    var originalFiles: [String: String?] {
        get { sandbox.pointee.originalFiles }
        nonmutating set { sandbox.pointee.originalFiles = newValue }
    }

    func text(ofFile name: String) -> String? { sandbox.pointee.platform.text(ofFile: name) }

    func logWrites(as visibility: WriteLog.Visibility) { sandbox.pointee.writeLog.shellVisibility = visibility }

    /// A copy of the sandbox, for `fork`.
    var copy: Sandbox { sandbox.pointee }

    /// See `Sandbox.memoryForShell`.
    var memoryForShell: Int64 { sandbox.pointee.memoryForShell() }

    var settlingTime: Micros? { sandbox.pointee.configuration.settle }

    var membershipChanges: Int { sandbox.pointee.cluster.membershipChanges }

    func changeHosts<T>(_ trace: String, _ change: (inout Cluster) throws(CommandError) -> T) throws(CommandError) -> T
    {
        try sandbox.pointee.changeHosts(trace, change)
    }

    func stopServer(_ index: Int, signal: ProcessSignal) { sandbox.pointee.stopServer(index, signal: signal) }

    func apply(_ request: Resharding.Request) { sandbox.pointee.apply(request) }

    func nameSession(_ id: BSONBinary, _ name: String) { sandbox.pointee.nameSession(id, name) }

    var shellSeat: ShellSeat {
        get { sandbox.pointee.shellSeat }
        nonmutating set { sandbox.pointee.shellSeat = newValue }
    }

    func markShell(at node: String?) { sandbox.pointee.markShell(at: node) }

    func admitShell(to node: String, isLoopback: Bool) { sandbox.pointee.admitShell(to: node, isLoopback: isLoopback) }

    func setLastRace(_ report: RaceReport?) { sandbox.pointee.lastRace = report }

    func setLastMeasuredRequest(_ request: MeasuredRequest?) { sandbox.pointee.lastMeasuredRequest = request }

    func setAccessLog(_ log: AccessLog?) { sandbox.pointee.accessLog = log }

    func show(_ graph: Graph) { sandbox.pointee.show(graph) }

    func setShellMemory(_ bytes: Int) { sandbox.pointee.setMemory(shell: Int64(bytes)) }

    func run(_ command: BSONDocument, database: String, on node: String? = nil) -> BSONDocument {
        sandbox.pointee.run(command, database: database, on: node)
    }

    /// Runs a command, calling `look` at time `first` and then every `interval` until the reply arrives.
    func run(
        _ command: BSONDocument, database: String, on node: String?, every interval: Micros, from first: Micros,
        _ look: (inout Sandbox) -> Void
    ) -> BSONDocument {
        sandbox.pointee.run(command, database: database, on: node, every: interval, from: first, look)
    }

    func logIn(_ user: String, password: String, database: String, on host: String?) -> BSONDocument {
        sandbox.pointee.logIn(user, password: password, database: database, on: host)
    }

    func call(_ method: String, _ arguments: [BSONValue]) throws(CommandError) -> BSONValue {
        try sandbox.pointee.call(method, arguments)
    }

    /// `call` for values that the shell itself reads; nil if the call fails.
    func fact(_ method: String, _ arguments: [BSONValue] = []) -> BSONValue? { try? call(method, arguments) }

    func wait(_ span: Micros, sampler: WaitSampler? = nil, eachSecond: ((borrowing Sandbox) -> Bool)?)
        throws(CommandError)
    {
        let stop = StopRequest.current
        try sandbox.pointee.wait(
            span, each: eachSecond, sampler: sampler, isStopped: { stop.poll() }, afterEvent: { _ = stop.poll() })
    }
}
