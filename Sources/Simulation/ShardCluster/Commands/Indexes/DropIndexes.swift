import BSON
import QueryLanguage
import ShardStorage

extension Cluster {
    /// dropIndexes: by name, by key, by several names, or "*" for all that can be dropped.
    mutating func dropIndexes(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["index"])
        let name = try request.namespace()
        let wanted = try arguments.require(arguments["index"], "index")
        try requireWritable(name)
        try requireNoMovePrimary(name)
        guard let stored = firstShare(of: name) else { throw .namespaceNotFound("ns not found \(name)") }
        let pattern = shardKey(of: name)
        var victims = try indexNames(wanted, in: stored)
        if let pattern, wanted == .string("*") {
            let kept = stored.indexes.filter(pattern.isSupported(by:))
            victims.removeAll { victim in kept.contains { $0.isNamed(victim) } }
        } else if let pattern, includesLastShardKeyIndex(victims, of: name) {
            guard wanted == .string("*") else {
                throw CommandError(
                    .cannotDropShardKeyIndex, "Cannot drop the only compatible index for this collection's shard key")
            }
            let kept = stored.keyIndex(for: pattern)
            victims.removeAll { $0 == kept }
        }
        for shard in storingShards where self[shard].collections.contains(name) {
            saveUndoCopy(of: name, on: shard)
            for victim in victims {
                _ = try shards[shard.slot].collections.update(name) { stored throws(CommandError) in
                    try stored.dropIndex(victim)
                }
                let entry: BSONDocument = ["dropIndexes": .string(name.collection), "index": .string(victim)]
                let specs = stored.indexes.filter { $0.isNamed(victim) }.map { BSONValue.document($0.document) }
                record(.command, in: name, entry, on: shard, as: .definition(.dropIndexes, ["indexes": .array(specs)]))
            }
        }
        var reply: BSONDocument = ["nIndexesWas": .integer(stored.indexes.count)]
        if wanted == .string("*") {
            reply.append(
                "msg",
                pattern == nil
                    ? "non-_id indexes dropped for collection"
                    : "non-_id indexes and non-shard key indexes dropped for collection")
        }
        return .reply(success(byShard(reply, of: name, request)), latency: CommandCosts.metadata)
    }

    /// The names of the indexes given by `index`.
    private func indexNames(_ index: BSONValue, in stored: StoredCollection) throws(CommandError) -> [String] {
        var names: [String] = []
        switch index {
        case .string("*"): return stored.indexes.map(\.name).filter { $0 != IndexSpec.id.name }
        case .string(let name): names = [name]
        case .array(let values):
            for (place, value) in values.enumerated() {
                guard let name = value.string else {
                    throw .typeMismatch(
                        "BSON field 'dropIndexes.index.\(place)' is the wrong type '\(value.typeName)', "
                            + "expected type 'string'")
                }
                names.append(name)
            }
        case .document(let key):
            let found = stored.indexes.filter { BSONValue.compare(.document($0.key), index) == 0 }
            guard let spec = found.first else {
                throw CommandError(.indexNotFound, "can't find index with key: \(key.serverText)")
            }
            guard found.count == 1 else {
                throw CommandError(
                    .ambiguousIndexKeyPattern,
                    "\(found.count) indexes found for key: \(key.serverText), identify by name instead. "
                        + "Conflicting indexes: \(found[0].serverText), \(found[1].serverText)")
            }
            names = [spec.name]
        default:
            throw .typeMismatch(
                "BSON field 'dropIndexes.index' is the wrong type '\(index.typeName)', expected types "
                    + "'[string, object']")
        }
        guard !names.contains(IndexSpec.id.name) else { throw .invalidOptions("cannot drop _id index") }
        for name in names {
            guard stored.indexes.contains(where: { $0.isNamed(name) }) else {
                throw CommandError(.indexNotFound, "index not found with name [\(name)]")
            }
        }
        return names
    }

    /// Whether dropping or hiding these indexes would leave a shard without a usable index on the shard key.
    func includesLastShardKeyIndex(_ indexes: [String], of name: Namespace) -> Bool {
        guard let pattern = shardKey(of: name) else { return false }
        return storingShards.compactMap { self[$0].collections[name] }.contains { stored in
            let compatible = stored.storedIndexes.filter { pattern.isSupported(by: $0.spec) }
            return compatible.contains { indexes.contains($0.spec.name) }
                && !compatible.contains { !indexes.contains($0.spec.name) && !$0.spec.hidden && !$0.isMultikey }
        }
    }
}
