package import SimKernel

/// The past actions that `risks()` reports. They affect nothing else, and are not part of any hash.
package struct RiskHistory: Sendable {
    /// A reconfiguration that left a set with one voter that has the data.
    package struct Reduction: Sendable {
        package let shard: ShardID
        package let time: Micros
        package let formerVoters: Int
    }

    package struct KeyChange: Sendable {
        package let oldTable: RoutingTable
        /// The donors and the recipients.
        package let shards: [ShardID]
        package let start: Micros
        package fileprivate(set) var end: Micros?
    }

    /// The latest one of each set.
    package private(set) var reductions: [Reduction] = []
    package private(set) var keyChanges: [KeyChange] = []
    /// When each set was last reconfigured with `force` although it had a primary.
    package internal(set) var forcedReconfigurations: [ShardID: Micros] = [:]
    /// False in a legacy edition that keeps the narrower conditions of 0.12.0.
    package fileprivate(set) var isStrict: Bool = true
    /// The last write or commit that asked for too few acknowledgements.
    package private(set) var weakWrite: (command: String, concern: WriteConcern)?
    package private(set) var weakWriteCount: Int = 0
    /// The number of commands that inserted, updated or deleted documents.
    package private(set) var documentWrites: Int = 0
    /// When the last `IndexBuild` was due to end.
    package internal(set) var lastIndexBuild: Micros?
    /// The most voters with data that each reconfigured set has had.
    package private(set) var maxVoters: [ShardID: Int] = [:]

    private static let maxKeyChanges: Int = 16

    fileprivate mutating func note(_ request: borrowing CommandRequest, isWeak: Bool) {
        if request.traits.contains(.changesDocuments) { documentWrites += 1 }
        guard isWeak else { return }
        weakWrite = (request.name, request.writeConcern)
        weakWriteCount += 1
    }

    mutating func noteReconfiguration(of shard: ShardID, from before: Int, to after: Int, at now: Micros) {
        let voters = max(before, maxVoters[shard] ?? 0)
        maxVoters[shard] = voters
        guard voters >= 3, before > 1, after == 1 else { return }
        reductions.removeAll { $0.shard == shard }
        reductions.append(Reduction(shard: shard, time: now, formerVoters: voters))
    }

    mutating func noteStart(of resharding: Resharding, from table: RoutingTable?) {
        guard let table, resharding.provenance == .reshardCollection else { return }
        if keyChanges.count == Self.maxKeyChanges { keyChanges.removeFirst() }
        let shards = table.chunks.shards + resharding.chunks.shards
        keyChanges.append(KeyChange(oldTable: table, shards: shards, start: resharding.startedAt))
    }

    mutating func noteEndOfResharding(at now: Micros) {
        if let running = keyChanges.lastIndex(where: { $0.end == nil }) { keyChanges[running].end = now }
    }
}

extension Cluster {
    package mutating func useNarrowRisks() { riskHistory.isStrict = false }

    /// Call this before the default concerns are applied.
    mutating func noteRisks(of request: borrowing CommandRequest) {
        var isWeak = false
        if case .nodes(let count)? = request.writeConcern.acknowledgement, isWrite(request) {
            isWeak = count < minSafeAcknowledgements || count == 1 && !riskHistory.isStrict
        }
        riskHistory.note(request, isWeak: isWeak)
    }

    /// The lowest `w` that is no risk. Among sets of several sizes, it is the majority of the smallest.
    package var minSafeAcknowledgements: Int {
        guard riskHistory.isStrict else {
            return shards.contains { $0.isPresent && $0.replicaSet.members.count(where: \.isDataBearing) > 1 } ? 2 : 1
        }
        let majorities = shards.filter { $0.state != .removed }.map { shard in
            min(shard.replicaSet.majority, shard.replicaSet.members.count { $0.isDataBearing && $0.votes > 0 })
        }
        return majorities.filter { $0 > 1 }.min() ?? 1
    }
}

extension ReplicaSet {
    /// The number of data-bearing voters that are not in an initial sync.
    var syncedVoters: Int {
        members.count { member in
            if case .startingUp = member.role { false } else { member.isDataBearing && member.votes > 0 }
        }
    }
}
