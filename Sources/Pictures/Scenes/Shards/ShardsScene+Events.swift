import CloudPlatform
import LabViews
import ShardCluster
import Wording

extension ShardsScene {
    package func events(since earlier: ShardsScene) -> [SceneEvent] {
        let ofApps = apps?.events(since: earlier.apps) ?? []
        return ofApps.filter(\.isFailure) + clusterEvents(since: earlier) + ofApps.filter { !$0.isFailure }
    }

    private func clusterEvents(since earlier: ShardsScene) -> [SceneEvent] {
        if let hosts { return earlier.hosts.map(hosts.events) ?? [] }
        var sentences = joins(since: earlier)
        if data.collectionMove?.namespace != earlier.data.collectionMove?.namespace {
            let end: String? = earlier.data.collectionMove.map { "The move of \($0.namespace.text) has ended." }
            sentences.append(collectionMove ?? end ?? "")
        }
        if data.namespace == earlier.data.namespace {
            sentences += [keyEvent(since: earlier), moveEvent(since: earlier), loadEvent(since: earlier)].compactMap {
                $0
            }
        }
        let isNewRequest =
            data.axis?.inserted != earlier.data.axis?.inserted || data.axis?.query != earlier.data.axis?.query
        if isNewRequest, let request { sentences.insert(request, at: 0) }
        let added = earlier.data.shards.isEmpty ? nil : data.shards.first { earlier.shard(named: $0.name) == nil }
        return failures(since: earlier) + sentences.map { SceneEvent($0, name: added.map { $0.name + " added" } ?? "") }
    }

    private func failures(since earlier: ShardsScene) -> [SceneEvent] {
        var sentences: [String] = []
        for shard in data.shards where !shard.hasPrimary && earlier.shard(named: shard.name)?.hasPrimary == true {
            sentences.append("\(shard.name) has lost its primary, so writes to its chunks wait or fail.")
        }
        if let move = data.lastMove, let error = move.error, move.number != earlier.data.lastMove?.number {
            let detail =
                error == "ChunkTooBig" ? "A chunk is too large to move (\(error))" : "A move failed with \(error)"
            let cause = options.contains(.noFlags) ? "A move has failed" : detail
            sentences.append("\(cause), so \(data.shards[move.from].name) keeps the chunk.")
        }
        if let load, load.failedBatches > 0, earlier.load?.failedBatches == 0 {
            sentences.append("One of the app's batches has failed. load.errors() shows why.")
        }
        return sentences.map { SceneEvent($0, isFailure: true) }
    }

    private func shard(named name: String) -> ShardingSnapshot.Holder? { data.shards.first { $0.name == name } }

    private func joins(since earlier: ShardsScene) -> [String] {
        if earlier.data.shards.isEmpty, !data.shards.isEmpty {
            return ["The cluster is ready, with \(counted(data.shards.count, "empty shard"))."]
        }
        return data.shards.compactMap { shard in
            guard let before = earlier.shard(named: shard.name) else {
                return "\(shard.name) has joined. It gets no requests until it owns a chunk."
            }
            return shard.hasPrimary && !before.hasPrimary ? "\(shard.name) has a primary again." : nil
        }
    }

    private func keyEvent(since earlier: ShardsScene) -> String? {
        if let change = data.resharding, earlier.data.resharding == nil {
            return "The shards begin to build a copy with the key \(ShardKeyText.document(change.key))."
        }
        guard let axis = data.axis, axis.key != earlier.data.axis?.key else { return nil }
        let key = ShardKeyText.document(axis.key)
        if earlier.data.axis != nil { return "The collection now has the key \(key), and new chunks." }
        return axis.segments.count == 1
            ? "The collection is sharded by \(key). It starts as one chunk on one shard."
            : "The collection is sharded by \(key), in \(counted(axis.segments.count, "chunk"))."
    }

    /// Reports the start, middle and end of a shard's first incoming migration, and only some of the later ones.
    private func moveEvent(since earlier: ShardsScene) -> String? {
        for move in data.moves {
            let owned = data.shards[move.to].chunks
            guard let before = earlier.data.moves.first(where: { $0.number == move.number }) else {
                if Self.isMentioned(rangeAfter: owned, move) { return sentence(for: move) }
                continue
            }
            if owned == 0, before.progress < 0.5, move.progress >= 0.5 {
                return "While the chunk is being copied, \(data.shards[move.from].name) still serves it."
            }
        }
        if let move = data.lastMove, move.error == nil, move.number != earlier.data.lastMove?.number {
            let (from, to) = (data.shards[move.from], data.shards[move.to])
            if to.chunks == 1 { return "\(to.name) now owns its first chunk, and the router sends those keys there." }
            let wasSeen = earlier.data.moves.contains { $0.number == move.number }
            if !wasSeen, Self.isMentioned(rangeAfter: to.chunks - 1, move) {
                return move.reason == .zoneViolation
                    ? "A chunk has moved to \(to.name), which is in the chunk's zone."
                    : "A chunk has moved from \(from.name) to \(to.name)."
            }
        }
        let hasFinished = earlier.data.balancer == .working && data.balancer == .idle && !isLoaded
        return hasFinished && earlier.data.resharding == nil ? "The balancer has stopped moving chunks." : nil
    }

    private static func isMentioned(rangeAfter owned: Int, _ move: ShardingSnapshot.Move) -> Bool {
        move.reason == .zoneViolation || move.reason != nil && (owned < 3 || owned % 8 == 0)
    }

    private func loadEvent(since earlier: ShardsScene) -> String? {
        if isLoaded, !earlier.isLoaded { return "The app begins to insert documents." }
        if earlier.isLoaded, !isLoaded {
            return "The load has ended, with \(Figure.count(data.documents)) documents stored."
        }
        return nil
    }
}
