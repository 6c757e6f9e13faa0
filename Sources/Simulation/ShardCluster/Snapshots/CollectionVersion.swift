package import BSON
import QueryLanguage
import ShardStorage

/// A collection of the cluster, or of a replica set or standalone outside it.
package struct CollectionPlace: Sendable, Hashable {
    /// Nil for the cluster.
    package let set: ShardID?
    package let namespace: Namespace
}

/// The documents of a collection at one time, without orphans. It shares the shards' storage, so it is cheap to take,
/// and does not depend on which servers are running.
package struct CollectionVersion: Sendable {
    fileprivate struct Part: Sendable {
        let shard: ShardID
        let stored: StoredCollection
        let orphans: [ShardKeyRange]
    }

    fileprivate let parts: [Part]
    fileprivate let pattern: ShardKeyPattern?

    package static let empty: CollectionVersion = CollectionVersion(parts: [], pattern: nil)

    /// Whether the server itself may delete a document, because of a cap or a TTL index.
    package func mayExpire(_ document: BSONDocument) -> Bool {
        guard let stored = parts.first?.stored else { return false }
        if stored.options?.capped != nil { return true }
        return stored.indexes.contains { index in
            guard index.expireAfterSeconds != nil, let path = index.key.firstKey else { return false }
            let value = document[String(path.prefix { $0 != "." })]
            return value?.date != nil || value?.array != nil || value?.document != nil
        }
    }

    /// Whether nothing was written or moved in between. It reads no document.
    package func isSame(as other: CollectionVersion) -> Bool {
        parts.elementsEqual(other.parts) { own, theirs in
            own.shard == theirs.shard && own.orphans == theirs.orphans
                && own.stored.sharesDocuments(with: theirs.stored)
        }
    }

    /// An `_id` is unique only within its shard.
    package func documents(withID id: BSONValue) -> [BSONDocument] {
        parts.compactMap { part in
            guard let document = part.stored.anyDocument(withID: id), !isOrphan(document, in: part) else { return nil }
            return document
        }
    }

    /// The ids of the stored documents that another version may lack. Each appears once.
    package func storedIDs(mayBeMissingFrom other: CollectionVersion?) -> [BSONValue] {
        var ids: [BSONValue] = []
        var seen: Set<KeyString> = []
        for part in parts {
            // A document can become an orphan without being written.
            let counterpart = other?.parts.first { $0.shard == part.shard && $0.orphans == part.orphans }
            part.stored.records.forEachDocument(notIn: counterpart?.stored.records) { document in
                if let id = document["_id"], seen.insert(KeyString(id)).inserted { ids.append(id) }
            }
        }
        return ids
    }

    /// One more than the highest number of a generated document.
    package var generatedEnd: Int64 { parts.map(\.stored.generatedEnd).max() ?? 0 }

    /// Counts the generated documents whose number is below `end`, except those that have become stored ones.
    package func generatedCount(before end: Int64) -> Int {
        var count = 0
        for part in parts {
            count += part.stored.generatedCount(before: end)
            guard !part.orphans.isEmpty, let pattern, let index = part.stored.keyIndex(for: pattern) else { continue }
            for range in part.orphans.map(pattern.keyRange) {
                count -= (try? part.stored.generatedCount(before: end, in: range, keyIndex: index)) ?? 0
            }
        }
        return count
    }

    /// Whether a document with this `_id` exists only in generated form.
    package func isGenerated(_ id: BSONValue) -> Bool {
        StoredCollection.generatedNumber(ofID: id) != nil
            && parts.allSatisfy { $0.stored.record(withID: id) == nil } && !documents(withID: id).isEmpty
    }

    private func isOrphan(_ document: BSONDocument, in part: Part) -> Bool {
        guard !part.orphans.isEmpty, let key = try? pattern?.key(of: document) else { return false }
        return part.orphans.contains { $0.contains(key) }
    }
}

extension Cluster {
    /// The collections of all deployments, without those of the system.
    package var collectionPlaces: [CollectionPlace] {
        var seen: Set<CollectionPlace> = []
        return shards.flatMap { shard in
            shard.collections.names.map { CollectionPlace(set: shard.isPresent ? nil : shard.id, namespace: $0) }
        }.filter { place in
            !["admin", "config", "local"].contains(place.namespace.database)
                && !place.namespace.collection.hasPrefix("system.") && seen.insert(place).inserted
        }
    }

    /// Where a collection is now: its replica set may have become a shard, or been built again under the same name or
    /// at the same address.
    package func current(_ place: CollectionPlace) -> CollectionPlace {
        guard let set = place.set, shards.indices.contains(set.slot), !self[set].isPresent else {
            return CollectionPlace(set: nil, namespace: place.namespace)
        }
        if let other = replacement(of: set) {
            return CollectionPlace(set: self[other].isPresent ? nil : other, namespace: place.namespace)
        }
        if self[set].state == .unattached { return place }
        let successor = shards.last { $0.state == .unattached && $0.name == self[set].name }
        return CollectionPlace(set: successor?.id, namespace: place.namespace)
    }

    /// The deployment that clients now find at a set's addresses, once none of the set's own servers has an address.
    package func replacement(of set: ShardID) -> ShardID? {
        func deployment(of process: ServerProcess) -> ShardID? {
            if case .member(.shard(let shard), _) = process.place { shard } else { process.storage }
        }
        let latest = Dictionary(servers.processes.map { ($0.name, $0) }) { $0.pid > $1.pid ? $0 : $1 }
        guard !latest.values.contains(where: { deployment(of: $0) == set }) else { return nil }
        let addresses =
            self[set].replicaSet.members.map(\.host)
            + servers.processes.filter { deployment(of: $0) == set }.map(\.name)
        return addresses.lazy.compactMap { latest[$0].flatMap(deployment) }.first
    }

    /// - Parameter isCommitted: Whether to leave out the writes that no majority has.
    package func version(of place: CollectionPlace, isCommitted: Bool = false) -> CollectionVersion {
        let name = place.namespace
        let set = current(place).set
        let parts = (set.map { [$0] } ?? shards(holding: name)).compactMap { shard in
            self[shard].survivingCollection(name, isCommitted: isCommitted).map {
                CollectionVersion.Part(shard: shard, stored: $0, orphans: hiddenRanges(of: name, on: shard) ?? [])
            }
        }
        return CollectionVersion(
            parts: parts, pattern: set == nil ? catalog.collections.read(name) { $0.pattern } : nil)
    }
}

extension Shard {
    /// Nil also if every member has lost its data directory.
    fileprivate func survivingCollection(_ name: Namespace, isCommitted: Bool) -> StoredCollection? {
        guard replicaSet.isDisturbed else { return collections[name] }
        let members = replicaSet.members
        let holders = members.indices.filter { !members[$0].isArbiter && members[$0].applied != .none }
        if holders.isEmpty, replicaSet.hasLostData { return nil }
        if isCommitted, let point = replicaSet.majorityCommitted,
            let member = holders.first(where: { members[$0].applied == point })
        {
            return collection(name, of: member)
        }
        guard let newest = holders.max(by: { members[$0].applied < members[$1].applied }) else {
            return collections[name]
        }
        return collection(name, of: newest)
    }
}
