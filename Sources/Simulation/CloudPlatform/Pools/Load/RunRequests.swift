import BSON
import ShardCluster
import SimKernel
import TrafficModel

/// A run's requests, from the user to the answer.
extension Platform {
    mutating func startRun(_ specification: RunSpecification) -> Int {
        let log = regions.log(of: .collection(specification.namespace))
        pools.runs.append(PoolRun(specification, log: log, at: now))
        let run = pools.runs.count - 1
        switch specification.pace {
        case .closed(let users, let think):
            for user in 0..<users {
                let wait = think > 0 ? Micros.seconds(generator.unit() * think.inSeconds) : 0
                queue.schedule(.pool(.due(run: Int32(run), user: Int32(user))), at: now + wait)
            }
        case .open: queue.schedule(.pool(.due(run: Int32(run), user: -1)), at: now)
        }
        return run
    }

    /// Issues a user's request, or an open-loop arrival, which also schedules the next arrival.
    mutating func issue(run: Int, user: Int) {
        guard pools.runs[run].mayIssue(at: now) else { return }
        let specification = pools.runs[run].specification
        if case .open(let rate) = specification.pace {
            let gap = Micros.seconds(generator.exponential(mean: 1 / rate))
            queue.schedule(.pool(.due(run: Int32(run), user: -1)), at: now + max(1, gap))
        }
        let isWrite =
            specification.readsOwnWrites
            ? !pools.runs[run].users[user].isReadNext : generator.unit() < specification.writeShare
        let client = isWrite ? specification.writes : specification.reads
        let instances = UInt64(pools.clients[client].specification.instances)
        let instance = user >= 0 ? user % Int(instances) : Int(generator.below(instances))
        let key = specification.readsOwnWrites ? user : Int(generator.below(UInt64(specification.keys)))
        let number = number(run: run, user: user, isWrite: isWrite, key: key)
        let isSlow = !isWrite && specification.slowShare > 0 && generator.unit() < specification.slowShare
        pools.runs[run].issue(at: now)
        let request = pools.open(
            PooledRequest(
                run: run, user: user, isWrite: isWrite, key: key, number: number, started: now, client: client,
                instance: instance, asked: now, isSlow: isSlow))
        traceIssue(of: request)
        select(request)
    }

    /// Read-your-writes runs number their own writes. Other writes are numbered by the collection's log.
    private mutating func number(run: Int, user: Int, isWrite: Bool, key: Int) -> Int64 {
        if pools.runs[run].specification.readsOwnWrites {
            return isWrite ? pools.runs[run].nextNumber() : pools.runs[run].users[user].written
        }
        return isWrite ? Int64(regions.logs[pools.runs[run].log].begin(key: key, leader: 0, at: now)) : 0
    }

    /// Sends a request on the connection that it has checked out.
    mutating func send(_ request: Int) {
        let client = pools.clients[pools.requests[request].client]
        pools.requests[request].phase = .sent
        traceSpan(.network, of: request)
        pools.requests[request].wait &+= 1
        if client.specification.settings.socketTimeout > 0 {
            scheduleTimeout(of: request, at: now + client.specification.settings.socketTimeout)
        }
        if let deadline = deadline(of: request) { scheduleTimeout(of: request, at: deadline) }
        let server = client.servers[client.pools[pools.requests[request].pool].server]
        schedule(stepOf: request, at: now + server.roundTrip / 2)
    }

    private mutating func schedule(stepOf request: Int, at time: Micros) {
        pools.requests[request].serial &+= 1
        queue.schedule(
            .pool(.step(request: Int32(request), serial: pools.requests[request].serial)), at: max(now, time))
    }

    mutating func step(_ request: Int, serial: UInt32, cluster: inout Cluster) {
        guard pools.requests[request].serial == serial else { return }
        switch pools.requests[request].phase {
        case .sent: arrive(request, cluster: &cluster)
        case .computing: useDisk(request, cluster: &cluster)
        case .reading, .waiting: settle(request, cluster: &cluster)
        case .returning: receive(request, cluster)
        case .selecting, .queued, .unheard, .free: return
        }
    }

