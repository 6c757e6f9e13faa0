import ShardCluster

/// The positions in the drawing with tiles, which is as tall as its contents need.
///
/// The app and the router are to the left of the shards, or in the narrow layout above them.
struct TileLayout {
    private(set) var app = Rect(0, 0, 0, 0)
    private(set) var router: Rect?
    /// The shards that exist, followed by those to be added.
    private(set) var shards: [Rect] = []
    /// One for each of `Tiles.groups`.
    private(set) var groups: [Rect]
    /// The cells of the key axis, one for each of `Tiles.values`. A long axis takes several lines.
    private(set) var cells: [Rect] = []
    /// With blocks, the row below the shards for the balancer and for adding a shard.
    private(set) var controls: Rect?
    private(set) var bounds: Rect

    private let layout: SceneLayout
    private let track: Rect
    private let columns: Int
    /// The distance from one tile to the next.
    private let pitch: Point
    /// The height of a chunk's heading.
    private let heading: Double

    /// The height of the line with the values of a compound key's first field.
    static let levelHeight: Double = 20
    private static let gap = 4.0
    private static let gripWidth = 18.0
    private static let padding = 6.0
    private static let routerHeading = 26.0

    private var routeHeight: Double { layout.pick(24, narrow: 19) }
    var tileStyle: TextStyle { layout.pick(.bold, narrow: .small) }

    init(_ tiles: Tiles, shardCount: Int, layout: SceneLayout) {
        let isSharded = tiles.groups[0].segment != nil
        self.layout = layout
        bounds = layout.bounds
        groups = tiles.groups.map { _ in Rect(0, 0, 0, 0) }
        heading = isSharded ? layout.pick(21, narrow: 19) : Self.padding
        track = layout.pick(Rect(342, 0, 372, 0), narrow: Rect(20, 0, 326, 0))
        let style: TextStyle = layout.pick(.bold, narrow: .small)
        let widest = tiles.groups.flatMap(\.tiles).map { style.width(of: $0.label) }.max() ?? 0
        let room = track.width - 2 * Self.padding + Self.gap
        if tiles.blockBytes == nil {
            columns = min(max(Int(room / (widest + Self.gap + 3)), 4), 8)
            pitch = Point(room / Double(columns), layout.pick(26, narrow: 22))
        } else {
            pitch = Point(Self.blockPitch(of: tiles, in: track), layout.pick(25, narrow: 18))
            columns = Int(room / pitch.x)
        }

        let table = isSharded ? Self.routerHeading + routeHeight * Double(groups.count) + 3 : 0
        placeShards(shardCount, of: tiles, in: track, top: layout.pick(0, narrow: max(table, 46) + 10))
        if isSharded {
            router = layout.pick(Rect(0, 72, 196, table), narrow: Rect(14, 0, 204, table))
            app = layout.pick(Rect(0, 0, 196, 46), narrow: Rect(234, 0, 118, 46))
        } else {
            let middle = shards[tiles.groups[0].shard].centre.y
            app = layout.pick(Rect(0, middle - 23, 122, 46), narrow: Rect(14, 0, 140, 46))
        }
        bounds.height = max(shards[shardCount - 1].maxY, router?.maxY ?? 0)
        if !tiles.values.isEmpty { placeCells(tiles.values) }
        guard tiles.blockBytes != nil else { return }
        let left = layout.pick(0.0, narrow: 14)
        controls = Rect(left, bounds.height + 12, bounds.width - left, 40)
        bounds.height += 52
    }

    /// Blocks get narrower so that each shard's fit on one line, which makes the shards comparable like bars.
    private static func blockPitch(of tiles: Tiles, in track: Rect) -> Double {
        let fitting = Dictionary(grouping: tiles.groups, by: \.shard).values.map { groups -> Double in
            let room = track.width + padding - Double(groups.count) * (3 * padding - gap)
            return room / Double(max(groups.reduce(0) { $0 + $1.blocks }, 1))
        }
        return min(max(fitting.min() ?? 0, 10), 22).rounded(.down)
    }

