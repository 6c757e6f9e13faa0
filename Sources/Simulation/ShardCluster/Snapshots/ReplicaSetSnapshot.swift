package import BSON
import SimKernel

extension Cluster {
    package func replicaGroup(of shard: ShardID) -> ReplicaGroup {
        let set = self[shard].replicaSet
        let indices = configuredMembers(of: shard)
        var group = ReplicaGroup(name: self[shard].name, engine: .mongoDB)
        group.members = zip(indices, self[shard].replicaLogs(of: indices)).map { index, log in
            var member = replicaMember(index, among: indices, on: shard)
            member.log = log
            return member
        }
        group.links = indices.indices.flatMap { first in
            indices.indices.dropFirst(first + 1).map { replicaLink(first, $0, among: indices, on: shard) }
        }
        group.primary = set.primary.flatMap(indices.firstIndex)
        group.term = group.members.map(\.term).max() ?? 1
        group.majority = set.majority
        group.election = lastElection(of: set, among: indices)
        group.loss = lastLoss(on: shard)
        if let update = tierUpdate, update.isInProgress {
            group.update = ReplicaGroup.Update(tier: update.tier, isBlocked: update.obstacle != nil)
        }
        group.nextHost = HostNames.member(set.members.count, of: set.name, port: HostNames.shardPort)
        return group
    }

    /// For each member of `replicaGroup(of:)`, the latest and the majority-committed version of "shop.prices/tea".
    package func replicaVersions(ofDocument name: String, on shard: ShardID) -> [[BSONDocument?]] {
        guard let (namespace, id) = Self.documentAddress(name) else { return [] }
        return configuredMembers(of: shard).map { member in
            let applied = self[shard, member].applied
            return [applied, min(applied, committed(of: member, on: shard))].map {
                self[shard, member].isArbiter
                    ? nil : self[shard].collection(namespace, of: member, at: $0)?.document(withID: id)
            }
        }
    }

    /// The members of `replicaGroup(of:)` to which the first router would send a request now.
    package func replicaTargets(of preference: ReadPreference, on shard: ShardID) -> [Int] {
        let servers = serverDescriptions(on: shard, to: routers.isEmpty ? .client : .router(0))
        let indices = configuredMembers(of: shard)
        return preference.suitableServers(servers).compactMap { indices.firstIndex(of: $0.member) }
    }

    /// The `w` that applies when a client specifies none.
    package func defaultAcknowledgement(on shard: ShardID) -> WriteConcern.Acknowledgement {
        writeConcern(ofClient: nil).acknowledgement ?? self[shard].replicaSet.defaultAcknowledgement
    }

    /// The number of oplog entries in the last full second.
    package func recentOplogEntries(on shard: ShardID) -> Int {
        let oplog = self[shard].oplog
        let second = UInt32(clamping: VirtualDate.ms(now) / 1_000)
        let start = { OpTime(timestamp: BSONTimestamp(seconds: $0, increment: 0), term: oplog.lastOptime.term) }
        return oplog.batch(after: start(second &- 1), upTo: start(second), maximum: .max)?.count ?? 0
    }

    private func configuredMembers(of shard: ShardID) -> [Int] {
        let members = self[shard].replicaSet.members
        return members.indices.filter { members[$0].isConfigured }
    }

    /// The first label of a member's host, or the whole host if another member has the same label.
    private func memberName(_ host: String, in set: ReplicaSet) -> String {
        let label = host.utf8.prefix { $0 != UInt8(ascii: ".") }
        let isAmbiguous = set.members.contains {
            $0.host != host && $0.host.utf8.prefix { $0 != UInt8(ascii: ".") }.elementsEqual(label)
        }
        return isAmbiguous ? host : String(decoding: label, as: UTF8.self)
    }

