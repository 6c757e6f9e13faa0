import ShardCluster

/// The values of the shard key in order, with a dot for each document. A click between two values splits their chunk.
struct TileAxisDrawing {
    let scene: ShardsScene
    let tiles: Tiles
    let layout: TileLayout
    let canvas: Canvas

    private static let maxDots = 5

    func draw() {
        guard let axis = scene.data.axis, let first = layout.cells.first else { return }
        canvas.group("keys") {
            let title = KeyLabels(pattern: axis.pattern).fields.joined(separator: ", ")
            if !canvas.isNarrow { canvas.text(title, at: Point(0, first.centre.y), .bold, maxWidth: first.x - 4) }
            drawBars()
            for (value, cell) in zip(tiles.values, layout.cells) { draw(value, in: cell) }
        }
        for index in tiles.values.indices where tiles.canSplit(before: index) { drawSplit(before: index) }
    }

    /// One for each chunk and line.
    private func drawBars() {
        var bars: [(group: Int, box: Rect)] = []
        for (value, cell) in zip(tiles.values, layout.cells) {
            if bars.last?.group == value.group, bars.last?.box.y == cell.y {
                bars[bars.count - 1].box.width += cell.width
            } else {
                bars.append((value.group, cell))
            }
        }
        for (index, box) in bars {
            let group = tiles.groups[index]
            canvas.rect(
                box.inset(canvas.pick(2.5, narrow: 1.5), 0), .solid, scene.ink(ofShard: group.shard), radius: 5,
                key: group.segment.map(ShardKeyText.id))
        }
    }

    private func draw(_ value: Tiles.Value, in cell: Rect) {
        let ink = scene.ink(ofShard: tiles.groups[value.group].shard)
        canvas.text(value.label, at: cell.centre, layout.tileStyle, .card, anchor: .middle, maxWidth: cell.width - 1)
        guard !canvas.isNarrow else { return }
        let isCounted = value.count > Self.maxDots
        for dot in 0..<(isCounted ? 3 : value.count) {
            canvas.circle(cell.top.moved(0, -6 - 7 * Double(dot)), radius: 2.8, .solid, ink)
        }
        if isCounted {
            canvas.text("\(value.count)", at: cell.top.moved(0, -31), .small, ink, anchor: .middle, maxWidth: 24)
        }
    }

    private func drawSplit(before index: Int) {
        let (value, cell) = (tiles.values[index], layout.cells[index])
        guard let command = scene.split(at: value.bound, titled: "Split before " + value.label) else { return }
        let left = max(cell.x - cell.width / 2, 0)
        let area = Rect(left, cell.y - 8, cell.centre.x - left, cell.height + 12)
        canvas.split("split-" + ShardKeyText.id(of: value.bound), command, area: area) {
            canvas.stroke(.line(Point(cell.x, cell.y + 1), Point(cell.x, cell.maxY)), .card, .dashed, width: 1)
        } preview: {
            let width = min(TextStyle.bold.width(of: command.title) + 12, 240)
            let top = canvas.pick(cell.maxY + 4, narrow: cell.y - 28)
            let label = Rect(min(max(cell.x - width / 2, 0), layout.bounds.width - width), top, width, 21)
            canvas.stroke(.line(Point(cell.x, cell.y - 28), Point(cell.x, cell.maxY + 4)), .text, .dashed, width: 2)
            canvas.rect(label, .solid, .text, radius: 6)
            canvas.text(command.title, at: label.centre, .bold, .card, anchor: .middle, maxWidth: width - 8)
        }
    }
}
