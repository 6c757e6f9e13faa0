import BSON
import QueryLanguage

extension Cluster {
    /// A server applies a direct command to that shard alone. Here, all shards share one catalog.
    ///
    /// - Throws: CommandNotSupported (115) if the command would also change another shard, or the routers' catalog.
    func requireConfined(_ request: CommandRequest) throws(CommandError) {
        guard topology.sharded, running.independentSet == nil,
            !request.traits.isDisjoint(with: [.changesCollection, .createsCollection])
        else { return }
        switch request.node {
        case .primary(let shard), .member(let shard, _): if try isConfined(request, to: shard) { return }
        default: return
        }
        throw .commandNotSupported(
            "The sandbox cannot run \(request.name) on this shard alone, as MongoDB would. Run it through a router.")
    }

    private func isConfined(_ request: CommandRequest, to shard: ShardID) throws(CommandError) -> Bool {
        let names: [Namespace]
        switch request.name {
        case "dropDatabase": names = namespaces(in: request.database)
        case "renameCollection":
            names = [request.target, request.document["to"]].compactMap { try? Namespace(parsing: $0?.string ?? "") }
        default: names = [try request.namespace()]
        }
        let removes = request.traits.contains(.removesCollection)
        if removes, names.contains(where: { catalog.collections.contains($0) }) { return false }
        let holders = activeShards.filter { other in names.contains { self[other].collections.contains($0) } }
        guard holders.isEmpty else { return holders == [shard] }
        // Views and new collections belong to the database's primary shard.
        let database = names.first?.database ?? request.database
        if ["admin", "config", "local"].contains(database) { return true }
        if let entry = catalog.database(database) { return entry.primary == shard }
        return !request.traits.contains(.createsCollection) || leastLoadedShard == shard
    }
}
