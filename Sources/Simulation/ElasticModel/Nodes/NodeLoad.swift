/// A node's resource usage and request rates.
struct NodeLoad: Sendable {
    /// CPU, memory, disk and network usage, in percent.
    var cpu = 0.0
    var memory = 0.0
    var disk = 0.0
    var network = 0.0
    /// Reads and writes per second.
    var queries = 0.0
    var transactions = 0.0

    /// CPU percentages of an idle process and of each partition move, and the requests per second that fill one vCPU.
    static let idleCPU = 5.0
    static let movingCPU = 20.0
    static let requestsPerCPU = 1_000.0
    /// Memory usage without data, in percent, and the fraction of the data that is cached.
    static let idleMemory = 10.0
    static let cachedFraction = 0.2
    /// 10 Gbit/s.
    static let networkBytesPerSecond = 1.25e9

    /// The share of a node's CPU that is left for requests.
    static func spareShare(moves: Int) -> Double { max(0.05, 1 - (idleCPU + movingCPU * Double(moves)) / 100) }
}

extension ElasticStore {
    func load(of node: Node, _ held: PartitionMap.Totals) -> NodeLoad {
        let moving = rebalancing.activeMoveCount(of: node.id)
        let keyBytes = held.keys > 0 ? Double(held.bytes) / Double(held.keys) : 0
        let share = data.keys > 0 ? manager.rate * Double(held.keys) / Double(data.keys) : 0
        let requests = held.requests + share
        let sent = Double(moving) * rebalancing.settings.bandwidth * 1_000_000 + requests * keyBytes
        var load = NodeLoad()
        load.cpu = min(
            100,
            NodeLoad.idleCPU + NodeLoad.movingCPU * Double(moving)
                + 100 * requests / (NodeLoad.requestsPerCPU * Double(node.cpus)))
        load.memory = min(
            100, NodeLoad.idleMemory + 100 * NodeLoad.cachedFraction * Double(held.bytes) / Double(node.memoryBytes))
        load.disk = 100 * Double(held.bytes) / Double(node.diskBytes)
        load.network = min(100, 100 * sent / NodeLoad.networkBytesPerSecond)
        load.transactions = share * manager.writes
        load.queries = requests - load.transactions
        return load
    }
}
