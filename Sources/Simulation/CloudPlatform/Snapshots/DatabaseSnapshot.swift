import DatabaseModel
import PlatformCore
import ShardCluster
import SimKernel

extension Platform {
    /// Oldest first.
    package var databaseNames: [String] { databases.all.map(\.name) }

    package func replicationSnapshot(ofDatabase name: String) -> ReplicationSnapshot? {
        guard let database = databases.all.first(where: { $0.name == name }) else { return nil }
        let settings = database.settings
        let (before, last) = database.recentCounts
        var snapshot = ReplicationSnapshot(group: database.replicaGroup(at: now))
        snapshot.clients = database.replicaClients
        snapshot.failoverSettings = ReplicationSnapshot.FailoverSettings(
            isAutomatic: settings.failOver == .automatic, sentinels: settings.engine == .redis ? settings.sentinels : 0,
            runningSentinels: database.watch.phases.count, maxFailedChecks: settings.fall,
            standbys: settings.synchronous.isOff ? 0 : settings.synchronous.count,
            minimumReplicas: settings.minimumReplicas)
        snapshot.answeredPerSecond = Double(
            last.readsServed - before.readsServed + last.acknowledged - before.acknowledged)
        snapshot.lostWrites = Int(database.counts.lostAcknowledged)
        return snapshot
    }
}

extension ReplicatedDatabase {
    fileprivate func replicaGroup(at now: Micros) -> ReplicaGroup {
        var group = ReplicaGroup(name: name, engine: settings.engine == .redis ? .redis : .postgres)
        let source = primaryIndex
        group.members = members.indices.map { replicaMember($0, at: now) }
        group.links = members.indices.filter { $0 != source }.map { index in
            let isCut = members[index].isCutOff || members[source].isCutOff
            var link = ReplicaGroup.Link(from: source, to: index, state: isCut ? .cut : .open)
            link.carriesLog = !isCut && members[source].isUp && (members[index].isUp || members[index].isCopying)
            return link
        }
        group.primary = members[source].isUp ? source : nil
        group.term = timeline
        group.loss = lastLoss.map { loss in
            ReplicaGroup.Loss(
                member: "\(name)-\(loss.member)", age: (now - loss.at).inSeconds, writes: Int(loss.writes),
                acknowledged: Int(loss.acknowledged))
        }
        return group
    }

    private func replicaMember(_ index: Int, at now: Micros) -> ReplicaMember {
        let own = members[index]
        var member = ReplicaMember(name: own.name)
        member.role = actsAsPrimary(index) ? .primary : .secondary
        member.state =
            switch own.state {
            case .starting: .starting
            case .copying: .copying
            case .rewinding: .rollingBack
            case .running: .running
            case .promoting: .promoting
            case .down: .down
            }
        member.term = own.timeline
        member.isCutOff = own.isCutOff
        member.refusesWrites = own.isRunning && actsAsPrimary(index) && !writers(now).contains(index)
        member.timeLeft = own.id == primary ? timeUntilFailover(at: now) : nil
        member.log = member.state == .starting || member.state == .copying ? nil : replicaLog(index)
        member.lag = actsAsPrimary(index) || member.log == nil ? 0 : lag(index, at: now).inSeconds
        member.cpu = own.isUp ? own.cpu : nil
        member.failedChecks = own.answers.isUp ? own.answers.against : 0
        member.isOutOfRotation = !own.answers.isUp || own.isDraining
        return member
    }

    /// The remaining fraction of the primary's lease, or of the Sentinels' timeout.
    private func timeUntilFailover(at now: Micros) -> Double? {
        guard settings.failOver == .automatic, !members[primaryIndex].isReachable else { return nil }
        if settings.engine == .postgres { return max(0, Double(watch.leaseUntil - now) / Double(settings.lease)) }
        return max(0, 1 - Double(now - (watch.silentSince ?? now)) / Double(settings.downAfter))
    }

    private func replicaLog(_ index: Int) -> ReplicaLog {
        let own = members[index]
        let writes = { (bytes: Int64) in Int(bytes / settings.writeBytes) }
        var termSpans: [ReplicaLog.TermSpan] = []
        var (end, term) = (writes(own.position), own.timeline)
        for fork in forks.suffix(ReplicaLog.maxTermSpans).reversed() where fork.timeline < own.timeline {
            termSpans.insert(ReplicaLog.TermSpan(term: term, from: writes(fork.position), to: end), at: 0)
            (end, term) = (min(end, writes(fork.position)), fork.timeline)
        }
        termSpans.insert(ReplicaLog.TermSpan(term: term, from: 0, to: end), at: 0)
        let shared = min(own.position, common(with: own))
        let passedOn = members.filter { $0.id != primary && !$0.isCopying }.map { min($0.position, common(with: $0)) }
        let settled = min(shared, own.id == primary ? passedOn.max() ?? 0 : own.replayed)
        var log = ReplicaLog(
            termSpans: termSpans, length: writes(own.position), shared: writes(shared), settled: writes(settled))
        if own.id == primary { log.atRisk = max(0, writes(counts.acknowledgedTo) - log.settled) }
        if let place = stalePrimaryIndex(index) { log.atRisk = Int(stalePrimaries[place].acknowledged) }
        return log
    }

    fileprivate var replicaClients: [ReplicaClient] {
        let (before, last) = recentCounts
        var writers = ReplicaClient(name: "writers", kind: .database)
        writers.writes = Double(load.writes)
        writers.setting = settings.synchronous.isOff ? "asynchronous" : "waits for \(settings.synchronous.count)"
        writers.targets = Array(members.indices.filter { members[$0].leads.isUp }.prefix(1))
        writers.targets += members.indices.filter { index in
            !writers.targets.contains(index) && stalePrimaryIndex(index).map { stalePrimaries[$0].clients > 0 } == true
        }
        let isWaiting = last.acknowledged == before.acknowledged && waitingCommits > 0
        writers.status = last.failedWrites > before.failedWrites ? .failing : isWaiting ? .waiting : .served
        (writers.answered, writers.failed) = (Int(counts.acknowledged), Int(counts.failedWrites))
        var readers = ReplicaClient(name: "readers", kind: .database)
        readers.reads = Double(load.reads)
        readers.setting = "from \(settings.reads.rawValue)"
        readers.targets = readServers
        readers.status = last.failedReads > before.failedReads ? .failing : .served
        (readers.answered, readers.failed) = (Int(counts.readsServed), Int(counts.failedReads))
        return [writers, readers].filter { $0.reads + $0.writes > 0 }
    }
}
