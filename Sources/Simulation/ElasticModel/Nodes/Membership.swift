import BSON
import PlatformCore
import SimKernel

/// Node membership: joining, leaving and heartbeat monitoring.
extension ElasticStore {
    /// A node joins: it is active from its first heartbeat, which it sends at once.
    mutating func join(_ node: Node) {
        let wasHealthy = nodes.isHealthy
        nodes.nodes.append(node)
        if nodes.gossip.isUsed {
            nodes.gossip.announceToAll(of: node.id)
            nodes.gossip.enter(MemberView(of: node.id), knowing: nodes.memberIDs)
        }
        completeJoin(node, by: nil, wasHealthy: wasHealthy)
        resumeGossip()
    }

    /// - Parameter seed: The seed that admitted it; nil for the operator's list.
    mutating func completeJoin(_ node: Node, by seed: String?, wasHealthy: Bool) {
        var fields: [(String, BSONValue)] = [
            ("node", .string(node.name)), ("address", .string(node.address)), ("port", .number(node.port)),
            ("nodes", .number(nodes.memberCount)),
        ]
        if let seed { fields.append(("seed", .string(seed))) }
        notify(.nodeAdded, fields)
        beat(node: node.id, incarnation: node.incarnation)
        if nodes.memberCount == 1 { outbox.schedule(.nodeMonitor, at: now + NodeRegistry.monitorInterval) }
        reportHealth(wasHealthy)
        placeEmptyPartitions()
    }

    /// Removes a node that holds no partitions.
    mutating func drop(node id: Int) {
        guard let index = nodes.index(of: id) else { return }
        let wasHealthy = nodes.isHealthy
        let node = nodes.nodes.remove(at: index)
        if node.isFromProvider { scaling.provider.release(1) }
        notify(.nodeRemoved, [("node", .string(node.name)), ("nodes", .number(nodes.memberCount))])
        reportHealth(wasHealthy)
        forget(node)
    }

    /// Tells one member that the node has been removed: the first running member, or else the first.
    private mutating func forget(_ node: Node) {
        guard nodes.gossip.isUsed else { return }
        nodes.gossip.removeView(of: node.id)
        let members = nodes.nodes.filter { !$0.isJoining }
        if !node.isJoining, let informant = members.first(where: \.isRunning) ?? members.first {
            nodes.gossip.inform(informant.id, gone: node.id, named: node.name, members: members.map(\.id))
        }
        resumeGossip()
    }

    /// Cancels a node's removal. It keeps the partitions that have not moved yet.
    mutating func cancelNodeRemoval(node id: Int) {
        guard let index = nodes.index(of: id), nodes.nodes[index].isLeaving else { return }
        nodes.nodes[index].isLeaving = false
        let name = nodes.nodes[index].name
        notify(.nodeStays, [("node", .string(name)), ("partitions", .number(data.held(by: id)))])
        guard rebalancing.active?.involves(id) == true else { return }
        stopRebalance(because: "\(name) stays")
        if nodes.nodes.contains(where: \.isLeaving) {
            startRebalance(plan(rebalancing.settings), because: "removal of the others")
        }
    }

    /// Records a node's heartbeat and schedules the next one.
    mutating func beat(node id: Int, incarnation: Int) {
        guard let index = nodes.index(of: id, incarnation: incarnation), nodes.nodes[index].isRunning,
            !nodes.nodes[index].isJoining
        else { return }
        nodes.nodes[index].lastHeartbeat = now
        outbox.schedule(.nodeHeartbeat(node: id, incarnation: incarnation), at: now + NodeRegistry.heartbeatInterval)
        guard !nodes.nodes[index].isActive else { return }
        setActive(true, at: index)
    }

    /// Runs every second, and marks nodes inactive when their heartbeats time out.
    mutating func monitorNodes(eventCount: Int) {
        outbox.schedule(.nodeMonitor, at: now + NodeRegistry.monitorInterval)
        for index in nodes.nodes.indices
        where nodes.nodes[index].isActive && now - nodes.nodes[index].lastHeartbeat >= nodes.timeout {
            setActive(false, at: index)
        }
        rebalanceAutomatically(eventCount: eventCount + outbox.notices.count)
    }

    private mutating func setActive(_ active: Bool, at index: Int) {
        let wasHealthy = nodes.isHealthy
        nodes.nodes[index].isActive = active
        let node = nodes.nodes[index]
        notify(
            .nodeStatus,
            [
                ("node", .string(node.name)), ("from", .string(active ? "INACTIVE" : "ACTIVE")),
                ("to", .string(active ? "ACTIVE" : "INACTIVE")),
                ("lastHeartbeat", .date(VirtualDate.ms(node.lastHeartbeat))),
            ])
        reportHealth(wasHealthy)
        if !active {
            nodeFailed(node.id, because: "\(node.name) has sent no heartbeat for \(Int(nodes.timeout.inSeconds)) s")
        }
        placeEmptyPartitions()
    }

    private mutating func reportHealth(_ wasHealthy: Bool) {
        guard nodes.isHealthy != wasHealthy else { return }
        notify(
            .health,
            [
                ("healthy", .bool(nodes.isHealthy)), ("active", .number(nodes.activeCount)),
                ("nodes", .number(nodes.memberCount)), ("needed", .number(nodes.needed)),
            ])
    }
}
