import PlatformCore
import ShardCluster
import SimKernel

/// A load: its clients and the counts of their batches, or its queries.
struct Load: Sendable {
    /// What is notified when a batch ends.
    enum Owner: Sendable, Hashable {
        case learner
        case script(Int)
    }

    enum Client: Sendable, Hashable {
        case thinking
        /// A batch is in flight. `since` is the start of its first attempt, and `write` tracks its acknowledgement.
        case sending(since: Micros, documents: Int64, write: LoadWrite)
        /// No shard accepted the batch, or `left` of its documents were rolled back. The driver looks for a primary.
        case retrying(since: Micros, left: Int64?)
        case stopped
    }

    let id: Int
    var specification: LoadSpecification
    let owner: Owner
    let host: LoadHost
    let began: Micros
    var name: String?
    /// Empty if it runs queries.
    var clients: [Client]
    /// False while it is paused, and after it has ended.
    var running = true
    var isPaused = false
    var queries: [LoadQuery] = []
    /// The collection when the queries were last priced, and last routed.
    var priced: ProfileBasis?
    var routed: ProfileBasis?
    var readRoutes: ReadRoutes?
    var started: Int64 = 0
    var finished: Int64 = 0
    var documents: Int64 = 0
    /// Where the newest batch went, and whether the last one that ended has failed. For scenes; not part of the hash.
    var lastShares = BatchShares()
    var isFailing = false

    static let maxNameBytes = 60

    init(id: Int, _ specification: LoadSpecification, owner: Owner, host: LoadHost, at time: Micros) {
        self.id = id
        self.specification = specification
        self.owner = owner
        self.host = host
        began = time
        clients = Array(repeating: .stopped, count: specification.clients)
    }

    /// Whether all requested batches have been started.
    var isExhausted: Bool { specification.batches.map { started >= $0 } ?? false }

    var isLive: Bool { running || isPaused }
    var hasQueries: Bool { !queries.isEmpty }
    var queriesInFlight: Double { queries.reduce(0) { $0 + $1.flow.answered * $1.flow.mean } }

    mutating func end() { (running, isPaused) = (false, false) }

    mutating func stop(client: Int) {
        clients[client] = .stopped
        if clients.allSatisfy({ $0 == .stopped }) { running = false }
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(specification.namespace.text)
        for number in [specification.batch, specification.thinkTime, began, started, finished, documents] {
            trace.combine(number)
        }
        trace.combine(running ? UInt64(1) : isPaused ? 2 : 0)
        if let name { trace.combine(name) }
        for query in queries { query.hash(into: &trace) }
        for client in clients {
            switch client {
            case .thinking: trace.combine(UInt64(1))
            case .sending(let since, _, _): trace.combine(since)
            case .retrying(let since, _): trace.combine(-since)
            case .stopped: trace.combine(UInt64(2))
            }
        }
    }
}

/// The properties of a load's host that affect batch latency.
struct LoadHost: Sendable, Hashable {
    /// The time to build and send a document, relative to proof 07's host.
    var clientFactor = 1.0
    var inClusterRegion = true

    var roundTripSeconds: Double {
        inClusterRegion ? ServiceModel.roundTripSeconds : ServiceModel.crossRegionRoundTripSeconds
    }

    func seconds(toBuild documents: Int64) -> Double {
        Double(documents) * ServiceModel.clientSecondsPerDocument * clientFactor
    }

    /// A host like proof 07's, in the cluster's region.
    static let reference = LoadHost()
}
