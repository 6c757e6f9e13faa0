import CloudPlatform
package import LabSandbox
import ShardCluster
import SimKernel

/// A collection's ranges on their shards, the key axis, and the requests that use them.
package struct ShardsScene: Scene {
    package static let kind = "shards"
    package static let title = "Shards and keys"
    package static let keywords = [
        "sh.shard", "sh.addShard", "sh.move", "sh.split", "sh.reshard", "Balancer(", "cluster.chunks", "cluster.where",
        "cluster.shards", "cluster.migrations", "load.start", "servers.",
    ]

    let data: ShardingSnapshot
    let load: InsertLoadSnapshot?
    /// The share of the time in which each shard works; empty without a load.
    let utilisation: [String: Double]
    let atlas: AtlasOrder?
    /// Shards that the step is about, and that have been neither added nor ordered.
    let planned: [String]
    /// Set while the step is about the processes of a cluster that the learner builds.
    let hosts: HostPlan?

    package static func subjects(in sandbox: Sandbox) -> [String] {
        let namespaces = sandbox.cluster.shardedNamespaces.map(\.text)
        if sandbox.cluster.servers.isInUse { return HostPlan.families(of: sandbox.cluster.servers.hosts) + namespaces }
        return sandbox.cluster.topology.sharded ? sandbox.cluster.shardNames + namespaces : []
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let families = HostPlan.families(of: sandbox.cluster.servers.hosts)
        let names = focus.names.filter { !families.contains($0) }
        let wanted = names.filter { $0.contains(".") }.compactMap { try? Namespace(parsing: $0) }
        let namespace = Self.namespace(among: wanted, in: sandbox)
        load = namespace.flatMap(sandbox.platform.insertLoadSnapshot)
        data = sandbox.cluster.shardingSnapshot(of: namespace, arriving: load?.sample ?? [])
        utilisation = load?.isRunning == true ? sandbox.platform.shardUtilisation : [:]
        let present = data.shards.map(\.name)
        atlas = sandbox.platform.atlasOrder(present: present)
        let known = Set(present + (atlas?.pending ?? []))
        planned = names.filter { !$0.contains(".") && !known.contains($0) }
        hosts = families.isEmpty || !wanted.isEmpty ? nil : HostPlan(sandbox.cluster.hostSnapshots, focus: focus)
    }

    /// The collection that was used last. If none of the wanted ones has been used, the first of them.
    private static func namespace(among wanted: [Namespace], in sandbox: Sandbox) -> Namespace? {
        let loads = sandbox.platform.loadTargets
        let candidates = wanted.isEmpty ? sandbox.cluster.shardedNamespaces + loads.map(\.namespace) : wanted
        func lastUse(_ name: Namespace) -> Micros {
            max(sandbox.cluster.lastUse(of: name) ?? .min, loads.last { $0.namespace == name }?.began ?? .min)
        }
        return candidates.map { (name: $0, time: lastUse($0)) }.max { $0.time < $1.time }?.name
    }

    package func draw(on canvas: Canvas, target: ShardsScene?) {
        if let hosts { return HostPlanDrawing(plan: hosts, data: data, canvas: canvas).draw() }
        let rows = ShardRow.all(of: self, target: target)
        guard !rows.isEmpty else { return canvas.placeholder("There is no cluster yet.") }
        ShardRequestsDrawing(scene: self, rows: rows, canvas: canvas).draw()
        ShardRowsDrawing(scene: self, rows: rows, canvas: canvas).draw()
        RangesDrawing(scene: self, rows: rows, target: target, canvas: canvas).draw()
        KeyAxisDrawing(scene: self, canvas: canvas).draw()
    }

    var isLoaded: Bool { load?.isRunning == true }

    /// The new documents of the shell's last insert, or else of the load's last batches, for each shard.
    var arrivals: [Int]? {
        if let inserted = data.axis?.inserted { return inserted }
        guard let load, load.isRunning else { return nil }
        return data.shards.map { Int(load.shares[$0.name] ?? 0) }
    }

    /// The shard of each sampled key. Unlike `arrivals`, it includes a range that has moved since the last batch.
    var sampledOwners: [Int] {
        guard let axis = data.axis, !axis.isSample else { return [] }
        return axis.arrivals.map { axis.segments[$0.segment].shard }
    }

    /// The shard that gets most of the new documents.
    var hottest: (name: String, share: Double)? {
        guard let arrivals, let most = arrivals.max(), most > 0, let index = arrivals.firstIndex(of: most) else {
            return nil
        }
        return (data.shards[index].name, Double(most) / Double(arrivals.reduce(0, +)))
    }

    func ink(ofShard index: Int) -> Ink { .owner(data.shards[index].order) }
}
