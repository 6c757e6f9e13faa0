import BSON
import LabViews
import ShardCluster

/// All keys from MinKey to MaxKey. A range is as wide as its share of the documents, and new documents fall onto it.
struct KeyAxisDrawing {
    let scene: ShardsScene
    let canvas: Canvas

    private static let bar = Rect(46, 254, 674, 20)
    private static let labelLine = 288.0

    func draw() {
        canvas.text("Keys", at: Point(0, Self.bar.centre.y), .bold, maxWidth: 42)
        guard let axis = scene.data.axis, !axis.segments.isEmpty else { return drawEmpty() }
        let boxes = Self.boxes(of: axis.segments)
        func position(_ place: KeyAxis.Place) -> Double {
            boxes[place.segment].x + boxes[place.segment].width * place.share
        }
        if let change = scene.data.resharding {
            draw(change)
        } else {
            drawArrivals(axis.arrivals.map { (position($0), axis.segments[$0.segment].shard) })
        }
        let label = "Key axis, \(ShardKeyText.document(axis.key))"
        canvas.part("keys", name: scene.data.namespace?.text, label: label, commands: scene.collectionCommands) {
            for (segment, box) in zip(axis.segments, boxes) {
                canvas.rect(
                    box.inset(min(1.25, box.width / 8), 0), segment.move == nil ? .solid : .hatched,
                    scene.ink(ofShard: segment.shard), radius: 3,
                    key: axis.isSample ? nil : ShardKeyText.id(of: segment))
            }
        }
        drawEnds()
        for zone in axis.zones { drawZone(zone.name, from: position(zone.from), to: position(zone.to)) }
        drawBounds(axis, boxes)
    }

    private static func boxes(of segments: [KeyAxis.Segment]) -> [Rect] {
        let count = Double(segments.count)
        let total = Double(segments.reduce(0) { $0 + $1.documents })
        let minWidth = total == 0 ? bar.width / count : min(14, bar.width / count / 3)
        var left = bar.x
        return segments.map { segment in
            let width = minWidth + (bar.width - minWidth * count) * Double(segment.documents) / max(total, 1)
            defer { left += width }
            return Rect(left, bar.y, width, bar.height)
        }
    }

    private func drawEmpty() {
        let label = "Key axis, no shard key yet"
        canvas.part("keys", name: scene.data.namespace?.text, label: label, commands: scene.collectionCommands) {
            canvas.rect(Self.bar, .dashed, .dim)
            canvas.text("no shard key yet", at: Self.bar.centre, .small, anchor: .middle, maxWidth: 300)
        }
        drawEnds()
    }

    private func drawEnds() {
        canvas.text("MinKey", at: Point(Self.bar.x, Self.labelLine), .small, maxWidth: 60)
        canvas.text("MaxKey", at: Point(Self.bar.maxX, Self.labelLine), .small, anchor: .end, maxWidth: 60)
    }

    /// One falling dot for each sampled key, in the colour of the shard that gets it.
    private func drawArrivals(_ dots: [(left: Double, shard: Int)]) {
        guard let first = dots.map(\.left).min(), let last = dots.map(\.left).max() else { return }
        if dots.count >= 8, last - first < Self.bar.width / 4, Set(dots.map(\.shard)).count == 1 {
            drawHotSpot(from: first, to: last)
        }
        canvas.textIfFree("new", at: Point(0, Self.bar.y - 16), .small, key: "rain-text")
        var paths: [Int: Path] = [:]
        for (index, dot) in dots.enumerated() {
            let left = min(max(dot.left, Self.bar.x + 3), Self.bar.maxX - 3)
            let height = 14 + Double((index * index * 7 + index * 3) % 23)
            paths[dot.shard, default: Path()] += .line(Point(left, Self.bar.y - height), Point(left, Self.bar.y - 2))
        }
        for (shard, path) in paths.sorted(by: { $0.key < $1.key }) {
            canvas.flow(path, scene.ink(ofShard: shard), spacing: 30, size: 5.5, key: "rain-\(shard)")
        }
    }

    private func drawHotSpot(from first: Double, to last: Double) {
        let (left, right) = (first - 8, min(last + 8, Self.bar.maxX + 3))
        let box = Rect(left, Self.bar.y - 35, right - left, Self.bar.height + 39)
        canvas.rect(box, .tinted, .warning, radius: 7, key: "hot")
        let isOnRight = box.centre.x > Self.bar.centre.x
        canvas.textIfFree(
            "all new keys land here", at: Point(isOnRight ? box.x - 8 : box.maxX + 8, Self.bar.y - 16), .small,
            .warning,
            anchor: isOnRight ? .end : .start, key: "hot-text")
    }

    private func draw(_ change: ShardingSnapshot.KeyChange) {
        let box = Rect(Self.bar.x, Self.bar.y - 15, Self.bar.width, 10)
        canvas.rect(box, .dashed, .dim, key: "copy-track")
        canvas.rect(Rect(box.x, box.y, box.width * change.progress, box.height), .hatched, .accent, key: "copy")
        let text = "a copy with the key \(ShardKeyText.document(change.key)): \(Figure.percent(change.progress))"
        canvas.text(text, at: Point(box.x, box.y - 11), .small, .accent, maxWidth: box.width, key: "copy-text")
    }

    private func drawZone(_ name: String, from: Double, to: Double) {
        let (left, right) = (from + 2, max(to - 2, from + 8))
        let top = Self.bar.maxY + 2
        let bracket = Path.line(Point(left, top), Point(left, top + 4), Point(right, top + 4), Point(right, top))
        canvas.stroke(bracket, .text)
        canvas.textIfFree(
            "zone " + name, at: Point((left + right) / 2, Self.labelLine + 2), .small, .text, anchor: .middle)
    }

    private func drawBounds(_ axis: KeyAxis, _ boxes: [Rect]) {
        guard !axis.isHashed else {
            canvas.textIfFree(
                "in the order of their hashes", at: Point(Self.bar.centre.x, Self.labelLine), .small, anchor: .middle)
            return
        }
        var (previous, free) = ("", Self.bar.x + 70)
        for (segment, box) in zip(axis.segments, boxes).dropFirst() where box.x >= free {
            let text = ShardKeyText.short(segment.range.min.document)
            guard text != previous, canvas.textIfFree(text, at: Point(box.x, Self.labelLine), .small, anchor: .middle)
            else { continue }
            (previous, free) = (text, box.x + 64)
        }
    }
}
