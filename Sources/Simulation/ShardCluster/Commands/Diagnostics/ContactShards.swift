import QueryLanguage

/// Lists and statistics read the shards' state directly, but need a member of each shard that a router would ask.
extension Cluster {
    /// Makes the running command wait, as a read does, until each shard has a suitable member.
    ///
    /// - Parameters:
    ///   - routed: The shards that a router asks. A connection to a replica set needs only that set.
    ///   - preference: Given if the command ignores the client's read preference.
    mutating func contact(_ routed: [ShardID], preferring preference: ReadPreference? = nil) {
        guard let node = running.context.node else { return }
        let asked: [ShardID] =
            switch node {
            case .router: routed
            case .primary(let shard): [shard]
            default: []
            }
        let preference = preference ?? running.context.preference
        for shard in asked {
            guard preference.suitableServers(serverDescriptions(on: shard, to: sender(of: node))).isEmpty else {
                continue
            }
            return running.context.block(on: .noMember(shard, preference))
        }
    }

    /// The shards that own chunks of a collection, or else its database's primary shard.
    func owners(of name: Namespace) -> [ShardID] {
        catalog.collections[name]?.chunks.shards ?? primaryShard(of: name.database)
    }

    /// Empty if the database does not exist.
    func primaryShard(of database: String) -> [ShardID] { catalog.database(database).map { [$0.primary] } ?? [] }
}
