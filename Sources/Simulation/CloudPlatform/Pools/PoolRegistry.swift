import QueryLanguage
import ShardCluster
import SimKernel
import TrafficModel

/// The state of connection pools: clients, runs, requests and the members' machines.
package struct PoolRegistry: Sendable {
    package var clients: [PooledClient] = []
    package var runs: [PoolRun] = []
    var requests: [PooledRequest] = []
    var free: [Int] = []
    var stations: [MemberStation] = []
    /// Nil unless a run is simulated again to draw its requests.
    var trace: CopyOnWrite<RequestTrace>?
    /// Bugs that only tests switch on.
    package var injectedBugs: Set<InjectedBug> = []

    /// The maximum number of clients and of runs that a sandbox can ever create.
    static let clientLimit = 128
    static let runLimit = 128
    static let nameLimitBytes = 60

    package enum InjectedBug: Sendable, Hashable {
        /// A request that fails keeps its connection.
        case leaksConnections
        /// A request that times out in the queue never gets an answer.
        case forgetsRequests
        /// A pool makes one connection too many.
        case overfills
    }

    /// - Throws: BadValue (2), listing the existing pools.
    func place(of name: String) throws(CommandError) -> Int {
        if let place = clients.firstIndex(where: { $0.specification.name == name && !$0.isClosed }) { return place }
        let names = clients.filter { !$0.isClosed }.map(\.specification.name).joined(separator: ", ")
        throw .badValue(
            "There is no pool \"\(name)\". "
                + (names.isEmpty ? "pools.create(name, {...}) creates one." : "Available: \(names)."))
    }

    mutating func open(_ request: PooledRequest) -> Int {
        if let place = free.popLast() {
            // Continue the slot's counters, so that events for its previous request stay outdated.
            let old = requests[place]
            requests[place] = request
            requests[place].serial = old.serial &+ 1
            requests[place].wait = old.wait &+ 1
            return place
        }
        requests.append(request)
        return requests.count - 1
    }

    mutating func close(_ request: Int) {
        requests[request].phase = .free
        requests[request].operation = nil
        requests[request].station = nil
        free.append(request)
    }

    /// Adds nothing to the hash until a client has been created.
    func hash(into trace: inout TraceHash) {
        guard !clients.isEmpty else { return }
        for client in clients { client.hash(into: &trace) }
        for run in runs { run.hash(into: &trace) }
        for station in stations { station.hash(into: &trace) }
        trace.combine(UInt64(requests.count - free.count))
    }
}
