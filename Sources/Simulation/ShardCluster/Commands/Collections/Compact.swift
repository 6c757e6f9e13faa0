import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// compact: returns the free space in one member's file to its disk. It is not replicated.
    mutating func compact(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        guard !request.isOnRouter else { throw .commandNotSupported("compact not allowed through mongos") }
        let arguments = try CommandArguments(request, fields: ["force", "dryRun", "freeSpaceTargetMB"])
        let name = try request.namespace()
        let targetMB = try arguments.integer("freeSpaceTargetMB") ?? 20
        guard targetMB >= 1 else {
            throw .badValue("BSON field 'freeSpaceTargetMB' value must be >= 1, actual value '\(targetMB)'")
        }
        guard case (.shard(let shard), let member) = try processAddressed(request) else {
            throw .unavailable("compact on a config server")
        }
        if try arguments.strictBool("force") != true, self[shard, member].isPrimary {
            throw .illegalOperation(
                "will not run compact on an active replica set primary as this will slow down other running "
                    + "operations. use force:true to force")
        }
        if catalog.views.contains(name) { throw CommandError(.commandNotSupportedOnView, "can't compact a view") }
        let stored = self[shard].collections[name]
        guard stored != nil || name == .oplog else { throw .namespaceNotFound("collection does not exist") }
        let free = stored.map { $0.freeBytes(on: member) } ?? 0
        let freed = free >> 20 >= targetMB ? free : 0
        if try arguments.strictBool("dryRun") == true {
            return .reply(success(["estimatedBytesFreed": .integer(freed)]), latency: CommandCosts.local)
        }
        if freed > 0 { shards[shard.slot].collections[name]?.files.rewrite(on: member) }
        // Data from the end of the file moves into the gaps.
        let seconds = min(freed, stored?.weightedBytes ?? 0) / ReplicationTimes.copyBytesPerSecond
        return .reply(success(["bytesFreed": .integer(freed)]), latency: CommandCosts.local + .seconds(seconds))
    }
}
