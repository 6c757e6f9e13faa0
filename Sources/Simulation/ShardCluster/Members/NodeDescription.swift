package import BSON
import SimKernel

/// The state of a node as seen from a client's socket.
package enum Reachability: Sendable, Hashable {
    case reachable
    /// The node is paused or cut off: nothing arrives, not even an error.
    case silent
    /// The process is gone, and its sockets are closed.
    case down
}

/// All that a listener needs to answer a node's hello without the cluster.
package struct NodeDescription: Sendable {
    package let node: NodeAddress
    /// The simulated host and port.
    package let name: String
    package let reachability: Reachability
    /// The reply to `{hello: 1}`.
    package let hello: BSONDocument
    /// Whether a `failCommand` fail point lists hello, in which case each hello must go through the cluster.
    package let failsHello: Bool
    /// The SCRAM mechanisms of each user, by "database.name".
    package let mechanisms: [String: [String]]
}

extension CommandDefinition {
    package var isHello: Bool { name == "hello" || name == "isMaster" }

    /// Whether a driver may send it in OP_QUERY, before it knows what kind of server it has reached.
    package var isAllowedInHandshake: Bool { traits.contains(.needsNoReplicaSet) }
}

extension Cluster {
    /// The routers, and then the members of all sets. A plain replica set always lists its members.
    package func describeNodes(includingMembers: Bool) -> [NodeDescription] {
        var nodes: [NodeAddress] = topology.sharded ? routers.indices.map { .router($0) } : []
        if includingMembers || !topology.sharded {
            for case .member(let set, let index) in allMembers {
                switch set {
                case .config: nodes.append(.configMember(index))
                case .shard(let shard): nodes.append(.member(shard, index))
                }
            }
        }
        var mechanisms: [String: [String]] = [:]
        for user in users.users {
            mechanisms["\(user.name.database).\(user.name.name)"] = user.credentials.map(\.mechanism.rawValue)
        }
        return nodes.map { node in
            let name: String = host(of: node)
            let request = CommandRequest(calledAs: "hello", document: ["hello": 1], database: "admin", node: node)
            return NodeDescription(
                node: node, name: name, reachability: reachability(of: node), hello: hello(request),
                failsHello: failsHello(on: name), mechanisms: mechanisms)
        }
    }

    private func failsHello(on host: String) -> Bool {
        failPoints.contains { point in
            point.host == host
                && (point.data["failCommands"]?.array ?? []).contains {
                    $0.string.flatMap { CommandTable.definition(of: $0) }?.isHello == true
                }
        }
    }

    /// `topologyVersion` of hello: the process and a counter that increases with each change of its state.
    func topologyVersion(of member: Member) -> BSONDocument {
        // A change of state counts two; a primary that is still catching up has completed only the first half.
        let steps = member.stateChanges * 2 - (member.isPrimary && !member.isWritablePrimary ? 1 : 0)
        return topologyVersion(
            host: member.host, startedAt: member.startedAt, counter: steps + Int64(clamping: member.installed.number))
    }

    /// A router's state never changes.
    func topologyVersion(of router: Router) -> BSONDocument {
        topologyVersion(host: router.host, startedAt: router.startedAt, counter: 0)
    }

    private func topologyVersion(host: String, startedAt: Micros, counter: Int64) -> BSONDocument {
        var process = TraceHash()
        process.combine(bytes: host.utf8)
        process.combine(startedAt)
        let seconds = UInt64(UInt32(truncatingIfNeeded: VirtualDate.seconds(startedAt)))
        let id = ObjectID(high: seconds << 32 | process.value >> 32, low: UInt32(truncatingIfNeeded: process.value))
        return ["processId": .objectID(id), "counter": .int64(counter)]
    }
}
