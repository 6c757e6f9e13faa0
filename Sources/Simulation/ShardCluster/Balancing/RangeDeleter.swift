import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Marks a range that a shard stores and no longer owns as orphaned, and schedules its deletion: by default after
    /// `orphanCleanupDelaySecs`, so that queries that began before can finish.
    mutating func scheduleRangeDeletion(
        _ range: ShardKeyRange, of name: Namespace, on shard: ShardID, _ share: DocumentTotals,
        after delay: Micros? = nil
    ) {
        let delay = delay ?? span(.orphanCleanupDelaySecs, of: .shard(shard))
        let id = nextOrphanID
        nextOrphanID &+= 1
        shards[shard.slot].orphans.append(
            OrphanRange(
                id: id, namespace: name, range: range, documents: share.count, bytes: share.bytes,
                deleteAt: now + delay))
        events.schedule(.rangeDeletionDue(shard, id), at: now + delay)
    }

    /// Deletes an orphaned range once no open cursor reads it and the shard has a primary with a majority.
    mutating func deleteOrphans(_ id: UInt32, on shard: ShardID) {
        // The orphans are gone already if their collection was dropped or their shard removed.
        guard let index = shards[shard.slot].orphans.firstIndex(where: { $0.id == id }) else { return answerCleanups() }
        let orphan = shards[shard.slot].orphans[index]
        guard shardCanCommit(shard), !isRead(orphan, on: shard) else {
            let later = now + MigrationTimes.rangeDeleterPollInterval
            shards[shard.slot].orphans[index].deleteAt = later
            return events.schedule(.rangeDeletionDue(shard, id), at: later)
        }
        shards[shard.slot].orphans.remove(at: index)
        if let entry = catalog.collections[orphan.namespace] { discard(orphan.range, of: entry, on: shard) }
        answerCleanups()
    }

    /// A shard's `config.rangeDeletions`.
    func rangeDeletions(on shard: ShardID) -> [BSONDocument] {
        self[shard].orphans.map { orphan in
            var generator = Generator(seed: UInt64(orphan.id))
            let entry = catalog.collections[orphan.namespace]
            return [
                "_id": .binary(.uuid(generator.next(), generator.next())), "nss": .string(orphan.namespace.text),
                "collectionUuid": entry.map { BSONValue.binary($0.uuid) } ?? .null,
                "range": ["min": .document(orphan.range.min.document), "max": .document(orphan.range.max.document)],
                "numOrphanDocs": .int64(weight(of: orphan.namespace).scaled(Int64(orphan.documents))),
                "keyPattern": .document(entry?.pattern.document ?? [:]),
            ]
        }
    }

    /// Whether a shard still stores orphans in a range.
    func holdsOrphans(in range: ShardKeyRange, of name: Namespace, on shard: ShardID) -> Bool {
        self[shard].orphans.contains { $0.namespace == name && $0.range.overlaps(range) }
    }

    /// Whether a cursor that was opened before the range migrated still reads it.
    private func isRead(_ orphan: OrphanRange, on shard: ShardID) -> Bool {
        cursors.open.contains { cursor in
            guard case .query(_, let source) = cursor.origin, cursor.namespace == orphan.namespace.text,
                now - cursor.lastUsed <= CrudLimits.cursorIdle
            else { return false }
            return source.parts.contains { $0.shard == shard && $0.hidden?.contains(orphan.range) != true }
        }
    }
}
