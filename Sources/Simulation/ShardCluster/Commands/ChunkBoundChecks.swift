import BSON
import QueryLanguage

extension KeyBound {
    /// A shard key never contains an array.
    var hasArray: Bool { document.contains { $0.value.array != nil } }

    /// - Throws: BadValue (2) for a value that the catalog does not store as a bound.
    fileprivate func requireStorable() throws(CommandError) {
        for (name, value) in document {
            switch value {
            case .array, .regex: break
            case .document(let inner) where inner.firstKey?.hasPrefix("$") == true && inner["$ref"] == nil: break
            default: continue
            }
            throw .badValue("Shard key element \(name): \(value.serverText) is not valid for storage")
        }
    }
}

extension BSONValue {
    /// Whether it can bound a hashed field, whose hashes are longs.
    var isHashBound: Bool {
        switch self {
        case .int64, .minKey, .maxKey: true
        default: false
        }
    }
}

extension Cluster {
    /// - Throws: CannotSplit (87), BadValue (2).
    func requireSplitPoint(_ point: KeyBound, in chunk: Chunk, of pattern: ShardKeyPattern) throws(CommandError) {
        for (field, (name, value)) in zip(pattern.fields, point.document) where field.hashed && !value.isHashBound {
            throw CommandError(
                .cannotSplit,
                "splitChunk cannot split chunk \(text(chunk.range)), split point \(name): \(value.serverText)"
                    + "Value of type '\(value.typeName)' is not allowed for hashed fields"
            ).inside("split failed")
        }
        do throws(CommandError) { try point.requireStorable() } catch {
            throw error.inside("Command error committing internal transaction").inside("split failed")
        }
    }

    /// - Throws: StaleConfig (13388), with which the donor refuses a range that has an array as a bound.
    func requireMovable(_ range: ShardKeyRange, of entry: CollectionEntry, on donor: ShardID) throws(CommandError) {
        guard range.min.hasArray || range.max.hasArray else { return }
        throw staleConfig(
            "The range \(text(range)) is not valid for collection \(entry.namespace) with key pattern "
                + entry.pattern.document.serverText, of: entry, on: donor
        ).inside("Command request failed on source shard.")
    }

    /// - Throws: BadValue (2).
    func requireZoneBounds(_ range: ShardKeyRange) throws(CommandError) {
        try range.min.requireStorable()
        try range.max.requireStorable()
    }
}
