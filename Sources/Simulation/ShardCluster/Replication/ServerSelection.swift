package import BSON
import QueryLanguage
import SimKernel

/// Server selection: the member of a set on which a command runs.
extension Cluster {
    /// The process from which a command's requests to shards come.
    func sender(of node: NodeAddress) -> NodeID {
        if case .router(let router) = node { .router(router) } else { .client }
    }

    /// The writable primary that a command's node finds.
    func writablePrimary(of shard: ShardID, for node: NodeAddress) -> Int? {
        let found: Int?
        if case .member(shard, let member) = node {
            found = self[shard, member].isPrimary ? member : nil
        } else {
            found = primary(of: .shard(shard), seenBy: sender(of: node))
        }
        guard let found, takesWrites(found, on: shard) else { return nil }
        return found
    }

    func takesWrites(_ member: Int, on shard: ShardID) -> Bool {
        let me = self[shard, member]
        return me.isWritablePrimary && me.isResponsive
    }

    /// The member on which a read runs, random among the suitable ones; nil if there is none.
    mutating func select(_ preference: ReadPreference, on shard: ShardID, for node: NodeAddress) -> Int? {
        if preference.mode == .primary { return readablePrimary(of: shard, for: node) }
        let eligible = preference.suitableServers(serverDescriptions(on: shard, to: sender(of: node)))
        guard eligible.count > 1 else { return eligible.first?.member }
        return eligible[Int(generator.below(UInt64(eligible.count)))].member
    }

    /// The member that a read would use if its database were on the first shard; nil if the database exists.
    package mutating func substituteReader(
        for command: BSONDocument, inMissing database: String, on node: NodeAddress
    ) -> NodeID? {
        guard catalog.database(database) == nil, let shard = activeShards.first else { return nil }
        var request = CommandRequest(
            calledAs: command.firstKey ?? "", document: command, database: database, node: node)
        try? request.readConcerns()
        return select(request.readPreference ?? .primary, on: shard, for: node).map { .member(.shard(shard), $0) }
    }

    /// A shortcut for mode primary, with the same result as `serverDescriptions`.
    private func readablePrimary(of shard: ShardID, for node: NodeAddress) -> Int? {
        guard let primary = primary(of: .shard(shard), seenBy: sender(of: node)) else { return nil }
        let members = shards[shard.slot].replicaSet.members
        return members[primary].isReadable && !members[primary].settings.hidden ? primary : nil
    }

    func serverDescriptions(on shard: ShardID, to node: NodeID) -> [ServerDescription] {
        let set = SetRef.shard(shard)
        let primary = primary(of: set, seenBy: node)
        let members = read(set) { $0.members }
        var servers: [ServerDescription] = []
        for index in members.indices
        where members[index].isReadable && members[index].settings.isDiscoverable
            && reaches(node, .member(set, index)) && (!members[index].isPrimary || index == primary)
        {
            servers.append(
                ServerDescription(
                    member: index, isPrimary: index == primary, tags: members[index].settings.tags,
                    lastWrite: Int64(members[index].applied.timestamp.seconds),
                    roundTrip: 2 * pathDelay(from: node, to: .member(set, index))))
        }
        return servers
    }

    static func noMember(_ preference: ReadPreference, in set: String) -> CommandError {
        CommandError(
            .failedToSatisfyReadPreference,
            "Could not find host matching read preference \(preference.serverText) for set \(set)")
    }
}
