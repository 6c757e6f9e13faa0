package import BSON
package import ShardStorage
import SimKernel

extension Cluster {
    /// Writes an operation to a shard's oplog. The secondaries of a calm set apply it at once, those of a disturbed one after
    /// they have fetched it. `undo` reverts the operation in a rollback or an older view. Change streams report
    /// `change`.
    package mutating func record(
        _ operation: OplogOperation, in name: Namespace, _ object: BSONDocument, target: BSONDocument? = nil,
        on shard: ShardID, undo: StorageUndo? = nil, as change: Change? = nil, virtualBytes: Int64 = 0
    ) {
        let changed = change.map { changeRecord($0, in: name, on: shard) }
        if running.transaction != nil {
            if shards[shard.slot].replicaSet.isDisturbed { requirePrimary(of: shard) }
            return collect(operation, in: name, object, target: target, changed, on: shard)
        }
        if transactions.hasLocks { noteObstacle(operation, in: name, object, target: target, on: shard) }
        if operation == .update, running.client != .trusted, !running.conflictsWithTransaction, let target {
            transactions.log.appendOutsideUpdate(of: target, in: name, on: shard, at: now)
        }
        if let undo, shards[shard.slot].replicaSet.isDisturbed { appendUndo(.storage(undo), of: name, on: shard) }
        record(operation, namespace: name.text, object, target: target, changed, on: shard, virtualBytes: virtualBytes)
        if running.statement != nil {
            running.wrote(.init(shard: shard, namespace: name, point: shards[shard.slot].oplog.lastOptime))
        }
    }

    mutating func recordNoop(_ message: String, on shard: ShardID) {
        record(.noop, namespace: "", ["msg": .string(message)], target: nil, nil, on: shard)
    }

    mutating func recordPeriodicNoops() {
        for slot in shards.indices where !shards[slot].isStandalone { recordNoopIfIdle(on: ShardID(slot)) }
        events.schedule(.periodicNoop, at: now + .seconds(10 as Int64))
    }

    /// An idle server writes an entry every ten seconds, so that idle time does not count as lag. Here only sets with a
    /// delayed member do, because a calm set has no events, unless the sandbox has `realisticOplog`.
    mutating func recordNoopIfIdle(on shard: ShardID) {
        guard self[shard, self[shard].acting].isWritablePrimary,
            self[shard, self[shard].acting].isResponsive,
            VirtualDate.seconds(wallClock(on: shard)) >= Int64(self[shard].history.tip.timestamp.seconds) + 10
        else { return }
        recordNoop("periodic noop", on: shard)
    }

    private mutating func record(
        _ operation: OplogOperation, namespace: String, _ object: BSONDocument, target: BSONDocument?,
        _ changed: ChangeRecord?, on shard: ShardID, virtualBytes: Int64 = 0
    ) {
        WorkMeter.spend(8 + object.bytes.count / 256)
        writtenBytes += Int64(object.bytes.count) + 256
        let point = OpTime(timestamp: clock.tick(at: wallClock(on: shard)), term: shards[shard.slot].history.term)
        let needed = shards[shard.slot].replicaSet.isDisturbed ? oldestNeededPoint(on: shard) : nil
        shards[shard.slot].oplog.append(
            OplogEntry(
                optime: point, operation: operation, namespace: namespace, object: object, target: target,
                record: changed, virtualBytes: virtualBytes),
            limitsCount: !topology.hasRealisticOplog && !awaitedBatches.mayHaveReader(at: now), keeping: needed)
        shards[shard.slot].history.writes.combine(point.timestamp.raw)
        shards[shard.slot].history.writes.combine(bytes: object.bytes)
        if let target { shards[shard.slot].history.writes.combine(bytes: target.bytes) }
        if shards[shard.slot].replicaSet.isDisturbed {
            requirePrimary(of: shard)
            wrote(point, on: shard)
        } else {
            shards[shard.slot].replicaSet.advance(to: point)
            if running.context.node != nil { running.context.wrote(point, on: shard, by: shards[shard.slot].acting) }
        }
    }

    /// Makes a command that wrote nothing wait until the primary's newest entry is acknowledged, because its result may
    /// depend on that entry.
    mutating func awaitLatestEntry(of shard: ShardID) {
        requirePrimary(of: shard)
        running.context.wrote(self[shard].history.tip, on: shard, by: self[shard].acting)
    }

    /// Blocks the running write if its node sees no primary, or one that is not the acting member.
    private mutating func requirePrimary(of shard: ShardID) {
        guard let node = running.context.node, shards[shard.slot].replicaSet.isDisturbed else { return }
        if writablePrimary(of: shard, for: node) != shards[shard.slot].acting {
            running.context.block(on: .noMember(shard, .primary))
        }
    }

    /// Saves a shard's part of a collection before a change that no `StorageUndo` describes; free in a calm set.
    mutating func saveUndoCopy(of name: Namespace, on shard: ShardID) {
        guard shards[shard.slot].replicaSet.isDisturbed, running.transaction == nil else { return }
        appendUndo(.collection(shards[shard.slot].collections[name]), of: name, on: shard)
    }

    /// In a disturbed set, writes a noop entry for a change that has no entry of its own, so that secondaries receive
    /// it.
    mutating func recordCollectionChange(of name: Namespace, _ what: String, on shard: ShardID) {
        guard shards[shard.slot].replicaSet.isDisturbed else { return }
        record(.noop, in: name, ["msg": .string(what)], on: shard)
        replicateNow(on: shard)
    }

    mutating func appendUndo(_ change: UndoEntry.Change, of name: Namespace, on shard: ShardID) {
        shards[shard.slot].history.undo.append(
            UndoEntry(after: shards[shard.slot].history.tip, namespace: name, change: change))
    }
}
