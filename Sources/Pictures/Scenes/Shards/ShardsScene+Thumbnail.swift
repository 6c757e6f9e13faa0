import ShardCluster

/// Close-ups for thumbnails, at whose size the whole scene looks alike in all labs.
extension ShardsScene {
    private var columns: [Rect] { Rect(20, 80, 680, 216).columns(data.shards.count, gap: 36) }

    func drawDrain(from source: Int, of axis: KeyAxis, on canvas: Canvas) {
        for (index, box) in columns.enumerated() {
            canvas.rect(box, index == source ? .tinted : .outline, index == source ? .warning : .rule, radius: 14)
            var top = box.maxY - 6
            for segment in axis.segments where segment.shard == index {
                let height = (box.height - 16) * Double(segment.documents) / max(maxDocuments, 1)
                top -= height
                canvas.rect(Rect(box.x + 10, top, box.width - 20, height - 4), .solid, ink(ofShard: index))
            }
            let control = Point(box.centre.x, -30)
            let arrow = Path.curve(columns[source].top, via: control, box.top) + .arrowhead(at: box.top, from: control)
            if index != source { canvas.stroke(arrow, .warning, width: 4) }
        }
    }

    func drawInsert(into axis: KeyAxis, on canvas: Canvas) {
        for (index, chunk) in Rect(0, 110, 720, 40).columns(axis.segments.count, gap: 4).enumerated() {
            let shard = axis.segments[index].shard
            for (number, place) in axis.arrivals.enumerated() where place.segment == index {
                let point = Point(chunk.x + chunk.width * place.share, Double(8 + number * 37 % 89))
                canvas.circle(point, radius: 6, .solid, ink(ofShard: shard))
            }
            let box = Rect(centre: columns[shard].bottom.moved(0, -30), min(150, columns[0].width), 60)
            canvas.stroke(.line(chunk.bottom, box.top), ink(ofShard: shard), width: 4)
            canvas.rect(chunk, .solid, ink(ofShard: shard), radius: 8)
            canvas.node(box, data.shards[shard].name, border: ink(ofShard: shard), fill: .tinted)
        }
    }
}
