import PlatformCore
import SimKernel

/// Routes client requests through the balancer to the members.
extension ReplicatedDatabase {
    mutating func takeRequests(_ now: Micros) {
        let (reads, writes) = load.next(Self.tick)
        takeWrites(routeStalePrimaryWrites(writes, among: reads, now), among: reads, now)
        takeReads(reads)
    }

    /// Writes go to the server that the balancer considers the primary.
    private mutating func takeWrites(_ count: Int64, among reads: Int64, _ now: Micros) {
        guard count > 0 else { return }
        guard let index = members.firstIndex(where: { $0.leads.isUp }), let room = writeCapacity(forWrites: index, now)
        else {
            counts.failedWrites += count
            return
        }
        var arriving = count
        if members[index].isIsolated {
            let due = Double(count) * members[index].strandedClients + members[index].strandedRemainder
            arriving = min(count, Int64(due))
            members[index].strandedRemainder = due - Double(arriving)
            counts.failedWrites += count - arriving
        }
        admitWrites(arriving, among: reads, to: index, room: room)
    }

    /// If a member has too few free connections, writes get a part in proportion to their share of its requests.
    ///
    /// - Parameter reads: The reads of this tick, for all members together.
    mutating func admitWrites(_ count: Int64, among reads: Int64, to index: Int, room: Int64) {
        var taken = min(count, room)
        if count + reads > room, let own = readShares(of: reads).first(where: { $0.index == index })?.count,
            own > 0, count + own > room
        {
            let due = Double(room) * Double(count) / Double(count + own) + members[index].writeSlotRemainder
            taken = min(taken, Int64(due))
            members[index].writeSlotRemainder = due - Double(taken)
        }
        members[index].writesWaiting += taken
        members[index].sessions += taken
        counts.failedWrites += count - taken
    }

    /// How many writes a member may take now; nil if it takes none.
    func writeCapacity(forWrites index: Int, _ now: Micros) -> Int64? {
        let member = members[index]
        guard member.id == primary, member.isRunning, !isFenced || ignoresFence else { return nil }
        guard settings.minimumReplicas == 0 || goodReplicas(now) >= settings.minimumReplicas else { return nil }
        return max(0, settings.connections - occupied(index))
    }

    /// Connections in use; a commit that waits for a standby holds its own.
    private func occupied(_ index: Int) -> Int64 {
        let member = members[index]
        return member.readsWaiting + member.writesWaiting + (member.id == primary ? waitingCommits : 0)
    }

    /// Writes that are executed but not yet acknowledged.
    package var waitingCommits: Int64 { (end - counts.acknowledgedTo) / settings.writeBytes }

    /// The number of replicas that the primary has heard from within min-replicas-max-lag.
    func goodReplicas(_ now: Micros) -> Int {
        members.count { $0.id != primary && $0.isRunning && now - $0.heard <= settings.minimumReplicasLag }
    }

    /// The servers that reads go to: those that are up, and the backups only if there are none.
    package var readServers: [Int] {
        let up = members.indices.filter { members[$0].answers.isUp && !members[$0].isDraining }
        let main = up.filter { !isBackup($0) }
        return main.isEmpty ? Array(up.prefix(1)) : main
    }

    func isBackup(_ index: Int) -> Bool {
        switch settings.reads {
        case .all: false
        case .replicas: members[index].id == primary
        case .primary: members[index].id != primary
        }
    }

    /// Splits reads by round robin. The remainder rotates among the servers from tick to tick.
    private func readShares(of count: Int64) -> [(index: Int, count: Int64)] {
        let servers = readServers
        let (each, rest) = count.quotientAndRemainder(dividingBy: Int64(max(1, servers.count)))
        return servers.indices.map {
            (servers[(roundRobinIndex + $0) % servers.count], $0 < Int(rest) ? each + 1 : each)
        }
    }

    /// A server that is down but still marked as up fails its share of the reads.
    private mutating func takeReads(_ count: Int64) {
        guard count > 0 else { return }
        let shares = readShares(of: count)
        guard !shares.isEmpty else {
            counts.failedReads += count
            return
        }
        for (index, share) in shares {
            let taken = members[index].isRunning ? min(share, max(0, settings.connections - occupied(index))) : 0
            members[index].readsWaiting += taken
            members[index].sessions += share
            counts.failedReads += share - taken
        }
        roundRobinIndex = (roundRobinIndex + Int(count)) % shares.count
    }
}
