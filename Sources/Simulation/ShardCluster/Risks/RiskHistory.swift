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
    /// The last write or commit that asked for `w: 0` or `w: 1`.
    package private(set) var weakWrite: (command: String, concern: WriteConcern)?
    /// The number of commands that inserted, updated or deleted documents.
    package private(set) var documentWrites: Int = 0
    /// When the last `IndexBuild` was due to end.
    package internal(set) var lastIndexBuild: Micros?
    private var maxVoters: [ShardID: Int] = [:]

    private static let maxKeyChanges: Int = 16

    /// Call this before the default concerns are applied.
    mutating func note(_ request: borrowing CommandRequest) {
        let changesDocuments = request.traits.contains(.changesDocuments)
        if changesDocuments { documentWrites += 1 }
        guard case .nodes(...1)? = request.writeConcern.acknowledgement,
            changesDocuments || request.name == "commitTransaction"
        else { return }
        weakWrite = (request.name, request.writeConcern)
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

extension ReplicaSet {
    /// The number of data-bearing voters that are not in an initial sync.
    var syncedVoters: Int {
        members.count { member in
            if case .startingUp = member.role { false } else { member.isDataBearing && member.votes > 0 }
        }
    }
}
