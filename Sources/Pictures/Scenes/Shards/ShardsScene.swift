import BSON
import CloudPlatform
package import LabSandbox
import ShardCluster
import SimKernel

/// A collection's chunks on their shards, the key axis, and the requests that use them.
package struct ShardsScene: Scene {
    /// The names in `parts` that change what is shown.
    enum Option: String, Sendable {
        case databases, jumbo, batchTime, share, cpu, gap, duplicates, zones, blocks, probe
        /// Learners have to find out for themselves why the balancer skips a chunk.
        case noFlags = "no-flags"
        case allQueries = "all-queries"
        case typicalQuery = "typical-query"
    }

    struct AskedShards: Sendable, Equatable {
        let query: String
        let count: Int
    }

    package static let kind = "shards"
    package static let title = "Shards and keys"
    package static let keywords = [
        "sh.shard", "sh.addShard", "sh.move", "sh.split", "sh.reshard", "Balancer(", "cluster.chunks", "cluster.where",
        "cluster.shards", "cluster.migrations", "load.start", "servers.", "app.start",
    ]

    let data: ShardingSnapshot
    let load: InsertLoadSnapshot?
    /// The newest probe, whichever collection it uses. Nil unless the step asks for it.
    private(set) var probe: RegionalClient?
    /// With hosts all applications, and otherwise those that use the collection.
    let apps: AppsView?
    /// The queries per second that loads send to the collection.
    let queryRate: Double
    /// The shards that each query of a load asks, the most first. Empty unless the step asks for `all-queries`.
    let askedByQuery: [AskedShards]
    /// The name of the load's query that the key axis shows in place of one from the shell.
    private(set) var typicalQuery: String?
    /// The fraction of time that each shard is busy; empty without a load.
    let utilisation: [String: Double]
    let atlas: RequestedCluster?
    /// Shards that the step is about, and that have been neither added nor ordered.
    let planned: [String]
    /// Set while the step is about the processes of a cluster that the learner builds.
    let hosts: HostPlan?
    /// By shard name. Unless the step asks for it, only for draining shards that have no chunks left.
    let otherData: [String: OtherData]
    /// A draining shard whose chunks the balancer does not move.
    let stalledShard: Int?
    /// Whether the balancer has chunks to move, but is outside of its active window.
    let isWindowClosed: Bool
    let options: [Option]
    /// The documents of all collections on draining shards; nil if no shard is draining.
    let documentsToDrain: Int?
    /// The entry of `parts` that asks for tiles: `tiles` or `tiles/FIELD`.
    private let tilesPart: String?
    let tiles: Tiles?
    /// Nil unless the step asks for `cpu` or for tiles.
    let work: ClusterLoad?
    let gap: BalancerGap?

    private static let maxCollections = 32
    /// A shard is not called hot because of fewer new documents than this.
    static let minHotDocuments = 20

    package static func subjects(in sandbox: Sandbox) -> [String] {
        let namespaces = sandbox.cluster.shardedNamespaces.map(\.text)
        if sandbox.cluster.servers.isInUse { return HostPlan.families(of: sandbox.cluster.servers.hosts) + namespaces }
        return sandbox.cluster.topology.sharded ? sandbox.cluster.shardNames + namespaces : []
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let families = HostPlan.families(of: sandbox.cluster.servers.hosts)
        let tileParts = focus.names.filter { $0 == "tiles" || $0.hasPrefix("tiles/") }
        tilesPart = tileParts.first
        let names = focus.names.filter {
            !families.contains($0) && !tileParts.contains($0) && Option(rawValue: $0) == nil
        }
        options = focus.names.compactMap(Option.init)
        let wanted = names.filter { $0.contains(".") }.compactMap { try? Namespace(parsing: $0) }
        let draining = sandbox.cluster.activeShards.filter { sandbox.cluster[$0].isDraining }
        let namespace = Self.namespace(among: wanted, draining: draining, since: focus.start, in: sandbox)
        load = namespace.flatMap(sandbox.platform.insertLoadSnapshot)
        if options.contains(.probe),
            case .replicaSet(let set) = sandbox.platform.regionsSnapshot(sandbox.cluster, names: []).subject
        {
            probe = set.clients.last { $0.kind == .probe && $0.isRunning }
        }
        let queries =
            sandbox.platform.queryNames.isEmpty ? [] : sandbox.platform.queriesSnapshot(in: sandbox.cluster).queries
        let ownQueries = queries.filter { $0.namespace == namespace }
        queryRate = ownQueries.reduce(0) { $0 + $1.offeredRate }
        askedByQuery = (options.contains(.allQueries) ? ownQueries : [])
            .map { AskedShards(query: $0.name, count: $0.usualShards.count) }.sorted { $0.count > $1.count }
        var data = sandbox.cluster.shardingSnapshot(of: namespace, arriving: load?.sample ?? [], since: focus.start)
        stalledShard = Self.stalledShard(in: data)
        documentsToDrain =
            draining.isEmpty ? nil : Self.sizes(on: draining, in: sandbox.cluster).reduce(0) { $0 + $1.count }
        let waitsForWindow = data.balancer == .working && data.moves.isEmpty && !sandbox.cluster.balancerMayRun
        isWindowClosed = waitsForWindow && !options.contains(.noFlags)
        if options.contains(.noFlags) {
            for index in (data.axis?.segments ?? []).indices where !options.contains(.jumbo) {
                data.axis?.segments[index].isJumbo = false
            }
            if data.balancer == .offForCollection || waitsForWindow || data.balancer == .working && stalledShard != nil
            {
                data.balancer = .idle
            }
        }
        if options.contains(.typicalQuery), let axis = data.axis, axis.query == nil, axis.inserted == nil,
            let busiest = ownQueries.max(by: { $0.offeredRate < $1.offeredRate }), busiest.offeredRate > 0,
            busiest.usualShards.count > 1, let query = Self.route(of: busiest, in: sandbox)
        {
            data.axis?.query = query
            typicalQuery = busiest.name
        }
        self.data = data
        let showsCPU = !tileParts.isEmpty || options.contains(.cpu) || options.contains(.blocks)
        work = showsCPU ? ClusterLoad(sandbox) : nil
        gap = options.contains(.gap) ? BalancerGap(of: data, in: sandbox.cluster) : nil
        let insertWork = load?.isRunning == true ? sandbox.platform.shardUtilisation : [:]
        utilisation = work?.cpu ?? insertWork
        let present = data.shards.map(\.name)
        atlas = sandbox.platform.requestedCluster(present: present)
        let known = Set(present + (atlas?.pending ?? []))
        planned = names.filter { !$0.contains(".") && !known.contains($0) }
        let showsCollection = !wanted.isEmpty && !(present.isEmpty && planned.isEmpty)
        let showsHosts = !families.isEmpty && !showsCollection
        hosts = showsHosts ? HostPlan(sandbox.cluster.hostSnapshots, focus: focus) : nil
        let running = sandbox.platform.applications(in: sandbox.cluster, since: focus.start)
        apps = AppsView(running.filter { showsHosts || $0.namespaces.contains { $0 == namespace } })
        let path = tilesPart?.dropFirst("tiles/".count).split(separator: ".").map(String.init)
        let fits = hosts == nil && known.count == present.count && present.count + planned.count <= Tiles.maxShards
        if fits, options.contains(.blocks) {
            tiles = Tiles(blocksOf: data, in: sandbox.cluster)
        } else if fits, let path {
            tiles = Tiles(of: data, in: sandbox.cluster, field: path.isEmpty ? nil : path)
        } else {
            tiles = nil
        }
        var otherData: [String: OtherData] = [:]
        for (id, shard) in zip(sandbox.cluster.activeShards, data.shards)
        where options.contains(.databases) || shard.isDraining && shard.chunks == 0 {
            otherData[shard.name] = OtherData(on: id, in: sandbox.cluster, besides: namespace)
        }
        self.otherData = otherData
    }

    package var extraParts: [String] { options.map(\.rawValue) + (tilesPart.map { [$0] } ?? []) }

    /// Lets the router of a copy plan one execution.
    private static func route(of query: QueriesSnapshot.Query, in sandbox: Sandbox) -> KeyAxis.Query? {
        var cluster = sandbox.cluster
        let explain: BSONDocument = ["explain": .document(query.example), "verbosity": .string("queryPlanner")]
        _ = cluster.begin(explain, database: query.namespace.database, as: .shell)
        return cluster.shardingSnapshot(of: query.namespace, arriving: [], since: sandbox.now).axis?.query
    }

    private static func stalledShard(in data: ShardingSnapshot) -> Int? {
        guard data.moves.isEmpty, let segments = data.axis?.segments else { return nil }
        let draining = segments.filter { data.shards[$0.shard].isDraining }
        let isOff: Bool = data.balancer == .off || data.balancer == .offForCollection
        return isOff || data.balancer == .working && draining.allSatisfy(\.isJumbo) ? draining.first?.shard : nil
    }

    /// The collection that was used last. If none of the wanted ones has been used, the first of them.
    /// If nothing is wanted or sharded, the largest one. Those with chunks on a draining shard come first.
    private static func namespace(
        among wanted: [Namespace], draining: [ShardID], since start: Micros, in sandbox: Sandbox
    ) -> Namespace? {
        let loads = sandbox.platform.loadTargets
        let candidates = wanted.isEmpty ? sandbox.cluster.shardedNamespaces + loads.map(\.namespace) : wanted
        func lastUse(_ name: Namespace) -> Micros {
            let inserted = sandbox.cluster.lastUnshardedInsert(into: name, since: start) ?? .min
            return max(
                inserted, sandbox.cluster.lastUse(of: name) ?? .min, loads.last { $0.namespace == name }?.began ?? .min)
        }
        guard !candidates.isEmpty else {
            return sizes(on: sandbox.cluster.activeShards, in: sandbox.cluster).max { $0.count < $1.count }?.name
        }
        let leaving: [Namespace] = candidates.filter { name in
            draining.contains { shard in
                sandbox.cluster.catalog.collections.read(name) { $0.chunks.count(on: shard) > 0 } == true
            }
        }
        return (leaving.isEmpty ? candidates : leaving).map { (name: $0, time: lastUse($0)) }.max { $0.time < $1.time }?
            .name
    }

    private static func sizes(on shards: [ShardID], in cluster: Cluster) -> [(name: Namespace, count: Int)] {
        shards.flatMap { shard in
            let names = cluster[shard].collections.names.filter { !["admin", "config", "local"].contains($0.database) }
            return names.prefix(maxCollections).map { (name: $0, count: cluster.ownedDocuments(of: $0, on: shard)) }
        }
    }

    package var extents: [Scale: Double] { [.shardDocuments: maxDocuments, .totalDocuments: Double(data.documents)] }

    package func draw(on canvas: Canvas, target: ShardsScene?) {
        if let hosts { return HostPlanDrawing(plan: hosts, data: data, apps: apps?.drawn ?? [], canvas: canvas).draw() }
        // A step's text may point at what only a try or a playback shows.
        canvas.named(["new", "hot", "query", "queried", "moves"]) {}
        if let tiles, target == nil { return TilesDrawing(scene: self, tiles: tiles, canvas: canvas).draw() }
        if canvas.options.isThumbnail, let axis = data.axis {
            let source = data.shards.firstIndex(where: \.isDraining)
            if let source { return drawDrain(from: source, of: axis, on: canvas) }
            if axis.inserted != nil { return drawInsert(into: axis, on: canvas) }
        }
        let rows = ShardRow.all(of: self, target: target, layout: canvas.layout)
        guard !rows.isEmpty else { return canvas.placeholder("There is no cluster yet.") }
        ShardRequestsDrawing(scene: self, rows: rows, canvas: canvas).draw()
        canvas.named(["shards"]) {
            ShardRowsDrawing(scene: self, rows: rows, canvas: canvas).draw()
            RangesDrawing(scene: self, rows: rows, target: target, canvas: canvas).draw()
        }
        canvas.named(["keys"]) {
            KeyAxisDrawing(scene: self, canvas: canvas).draw()
        }
    }

    /// Whether the last query skipped shards only because they have no chunks.
    var queryOnlyLooksTargeted: Bool {
        data.axis?.query.map { $0.spans == nil && $0.shards.count < data.shards.count } ?? false
    }

    /// The last migration, if it has failed and no other is running.
    var failedMove: ShardingSnapshot.Move? { data.moves.isEmpty && data.lastMove?.error != nil ? data.lastMove : nil }

    var isLoaded: Bool { load?.isRunning == true }

    /// Whether queries pile up at a shard or, with blocks, inserts take all of its CPU.
    func isOverloaded(shard index: Int) -> Bool {
        guard let work else { return false }
        let name = data.shards[index].name
        return work.overloaded.contains(name) || tiles?.blockBytes != nil && work.cpu[name] ?? 0 >= 0.97
    }

    /// The new documents of the shell's last insert, or else of the load's last batches or the applications, for each shard.
    var arrivals: [Int]? {
        if let inserted = data.axis?.inserted { return inserted }
        if let load, load.isRunning { return data.shards.map { Int(load.shares[$0.name] ?? 0) } }
        guard let apps, let name = data.namespace else { return nil }
        return data.shards.map { apps.recentInserts(into: name, on: $0.name) }
    }

    /// The shard of each sampled key. Unlike `arrivals`, it includes a chunk that has moved since the last batch.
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

    /// The shard that gets more than one and a half times its fair share of the new documents, and at least 30 %.
    var hotShard: Int? {
        // With `batchTime` or `cpu`, each row shows how busy its shard is instead.
        guard data.axis != nil, !options.contains(.batchTime), work == nil else { return nil }
        guard let arrivals, let most = arrivals.max(), most >= Self.minHotDocuments else { return nil }
        let limit: Double = max(1.5 / Double(arrivals.count), 0.3) * Double(arrivals.reduce(0, +))
        return Double(most) > limit ? arrivals.firstIndex(of: most) : nil
    }

    func isQueried(_ row: ShardRow) -> Bool { data.axis?.query?.shards.contains(where: row.shards.contains) == true }

    /// "+341 new"; nil without a recent insert of the shell.
    func newDocumentsText(in row: ShardRow) -> String? {
        data.axis?.inserted.map { new in "+\(ShardRowsDrawing.count(row.shards.reduce(0) { $0 + new[$1] })) new" }
    }

    /// The spotlight names of the requests that are on the key axis.
    var requestParts: [String] {
        (data.axis?.query == nil ? [] : ["query"]) + (data.axis?.arrivals.isEmpty == false ? ["new"] : [])
    }

    /// The number of documents on the fullest shard.
    var maxDocuments: Double { Double(data.shards.map(\.documents).max() ?? 0) }

    /// The names that put a shard, and all that it holds, in the spotlight.
    func names(ofShard index: Int) -> [String] {
        var names: [String] = [data.shards[index].name]
        if data.shards[index].isDraining { names.append("draining") }
        if index == hotShard { names.append("hot") }
        if data.axis?.query?.shards.contains(index) == true { names.append("queried") }
        return names
    }

    func names(of segment: KeyAxis.Segment) -> [String] {
        var result: [String] = ["chunks"] + names(ofShard: segment.shard)
        if segment.isJumbo { result.append("jumbo") }
        if segment.range == data.axis?.segments.last?.range { result.append("last-chunk") }
        return result
    }

    func ink(ofShard index: Int) -> Ink { .owner(data.shards[index].order) }
}
