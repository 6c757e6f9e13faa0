import BSON
import NIOCore
import ShardCluster

/// A node's port and its last description. Only the network thread uses it.
final class ServedNode {
    /// Fields of hello that change while the node's state does not.
    static let volatileFields: [String] = ["localTime", "lastWrite", "$clusterTime", "operationTime"]

    let port: Int
    let channel: EventLoopFuture<any Channel>
    private(set) var description: NodeDescription
    private(set) var reachability: Reachability
    private(set) var describedAt: ContinuousClock.Instant = .now
    /// `topologyVersion` is counted here, because the cluster's own decreases when an earlier state is restored.
    private let processID = ObjectID(high: .random(in: 0 ... .max), low: .random(in: 0 ... .max))
    private var counter: Int64 = 0

    init(_ description: NodeDescription, port: Int, channel: EventLoopFuture<any Channel>) {
        self.description = description
        self.port = port
        self.channel = channel
        reachability = description.reachability
    }

    var topologyVersion: BSONDocument { ["processId": .objectID(processID), "counter": .int64(counter)] }

    /// Whether a client that sent this `topologyVersion` knows the current state.
    func isCurrent(_ version: BSONDocument) -> Bool {
        version["processId"] == .objectID(processID) && version["counter"]?.int64 == counter
    }

    enum Change {
        case none
        case state
        /// The node's process has exited, even if it has restarted since.
        case exit
    }

    /// - Parameter new: nil for a node that has left the cluster.
    func update(_ new: NodeDescription?, isRewind: Bool) -> Change {
        let old: NodeDescription = description
        let oldReachability: Reachability = reachability
        description = new ?? old
        reachability = new?.reachability ?? .down
        describedAt = .now
        guard isRewind || reachability != oldReachability || Self.state(of: description) != Self.state(of: old) else {
            return .none
        }
        counter += 1
        let hasRestarted: Bool = !isRewind && Self.process(of: description) != Self.process(of: old)
        return reachability == .down || hasRestarted ? .exit : .state
    }

    private static func state(of node: NodeDescription) -> BSONDocument {
        volatileFields.reduce(into: node.hello) { $0[$1] = nil }
    }

    private static func process(of node: NodeDescription) -> BSONValue? {
        node.hello.value(at: ["topologyVersion", "processId"])
    }
}