    /// Handles a request's arrival at its server.
    private mutating func arrive(_ request: Int, cluster: inout Cluster) {
        let client = pools.clients[pools.requests[request].client]
        let server = client.servers[client.pools[pools.requests[request].pool].server]
        guard canCommunicate(client.specification, server, cluster) else {
            guard hasCluster, cluster.isResponsive(server.node) || !Self.isGone(server, cluster) else {
                return broken(request, server)
            }
            pools.requests[request].phase = .unheard
            return
        }
        takeSession(request)
        let command = command(request)
        noteTraffic(
            command.bytes.count, from: client.specification.region, to: cluster.region(of: server.node),
            for: client.specification.name)
        let database = pools.runs[pools.requests[request].run].specification.namespace.database
        let home = cluster.pathDelay(from: .client, to: server.node)
        let hasAccessControl = client.specification.hasAccessControl
        let sender = hasAccessControl ? cluster.client(loggedInWith: client.specification.login) : .trusted
        switch cluster.begin(command, database: database, on: server.address, as: sender) {
        case .reply(let reply, let latency):
            pools.requests[request].reply = reply
            // The latency includes one round trip, which is simulated separately here.
            pools.requests[request].ready = now + max(0, latency - 2 * home)
            pools.requests[request].operation = nil
        case .waiting(let operation): pools.requests[request].operation = operation
        }
        var member = cluster.lastContactedMember ?? Self.member(server.node)
        if member == nil, !pools.requests[request].isWrite {
            // A router answers reads of a missing database itself, but the run's stated costs still apply.
            member = cluster.substituteReader(for: command, inMissing: database, on: server.address)
        }
        guard let member else { return settleLater(request) }
        work(request, at: member, cluster)
    }

    private static func isGone(_ server: ServerView, _ cluster: Cluster) -> Bool {
        guard case .member(let set, let member) = server.node else { return !cluster.isResponsive(server.node) }
        return cluster[set].members[member].isDown
    }

    /// The server refuses the connection, which the driver notices immediately.
    private mutating func broken(_ request: Int, _ server: ServerView) {
        let connection = pools.requests[request].connection
        let (client, place) = (pools.requests[request].client, pools.requests[request].pool)
        let index = pools.clients[client].pools[place].server
        // Clear the pool before the retry, which would otherwise select the same server.
        if pools.clients[client].servers[index].kind != .unknown {
            forget(index, of: client, because: "connection \(connection) to \(server.host) closed")
        }
        abandon(request, .closed(connection, server.host))
    }

    /// Starts the operation's processing on the member that serves it.
    private mutating func work(_ request: Int, at node: NodeID, _ cluster: Cluster) {
        let station = station(of: node, cluster)
        pools.requests[request].station = station
        pools.requests[request].servedBy = state(of: node, cluster)
        pools.requests[request].phase = .computing
        traceWork(of: request, at: station, cluster)
        let specification = pools.runs[pools.requests[request].run].specification
        let mean =
            (pools.requests[request].isWrite ? specification.writeWork.cpu : specification.readWork.cpu)
            ?? ServiceModel.operationSeconds(isWrite: pools.requests[request].isWrite)
        var end = pools.stations[station].compute(
            generator.exponential(mean: mean), contention: specification.contention, at: now)
        for node in cluster.otherContactedMembers where !pools.requests[request].isWrite {
            let other = self.station(of: node, cluster)
            pools.requests[request].otherStations.append(other)
            end = max(
                end,
                pools.stations[other].compute(
                    generator.exponential(mean: mean), contention: specification.contention, at: now))
        }
        schedule(stepOf: request, at: end)
    }

    private static func member(_ node: NodeID) -> NodeID? {
        if case .member = node { node } else { nil }
    }

