import Assertions
import BSON
package import QueryLanguage
package import ShardStorage

extension Cluster {
    /// Number and size of a shard's documents in a range; O(log n).
    func share(of range: ShardKeyRange, in entry: CollectionEntry, on shard: ShardID) -> DocumentTotals {
        if entry.unsplittable {
            let totals = shards[shard.slot].collections.read(entry.namespace) {
                DocumentTotals(count: $0.count, bytes: $0.dataBytes)
            }
            return totals ?? DocumentTotals()
        }
        return rangeCounter(of: entry, on: shard)?.totals(in: entry.pattern.keyRange(range)) ?? DocumentTotals()
    }

    /// Counts a shard's documents by shard key; nil if the shard lacks the collection or an index for the key.
    func rangeCounter(of entry: CollectionEntry, on shard: ShardID) -> RangeCounter? {
        shards[shard.slot].collections.read(entry.namespace) { stored -> RangeCounter? in
            guard let index = stored.keyIndex(for: entry.pattern) else { return nil }
            return stored.rangeCounter(keyIndex: index)
        } ?? nil
    }

    /// The number of a shard's documents, without orphans.
    package func ownedDocuments(of name: Namespace, on shard: ShardID) -> Int {
        let stored = shards[shard.slot].collections.read(name) { $0.count } ?? 0
        return shards[shard.slot].orphans.reduce(stored) { $0 - ($1.namespace == name ? $1.documents : 0) }
    }

    /// The weighted size of a shard's documents, without orphans.
    package func ownedBytes(of name: Namespace, on shard: ShardID) -> Int64 {
        guard let (stored, weight) = shards[shard.slot].collections.read(name, { ($0.dataBytes, $0.weight) }) else {
            return 0
        }
        return weight.scaled(shards[shard.slot].orphans.reduce(stored) { $0 - ($1.namespace == name ? $1.bytes : 0) })
    }

    /// The orphaned ranges that reads on a shard must skip; nil if there are none.
    package func hiddenRanges(of name: Namespace, on shard: ShardID) -> [ShardKeyRange]? {
        var ranges: [ShardKeyRange] = []
        for orphan in shards[shard.slot].orphans where orphan.documents > 0 && orphan.namespace == name {
            ranges.append(orphan.range)
        }
        return ranges.isEmpty ? nil : ranges
    }

    /// The first part of a chunk that fills one range size, or the whole chunk if it isn't larger.
    func rangeToMove(from chunk: Chunk, of entry: CollectionEntry) -> ShardKeyRange {
        ShardKeyRange(min: chunk.min, max: upperEnd(from: chunk.min, in: chunk, of: entry))
    }

    /// The end of a range that begins at `min` and fills one range size; at most the chunk's end.
    func upperEnd(from min: KeyBound, in chunk: Chunk, of entry: CollectionEntry) -> KeyBound {
        let rest = ShardKeyRange(min: min, max: chunk.max)
        return splits(of: rest, in: entry, on: chunk.shard)?.point(filling: .lower, with: rangeSizeBytes(of: entry))
            ?? chunk.max
    }

    /// The start of a range that ends at `max` and fills one range size; at least the chunk's start.
    func lowerEnd(to max: KeyBound, in chunk: Chunk, of entry: CollectionEntry) -> KeyBound {
        let rest = ShardKeyRange(min: chunk.min, max: max)
        return splits(of: rest, in: entry, on: chunk.shard)?.point(filling: .upper, with: rangeSizeBytes(of: entry))
            ?? chunk.min
    }

    /// Nil if the shard does not store the collection.
    func splits(of range: ShardKeyRange, in entry: CollectionEntry, on shard: ShardID) -> SplitSearch? {
        self[shard].collections[entry.namespace].flatMap { SplitSearch($0, keyedBy: entry.pattern, in: range) }
    }

    /// The first shard key with this many bytes of a range before it, if it is inside the range.
    func splitPoint(
        of range: ShardKeyRange, in entry: CollectionEntry, on shard: ShardID, afterBytes bytes: Int64
    ) -> KeyBound? {
        guard let stored = self[shard].collections[entry.namespace], let index = stored.keyIndex(for: entry.pattern),
            let key = stored.splitPoint(
                keyIndex: index, range: entry.pattern.keyRange(range), afterBytes: bytes),
            let bound = try? entry.pattern.bound(entry.pattern.restricting(key)), range.min < bound, bound < range.max
        else { return nil }
        return bound
    }

