import CloudPlatform
import ElasticModel

/// The commands that the parts of the ring scene offer.
struct RingMenus {
    private let store: StoreSnapshot

    init(_ store: StoreSnapshot) { self.store = store }

    func node(_ member: StoreSnapshot.Member) -> [SceneCommand] {
        let name = member.name
        var commands = [SceneCommand("Show its status", "nodes.status(\(name))")]
        switch member.process {
        case .running:
            commands += [
                SceneCommand("Kill it", "nodes.kill(\(name))"),
                SceneCommand("Pause it for ten seconds", "nodes.pause(\(name), \"10s\")"),
            ]
        case .paused: commands += [SceneCommand("Resume it", "nodes.resume(\(name))")]
        case .down: commands += [SceneCommand("Restart it", "nodes.restart(\(name))")]
        case .starting: break
        }
        if member.isLeaving { return commands + [SceneCommand("Keep it", "nodes.cancelRemoval(\(name))")] }
        guard member.isActive, store.members.count > 1 else { return commands }
        if store.hasData { commands.append(SceneCommand("Plan its removal", "rebalancer.plan({ without: \(name) })")) }
        return commands + [SceneCommand("Remove it", "nodes.remove(\(name))")]
    }

    /// - Parameter name: Nil for the next free name.
    func add(_ name: String?, withSeed: Bool = false) -> [SceneCommand] {
        let taken = Set(store.members.map(\.name))
        let name = name ?? ((taken.count + 1)...).lazy.map { "n\($0)" }.first { !taken.contains($0) } ?? "new"
        guard withSeed, let seed = store.members.first(where: { !$0.isJoining })?.name else {
            return [SceneCommand("Add the node", "nodes.add(\(name))")]
        }
        return [SceneCommand("Add the node with a seed", "nodes.add(\(name), { seeds: \([seed]) })")]
    }

    var ring: [SceneCommand] {
        [
            SceneCommand("Find the node of a key", "rebalancer.locate(\"ada\")", needsValue: true),
            SceneCommand("Show the rebalancer's settings", "rebalancer.settings()"),
            SceneCommand("List the rebalances", "rebalancer.history()"),
        ] + (store.lastRun?.isInProgress == true ? [SceneCommand("Stop the rebalance", "rebalancer.stop()")] : [])
    }

    var monitor: [SceneCommand] {
        [
            SceneCommand("Show the store's health", "nodes.health()"),
            SceneCommand("List what the monitor has noticed", "events.list(\"NODE_STATUS_CHANGED\")"),
        ]
    }

    func strategy(_ name: String) -> [SceneCommand] {
        [
            SceneCommand("Show what it would move", "rebalancer.plan({ strategy: \(name) })"),
            SceneCommand("Rebalance with it", "rebalancer.run({ strategy: \(name) })"),
            SceneCommand("Make it the default", "rebalancer.configure({ strategy: \(name) })"),
        ]
    }
}
