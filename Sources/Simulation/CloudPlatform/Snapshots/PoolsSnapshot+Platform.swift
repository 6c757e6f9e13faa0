package import ShardCluster
import SimKernel

extension Platform {
    private static let maxPoolClients = 3
    private static let maxPoolLoads = 3
    private static let maxPoolServers = 5
    private static let maxPoolSlots = 100
    private static let maxPoolWaiters = 16

    /// The names of the open clients.
    package var poolSubjects: [String] { pools.clients.filter { !$0.isClosed }.map(\.specification.name) }

    /// - Parameter names: The clients to show; all of them if it is empty.
    package func poolsSnapshot(of names: [String], cluster: Cluster) -> PoolsSnapshot {
        let named = pools.clients.indices.filter {
            !pools.clients[$0].isClosed && (names.isEmpty || names.contains(pools.clients[$0].specification.name))
        }
        let runs = latestRuns(on: named)
        let loads = Array(runs.suffix(Self.maxPoolLoads))
        let used = loads.flatMap { [pools.runs[$0].specification.reads, pools.runs[$0].specification.writes] }
        let ranked = named.filter { !used.contains($0) } + named.filter(used.contains)
        let clients = ranked.suffix(Self.maxPoolClients).sorted()
        let views = poolServers(of: clients, cluster)
        let servers = views.map { poolsSnapshot(ofServer: $0, clients: clients, loads: loads, cluster) }
        let notable = servers.filter { $0.connections > 0 || $0.role == .down || $0.role == .primary }
        let shown = servers.count > Self.maxPoolServers && !notable.isEmpty ? notable : servers
        let omitted: Int = named.count - clients.count + runs.count - loads.count
        return PoolsSnapshot(
            clients: clients.map { poolsSnapshot(ofClient: $0, loads: loads) },
            replicaSet: hasCluster ? cluster.presentShards.first?.name : nil,
            loads: loads.map { poolsSnapshot(ofRun: $0) }, servers: Array(shown.prefix(Self.maxPoolServers)),
            omitted: omitted + servers.count - min(shown.count, Self.maxPoolServers),
            omittedFailures: runs.dropLast(loads.count).reduce(0) { $0 + Int(pools.runs[$1].failed) })
    }

    /// The last run, and those that ran together with it.
    private func latestRuns(on clients: [Int]) -> [Int] {
        let runs = pools.runs.indices.filter {
            clients.contains(pools.runs[$0].specification.reads)
                || clients.contains(pools.runs[$0].specification.writes)
        }
        guard let last = runs.last else { return [] }
        return runs.filter { pools.runs[$0].ends > pools.runs[last].began || pools.runs[$0].open > 0 }
    }

    /// Without a client, the members of the first shard.
    private func poolServers(of clients: [Int], _ cluster: Cluster) -> [ServerView] {
        guard hasCluster else { return [] }
        guard !clients.isEmpty else {
            return cluster.presentShards.first.map { servers(of: .set($0.id), cluster) } ?? []
        }
        var seen: Set<String> = []
        return clients.flatMap { pools.clients[$0].servers }.filter { seen.insert($0.host).inserted }
    }

    private func poolsSnapshot(ofClient place: Int, loads: [Int]) -> PoolsSnapshot.Client {
        let client = pools.clients[place]
        func request(_ slot: Int) -> PoolsSnapshot.Request {
            let request = pools.requests[slot]
            return PoolsSnapshot.Request(load: loads.firstIndex(of: request.run), isSlow: request.isSlow)
        }
        let all = client.servers.indices.map { server in
            let own = client.pools(ofServer: server).map { client.pools[$0] }
            let slots: [PoolsSnapshot.Slot] = own.lazy.flatMap(\.connections).prefix(Self.maxPoolSlots).map {
                switch $0.state {
                case .pending: .opening
                case .idle: .idle
                case .inUse(let slot, _): .busy(request(slot))
                }
            }
            return PoolsSnapshot.Pool(
                host: client.servers[server].host, slots: slots, inUse: own.reduce(0) { $0 + $1.inUse },
                open: own.reduce(0) { $0 + $1.connections.count }, queued: own.reduce(0) { $0 + $1.waiting.count },
                waiting: own.flatMap { $0.waiting.prefix(Self.maxPoolWaiters) }.prefix(Self.maxPoolWaiters).map(
                    request))
        }
        let open = all.indices.filter { all[$0].open > 0 || all[$0].queued > 0 }
        // Connections that only minPoolSize keeps open are left out once others are used.
        let used = open.filter { server in
            all[server].queued > 0 || client.pools(ofServer: server).contains { client.pools[$0].counts.checkedOut > 0 }
        }
        let inUse = (used.isEmpty ? open : used).map { all[$0] }
        // Without connections, show the pool that was cleared or the one that will be used first.
        let fallback =
            client.servers.firstIndex { $0.kind == .primary } ?? client.servers.firstIndex { $0.kind == .unknown }
        let settings = client.specification.settings
        return PoolsSnapshot.Client(
            name: client.specification.name, options: client.options, maxPoolSize: settings.maxPoolSize,
            instances: client.specification.instances,
            waitQueueTimeoutSeconds: max(settings.waitQueueTimeout, settings.timeout).inSeconds,
            pools: inUse.isEmpty ? Array(all.dropFirst(fallback ?? 0).prefix(1)) : inUse,
            selecting: client.selecting.count, firstSelecting: client.selecting.prefix(Self.maxPoolWaiters).map(request)
        )
    }

