import ShardCluster

/// A dot above the key axis for each sampled new document, in the colour of the shard that gets it.
struct NewKeysDrawing {
    private struct Dot {
        let left: Double
        let segment: Int
    }

    let scene: ShardsScene
    let axis: KeyAxis
    let layout: KeyAxisLayout
    let canvas: Canvas

    private var bar: Rect { layout.bar }

    func draw() {
        let dots: [Dot] = axis.arrivals.enumerated().map { index, place in
            // An empty chunk has no documents to position a key by, so the dots are spread evenly across it.
            let box: Rect = layout.boxes[place.segment]
            let spread: Double = box.x + box.width * (Double(index) + 0.5) / Double(axis.arrivals.count)
            let left: Double = axis.segments[place.segment].documents == 0 ? spread : layout.x(of: place)
            return Dot(left: min(max(left, bar.x + 3), bar.maxX - 3), segment: place.segment)
        }
        guard !dots.isEmpty else { return }
        if !canvas.isNarrow { canvas.textIfFree("new", at: Point(0, layout.dotLine), .small, key: "rain-text") }
        // The dots stay below a label that is above the axis, such as that of a goal.
        let isLow: Bool = !canvas.isFree(Rect(bar.x, bar.y - canvas.pick(30, narrow: 21), bar.width, 4))
        canvas.named(["hot"]) { drawHotSpot(among: dots, isLow: isLow) }
        var paths: [Int: Path] = [:]
        for (index, dot) in dots.enumerated() {
            let scatter = index * (index * 7 + 3) % 23
            let height = 14 + Double(scatter) * canvas.pick(0.65, narrow: 0.3)
            paths[axis.segments[dot.segment].shard, default: Path()] += .line(
                Point(dot.left, bar.y - height * (isLow ? 0.6 : 1)), Point(dot.left, bar.y - 2))
        }
        for (shard, path) in paths.sorted(by: { $0.key < $1.key }) {
            canvas.named(scene.names(ofShard: shard)) {
                canvas.flow(
                    path, scene.ink(ofShard: shard), spacing: 30, size: canvas.pick(5, narrow: 4), key: "rain-\(shard)")
            }
        }
    }

    /// Frames the dots of the chunk that makes a shard hot. In a collection's only chunk they must be close together.
    private func drawHotSpot(among dots: [Dot], isLow: Bool) {
        let hot: Int? = scene.hotShard
        let groups: [[Dot]] = axis.segments.indices.map { index in
            hot == nil || axis.segments[index].shard == hot ? dots.filter { $0.segment == index } : []
        }
        guard let group = groups.max(by: { $0.count < $1.count }), group.count >= 8, 3 * group.count >= dots.count,
            let first = group.map(\.left).min(), let last = group.map(\.left).max()
        else { return }
        guard hot != nil && groups.count > 1 || group.count == dots.count && last - first < bar.width / 3 else {
            return
        }
        let (left, right) = (max(first - 7, bar.x - 3), min(last + 7, bar.maxX + 3))
        let rise: Double = canvas.pick(isLow ? 21 : 24, narrow: 15)
        let box = Rect(left, bar.y - rise, right - left, rise + 6)
        canvas.rect(box, .tinted, .warning, radius: 6, key: "hot")
        // The label would cover other dots.
        guard group.count == dots.count else { return }
        let isOnRight: Bool = box.centre.x > bar.centre.x
        canvas.textIfFree(
            "all new keys land here", at: Point(isOnRight ? box.x - 8 : box.maxX + 8, layout.dotLine), .small, .warning,
            anchor: isOnRight ? .end : .start, key: "hot-text")
    }
}
