import BSON
import LabShell
import LabViews

/// `:topology` on a real cluster. It reads the config database and the shards' counters, and no collection.
struct RemoteTopology {
    let catalog: RemoteCatalog

    /// - Parameter date: now, in milliseconds since 1970.
    func lines(on surface: Surface, date: Int64) throws(ShellError) -> [String] {
        let midnight: Int64 = date - date % 86_400_000
        let moves: [MigrationPicture] = try catalog.migrations().filter { $0.end ?? date >= midnight }.map { move in
            MigrationPicture(
                namespace: move.namespace, from: move.from, to: move.to, low: KeyText.of(move.min),
                high: KeyText.of(move.max), documents: Int(move.data.documents), bytes: move.data.bytes,
                start: Double(move.start - midnight) / 1_000, end: move.end.map { Double($0 - midnight) / 1_000 },
                hasFailed: move.error != nil)
        }
        let shards: [ClusterPicture.Shard] = try catalog.shards().map { shard in
            ClusterPicture.Shard(
                name: shard.name, isDraining: shard.isDraining, chunks: shard.chunks,
                documents: Int(shard.data.documents), bytes: shard.data.bytes, zones: shard.zones)
        }
        let balancer: BSONDocument = try catalog.command(["balancerStatus": 1], on: "admin")
        let picture = ClusterPicture(
            shards: shards, collections: try collections(), moves: moves.filter { $0.end == nil },
            isBalancerOn: balancer["mode"]?.string != "off")
        guard !moves.isEmpty else { return ClusterText.lines(picture, on: surface) }
        return ClusterText.lines(picture, on: surface) + ["", surface.paint("Migrations today (UTC)", .bold)]
            + MigrationText.lines(moves, on: surface, now: Double(date - midnight) / 1_000, limit: 12)
    }

    private func collections() throws(ShellError) -> [ClusterPicture.Collection] {
        let shares: [String: [RemoteCatalog.Share]] = Dictionary(grouping: try catalog.shares(), by: \.namespace)
        let tags: [BSONDocument] = try catalog.config("tags", sort: ["ns": 1, "min": 1])
        let zones: [String?: [BSONDocument]] = Dictionary(grouping: tags) { $0["ns"]?.string }
        var result: [ClusterPicture.Collection] = []
        for entry in try catalog.collections() {
            let name: String = entry["_id"]?.string ?? ""
            result.append(
                ClusterPicture.Collection(
                    namespace: name, key: KeyText.pattern(entry["key"]?.document ?? [:]),
                    chunks: Self.chunks(try catalog.chunks(of: entry), shares[name] ?? []),
                    zones: (zones[name] ?? []).map { zone in
                        ClusterPicture.Zone(
                            name: zone["tag"]?.string ?? "", low: Self.key(zone["min"]), high: Self.key(zone["max"]))
                    }))
        }
        return result
    }

    /// Counting each chunk would scan the collection, so a shard's documents are spread evenly over its chunks.
    private static func chunks(_ chunks: [BSONDocument], _ shares: [RemoteCatalog.Share]) -> [ClusterPicture.Chunk] {
        var counts: [String: Int] = [:]
        for chunk in chunks { counts[chunk["shard"]?.string ?? "", default: 0] += 1 }
        return chunks.map { chunk in
            let shard: String = chunk["shard"]?.string ?? ""
            let owned = Int(shares.first { $0.shard == shard }?.owned.documents ?? 0)
            return ClusterPicture.Chunk(
                low: key(chunk["min"]), high: key(chunk["max"]), shard: shard,
                documents: max(owned, 0) / (counts[shard] ?? 1), isJumbo: chunk["jumbo"]?.truthy == true)
        }
    }

    private static func key(_ value: BSONValue?) -> String { KeyText.of(value?.document ?? [:]) }
}