    private func poolsSnapshot(ofRun place: Int) -> PoolsSnapshot.Load {
        let run = pools.runs[place]
        var (users, rate): (Int?, Double?) = (nil, nil)
        switch run.specification.pace {
        case .closed(let count, _): users = count
        case .open(let perSecond): rate = perSecond
        }
        let failures = zip(run.problems, run.tally.failures).map { problem, count in
            let kind: PoolsSnapshot.Failures.Kind =
                switch problem.name {
                case PoolProblem.waitQueueTimeout.name: .waitQueueTimeout
                case PoolProblem.serverSelection(after: 0).name: .serverSelectionTimeout
                case _ where problem.lateStage == .checkOut: .waitQueueTimeout
                case _ where problem.lateStage == .selection: .serverSelectionTimeout
                default: .other
                }
            return PoolsSnapshot.Failures(kind: kind, count: Int(count))
        }
        let answered = run.ended.count - Int(run.failed)
        let seconds = (min(now, max(run.ends, run.ended.last?.ended ?? 0)) - run.began).inSeconds
        let isFailing = run.ended.suffix(200).contains {
            ($0.problem != nil || $0.isStale) && now - $0.ended <= .seconds(1 as Int64)
        }
        let clients = Set([run.specification.reads, run.specification.writes]).sorted()
        return PoolsSnapshot.Load(
            name: run.specification.name, clients: clients.map { pools.clients[$0].specification.name }, users: users,
            rate: rate, isRunning: now < run.ends || run.open > 0, answered: answered,
            throughput: seconds > 0 ? Double(answered) / seconds : 0, failures: failures, isFailing: isFailing)
    }

    private func poolsSnapshot(
        ofServer view: ServerView, clients: [Int], loads: [Int], _ cluster: Cluster
    ) -> PoolsSnapshot.Server {
        var (connections, capacity) = (0, 0)
        for client in clients.map({ pools.clients[$0] }) {
            guard let server = client.servers.firstIndex(where: { $0.host == view.host }) else { continue }
            connections += client.pools(ofServer: server).reduce(0) { $0 + client.pools[$1].connections.count }
            capacity += client.specification.settings.maxPoolSize * client.specification.instances
        }
        func total(_ counts: (RunTally) -> [Int64]) -> Int {
            let all = loads.flatMap { zip(pools.runs[$0].served, counts(pools.runs[$0].tally)) }
            return all.reduce(0) { $0 + ($1.0.host == view.host ? Int($1.1) : 0) }
        }
        return PoolsSnapshot.Server(
            host: view.host, role: poolRole(of: view.node, cluster),
            hasSlowDisk: cluster.network.diskFactor(view.node) > 1, connections: connections, capacity: capacity,
            reads: total(\.reads), staleReads: total(\.lostReads))
    }

    private func poolRole(of node: NodeID, _ cluster: Cluster) -> PoolsSnapshot.Server.Role {
        guard case .member(let set, let place) = node else { return cluster.isResponsive(node) ? .router : .down }
        guard cluster[set].members.indices.contains(place) else { return .down }
        let member = cluster[set].members[place]
        return member.isDown ? .down : member.isPrimary ? .primary : member.isReadable ? .secondary : .starting
    }
}
