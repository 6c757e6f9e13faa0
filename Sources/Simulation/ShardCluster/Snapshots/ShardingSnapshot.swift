package import BSON
import QueryLanguage
import ShardStorage
package import SimKernel

/// How one collection is divided between the shards.
package struct ShardingSnapshot: Sendable, Equatable {
    package struct Holder: Sendable, Equatable {
        package let name: String
        /// The shard's position in the order in which shards were added, from 0. Removing a shard does not change it.
        package let order: Int
        package let zones: [String]
        package let isDraining: Bool
        package let hasPrimary: Bool
        package let documents: Int
        package let bytes: Int64
        package let chunks: Int
    }

    package struct Move: Sendable, Equatable {
        package let number: UInt32
        /// Indexes into `shards`.
        package let from: Int
        package let to: Int
        /// Why the balancer started the move; nil if a command requested it.
        package let reason: Migration.Reason?
        /// From 0 to 1.
        package var progress = 1.0
        package var error: String?
    }

    package enum BalancerState: Sendable, Equatable {
        case off, offForCollection, idle
        /// It is moving ranges, or will in its next round.
        case working
    }

    package struct KeyChange: Sendable, Equatable {
        package let key: BSONDocument
        package let progress: Double
    }

    /// A running moveCollection or unshardCollection, of any collection.
    package struct CollectionMove: Sendable, Equatable {
        package let namespace: Namespace
        /// Indexes into `shards`. `from` is nil if no other shard has documents of the collection.
        package let from: Int?
        package let to: Int
        package let progress: Double
    }

    /// Nil if the cluster has no collection to show.
    package var namespace: Namespace?
    /// The shards, in the order in which they were added.
    package var shards: [Holder] = []
    /// Nil unless the collection is sharded.
    package var axis: KeyAxis?
    package var moves: [Move] = []
    /// The migration that ended last.
    package var lastMove: Move?
    /// Whether `lastMove` ended within the balancer's last round.
    package var hasJustMoved = false
    package var balancer = BalancerState.off
    package var resharding: KeyChange?
    package var collectionMove: CollectionMove?
    package var hasRouter = false
    /// Whether a shard has documents of another of the user's collections, which its `documents` do not include.
    package var hasOtherDocuments = false

    package var documents: Int { shards.reduce(0) { $0 + $1.documents } }
}

extension Cluster {
    /// The sharded collections, except those of the config database.
    package var shardedNamespaces: [Namespace] {
        catalog.collections.names.filter { $0.database != "config" && isSharded($0) }
    }

    /// When a collection was last sharded, or used by the shell; nil if neither has happened.
    package func lastUse(of name: Namespace) -> Micros? {
        let seconds = catalog.collections.read(name) { Int64($0.generation.timestamp.seconds) }
        let times: [Micros?] = [
            seconds.map { VirtualDate.time(ms: $0 * 1_000) },
            shellRequests.insert.flatMap { $0.table.namespace == name ? $0.time : nil },
            shellRequests.query.flatMap { $0.namespace == name ? $0.time : nil },
            resharding?.namespace == name ? now : nil,
        ]
        return times.compactMap { $0 }.max()
    }

