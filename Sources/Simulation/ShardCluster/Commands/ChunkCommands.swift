import QueryLanguage

/// The commands that move, split and merge chunks.
extension CommandTable {
    static let chunkCommands: [CommandDefinition] = [
        CommandDefinition(
            "moveRange", scope: .adminOnRouter, requires: .onNamespace(["moveChunk"]),
            traits: [.changesCatalog, .waitsForFsyncUnlock], help: "move a range to another shard"
        ) {
            (cluster, request) throws(CommandError) in try cluster.moveRange(request)
        },
        CommandDefinition(
            "moveChunk", aliases: ["movechunk"], scope: .adminOnRouter, requires: .onNamespace(["moveChunk"]),
            traits: [.changesCatalog, .waitsForFsyncUnlock], help: "move a chunk to another shard"
        ) {
            (cluster, request) throws(CommandError) in try cluster.moveChunk(request)
        },
        CommandDefinition(
            "split", scope: .adminOnRouter, requires: .onNamespace(["splitChunk"]),
            traits: [.changesCatalog, .waitsForFsyncUnlock], help: "split a chunk in two"
        ) {
            (cluster, request) throws(CommandError) in try cluster.splitChunk(request)
        },
        CommandDefinition(
            "mergeChunks", scope: .adminOnRouter, requires: .onNamespace(["splitChunk"]),
            traits: [.changesCatalog, .waitsForFsyncUnlock], help: "merge neighbouring chunks of a shard"
        ) {
            (cluster, request) throws(CommandError) in try cluster.mergeChunks(request)
        },
        CommandDefinition(
            "mergeAllChunksOnShard", scope: .adminOnRouter, requires: .onNamespace(["splitChunk"]),
            traits: .changesCatalog, help: "merge all mergeable chunks on a shard"
        ) {
            (cluster, request) throws(CommandError) in try cluster.mergeAllChunksOnShard(request)
        },
        CommandDefinition(
            "clearJumboFlag", scope: .adminOnRouter, requires: .onNamespace(["clearJumboFlag"]),
            traits: .changesCatalog,
            help: "clear a chunk's jumbo flag"
        ) {
            (cluster, request) throws(CommandError) in try cluster.clearJumboFlag(request)
        },
        CommandDefinition(
            "cleanupOrphaned", scope: .adminOnMember, requires: .onCluster(["cleanupOrphaned"]),
            traits: .waitsForFsyncUnlock, help: "wait until orphans are deleted"
        ) {
            (cluster, request) throws(CommandError) in try cluster.cleanupOrphaned(request)
        },
    ]
}
