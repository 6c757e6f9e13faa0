package import BSON
import ShardStorage
package import SimKernel

/// The documents that a rollback removed from a member, as the server's rollback files keep them.
package struct RollbackRecord: Sendable {
    /// `rollback/<collectionUUID>/removed.<timestamp>.bson`: the documents written after the common point, in their last
    /// version on the member.
    package struct File: Sendable {
        package let namespace: Namespace
        package let uuid: [UInt8]
        /// The first `RollbackRecord.keptDocuments` of `count`.
        package internal(set) var documents: [BSONDocument] = []
        package internal(set) var count: Int64 = 0
    }

    static let keptDocuments = 1_000

    package let shard: ShardID
    package let host: String
    package let at: Micros
    package let commonPoint: OpTime
    /// The newest entry that was rolled back.
    package let top: OpTime
    package let entries: Int
    /// The entries that are not no-ops.
    package let writes: Int
    /// How many of these writes had been acknowledged to their clients. The batches of loads are not counted.
    package let acknowledged: Int
    package let files: [File]
}

extension Cluster {
    /// Starts the rollback of a member that has entries that its sync source lacks.
    mutating func startRollback(of member: Int, from source: Int, on shard: ShardID) {
        guard let common = commonPoint(of: member, with: source, on: shard) else {
            return startResync(of: member, on: shard)
        }
        shards[shard.slot].replicaSet.startRollback(of: member, at: now)
        scheduleRecovery(of: member, rollbackDuration(of: member, behind: common, on: shard), since: now, on: shard)
    }

    private func rollbackDuration(of member: Int, behind common: OpTime, on shard: ShardID) -> Micros {
        let top = self[shard, member].applied
        let count = shards[shard.slot].read(self[shard, member].history) {
            $0.oplog.batch(after: common, upTo: top, maximum: .max)?.count ?? 0
        }
        return ReplicationTimes.rollback + Micros(count) * ReplicationTimes.rollbackEntry
    }

    private func resyncDuration(on shard: ShardID) -> Micros {
        .seconds(1) + self[shard].dataBytes / ReplicationTimes.copyBytesPerSecond * 1_000_000
    }

    private mutating func scheduleRecovery(of member: Int, _ work: Micros, since start: Micros, on shard: ShardID) {
        schedule(.recovered(shard, member: UInt8(member), since: start), after: onDisk(work, of: member, on: shard))
    }

    /// Reschedules the member's disk work at the new speed if that finishes sooner.
    mutating func rescheduleRecovery(of member: Int, on shard: ShardID) {
        switch self[shard, member].role {
        case .rollback(let start):
            guard let source = syncSource(of: member, on: shard),
                let common = commonPoint(of: member, with: source, on: shard)
            else { return scheduleRecovery(of: member, ReplicationTimes.rollback, since: start, on: shard) }
            scheduleRecovery(
                of: member, rollbackDuration(of: member, behind: common, on: shard), since: start, on: shard)
        case .startingUp(let start): scheduleRecovery(of: member, resyncDuration(on: shard), since: start, on: shard)
        default: break
        }
    }

    /// Starts a resync of a member that has no common point with its source, or whose next entries are no longer in the
    /// source's oplog.
    mutating func startResync(of member: Int, on shard: ShardID) {
        shards[shard.slot].replicaSet.startResync(of: member, at: now)
        scheduleRecovery(of: member, resyncDuration(on: shard), since: now, on: shard)
    }

    /// Finishes the rollback or resync that began at `start`, if there is a sync source. A member that went down in the
    /// meantime starts over after its restart, with another `start`.
    mutating func recover(_ member: Int, since start: Micros, on shard: ShardID) {
        let me = self[shard, member]
        guard !me.isDown else { return }
        // A paused process finishes after it resumes.
        guard !me.isPaused else {
            return schedule(.recovered(shard, member: UInt8(member), since: start), after: .seconds(1))
        }
        var wasRollback = false
        switch me.role {
        case .rollback(start): wasRollback = true
        case .startingUp(start): break
        default: return
        }
        shards[shard.slot].replicaSet.becomeSecondary(member)
        let source = wasRollback ? syncSource(of: member, on: shard) : initialSyncSource(of: member, on: shard)
        guard let source else { return }
        // Set even if the member is up to date: progress reports travel along sync sources.
        shards[shard.slot].replicaSet.sync(member, from: source)
        let other = self[shard, source]
        if !wasRollback {
            shards[shard.slot].restore(member, to: other.applied, of: other.history)
            if var oplog = me.oplog, me.applied == .none {
                oplog.floor = other.applied.timestamp
                shards[shard.slot].replicaSet.setOplog(oplog, of: member)
            }
            for name in self[shard].collections.names {
                shards[shard.slot].collections[name]?.files.rewrite(on: member)
            }
        } else if !hasNotDiverged(member, from: source, on: shard) {
            guard let common = commonPoint(of: member, with: source, on: shard) else {
                return startResync(of: member, on: shard)
            }
            writeRollbackFiles(of: member, behind: common, on: shard)
            checkLogMatching(on: shard)
            shards[shard.slot].restore(member, to: common, of: other.history)
        }
        fetchFromSyncSource(member, on: shard)
    }

