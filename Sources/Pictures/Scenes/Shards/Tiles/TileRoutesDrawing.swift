import CloudPlatform
import ShardCluster
import Wording

/// The app, the router with its table, and the lanes to the shards.
struct TileRoutesDrawing {
    let scene: ShardsScene
    let tiles: Tiles
    let layout: TileLayout
    let canvas: Canvas

    /// Returns, for each group, the ids of the elements through which an insert reaches it.
    func draw() -> [[String]] {
        let used = tiles.names(isLit: tiles.request != nil)
        var app = ""
        canvas.named(["app", "clients"] + used) {
            canvas.group("app") {
                app = canvas.groupID
                if scene.data.axis?.insertError == nil {
                    canvas.node(layout.app, "App", activity, border: tiles.request == nil ? .rule : .accent)
                } else {
                    canvas.node(layout.app, "App", refusal, border: .failure, fill: .tinted)
                }
            }
        }
        guard let router = layout.router, let axis = scene.data.axis else {
            canvas.named(["app"]) { drawLane(ofGroup: 0, from: canvas.pick(layout.app.right, narrow: layout.app.left)) }
            return [[app]]
        }
        canvas.named(["router"] + used) { drawRouter(router, key: KeyLabels(pattern: axis.pattern).fields) }
        var routes = tiles.groups.map { _ in [app] }
        // Lanes overlap, so those in use are drawn last.
        for isLit in [false, true] {
            for (index, group) in tiles.groups.enumerated() where group.isLit == isLit {
                let row = layout.route(index, in: router)
                canvas.named(["router"] + tiles.names(isLit: isLit)) {
                    canvas.group("route-" + group.id) {
                        routes[index].append(canvas.groupID)
                        draw(group, in: row)
                    }
                    drawLane(ofGroup: index, from: Point(canvas.pick(router.maxX, narrow: router.x), row.centre.y))
                }
            }
        }
        return routes
    }

    private var hasTraffic: Bool {
        tiles.request == nil && (scene.work?.offered ?? 0 > 0 || tiles.blockBytes != nil && scene.isLoaded)
    }

    private var refusal: String {
        let cause = scene.data.axis?.insertError == 11000 ? ": duplicate key" : ""
        return "insert refused" + canvas.pick(cause, narrow: "")
    }

    private var activity: String {
        if tiles.request == .query, let axis = scene.data.axis, let query = axis.query {
            return canvas.pick("query: ", narrow: "") + QueryText(query: query, pattern: axis.pattern).filter
        }
        if let inserted = scene.data.axis?.inserted { return counted(inserted.reduce(0, +), "insert") }
        if tiles.blockBytes != nil, scene.isLoaded, let seconds = scene.load?.lastBatchSeconds {
            return Figure.decimal(seconds, places: 1) + " s per batch"
        }
        guard let rate = scene.work?.offered, rate > 0 else { return "" }
        return Figure.whole(Int(rate.rounded())) + " queries/s"
    }

    private func drawRouter(_ box: Rect, key: [String]) {
        let link: Path = canvas.pick(
            .line(layout.app.bottom, box.top), narrow: .line(layout.app.left, Point(box.maxX, layout.app.centre.y)))
        canvas.group("router") {
            canvas.stroke(link, tiles.request == nil ? .rule : .accent, width: 2, key: "link")
            if hasTraffic { canvas.flow(link, spacing: 12, size: 5, key: "dots") }
            canvas.rect(box, .outline, scene.data.hasRouter ? .rule : .failure, radius: 9, key: "box")
            canvas.text("Router", at: Point(box.x + 10, box.y + 15), .bold, maxWidth: 60, key: "title")
            canvas.text(
                scene.data.hasRouter ? "by " + key.joined(separator: ", ") : "down",
                at: Point(box.maxX - 10, box.y + 15),
                .small, anchor: .end, maxWidth: box.width - 76)
        }
    }

    private func draw(_ group: Tiles.Group, in row: Rect) {
        canvas.rect(row, group.isLit ? .tinted : .wash, group.isLit ? .accent : .rule, radius: 5, key: "box")
        let owner = canvas.text(
            "\u{2192} " + scene.data.shards[group.shard].name, at: row.right.moved(-5, 0), .small,
            scene.ink(ofShard: group.shard), anchor: .end, maxWidth: 84, key: "shard")
        canvas.text(group.keys, at: row.left.moved(5, 0), .small, .text, maxWidth: owner.x - row.x - 6, key: "keys")
    }

    private func drawLane(ofGroup index: Int, from start: Point) {
        let group = tiles.groups[index]
        let end = layout.shards[group.shard].left
        let lane: Path = canvas.pick(.lane(start, end), narrow: .bracket(start, end, x: 2))
        // In the narrow layout, the lanes to one shard lie on top of each other.
        let isFirst = tiles.groups.firstIndex { $0.shard == group.shard && !$0.isEmpty } == index
        let isLoaded = hasTraffic && canvas.pick(!group.isEmpty, narrow: isFirst)
        let isJammed = isLoaded && scene.isOverloaded(shard: group.shard)
        canvas.group("lane-" + group.id) {
            canvas.stroke(lane, group.isLit ? .accent : .rule, width: group.isLit ? 2.5 : 1.5, key: "line")
            if isLoaded {
                canvas.flow(
                    lane, isJammed ? .failure : .accent, spacing: isJammed && tiles.groups.count < 3 ? 12 : 30, size: 5,
                    key: "dots")
            }
            guard isJammed, layout.router == nil, !canvas.isNarrow else { return }
            for offset in [-8.0, 8] {
                canvas.flow(.line(end.moved(-72, offset), end.moved(-3, offset)), .failure, spacing: 12, size: 6)
            }
            canvas.text("waiting", at: end.moved(-38, 23), .small, .failure, anchor: .middle, maxWidth: 70)
        }
    }
}
