package import BSON
import QueryLanguage
import SimKernel

/// The keys of a sharded collection from MinKey to MaxKey, and the requests that have just used them.
package struct KeyAxis: Sendable, Equatable {
    /// A chunk, or the part of one that is moving or staying behind.
    package struct Segment: Sendable, Equatable {
        package let range: ShardKeyRange
        /// An index into `ShardingSnapshot.shards`.
        package let shard: Int
        package let documents: Int
        package let isJumbo: Bool
        /// The number of the migration that is moving it.
        package let move: UInt32?
    }

    /// The position of a key: its segment, and the fraction of that segment's documents that come before it.
    package struct Place: Sendable, Equatable {
        package let segment: Int
        package let share: Double
    }

    package struct Zone: Sendable, Equatable {
        package let name: String
        package let from: Place
        package let to: Place
    }

    package struct Query: Sendable, Equatable {
        package let filter: BSONDocument
        /// Indexes into `ShardingSnapshot.shards`.
        package let shards: [Int]
    }

    package let key: BSONDocument
    package let isHashed: Bool
    /// In key order. If there are too many chunks, these are evenly spaced ones, and `isSample` is true.
    package var segments: [Segment] = []
    package var isSample = false
    package var zones: [Zone] = []
    /// The positions of a sample of the newly inserted documents.
    package var arrivals: [Place] = []
    /// The documents of the shell's last insert, for each of `ShardingSnapshot.shards`.
    package var inserted: [Int]?
    package var query: Query?

    package static let maxSegments = 96
    static let maxZones = 12
    /// For how long a request of the shell is shown.
    static let requestSpan: Micros = .seconds(3)
}

extension Cluster {
    func keyAxis(of entry: CollectionEntry, shards ids: [ShardID], arriving: [BSONDocument]) -> KeyAxis {
        var axis = KeyAxis(key: entry.pattern.document, isHashed: entry.pattern.isHashed)
        let chunks = entry.chunks.chunks
        axis.isSample = chunks.count > KeyAxis.maxSegments
        let count = min(chunks.count, KeyAxis.maxSegments)
        for index in 0..<count { axis.segments += segments(of: chunks[index * chunks.count / count], entry, ids) }
        let segments = axis.segments
        func locate(_ key: KeyString) -> KeyAxis.Place { place(of: key, in: segments, entry, ids) }
        axis.zones = catalog.zones(of: entry.namespace).prefix(KeyAxis.maxZones).map {
            KeyAxis.Zone(name: $0.zone, from: locate($0.range.min.key), to: locate($0.range.max.key))
        }
        var keys = arriving.compactMap { try? entry.pattern.key(of: $0) }
        if let insert = shellRequests.insert, insert.table.generation == entry.generation,
            now - insert.time <= KeyAxis.requestSpan
        {
            keys = insert.sample
            axis.inserted = ids.map { insert.written.indices.contains($0.slot) ? insert.written[$0.slot] : 0 }
        }
        axis.arrivals = keys.map(locate)
        if let query = shellRequests.query, query.namespace == entry.namespace,
            now - query.time <= KeyAxis.requestSpan, let matcher = try? Matcher(query.filter)
        {
            let asked = entry.table.shards(matching: matcher, rules: rules)
            axis.query = KeyAxis.Query(filter: query.filter, shards: asked.compactMap(ids.firstIndex))
        }
        return axis
    }

    /// Divides a chunk around its migrating range. The catalog splits the chunk only at the commit, but the range is
    /// known from the start.
    private func segments(of chunk: Chunk, _ entry: CollectionEntry, _ ids: [ShardID]) -> [KeyAxis.Segment] {
        guard let shard = ids.firstIndex(of: chunk.shard) else { return [] }
        let moving = migrations.active.first {
            $0.namespace == entry.namespace && !$0.isCommitted && chunk.range.contains($0.range)
        }
        let bounds = [chunk.min] + (moving.map { [$0.range.min, $0.range.max] } ?? []) + [chunk.max]
        return zip(bounds, bounds.dropFirst()).filter { $0 < $1 }.map { low, high in
            let range = ShardKeyRange(min: low, max: high)
            return KeyAxis.Segment(
                range: range, shard: shard, documents: share(of: range, in: entry, on: chunk.shard).count,
                isJumbo: chunk.jumbo, move: moving?.range == range ? moving?.id.number : nil)
        }
    }

    private func place(
        of key: KeyString, in segments: [KeyAxis.Segment], _ entry: CollectionEntry, _ ids: [ShardID]
    ) -> KeyAxis.Place {
        guard let index = segments.lastIndex(where: { $0.range.min.key <= key }) else {
            return KeyAxis.Place(segment: 0, share: 0)
        }
        let segment = segments[index]
        if key == segment.range.min.key { return KeyAxis.Place(segment: index, share: 0) }
        if key >= segment.range.max.key { return KeyAxis.Place(segment: index, share: 1) }
        guard segment.documents > 0 else { return KeyAxis.Place(segment: index, share: 0.5) }
        let below = KeyRange(low: segment.range.min.key, high: key)
        let before: Int?? = self[ids[segment.shard]].collections.read(entry.namespace) { stored in
            stored.keyIndex(for: entry.pattern).map { stored.totals(in: below, keyIndex: $0).count }
        }
        return KeyAxis.Place(segment: index, share: Double(before.flatMap { $0 } ?? 0) / Double(segment.documents))
    }
}