    private func replicaMember(_ index: Int, among indices: [Int], on shard: ShardID) -> ReplicaMember {
        let set = self[shard].replicaSet
        let own = set.members[index]
        let node = { NodeID.member(.shard(shard), $0) }
        var member = ReplicaMember(name: memberName(own.host, in: set))
        member.id = own.id
        member.role =
            own.isPrimary
            ? .primary : own.isArbiter ? .arbiter : own.election.candidacy == nil ? .secondary : .candidate
        member.state = replicaState(of: own, index, on: shard)
        member.term = Int(own.ballot.term)
        member.votes = own.votes > 0
        member.hasShell =
            servers.isInUse && shellProcess.flatMap { servers.processes[$0].place } == .member(.shard(shard), index)
        member.isHidden = own.settings.hidden
        member.isDelayed = own.settings.secondaryDelaySecs > 0
        member.hasFullDisk = network.hasFullDisk(node(index))
        member.tier = set.tier(of: index)
        guard set.isDisturbed else { return member }
        let separated = indices.filter {
            !network.isOpen(from: node(index), to: node($0)) || !network.isOpen(from: node($0), to: node(index))
        }
        let votesInReach = indices.reduce(0) { $0 + (separated.contains($1) ? 0 : set.members[$1].votes) }
        member.isCutOff = !own.isDown && votesInReach < set.majority
        member.timeLeft = timeLeft(of: index, on: shard)
        // Lag is not reported while the primary cannot commit its writes.
        if !own.isArbiter, own.applied != .none, canCommit(.shard(shard)) {
            member.lag = max(
                0, Double(self[shard].history.tip.timestamp.seconds) - Double(own.applied.timestamp.seconds))
        }
        let place = region(of: node(index))
        if indices.contains(where: { region(of: node($0)) != place }) { member.region = place }
        return member
    }

    private func replicaState(of member: Member, _ index: Int, on shard: ShardID) -> ReplicaMember.State {
        if member.isDown, let update = tierUpdate, update.isInProgress, update.obstacle == nil,
            let step = update.steps.last, step.host == member.host, step.returned == nil
        {
            return .replacing
        }
        if member.isPaused { return .paused }
        return switch member.role {
        case .primary: member.election.isCatchingUp ? .promoting : .running
        case .secondary, .arbiter: .running
        case .startingUp: .copying
        case .recovering, .removed: .recovering
        case .rollback: .rollingBack
        case .down: .down
        }
    }

    /// The remaining fraction of a member's election or liveness timeout; nil while heartbeats arrive on time.
    private func timeLeft(of index: Int, on shard: ShardID) -> Double? {
        let set = self[shard].replicaSet
        let own = set.members[index]
        guard own.isResponsive, own.isPrimary || isSecondary(index, in: .shard(shard)) && own.priority > 0,
            let due = own.isPrimary ? livenessDue(of: index, in: .shard(shard)) : own.election.electionDue
        else { return nil }
        let settings = set.settings(of: index)
        let left = due - now
        guard left < settings.electionTimeout - settings.heartbeatInterval - .milliseconds(500) else { return nil }
        return max(0, Double(left) / Double(max(settings.electionTimeout, 1)))
    }

    private func replicaLink(_ first: Int, _ second: Int, among indices: [Int], on shard: ShardID) -> ReplicaGroup.Link
    {
        let members = self[shard].replicaSet.members
        let (from, to) = members[indices[first]].syncSource == indices[second] ? (second, first) : (first, second)
        let (source, target) = (NodeID.member(.shard(shard), indices[from]), NodeID.member(.shard(shard), indices[to]))
        let loss = network.lossRate(source, target)
        let state: ReplicaGroup.Link.State =
            switch (network.isOpen(from: source, to: target), network.isOpen(from: target, to: source)) {
            case (true, true): loss > 0 ? .lossy(share: loss) : .open
            case (true, false): .oneWay(muted: to)
            case (false, true): .oneWay(muted: from)
            case (false, false): .cut
            }
        var link = ReplicaGroup.Link(from: from, to: to, state: state)
        link.carriesLog = members[indices[to]].syncSource == indices[from] && reaches(target, source)
        if region(of: source) != region(of: target) {
            link.roundTrip = 2 * pathDelay(from: source, to: target).inSeconds
        }
        return link
    }

    private func lastElection(of set: ReplicaSet, among indices: [Int]) -> ReplicaGroup.Election? {
        guard let primary = set.primary, let won = set.members[primary].election.candidate,
            won.term == set.members[primary].ballot.term
        else { return nil }
        let all: [Int] = set.members.indices.filter {
            let ballot = set.members[$0].ballot
            return ballot.votedIn == won.term && ballot.votedFor == primary
        }
        let voters: [Int] = all.compactMap(indices.firstIndex)
        // Without a voter that has been removed since, the count would be wrong.
        guard voters.count == all.count else { return nil }
        return ReplicaGroup.Election(reason: won.reason, voters: voters, timeout: Double(won.timeoutMillis) / 1_000)
    }

    private func lastLoss(on shard: ShardID) -> ReplicaGroup.Loss? {
        guard let rollback = self[shard].rollbacks.last, rollback.writes > 0 else { return nil }
        var loss = ReplicaGroup.Loss(
            member: memberName(rollback.host, in: self[shard].replicaSet), age: (now - rollback.at).inSeconds,
            writes: rollback.writes, acknowledged: rollback.acknowledged)
        loss.removed = self[shard].removedSpan(of: rollback)
        return loss
    }
}
