import CloudPlatform
import ShardCluster

/// One row of the scene, with its place.
struct ShardRow {
    enum Content: Equatable {
        /// An index into the snapshot's shards.
        case shard(Int)
        /// Atlas is provisioning it.
        case starting
        case planned
        /// Only the solution has it.
        case goal
        /// The shards for which there is no room.
        case others([Int])
    }

    let name: String
    let content: Content
    var box = Rect(0, 0, 0, 0)

    static let area = Rect(272, 0, 448, 204)
    private static let maxRows = 8

    var shards: [Int] {
        switch content {
        case .shard(let index): [index]
        case .others(let indexes): indexes
        case .starting, .planned, .goal: []
        }
    }

    /// Whether there is room for two lines of text.
    var isTall: Bool { box.height >= 38 }

    /// Where the ranges are drawn.
    var track: Rect {
        let height = min(32, box.height - (isTall ? 16 : 8))
        return Rect(box.x + 102, box.centre.y - height / 2, box.width - 188, height)
    }

    static func all(of scene: ShardsScene, target: ShardsScene?) -> [ShardRow] {
        var future = (scene.atlas?.pending ?? []).map { ShardRow(name: $0, content: .starting) }
        let wanted = target?.data.shards.map(\.name) ?? []
        var known = Set(scene.data.shards.map(\.name) + future.map(\.name))
        for name in scene.planned + wanted where known.insert(name).inserted {
            future.append(ShardRow(name: name, content: wanted.contains(name) ? .goal : .planned))
        }
        future = Array(future.prefix(max(2, maxRows - scene.data.shards.count)))
        var rows = present(in: scene, room: maxRows - future.count) + future
        let boxes = area.rows(rows.count, gap: rows.count <= 3 ? 14 : rows.count == 4 ? 10 : 5, maxHeight: 64)
        for index in rows.indices { rows[index].box = boxes[index] }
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
