import BSON
import LabViews
import ShardCluster

/// The documents of a small collection, or equal blocks of a large one's data, in key order and grouped by chunk.
struct Tiles: Equatable {
    struct Tile: Equatable {
        /// Stays the same when the document moves.
        let id: String
        let label: String
        let isLit: Bool

        /// A lab marks a wrong document with a cross at the start of its label, and a doubtful one with a question mark.
        var mark: Ink? { label.hasPrefix("\u{2717} ") ? .failure : label.hasPrefix("? ") ? .warning : nil }
    }

    /// A chunk, or all documents of an unsharded collection. With blocks, the adjacent chunks of one shard.
    struct Group: Equatable {
        /// With blocks, that of the first chunk.
        let segment: KeyAxis.Segment?
        let shard: Int
        /// "before Gus"
        var keys = ""
        var tiles: [Tile] = []
        /// Whether the last request was routed through it.
        var isLit = false
        var blocks = 0
        /// The number of the migration that is moving a part of its blocks.
        var move: UInt32?
        /// Stays the same while the balancer takes blocks from it, or adds some.
        var blocksID: String?

        var id: String { blocksID ?? segment.map(ShardKeyText.id) ?? "" }
        var isEmpty: Bool { tiles.isEmpty && blocks == 0 }
    }

    /// A value of the shard key that at least one document has.
    struct Value: Equatable {
        let bound: KeyBound
        let label: String
        /// The text of each of the key's first two fields.
        let fields: [String]
        /// An index into `groups`.
        let group: Int
        var count = 0
        var zone: KeyAxis.Zone?
        /// The mark of its first marked tile.
        var mark: Ink?

        /// With a compound key, the first field is written below the cells that share it.
        var cellLabel: String { fields[fields.count - 1] }
    }

    private(set) var groups: [Group]
    private(set) var values: [Value] = []
    let request: DocumentsSnapshot.Request?
    /// The data that one block stands for; nil if the tiles are documents.
    private(set) var blockBytes: Int64?

    private static let maxDocuments = 48
    private static let maxChunks = 16
    private static let maxBlocksPerShard: Int64 = 26
    static let maxShards = 5

    /// Nil if there is nothing to draw, or too much.
    ///
    /// - Parameter field: The path of the field that labels the tiles, instead of the shard key.
    init?(of data: ShardingSnapshot, in cluster: Cluster, field: [String]?) {
        guard data.axis?.segments.count ?? 0 <= Self.maxChunks,
            let snapshot = cluster.documentsSnapshot(of: data, limit: Self.maxDocuments)
        else { return nil }
        request = snapshot.request
        groups =
            data.axis.map { Self.groups(of: $0, isQueried: snapshot.request == .query) }
            ?? [Group(segment: nil, shard: snapshot.items[0].shard)]
        let keyed = snapshot.items.map { item in
            let named = item.document.value(at: field ?? ["_id"]) ?? .null
            let value = data.axis.map { Self.value(of: item, in: $0.pattern) }
            return (
                item: item, value: value, id: KeyBound(["_id": item.document["_id"] ?? .null]),
                order: value?.bound ?? KeyBound(["label": named]),
                label: (field == nil ? value?.label : nil) ?? ShardKeyText.plain(named)
            )
        }
        for entry in keyed.sorted(by: { ($0.order, $0.id) < ($1.order, $1.id) }) {
            let (group, label) = (entry.item.segment ?? 0, TerminalText.cleanLine(entry.label))
            let tile = Tile(id: ShardKeyText.id(of: entry.id), label: label, isLit: entry.item.isUsed)
            groups[group].tiles.append(tile)
            if entry.item.isUsed { groups[group].isLit = true }
            guard let value = entry.value else { continue }
            if values.last?.bound != value.bound { values.append(value) }
            values[values.count - 1].count += 1
            if values[values.count - 1].mark == nil { values[values.count - 1].mark = tile.mark }
        }
        for (index, value) in values.enumerated() {
            values[index].zone = data.axis?.zones.first { $0.range.contains(value.bound.key) }
        }
    }

    /// A block is the chunk size, which is what one migration carries, or a multiple if there would be too many.
    init?(blocksOf data: ShardingSnapshot, in cluster: Cluster) {
        guard let axis = data.axis, !axis.isSample,
            let entry = data.namespace.flatMap({ cluster.catalog.collections[$0] })
        else { return nil }
        var size = cluster.catalog.rangeSizeBytes(entry)
        while data.shards.contains(where: { $0.bytes > Self.maxBlocksPerShard * size }) { size *= 2 }
        var runs: [[KeyAxis.Segment]] = []
        for segment in axis.segments {
            if runs.last?.last?.shard != segment.shard { runs.append([]) }
            runs[runs.count - 1].append(segment)
        }
        guard (1...Self.maxChunks).contains(runs.count) else { return nil }
        request = nil
        blockBytes = size
        groups = runs.enumerated().map { index, run in
            let keys = KeyLabels(pattern: axis.pattern).words(from: run[0].range.min, to: run[run.count - 1].range.max)
            let bytes = run.reduce(0) { $0 + $1.bytes }
            return Group(
                segment: run[0], shard: run[0].shard,
                keys: TerminalText.cleanLine(keys),
                blocks: bytes == 0 ? 0 : max(Int((bytes + size / 2) / size), 1), move: run.compactMap(\.move).first,
                blocksID: "run-\(run[0].shard)-\(runs[index...].count { $0[0].shard == run[0].shard })")
        }
    }

    private static func value(of item: DocumentsSnapshot.Item, in pattern: ShardKeyPattern) -> Value {
        let plain = pattern.fields.map { item.document.value(at: $0.path) ?? .null }
        let routed = plain.indices.map { (pattern.fields[$0].name, pattern.routed(plain[$0], at: $0)) }
        let label = TerminalText.cleanLine(KeyLabels(pattern: pattern).text(of: plain))
        let fields = plain.prefix(2).map { TerminalText.cleanLine(ShardKeyText.plain($0)) }
        return Value(bound: KeyBound(BSONDocument(routed)), label: label, fields: fields, group: item.segment ?? 0)
    }

    private static func groups(of axis: KeyAxis, isQueried: Bool) -> [Group] {
        axis.segments.enumerated().map { index, segment in
            let isSearched = axis.query?.spans?.contains { $0.from.segment <= index && index <= $0.to.segment } ?? true
            return Group(
                segment: segment, shard: segment.shard,
                keys: TerminalText.cleanLine(KeyLabels(pattern: axis.pattern).words(for: segment.range)),
                isLit: isQueried && isSearched && axis.query?.shards.contains(segment.shard) == true)
        }
    }

    /// Whether a value has a predecessor in its own chunk.
    func canSplit(before index: Int) -> Bool {
        index > 0 && values[index - 1].group == values[index].group && groups[values[index].group].segment?.move == nil
    }

    /// Whether another tile has the same label.
    func isDuplicate(_ tile: Tile) -> Bool { groups.lazy.flatMap(\.tiles).count { $0.label == tile.label } > 1 }

    func isLit(shard: Int) -> Bool { groups.contains { $0.shard == shard && $0.isLit } }

    /// The spotlight names of what the last request has used.
    func names(isLit: Bool) -> [String] { !isLit ? [] : request == .insert ? ["new"] : ["query", "queried"] }
}
