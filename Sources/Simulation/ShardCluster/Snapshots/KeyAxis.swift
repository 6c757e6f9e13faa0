package import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The keys of a sharded collection from MinKey to MaxKey, and the requests that have just used them.
package struct KeyAxis: Sendable, Equatable {
    /// A chunk, or the part of one that is moving or staying behind.
    package struct Segment: Sendable, Equatable {
        package let range: ShardKeyRange
        /// An index into `ShardingSnapshot.shards`.
        package let shard: Int
        package let documents: Int
        package let bytes: Int64
        /// Whether it is no larger than the chunk size, so that one migration takes all of it.
        package let fitsOneMove: Bool
        package var isJumbo: Bool
        /// The number of the migration that is moving it.
        package let move: UInt32?
        /// The leading values of the key, before hashing, that all its documents share. Empty for generated documents.
        package var commonValues: [BSONValue] = []
    }

    /// The position of a key: its segment, and the fraction of that segment's documents that come before it.
    package struct Place: Sendable, Equatable {
        package let segment: Int
        package let share: Double
    }

    package struct Span: Sendable, Equatable {
        package let from: Place
        package let to: Place
    }

    package struct Zone: Sendable, Equatable {
        package let name: String
        package let range: ShardKeyRange
        package let span: Span
    }

    /// The shard key of a stored document before hashing, and the position of its hash.
    package struct Example: Sendable, Equatable {
        package let values: BSONDocument
        package let place: Place
    }

    package let pattern: ShardKeyPattern
    /// In key order. If there are too many chunks, these are evenly spaced ones, and `isSample` is true.
    package var segments: [Segment] = []
    package var isSample = false
    package var zones: [Zone] = []
    /// Empty unless the key is compound.
    package var groups: [Group] = []
    /// Empty unless the key is hashed.
    package var examples: [Example] = []
    /// The positions of a sample of the newly inserted documents.
    package var arrivals: [Place] = []
    /// The documents of the shell's last insert, for each of `ShardingSnapshot.shards`.
    package var inserted: [Int]?
    /// The error code, if that insert has failed.
    package var insertError: Int64?
    package var query: Query?

    package var key: BSONDocument { pattern.document }

    package static let maxSegments = 96
    static let maxExamples = 6
    package static let maxLabelledSegments: Int = 32
    static let maxZones = 12
    /// For how long a request of the shell is shown.
    static let requestSpan: Micros = .seconds(3)
}

extension Cluster {
    func keyAxis(of entry: CollectionEntry, shards ids: [ShardID], arriving: [BSONDocument], since: Micros) -> KeyAxis {
        var axis = KeyAxis(pattern: entry.pattern)
        let chunks = entry.chunks.chunks
        axis.isSample = chunks.count > KeyAxis.maxSegments
        let count = min(chunks.count, KeyAxis.maxSegments)
        var counters: [RangeCounter?] = []
        for id in ids { counters.append(rangeCounter(of: entry, on: id)) }
        for index in 0..<count {
            axis.segments += segments(of: chunks[index * chunks.count / count], entry, ids, counters)
        }
        guard !axis.segments.isEmpty else { return axis }
        let ruler = KeyRuler(entry: entry, shards: ids, segments: axis.segments, counters: counters)
        for index in axis.segments.indices where count <= KeyAxis.maxLabelledSegments {
            axis.segments[index].commonValues = commonValues(in: ruler.segments[index], on: ruler)
        }
        axis.zones = catalog.zones(of: entry.namespace).prefix(KeyAxis.maxZones).map {
            KeyAxis.Zone(
                name: $0.zone, range: $0.range, span: span(from: $0.range.min.key, to: $0.range.max.key, on: ruler))
        }
        if entry.pattern.fields.count > 1, !axis.isSample { axis.groups = groups(on: ruler) }
        if entry.pattern.isHashed { axis.examples = examples(on: ruler) }
        var keys = arriving.compactMap { try? entry.pattern.key(of: $0) }
        if let insert = shellRequests.insert, insert.table.generation == entry.generation, insert.time >= since,
            now - insert.end <= KeyAxis.requestSpan
        {
            keys = insert.sample
            axis.inserted = ids.map { insert.written.indices.contains($0.slot) ? insert.written[$0.slot] : 0 }
        }
        if let refusal = shellRequests.refusal, refusal.namespace == entry.namespace, refusal.time >= since,
            now - refusal.time <= KeyAxis.requestSpan
        {
            axis.insertError = refusal.code
        }
        axis.arrivals = places(of: keys, on: ruler)
        if let last = shellRequests.query, last.namespace == entry.namespace, last.time >= since,
            now - last.time <= KeyAxis.requestSpan
        {
            // The router also uses a `$match` that it can move to the front.
            let stages = last.command["pipeline"]?.array.flatMap { try? pipeline($0, constants()) }
            axis.query = query(stages?.leadingFilter ?? last.filter, on: ruler)
        }
        return axis
    }

    private func examples(on ruler: KeyRuler) -> [KeyAxis.Example] {
        let pattern = ruler.entry.pattern
        return storedDocuments(on: ruler, limit: KeyAxis.maxExamples) { _ in true }.compactMap { document in
            guard let values = try? pattern.extract(from: document), let key = try? pattern.key(of: document) else {
                return nil
            }
            return KeyAxis.Example(values: values, place: places(of: [key], on: ruler)[0])
        }
    }

    /// Divides a chunk around its migrating range. The catalog splits the chunk only at the commit, but the range is
    /// known from the start.
    private func segments(of chunk: Chunk, _ entry: CollectionEntry, _ ids: [ShardID], _ counters: [RangeCounter?])
        -> [KeyAxis.Segment]
    {
        guard let shard = ids.firstIndex(of: chunk.shard) else { return [] }
        let moving = migrations.active.first {
            $0.namespace == entry.namespace && !$0.isCommitted && chunk.range.contains($0.range)
        }
        let bounds = [chunk.min] + (moving.map { [$0.range.min, $0.range.max] } ?? []) + [chunk.max]
        let weight = weight(of: entry.namespace)
        let rangeSize = rangeSizeBytes(of: entry)
        return zip(bounds, bounds.dropFirst()).filter { $0 < $1 }.map { low, high in
            let range = ShardKeyRange(min: low, max: high)
            let totals = counters[shard]?.totals(in: entry.pattern.keyRange(range)) ?? DocumentTotals()
            return KeyAxis.Segment(
                range: range, shard: shard, documents: totals.count, bytes: weight.scaled(totals.bytes),
                fitsOneMove: weight.scaled(totals.bytes) <= rangeSize,
                isJumbo: chunk.jumbo, move: moving?.range == range ? moving?.id.number : nil)
        }
    }
}
