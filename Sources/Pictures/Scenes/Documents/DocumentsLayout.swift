import BSON
import LabViews
import Wording

/// Where the scene `documents` draws everything. The shards are side by side, or in the narrow layout stacked.
struct DocumentsLayout {
    struct Label {
        let text: String
        let box: Rect
    }

    struct Tile {
        let content: ShardContents.Tile
        let collection: String
        let shard: Int
        var box: Rect
        /// The fields that are no arrays, the name of each array, and the number of elements that do not fit.
        var labels: [Label] = []
        var elements: [Label] = []
    }

    private(set) var bounds: Rect
    private(set) var costs: [Rect] = []
    private(set) var shards: [Rect] = []
    private(set) var headings: [Label] = []
    private(set) var tiles: [Tile] = []

    static let maxArrays: Int = 3
    private static let maxArrayRows: Double = 3
    private static let lineHeight: Double = 20
    /// Leaves room for ten lines of an opened document.
    private static let minHeight: Double = 204

    init(_ scene: DocumentsScene, layout: SceneLayout) {
        bounds = Rect(0, 0, layout.bounds.width, 0)
        var header = Flow(in: bounds)
        for cost in scene.costs { costs.append(header.place(width: Self.width(of: cost.text) + 8)) }
        let top = costs.isEmpty ? 0 : header.bottom + 6
        let columns = bounds.columns(scene.shards.count, gap: 8)
        for (index, shard) in scene.shards.enumerated() {
            var box = layout.pick(columns[index], narrow: bounds)
            box.y = layout.pick(top, narrow: shards.last.map { $0.maxY + 6 } ?? top)
            box.height = place(shard, at: index, in: Rect(box.x + 6, box.y + 24, box.width - 12, 0)) + 6 - box.y
            shards.append(box)
        }
        let bottom = max(shards.map(\.maxY).max() ?? 0, layout.pick(Self.minHeight, narrow: 0))
        for index in shards.indices where layout == .wide { shards[index].height = bottom - top }
        bounds.height = max(bottom + (scene.omission == nil ? 0 : Self.lineHeight), Self.minHeight)
    }

    private static func width(of text: String) -> Double { TextStyle.small.width(of: text) + 10 }

    /// Returns the lower edge of the last tile.
    private mutating func place(_ shard: ShardContents, at index: Int, in area: Rect) -> Double {
        var flow = Flow(in: area)
        for collection in shard.collections {
            let heading = collection.name + (collection.key.map { ", by \($0)" } ?? "")
            headings.append(Label(text: heading, box: flow.place(width: area.width, height: 15)))
            for content in collection.tiles {
                let fields = content.document.prefix(50)
                let arrays = fields.compactMap { field in field.value.array.map { (name: field.key, elements: $0) } }
                let summary =
                    (content.use == .written ? "\u{270E} " : "")
                    + DocumentText.summary(of: fields.filter { $0.value.array == nil })
                let line = flow.place(width: arrays.isEmpty ? Self.width(of: summary) : area.width)
                var tile = Tile(content: content, collection: collection.name, shard: index, box: line)
                tile.labels.append(Label(text: summary, box: line))
                for array in arrays.prefix(Self.maxArrays) { Self.add(array.elements, named: array.name, to: &tile) }
                if arrays.count > Self.maxArrays {
                    Self.add([], named: "and \(arrays.count - Self.maxArrays) more arrays", to: &tile)
                }
                flow.extend(to: tile.box.maxY)
                tiles.append(tile)
            }
            guard let rest = collection.rest else { continue }
            headings.append(Label(text: rest, box: flow.place(width: Self.width(of: rest))))
        }
        return flow.bottom
    }

    private static func add(_ elements: [BSONValue], named name: String, to tile: inout Tile) {
        var flow = Flow(in: Rect(tile.box.x, tile.box.maxY, tile.box.width - 4, 0))
        func label(_ text: String) -> Label { Label(text: text, box: flow.place(width: width(of: text), height: 17)) }
        tile.labels.append(label(name.cut(to: 30)))
        for (index, element) in elements.enumerated() {
            guard flow.bottom - tile.box.maxY < (maxArrayRows - 1) * lineHeight || index == elements.count - 1 else {
                tile.labels.append(label("+ \(Figure.whole(elements.count - index)) more"))
                break
            }
            tile.elements.append(
                label(element.document.map { DocumentText.summary(of: $0) } ?? DocumentText.text(of: element)))
        }
        tile.box.height = flow.bottom + 3 - tile.box.y
    }
}

/// Places boxes from left to right, and continues in the next row when one is full.
private struct Flow {
    private let area: Rect
    private var next: Point
    private(set) var bottom: Double

    private static let gap: Double = 3

    init(in area: Rect) {
        self.area = area
        next = Point(area.x, area.y)
        bottom = area.y
    }

    mutating func place(width: Double, height: Double = 20) -> Rect {
        if next.x > area.x, next.x + width > area.maxX { next = Point(area.x, bottom + Self.gap) }
        let box = Rect(next.x, next.y, min(width, area.width), height)
        next.x = box.maxX + Self.gap
        extend(to: box.maxY)
        return box
    }

    mutating func extend(to edge: Double) { bottom = max(bottom, edge) }
}
