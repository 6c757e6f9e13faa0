import PlatformCore
import ShardCluster
import Signatures
import Wording

/// The risks of replica sets and write concerns.
extension Cluster {
    var replicationRiskCauses: [RiskCause] {
        // These include the sets that a learner has initiated, but not added to a cluster.
        let sets = shards.filter { $0.state != .removed && replacement(of: $0.id) == nil }
        var named: [(set: SetRef, name: String)] = sets.map { (.shard($0.id), $0.name) }
        if servers.isInUse { named.append((.config, configServers.name)) }
        let failovers = named.compactMap(missingFailover) + named.flatMap(membersLeftDown)
        return reducedSets + weakDefault + weakWrite + sets.compactMap(forcedReconfiguration) + failovers
    }

    /// The `w` of a concern that waits for too few members; nil for others.
    func weakAcknowledgement(of concern: WriteConcern?) -> Int? {
        guard case .nodes(let count)? = concern?.acknowledgement, count < minSafeAcknowledgements else { return nil }
        return count
    }

    private var reducedSets: [RiskCause] {
        riskHistory.reductions.map { reduction in
            let name = self[reduction.shard].name
            let text = "\(name) went from \(reduction.formerVoters) voting copies of its data down to one."
            return RiskCause(.singleCopy, key: "\(reduction.time)") { [(name, text)] }
        }
    }

    private var weakDefault: [RiskCause] {
        guard let count = weakAcknowledgement(of: writeConcern(ofClient: nil)) else { return [] }
        return [RiskCause(.weakWriteConcern, subject: "default", "The default write concern is w: \(count).")]
    }

    private var weakWrite: [RiskCause] {
        guard let write = riskHistory.weakWrite, let count = weakAcknowledgement(of: write.concern) else { return [] }
        // The key has no time, because a script of the lab may keep writing.
        let cause = RiskCause(.weakWriteConcern, key: write.command) {
            [(write.command, "The command \(write.command) ran with w: \(count).")]
        }
        return [cause]
    }

    private func forcedReconfiguration(of shard: Shard) -> RiskCause? {
        riskHistory.forcedReconfigurations[shard.id].map { time in
            RiskCause(.forcedReconfig, key: "\(time)") {
                [(shard.name, "\(shard.name) was reconfigured with force while it had a primary.")]
            }
        }
    }

    private func missingFailover(of reference: SetRef, named name: String) -> RiskCause? {
        let set = self[reference]
        let members = set.members.filter(\.isConfigured)
        var size = members.count
        if riskHistory.isStrict, case .shard(let shard) = reference {
            size = max(size, riskHistory.maxVoters[shard] ?? 0)
        }
        guard size >= 3 else { return nil }
        if let host = set.essentialHost(among: members) {
            return RiskCause(.noFailover, key: name, host: String(host)) {
                [(name, "If \(host) failed, \(name) could not acknowledge majority writes.")]
            }
        }
        guard !riskHistory.isStrict else { return nil }
        let down = set.members.indices.filter { isLeftDown($0, of: reference) }.map { set.members[$0].host }
        guard !down.isEmpty, set.essentialHost(among: members.filter { !down.contains($0.host) }) != nil else {
            return nil
        }
        return RiskCause(.noFailover, key: "\(name) down", severity: Double(down.count)) {
            [(name, "With \(listed(down)) still down, \(name) cannot survive another failure.")]
        }
    }

    private func membersLeftDown(of reference: SetRef, named name: String) -> [RiskCause] {
        let members = self[reference].members
        guard riskHistory.isStrict, members.count(where: \.isConfigured) > 1 else { return [] }
        return members.indices.filter { isLeftDown($0, of: reference) }.map {
            RiskCause(.memberDown, subject: members[$0].host, "\(members[$0].host) of \(name) is still down.")
        }
    }

    /// A member comes back by itself from a rolling update, and from a kill or pause with a duration.
    private func isLeftDown(_ index: Int, of set: SetRef) -> Bool {
        let member = self[set].members[index]
        guard member.isConfigured, !member.isResponsive, tierUpdate?.isInProgress != true else { return false }
        return !network.faults.contains { fault in
            switch fault.kind {
            case .killed, .paused: fault.until != nil && fault.kind.nodes.contains(.member(set, index))
            default: false
            }
        }
    }
}

extension ReplicaSet {
    /// A host without which these members could not elect a primary, or not acknowledge majority writes.
    fileprivate func essentialHost(among running: [Member]) -> Substring? {
        let majority = configuration.majority
        let copies = min(majority, members.count { $0.votes > 0 && $0.isDataBearing })
        let hosts = running.map(\.hostName)
        return hosts.first { host in
            let voters = running.indices.filter { running[$0].votes > 0 && !hosts[$0].utf8.elementsEqual(host.utf8) }
            return voters.count < majority || voters.count { running[$0].isDataBearing } < copies
                || !voters.contains { running[$0].isDataBearing && running[$0].priority > 0 }
        }
    }
}

extension Member {
    fileprivate var hostName: Substring { Substring(host.utf8.prefix { $0 != UInt8(ascii: ":") }) }
}
