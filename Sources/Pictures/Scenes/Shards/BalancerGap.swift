import ShardCluster
import Wording

/// The difference between the fullest and the emptiest shard, and the one below which the balancer stops.
struct BalancerGap: Equatable {
    let bytes: Int64
    let limitBytes: Int64
    /// The numbers of documents that count as balanced, from that of the emptiest shard.
    let documents: ClosedRange<Double>
    private let maxDocuments: Double

    /// Nil unless the sizes of the shards alone decide what the balancer does.
    init?(of data: ShardingSnapshot, in cluster: Cluster) {
        guard data.axis?.zones.isEmpty == true, data.shards.count > 1, !data.shards.contains(where: \.isDraining),
            let entry = data.namespace.flatMap({ cluster.catalog.collections[$0] }),
            let emptiest = data.shards.min(by: { $0.bytes < $1.bytes }),
            let fullest = data.shards.max(by: { $0.bytes < $1.bytes }), fullest.bytes > 0
        else { return nil }
        bytes = fullest.bytes - emptiest.bytes
        limitBytes = BalancerPolicy.imbalanceRanges * cluster.rangeSizeBytes(of: entry)
        maxDocuments = Double(fullest.documents)
        let start = Double(emptiest.documents)
        documents = start...start + Double(limitBytes) * Double(fullest.documents) / Double(fullest.bytes)
    }

    var table: SceneTable {
        SceneTable(
            "Gap between the fullest and the emptiest shard", columns: ["now", "the balancer stops below"],
            rows: [[bytes, limitBytes].map(Figure.bytes)])
    }

    /// A line before which all rows must end, and a bracket for the gap. `scale` documents fill a row.
    func draw(across rows: [ShardRow], scale: Double, on canvas: Canvas) {
        guard let last = rows.last else { return }
        let ink: Ink = bytes < limitBytes ? .good : .warning
        let left = last.track.x + last.track.width * documents.lowerBound / scale
        let right = min(last.track.x + last.track.width * documents.upperBound / scale, last.track.maxX)
        let limit = rows.filter { !$0.shards.isEmpty }.reduce(Path()) { path, row in
            path + .line(Point(right, row.isStacked ? row.track.y : row.box.y), Point(right, row.box.maxY))
        }
        canvas.stroke(limit, .good, .dashed, width: 2, key: "balanced")
        let end = last.track.x + last.track.width * maxDocuments / scale
        let (top, foot) = (last.box.maxY - 4, last.box.maxY + 2)
        let sides = Path.line(Point(left, top), Point(left, foot), Point(end, foot), Point(end, top))
        canvas.stroke(sides, ink, key: "band")
        let text = "gap: \(Figure.bytes(bytes)); the balancer stops below \(Figure.bytes(limitBytes))"
        let half = TextStyle.small.width(of: text) / 2 + 1
        let middle = min(max((left + end) / 2, half), canvas.bounds.maxX - half)
        canvas.textIfFree(text, at: Point(middle, foot + 8), .small, ink, anchor: .middle, key: "band-text")
    }
}
