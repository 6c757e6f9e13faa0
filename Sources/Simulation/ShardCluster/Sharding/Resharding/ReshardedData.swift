import BSON
import QueryLanguage
import ShardStorage

/// The documents that the donors of a resharding own.
struct ReshardedData {
    struct Donor {
        /// Without orphans, and with an index on the new key.
        let stored: StoredCollection
        let keyIndex: String
    }

    let donors: [Donor]
    let pattern: ShardKeyPattern

    var totals: DocumentTotals {
        donors.reduce(DocumentTotals()) {
            $0 + DocumentTotals(count: $1.stored.count, bytes: $1.stored.dataBytes)
        }
    }

    init(
        _ donors: [(shard: ShardID, stored: StoredCollection)], keyedBy pattern: ShardKeyPattern
    ) throws(CommandError) {
        self.pattern = pattern
        var prepared: [Donor] = []
        for (_, given) in donors {
            var stored = given
            if stored.keyIndex(for: pattern) == nil {
                do throws(CommandError) {
                    try stored.createIndex(
                        IndexSpec(key: pattern.document), materialiseLimit: CrudLimits.materialisedForIndex)
                } catch {
                    // An array in a hashed field, or parallel arrays.
                    throw error.code == 16766 || error.hasCode(.cannotIndexParallelArrays)
                        ? ShardKeyPattern.arrayInKey : error
                }
            }
            guard let index = stored.keyIndex(for: pattern) else {
                throw CommandError(.internalError, "\(given.namespace) has no index of its new shard key")
            }
            prepared.append(Donor(stored: stored, keyIndex: index))
        }
        self.donors = prepared
    }

    /// Whether a document has an array in a field of the new key.
    var hasArrayInKey: Bool {
        get throws(CommandError) {
            for donor in donors
            where donor.stored.storedIndexes.contains(where: { $0.spec.isNamed(donor.keyIndex) && $0.isMultikey }) {
                if try donor.stored.everything.documents.contains(where: { (try? pattern.key(of: $0)) == nil }) {
                    return true
                }
            }
            return false
        }
    }

    /// The fraction of the bytes that each of `chunks.shards` receives.
    func fractions(of chunks: ChunkMap) -> [Double] {
        let counters = donors.compactMap { $0.stored.rangeCounter(keyIndex: $0.keyIndex) }
        var bytes: [ShardID: Int64] = [:]
        for chunk in chunks.chunks {
            let range = pattern.keyRange(chunk.range)
            bytes[chunk.shard, default: 0] += counters.reduce(0) { $0 + $1.totals(in: range).bytes }
        }
        let all = totals.bytes
        return chunks.shards.map { all > 0 ? Double(bytes[$0] ?? 0) / Double(all) : 1 / Double(chunks.shards.count) }
    }

    /// The documents of each shard after the resharding.
    ///
    /// - Throws: DuplicateKey (11000) if documents with the same `_id` or unique key meet on one shard.
    func shares(of chunks: ChunkMap, uuid: BSONBinary) throws(CommandError) -> [(
        shard: ShardID, stored: StoredCollection
    )] {
        guard let model = donors.first?.stored else { return [] }
        var shares: [(shard: ShardID, stored: StoredCollection)] = []
        for shard in chunks.shards {
            shares.append(
                (
                    shard,
                    try StoredCollection(
                        namespace: model.namespace, uuid: uuid.bytes, indexes: model.indexes, options: model.options,
                        weight: model.weight, hash: HashedKey.hash)
                ))
        }
        for donor in donors where donor.stored.count > 0 {
            for chunk in chunks.chunks {
                let payload =
                    chunks.chunks.count == 1
                    ? try donor.stored.everything
                    : try donor.stored.payload(of: pattern.keyRange(chunk.range), keyIndex: donor.keyIndex)
                guard payload.totals.count > 0, let place = shares.firstIndex(where: { $0.shard == chunk.shard }) else {
                    continue
                }
                try shares[place].stored.absorb(payload)
            }
        }
        return shares
    }
}

extension StoredCollection {
    fileprivate var everything: RangePayload {
        get throws(CommandError) {
            var payload = try withoutBulk.payload(
                of: KeyRange(low: KeyString(.minKey), high: .highest), keyIndex: IndexSpec.id.name)
            payload.runs = bulk.runs(withKeys: .min..<(.max))
            return payload
        }
    }
}
