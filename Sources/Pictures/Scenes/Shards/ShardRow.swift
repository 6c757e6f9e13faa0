import CloudPlatform
import ShardCluster

/// One row of the scene, with its position.
struct ShardRow {
    enum Content: Equatable {
        /// An index into the snapshot's shards.
        case shard(Int)
        /// Atlas is provisioning it.
        case starting
        case planned
        /// A shard that exists only after the step's solution.
        case goal
        /// The shards that do not get a row of their own.
        case others([Int])
    }

    let name: String
    let content: Content
    var box = Rect(0, 0, 0, 0)
    /// Whether a line of text goes below its chunks.
    var hasFootnote: Bool = false
    var layout: SceneLayout = .wide

    var shards: [Int] {
        switch content {
        case .shard(let index): [index]
        case .others(let indexes): indexes
        case .starting, .planned, .goal: []
        }
    }

    /// Whether there is room for two lines of text.
    var isTall: Bool { box.height >= layout.pick(38, narrow: 33) }

    /// Whether the texts are in one line above the chunks, instead of on both sides of them.
    var isStacked: Bool { layout == .narrow && isTall }

    /// Where the chunks are drawn.
    var track: Rect {
        if isStacked { return Rect(box.x + 6, box.y + 19, box.width - 12, box.height - (hasFootnote ? 37 : 23)) }
        if layout == .narrow { return Rect(box.x + 80, box.y + 4, box.width - 158, box.height - 8) }
        if hasFootnote { return Rect(box.x + 102, box.y + 5, box.width - 204, min(40, box.height - 23)) }
        let height = min(48, box.height - (isTall ? 10 : 8))
        return Rect(box.x + 102, box.centre.y - height / 2, box.width - 204, height)
    }

    static func all(of scene: ShardsScene, target: ShardsScene?, layout: SceneLayout) -> [ShardRow] {
        let maxRows: Int = layout.pick(8, narrow: 6)
        var future = (scene.atlas?.pending ?? []).map { ShardRow(name: $0, content: .starting) }
        let wanted = target?.data.shards.map(\.name) ?? []
        var known = Set(scene.data.shards.map(\.name) + future.map(\.name))
        for name in scene.planned + wanted where known.insert(name).inserted {
            future.append(ShardRow(name: name, content: wanted.contains(name) ? .goal : .planned))
        }
        future = Array(future.prefix(max(2, maxRows - scene.data.shards.count)))
        var rows = present(in: scene, room: maxRows - future.count) + future
        let area: Rect = layout.pick(Rect(160, 20, 560, 186), narrow: Rect(110, 19, 242, 149))
        let gap: Double = layout.pick(rows.count <= 3 ? 12 : rows.count == 4 ? 8 : 3, narrow: rows.count <= 3 ? 6 : 4)
        let boxes = area.rows(rows.count, gap: gap, maxHeight: layout.pick(78, narrow: 64))
        for index in rows.indices {
            rows[index].box = boxes[index]
            rows[index].layout = layout
            rows[index].hasFootnote =
                boxes[index].height >= layout.pick(34, narrow: 44) && scene.otherData[rows[index].name] != nil
        }
        return rows
    }

    /// If not all fit, those without a primary are kept first, then the newest one, then the oldest ones.
    private static func present(in scene: ShardsScene, room: Int) -> [ShardRow] {
        let shards = scene.data.shards
        func row(_ index: Int) -> ShardRow { ShardRow(name: shards[index].name, content: .shard(index)) }
        guard shards.count > room else { return shards.indices.map(row) }
        var shown: Set<Int> = []
        for index in shards.indices.filter({ !shards[$0].hasPrimary }) + [shards.count - 1] + Array(shards.indices)
        where shown.count < room - 1 {
            shown.insert(index)
        }
        let others = shards.indices.filter { !shown.contains($0) }
        return shown.sorted().map(row) + [ShardRow(name: "\(others.count) more", content: .others(others))]
    }
}