    private func commonPoint(of member: Int, with source: Int, on shard: ShardID) -> OpTime? {
        let (me, other) = (self[shard, member], self[shard, source])
        return self[shard].history(of: member).commonPoint(
            with: self[shard].history(of: source), upTo: min(me.applied, other.applied))
    }

    private mutating func writeRollbackFiles(of member: Int, behind common: OpTime, on shard: ShardID) {
        let me = self[shard, member]
        let own = self[shard].history(of: member)
        let entries = (own.oplog.entries(after: common) ?? []).filter { $0.optime <= me.applied }
        let acknowledged = self[shard].earlyAcknowledgements.count(in: own, after: common, upTo: me.applied)
        shards[shard.slot].rollbacks.append(
            RollbackRecord(
                shard: shard, host: me.host, at: now, commonPoint: common, top: me.applied, entries: entries.count,
                writes: entries.count { $0.operation != .noop }, acknowledged: acknowledged,
                files: own.removedDocuments(by: entries, at: me.applied)))
        addToTimeline(.rollback(entries: entries.count), .shard(shard), member)
    }

    /// All rollbacks by shard, the oldest first, each with the rollback file of every collection.
    package var rollbackDocuments: [BSONDocument] {
        shards.flatMap { shard in shard.rollbacks.map(document) }
    }

    private func document(of record: RollbackRecord) -> BSONDocument {
        [
            "shard": .string(self[record.shard].name), "host": .string(record.host),
            "at": .date(VirtualDate.ms(record.at)), "commonPoint": .document(record.commonPoint.document),
            "entries": .integer(record.entries), "documents": .int64(record.files.reduce(0) { $0 + $1.count }),
            "files": .array(record.files.map { .document(document(of: $0, at: record.at)) }),
        ]
    }

    private func document(of file: RollbackRecord.File, at time: Int64) -> BSONDocument {
        let folder = BSONBinary(subtype: 4, bytes: file.uuid)
        let seconds = VirtualDate.ms(time)
        return [
            "ns": .string(file.namespace.text),
            "path": .string("rollback/\(folder.uuidText ?? file.namespace.text)/removed.\(seconds).bson"),
            "documents": .int64(file.count), "kept": .array(file.documents.map(BSONValue.document)),
        ]
    }
}

extension History {
    /// The documents that entries wrote, as they are at a point; documents deleted by then are in no file.
    fileprivate func removedDocuments(by entries: [OplogEntry], at point: OpTime) -> [RollbackRecord.File] {
        var files = NamespaceMap<(file: RollbackRecord.File, stored: StoredCollection, seen: Set<KeyString>)>()
        for entry in entries where entry.operation != .noop && entry.operation != .command {
            guard let name = try? Namespace(parsing: entry.namespace) else { continue }
            if files[name] == nil, let stored = collection(name, at: point) {
                files[name] = (RollbackRecord.File(namespace: name, uuid: stored.uuid), stored, [])
            }
            _ = files.update(name) { place in
                if entry.operation == .bulk {
                    place.file.count += entry.object["count"]?.int64 ?? 0
                    return
                }
                guard let id = (entry.target ?? entry.object)["_id"], place.seen.insert(KeyString(id)).inserted,
                    let document = place.stored.record(withID: id).flatMap({ place.stored.document($0) })
                else { return }
                place.file.count += 1
                if place.file.documents.count < RollbackRecord.keptDocuments { place.file.documents.append(document) }
            }
        }
        return files.map { $0.1.file }
    }
}
