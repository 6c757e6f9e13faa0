import BSON
import Wording

/// Shards with a tile for each document, and a further view for each tile that is opened.
struct DocumentsDrawing {
    private let scene: DocumentsScene
    private let canvas: Canvas
    private let layout: DocumentsLayout

    init(_ scene: DocumentsScene, on canvas: Canvas) {
        self.scene = scene
        self.canvas = canvas
        layout = DocumentsLayout(scene, layout: canvas.layout)
    }

    func draw() {
        canvas.ownBounds = layout.bounds
        canvas.views(count: layout.tiles.count + 1) { view, ids in
            if view == 0 {
                drawShards(linkingTo: ids.dropFirst())
            } else {
                drawOpen(layout.tiles[view - 1], back: ids[0])
            }
        }
    }

    private func drawShards(linkingTo views: ArraySlice<String>) {
        canvas.named(["costs"]) {
            for (cost, box) in zip(scene.costs, layout.costs) {
                canvas.pill(
                    cost.text, at: box.centre, cost.isOverBudget ? .failure : .text, maxWidth: box.width, key: "cost")
            }
        }
        for (shard, box) in zip(scene.shards, layout.shards) {
            canvas.named(["shards", shard.name]) {
                canvas.rect(box, shard.isAsked ? .outline : .tinted, shard.isAsked ? .accent : .rule, radius: 9)
                canvas.text(
                    shard.name, at: Point(box.x + 11, box.y + 13), .bold, maxWidth: box.width - 70, key: "title")
                guard shard.isAsked else { return }
                canvas.text("asked", at: Point(box.maxX - 10, box.y + 13), .small, .accent, anchor: .end, maxWidth: 50)
            }
        }
        canvas.named(["tiles"]) {
            for heading in layout.headings { draw(heading, .dim) }
            for (tile, view) in zip(layout.tiles, views) {
                let label = "Open \(tile.collection): \(DocumentText.summary(of: tile.content.document))"
                canvas.link(to: view, label: label, area: tile.box.inset(-1, -1), isCurrent: false) { draw(tile) }
            }
        }
        guard let omission = scene.omission else { return }
        canvas.text(omission, at: Point(0, layout.bounds.maxY - 8), .small, maxWidth: layout.bounds.width)
    }

    private func draw(_ tile: DocumentsLayout.Tile) {
        let ink = Ink.owner(tile.shard)
        let isLit = tile.content.use != nil
        canvas.rect(tile.box, isLit ? .solid : .wash, ink, radius: 5)
        for label in tile.labels { draw(label, isLit ? ink.label : .text) }
        for element in tile.elements {
            let box = Rect(element.box.x + 2, element.box.y, element.box.width - 1, element.box.height)
            canvas.rect(box, .outline, ink)
            draw(DocumentsLayout.Label(text: element.text, box: box), .text)
        }
    }

    private func draw(_ label: DocumentsLayout.Label, _ ink: Ink) {
        canvas.text(label.text, at: label.box.left.moved(4, 0), .small, ink, maxWidth: label.box.width - 7)
    }

    private func drawOpen(_ tile: DocumentsLayout.Tile, back: String) {
        let (box, document) = (layout.bounds, tile.content.document)
        let lineHeight = 16.0
        let limit = Int((box.height - 40) / lineHeight)
        var lines = DocumentText.lines(of: document, limit: limit + 1)
        if lines.count > limit { lines = lines.prefix(limit - 1) + [("The rest does not fit here.", false)] }
        canvas.rect(box, .outline, .owner(tile.shard), radius: 9)
        let title = "\(tile.collection) on \(scene.shards[tile.shard].name), \(counted(document.bytes.count, "byte"))"
        canvas.text(title, at: Point(12, 18), .bold, maxWidth: box.width - 90)
        let button = Rect(box.maxX - 68, 6, 60, 24)
        canvas.link(to: back, label: "Close the document", area: button, isCurrent: true) {
            canvas.pill("Close", at: button.centre, .accent, maxWidth: button.width, key: "close")
        }
        for (index, line) in lines.enumerated() {
            let start = Point(line.isElement ? 30 : 12, 42 + lineHeight * Double(index))
            canvas.text(line.text, at: start, .small, .text, maxWidth: box.width - start.x - 8)
        }
    }
}