    /// - Parameters:
    ///   - arriving: Documents that a load is inserting, to be placed on the key axis.
    ///   - since: Requests before this time, and migrations that had ended by then, are left out.
    package func shardingSnapshot(of name: Namespace?, arriving: [BSONDocument], since: Micros) -> ShardingSnapshot {
        let ids = activeShards
        let entry = name.flatMap { isSharded($0) ? catalog.collections[$0] : nil }
        var snapshot = ShardingSnapshot(namespace: name)
        snapshot.hasRouter = routers.contains { !$0.isDown }
        snapshot.shards = ids.map { holder($0, of: name, chunks: entry?.chunks.count(on: $0) ?? 0) }
        snapshot.hasOtherDocuments = ids.contains { hasDocuments(on: $0, besides: name) }
        snapshot.balancer = balancerState(for: entry)
        snapshot.collectionMove = collectionMove(ids)
        guard let entry else { return snapshot }
        snapshot.axis = keyAxis(of: entry, shards: ids, arriving: arriving, since: since)
        snapshot.moves = migrations.active.filter { $0.namespace == name }.compactMap { move($0, of: entry, ids) }
        if let record = migrations.history.suffix(ids.count).last(where: { $0.namespace == name }), record.end > since,
            let from = ids.firstIndex(of: record.from), let to = ids.firstIndex(of: record.to)
        {
            snapshot.lastMove = ShardingSnapshot.Move(
                number: record.id.number, from: from, to: to, reason: record.reason)
            if case .failed(let error) = record.outcome { snapshot.lastMove?.error = error.codeName }
            snapshot.hasJustMoved = now - record.end <= BalancerTimes.idle
        }
        if let resharding, resharding.namespace == name, !resharding.endsUnsharded {
            snapshot.resharding = ShardingSnapshot.KeyChange(
                key: resharding.pattern.document, progress: progress(of: resharding))
        }
        return snapshot
    }

    private func hasDocuments(on shard: ShardID, besides name: Namespace?) -> Bool {
        self[shard].collections.names.contains {
            $0 != name && !["admin", "config", "local"].contains($0.database) && ownedDocuments(of: $0, on: shard) > 0
        }
    }

    private func progress(of resharding: Resharding) -> Double {
        let elapsed = now - resharding.startedAt
        return Double(elapsed) / Double(max(elapsed + remainingTime(of: resharding), 1))
    }

    private func collectionMove(_ ids: [ShardID]) -> ShardingSnapshot.CollectionMove? {
        guard let resharding, resharding.endsUnsharded, let to = resharding.chunks.shards.first.flatMap(ids.firstIndex)
        else { return nil }
        let from = ids.firstIndex { $0 != ids[to] && ownedDocuments(of: resharding.namespace, on: $0) > 0 }
        return ShardingSnapshot.CollectionMove(
            namespace: resharding.namespace, from: from, to: to, progress: progress(of: resharding))
    }

    private func holder(_ id: ShardID, of name: Namespace?, chunks: Int) -> ShardingSnapshot.Holder {
        let shard = self[id]
        let totals = name.map { ownedTotals(of: $0, on: id) } ?? DocumentTotals()
        return ShardingSnapshot.Holder(
            name: shard.name, order: shard.order - 1, zones: shard.zones, isDraining: shard.isDraining,
            hasPrimary: shard.replicaSet.primary != nil, documents: totals.count,
            bytes: name.map { ownedBytes(of: $0, on: id) } ?? 0, chunks: chunks)
    }

    private func balancerState(for entry: CollectionEntry?) -> ShardingSnapshot.BalancerState {
        guard catalog.settings.balancerEnabled else { return .off }
        guard let entry else { return .idle }
        if entry.noBalance { return .offForCollection }
        let hasWork = balancerPolicy(for: entry).firstComplianceViolation() != nil || hasZoneSplits(entry)
        return hasWork || migrations.active.contains { $0.namespace == entry.namespace } ? .working : .idle
    }

    private func move(_ migration: Migration, of entry: CollectionEntry, _ ids: [ShardID]) -> ShardingSnapshot.Move? {
        guard !migration.isCommitted, let from = ids.firstIndex(of: migration.from),
            let to = ids.firstIndex(of: migration.to)
        else { return nil }
        let reason: Migration.Reason? = if case .balancer(let reason) = migration.requester { reason } else { nil }
        var move = ShardingSnapshot.Move(number: migration.id.number, from: from, to: to, reason: reason)
        switch migration.phase {
        case .registering, .waitingForRangeDeletion: move.progress = 0
        case .cloning(let documents, let bytes):
            let span = cloneTime(ofRange: DocumentTotals(count: documents, bytes: bytes), in: entry)
            move.progress = min(1, Double(now - migration.phaseBegan) / Double(span))
        default: break
        }
        return move
    }
}
