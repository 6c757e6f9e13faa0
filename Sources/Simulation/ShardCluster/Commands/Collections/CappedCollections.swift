import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Deletes the oldest documents of a capped collection until it is within its limits.
    mutating func trim(_ name: Namespace, on shard: ShardID) throws(CommandError) {
        while let record = self[shard].collections.read(name, { $0.surplusDocument }).flatMap({ $0 }) {
            let old = try change(name, on: shard) { stored throws(CommandError) in stored.remove(record) }
            guard let old else { return }
            self.record(
                .delete, in: name, ["_id": old["_id"] ?? .null], on: shard, undo: .restore(old, at: record),
                as: .delete(old))
        }
    }

    /// convertToCapped: a collection on one shard becomes a capped one, which keeps its newest documents.
    mutating func convertToCapped(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["size"])
        let name = try request.namespace()
        let size = try arguments.integer("size") ?? 0
        guard size > 0 else { throw .invalidOptions("Capped collection size must be greater than zero") }
        guard !isSharded(name) else {
            throw CommandError(.namespaceCannotBeSharded, "Can't convert a sharded collection to a capped collection")
        }
        guard exists(name), let home = shards.first(where: { $0.isPresent && $0.collections.contains(name) }) else {
            throw .namespaceNotFound("source collection \(name) does not exist")
        }
        try requireWritable(name)
        try requireNoMovePrimary(name)
        saveUndoCopy(of: name, on: home.id)
        _ = try shards[home.id.slot].collections.update(name) { stored throws(CommandError) in
            try stored.materialiseAll(limit: CrudLimits.materialised)
            let old = stored.options
            stored.options = CollectionOptions(
                capped: .init(sizeBytes: size), validator: old?.validator, validationLevel: old?.validationLevel,
                validationAction: old?.validationAction, collation: old?.collation ?? .simple,
                recordsImages: old?.recordsImages ?? false)
        }
        record(.command, in: name, ["convertToCapped": .string(name.collection), "size": .int64(size)], on: home.id)
        try trim(name, on: home.id)
        return .reply(success(), latency: CommandCosts.metadata)
    }
}