    private mutating func placeShards(_ count: Int, of tiles: Tiles, in track: Rect, top: Double) {
        let title = layout.pick(0.0, narrow: 18)
        let contents = (0..<count).map { flow(tiles, on: $0, in: track) }
        let needs = contents.map { max($0 + title + 2 * Self.padding, layout.pick(60, narrow: 44)) }
        // While there is room, the wide layout keeps its height, so that a move shifts as little as possible.
        let even = layout.pick((246.0 + 8) / Double(count) - 8, narrow: 0)
        let spare = max(even - needs.reduce(0, +) / Double(count), 0)
        let left = layout.pick(236.0, narrow: 14)
        for (shard, need) in needs.enumerated() {
            let height = needs.allSatisfy { $0 <= even } ? even : need + spare
            let box = Rect(left, shards.last.map { $0.maxY + 8 } ?? top, bounds.width - left, height)
            for index in groups.indices where tiles.groups[index].shard == shard {
                groups[index].y += box.centre.y + (title - contents[shard]) / 2
            }
            shards.append(box)
        }
    }

    /// Arranges a shard's chunks like the words of a paragraph, and returns their height.
    private mutating func flow(_ tiles: Tiles, on shard: Int, in track: Rect) -> Double {
        var next = Point(track.x, 0)
        var bottom = 0.0
        for (index, group) in tiles.groups.enumerated() where group.shard == shard {
            let count = group.tiles.count + group.blocks
            let content = Double(min(count, columns)) * pitch.x - Self.gap
            let title = tiles.blockBytes == nil ? min(TextStyle.small.width(of: group.keys), 150) + Self.gripWidth : 6
            let width = max(content, title) + 2 * Self.padding
            let lines = max((count + columns - 1) / columns, 1)
            if next.x + width > track.maxX + 1 { next = Point(track.x, bottom + Self.padding) }
            groups[index] = Rect(next.x, next.y, width, heading + Double(lines) * pitch.y + Self.padding - Self.gap)
            next.x += width + Self.padding
            bottom = max(bottom, groups[index].maxY)
        }
        return bottom
    }

    private mutating func placeCells(_ values: [Tiles.Value]) {
        let left = layout.pick(84.0, narrow: 0)
        let widest = values.map { tileStyle.width(of: $0.cellLabel) }.max() ?? 0
        let fitting = Int((bounds.width - left) / min(max(widest + 2, 26), values.count > 24 ? 64 : 80))
        let lines = (values.count + fitting - 1) / fitting
        let perLine = (values.count + lines - 1) / lines
        let width = (bounds.width - left) / Double(perLine)
        // The wide layout has dots above the axis, and the label of a split below it.
        let step = layout.pick(values.contains { $0.count > 2 } ? 62.0 : 44, narrow: 34)
        let levels = [values[0].fields.count > 1, values.contains { $0.zone != nil }].count { $0 }
        let level = Double(levels) * Self.levelHeight
        cells = values.indices.map {
            Rect(
                left + Double($0 % perLine) * width, bounds.height + Double($0 / perLine) * (step + level) + step - 20,
                width, 22)
        }
        bounds.height = cells[cells.count - 1].maxY + layout.pick(max(24, level), narrow: 2 + level)
    }

    func tile(_ index: Int, ofGroup group: Int) -> Rect {
        Rect(
            groups[group].x + Self.padding + Double(index % columns) * pitch.x,
            groups[group].y + heading + Double(index / columns) * pitch.y, pitch.x - Self.gap, pitch.y - Self.gap)
    }

    /// Where the next block arrives on a shard.
    func landing(on shard: Int, of tiles: Tiles) -> Point {
        let last = tiles.groups.lastIndex { $0.shard == shard }.map { groups[$0].maxX }
        return Point(min(last ?? track.x, track.maxX - pitch.x) + pitch.x / 2, shards[shard].centre.y + heading / 2)
    }

    /// A row of the router's table.
    func route(_ index: Int, in router: Rect) -> Rect {
        let top = router.y + Self.routerHeading + Double(index) * routeHeight
        return Rect(router.x + 5, top, router.width - 10, routeHeight - 3)
    }
}