    /// Copies a range from one shard to another; the donor's copy remains for the range deleter.
    ///
    /// - Throws: DuplicateKey (11000) and other errors of the recipient's inserts; then nothing has changed.
    mutating func copy(
        _ range: ShardKeyRange, of entry: CollectionEntry, from: ShardID, to: ShardID
    ) throws(CommandError) -> DocumentTotals {
        guard let donor = self[from].collections[entry.namespace], let index = donor.keyIndex(for: entry.pattern) else {
            return DocumentTotals()
        }
        let payload = try donor.payload(of: entry.pattern.keyRange(range), keyIndex: index)
        saveUndoCopy(of: entry.namespace, on: to)
        if self[to].collections[entry.namespace] == nil {
            shards[to.slot].collections[entry.namespace] = try emptyCopy(of: donor)
        }
        _ = try shards[to.slot].collections.update(entry.namespace) { stored throws(CommandError) in
            try stored.absorb(payload)
        }
        return payload.totals
    }

    /// Deletes an orphaned range.
    mutating func discard(_ range: ShardKeyRange, of entry: CollectionEntry, on shard: ShardID) {
        saveUndoCopy(of: entry.namespace, on: shard)
        _ = shards[shard.slot].collections.update(entry.namespace) { $0.remove(range, of: entry.pattern) }
        recordCollectionChange(of: entry.namespace, "range deletion", on: shard)
    }

    /// An empty collection with the same UUID, indexes, options and weight.
    func emptyCopy(of stored: StoredCollection) throws(CommandError) -> StoredCollection {
        try StoredCollection(
            namespace: stored.namespace, uuid: stored.uuid, indexes: stored.indexes, options: stored.options,
            weight: stored.weight, hash: HashedKey.hash)
    }
}

extension ShardKeyPattern {
    /// A range of shard keys as a range of index keys; the last chunk also contains MaxKey itself.
    package func keyRange(_ range: ShardKeyRange) -> KeyRange {
        KeyRange(low: range.min.key, high: range.max == globalMax ? .highest : range.max.key)
    }

    /// Only the shard key's fields of a longer index key.
    func restricting(_ key: BSONDocument) -> BSONDocument {
        BSONDocument(fields.map { ($0.name, key[$0.name] ?? .null) })
    }

    /// Whether an index begins with the shard key's fields, as the server requires for sharding.
    package func isSupported(by index: IndexSpec) -> Bool {
        guard !index.sparse, index.partialFilter == nil, index.special == nil, index.collation.isSimple else {
            return false
        }
        var indexed = index.key.makeIterator()
        for field in fields {
            guard let (name, kind) = indexed.next(), name.hasSameBytes(as: field.name) else { return false }
            guard field.hashed ? kind.string == "hashed" : kind.double == 1 else { return false }
        }
        return true
    }
}

extension StoredCollection {
    /// Deletes the documents of an orphaned range.
    mutating func remove(_ range: ShardKeyRange, of pattern: ShardKeyPattern) {
        guard let index = keyIndex(for: pattern) else { return }
        do throws(CommandError) {
            try remove(range: pattern.keyRange(range), keyIndex: index)
        } catch {
            Assert.fail("\(namespace): orphans cannot be deleted: \(error.message)")
        }
    }

    /// The first index that has the shard key as its prefix. Prefers one that is not multikey, because it has one entry
    /// per document.
    package func keyIndex(for pattern: ShardKeyPattern) -> String? {
        var multikey: String?
        for place in storedIndexes.indices {
            let definition = storedIndexes[place].definition
            // The key `{_id: 1}` with a collated index belongs to an unsharded collection, whose one chunk has all keys.
            guard definition.fields.collation.isSimple || place == 0 else { continue }
            guard definition.holdsAll, pattern.shape.isPrefix(of: definition.shape) else { continue }
            if !storedIndexes[place].isMultikey { return definition.spec.name }
            if multikey == nil { multikey = definition.spec.name }
        }
        return multikey
    }
}