    private mutating func useDisk(_ request: Int, cluster: inout Cluster) {
        guard let station = pools.requests[request].station else { return }
        let specification = pools.runs[pools.requests[request].run].specification
        let mean = pools.requests[request].isWrite ? specification.writeWork.disk : specification.readWork.disk
        var end = now
        for station in mean > 0 ? [station] + pools.requests[request].otherStations : [] {
            let factor = cluster.network.diskFactor(pools.stations[station].node)
            end = max(end, pools.stations[station].read(generator.exponential(mean: mean) * factor, at: now))
        }
        // A long scan shares the disk with other operations, so it blocks only its own connection.
        if pools.requests[request].isSlow { end += .seconds(specification.slowWorkSeconds) }
        guard end > now else { return settle(request, cluster: &cluster) }
        pools.requests[request].phase = .reading
        traceSpan(.disk, of: request)
        schedule(stepOf: request, at: end)
    }

    private mutating func settleLater(_ request: Int) {
        pools.requests[request].phase = .waiting
        traceSpan(.cluster, of: request)
        schedule(stepOf: request, at: now)
    }

    /// The interval between polls for the cluster's reply.
    private static let replyPollInterval: Micros = .milliseconds(1)

    /// The member has done its work; the reply goes back as soon as the cluster gives it.
    private mutating func settle(_ request: Int, cluster: inout Cluster) {
        if pools.requests[request].phase != .waiting { traceSpan(.cluster, of: request) }
        leaveStation(request)
        let index = pools.requests[request].client
        let client = pools.clients[index].specification
        let server = pools.clients[index].servers[pools.clients[index].pools[pools.requests[request].pool].server]
        if let operation = pools.requests[request].operation {
            guard let (reply, latency) = cluster.poll(operation) else {
                guard !Self.isGone(server, cluster) || canCommunicate(client, server, cluster) else {
                    return broken(request, server)
                }
                pools.requests[request].phase = .waiting
                return schedule(stepOf: request, at: now + Self.replyPollInterval)
            }
            pools.requests[request].operation = nil
            pools.requests[request].reply = reply
            // The latency includes the shell's trips, and this client's own are simulated separately.
            let back = cluster.pathDelay(from: .client, to: server.node)
            let there = rules.cluster.countsTripToPrimary ? max(0, back - RegionLatency.withinRegion / 2) : 0
            pools.requests[request].ready = now + max(0, latency - there - back)
        }
        guard canCommunicate(client, server, cluster) else {
            guard !Self.isGone(server, cluster) else { return broken(request, server) }
            traceSpan(.network, of: request)
            pools.requests[request].phase = .unheard
            return
        }
        noteTraffic(
            pools.requests[request].reply.bytes.count, from: cluster.region(of: server.node),
            to: client.region, for: client.name)
        pools.requests[request].phase = .returning
        traceSpan(.network, of: request, from: max(now, pools.requests[request].ready))
        schedule(
            stepOf: request,
            at: max(now, pools.requests[request].ready) + oneWayLatency(client, server, cluster))
    }

    mutating func leaveStation(_ request: Int) {
        guard let station = pools.requests[request].station else { return }
        pools.stations[station].leave()
        while let other = pools.requests[request].otherStations.popLast() { pools.stations[other].leave() }
        pools.requests[request].station = nil
    }

    func state(of node: NodeID, _ cluster: Cluster) -> PoolRun.Server {
        guard case .member(let set, let member) = node else { return PoolRun.Server(host: "", state: "MONGOS") }
        let me = cluster[set].members[member]
        return PoolRun.Server(host: me.host, state: me.role.stateName)
    }

    /// The machine that a member runs on.
    private mutating func station(of node: NodeID, _ cluster: Cluster) -> Int {
        guard case .member(let set, let member) = node else { return 0 }
        let cores = Tier.named(cluster[set].tier(of: member))?.vCPUs ?? Tier.standard.vCPUs
        guard let place = pools.stations.firstIndex(where: { $0.node == node }) else {
            pools.stations.append(MemberStation(node: node, cores: cores))
            return pools.stations.count - 1
        }
        pools.stations[place].resize(cores: cores)
        return place
    }
}
