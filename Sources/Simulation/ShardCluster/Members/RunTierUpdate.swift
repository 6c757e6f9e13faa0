import BSON
package import QueryLanguage
import SimKernel

extension Cluster {
    /// Begins a rolling update of every shard to another instance size: in each replica set one secondary after the other,
    /// then the primary after it has stepped down. Shards that are added later have the new size too.
    ///
    /// - Throws: ConflictingOperationInProgress (117) while another change is under way.
    package mutating func beginTierUpdate(to tier: String) throws(CommandError) {
        if let present = tierUpdate, present.isInProgress {
            throw .conflictingOperationInProgress("The cluster is being updated to \(present.tier).")
        }
        tierUpdate = TierUpdate(tier: tier, began: now)
        events.schedule(.tierUpdate, at: now)
        trace.combine(bytes: tier.utf8)
    }

    mutating func runTierUpdate() {
        guard let update = tierUpdate, update.isInProgress else { return }
        switch update.phase {
        case .choosing: chooseMember(update)
        case .replacing(let shard, let member): startOnNewTier(member, on: shard, tier: update.tier)
        case .returning(let shard, let member, let since): awaitReturn(of: member, on: shard, since: since)
        case .waitingForSuccessor(let shard, let member): stepDownForUpdate(member, on: shard)
        case .handingOver(let shard, let member):
            handOff(from: member, in: .shard(shard))
            advanceTierUpdate(to: .electing(shard, member), after: TierUpdateTimes.fastPollInterval)
        case .electing(let shard, let member):
            guard let primary = self[shard].replicaSet.primary, primary != member else {
                return advanceTierUpdate(to: .electing(shard, member), after: TierUpdateTimes.fastPollInterval)
            }
            stop(member, on: shard)
        }
    }

    private mutating func advanceTierUpdate(to phase: TierUpdate.Phase, after span: Micros) {
        tierUpdate?.phase = phase
        events.schedule(.tierUpdate, at: now + span)
    }

    private mutating func wait(for obstacle: String) {
        tierUpdate?.obstacle = obstacle
        events.schedule(.tierUpdate, at: now + TierUpdateTimes.pollInterval)
    }

    /// Picks the next member to update: shard by shard, secondaries before the primary.
    private mutating func chooseMember(_ update: TierUpdate) {
        guard let shard = activeShards.first(where: { self[$0].replicaSet.tier != update.tier }) else {
            topology.tier = update.tier
            tierUpdate?.ended = now
            tierUpdate?.obstacle = nil
            return
        }
        let set = self[shard].replicaSet
        let old = set.members.indices.filter {
            set.members[$0].isConfigured && set.tier(of: $0) != update.tier
        }
        guard !old.isEmpty else {
            shards[shard.slot].replicaSet.finishUpdate(to: update.tier)
            return advanceTierUpdate(to: .choosing, after: 0)
        }
        if let unavailable = set.members.first(where: { $0.isConfigured && !$0.isServing }) {
            return wait(for: "\(unavailable.host) is \(unavailable.role.state.name): no other member may be stopped.")
        }
        guard let primary = set.primary else { return wait(for: "\(set.name) has no primary.") }
        tierUpdate?.obstacle = nil
        if let secondary = old.first(where: { $0 != primary }) { return stop(secondary, on: shard) }
        let others = set.members.indices.contains { set.members[$0].priority > 0 && $0 != primary }
        if others { stepDownForUpdate(primary, on: shard) } else { stop(primary, on: shard) }
    }

    private mutating func stop(_ member: Int, on shard: ShardID) {
        let host = self[shard, member].host
        if tierUpdate?.steps.last.map({ $0.host == host && $0.stopped == nil }) != true {
            tierUpdate?.steps.append(TierUpdate.Step(shard: shard, host: host))
        }
        note(\.stopped)
        kill(member, in: .shard(shard))
        let span = generator.int(in: TierUpdateTimes.machineSeconds)
        advanceTierUpdate(to: .replacing(shard, member), after: .seconds(span))
    }

    private mutating func startOnNewTier(_ member: Int, on shard: ShardID, tier: String) {
        shards[shard.slot].replicaSet.changeTier(of: member, to: tier)
        restart(member, in: .shard(shard))
        advanceTierUpdate(to: .returning(shard, member, since: now), after: TierUpdateTimes.pollInterval)
    }

    private mutating func awaitReturn(of member: Int, on shard: ShardID, since: Micros) {
        guard hasReturned(member, on: shard) || ignoresLag(since: since) && self[shard, member].isServing else {
            if now - since >= TierUpdateTimes.returnTimeout {
                let host = self[shard, member].host
                tierUpdate?.obstacle = "\(host) has not restarted."
            }
            events.schedule(.tierUpdate, at: now + TierUpdateTimes.pollInterval)
            return
        }
        note(\.returned)
        tierUpdate?.obstacle = nil
        advanceTierUpdate(to: .choosing, after: TierUpdateTimes.settling)
    }

    /// A member that is delayed, or whose disk is slow or full, may never catch up.
    private func ignoresLag(since: Micros) -> Bool {
        now - since >= TierUpdateTimes.returnTimeout
    }

    /// Whether a member is up and at most a second behind the primary.
    private func hasReturned(_ member: Int, on shard: ShardID) -> Bool {
        let set = self[shard].replicaSet
        guard set.members[member].isServing, let primary = set.primary else { return false }
        let newest = set.members[primary].applied.timestamp.seconds
        return set.members[member].isArbiter || set.members[member].applied.timestamp.seconds &+ 1 >= newest
    }

    private mutating func stepDownForUpdate(_ member: Int, on shard: ShardID) {
        let set = SetRef.shard(shard)
        guard self[set, member].isPrimary else {
            return advanceTierUpdate(to: .choosing, after: TierUpdateTimes.pollInterval)
        }
        disturb(set)
        // A real primary holds back writes until a secondary has caught up.
        if ignoresLag(since: tierUpdate?.steps.last?.returned ?? now) { replicateNow(on: shard) }
        let own = self[set, member].applied
        let hasSuccessor = self[set].members.indices.contains { other in
            other != member && self[set, other].priority > 0 && isSecondary(other, in: set)
                && self[set, other].applied >= own
        }
        let isLate = now - (tierUpdate?.steps.last?.returned ?? 0) >= TierUpdateTimes.successorTimeout
        let obstacle = "No electable secondary of \(self[set].name) has caught up with the primary."
        tierUpdate?.obstacle = !hasSuccessor && isLate ? obstacle : nil
        guard hasSuccessor else {
            return advanceTierUpdate(to: .waitingForSuccessor(shard, member), after: TierUpdateTimes.fastPollInterval)
        }
        let host = self[set, member].host
        tierUpdate?.steps.append(TierUpdate.Step(shard: shard, host: host))
        note(\.steppedDown)
        self[set].freeze(member, until: now + TierUpdateTimes.stepDown)
        stepDown(member, in: set, because: "replSetStepDown")
        let span = generator.int(in: TierUpdateTimes.handOverMs)
        advanceTierUpdate(to: .handingOver(shard, member), after: .milliseconds(span))
    }

    private mutating func note(_ moment: WritableKeyPath<TierUpdate.Step, Micros?>) {
        guard let last = tierUpdate?.steps.indices.last else { return }
        let time = now
        tierUpdate?.steps[last][keyPath: moment] = time
    }
}

extension Member {
    fileprivate var isServing: Bool {
        guard isResponsive else { return false }
        switch role {
        case .primary, .secondary, .arbiter: return true
        case .startingUp, .recovering, .rollback, .down, .removed: return false
        }
    }
}
