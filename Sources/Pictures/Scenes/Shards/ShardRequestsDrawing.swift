import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The left side of the scene: the collection's name, the app, the router with its lanes, and the balancer.
struct ShardRequestsDrawing {
    let scene: ShardsScene
    let rows: [ShardRow]
    let canvas: Canvas

    private var apps: [AppSnapshot] { scene.apps?.drawn ?? [] }

    /// A second application stands below the router.
    private var boxes: [Rect] {
        guard apps.count < 2 else {
            return canvas.pick(Rect(0, 20, 112, 186), narrow: Rect(0, 19, 88, 152)).rows(
                4, gap: canvas.pick(12, narrow: 7))
        }
        return canvas.pick(
            [22, 91, 162].map { Rect(0, $0, 112, 44) }, narrow: [20, 76, 132].map { Rect(0, $0, 88, 37) })
    }

    private var app: Rect { boxes[0] }
    private var router: Rect { boxes[1] }
    private var balancer: Rect { boxes[boxes.count - 1] }

    func draw() {
        canvas.named(["collection"], drawTitle)
        for row in rows {
            canvas.named(["router", row.name] + (scene.isQueried(row) ? ["queried"] : [])) { drawLane(to: row) }
        }
        if apps.isEmpty { canvas.named(["app", "clients"], drawApp) }
        for (app, box) in zip(apps, [boxes[0], boxes[2]]) { draw(app, in: box) }
        canvas.named(["router"] + (scene.data.axis?.query == nil ? [] : ["queried"]), drawRouter)
        if !scene.data.shards.isEmpty { drawBalancer() }
    }

    private func drawTitle() {
        guard let namespace = scene.data.namespace else { return }
        let key = scene.data.axis.map { "key " + ShardKeyText.document($0.key) } ?? "not sharded"
        canvas.group("collection") {
            let name: Rect = canvas.text(
                namespace.text, at: Point(0, 7), .bold, maxWidth: canvas.pick(240, narrow: 150), key: "title")
            canvas.text(
                key, at: name.right.moved(6, 0), .small, maxWidth: canvas.pick(560, narrow: 346) - name.maxX,
                key: "detail")
        }
    }

    private func drawLane(to row: ShardRow) {
        let lane = Path.lane(router.right, row.box.left)
        let isQueried = scene.isQueried(row)
        canvas.group("lane-" + row.name) {
            canvas.stroke(
                lane, isQueried ? .accent : .rule, row.shards.isEmpty ? .dashed : .solid, width: isQueried ? 2.5 : 1.5,
                key: "line")
            guard let arrivals = scene.arrivals else { return }
            let own = row.shards.reduce(0) { $0 + arrivals[$1] }
            let sample = scene.sampledOwners
            let (part, total): (Int, Int) =
                own > 0 ? (own, arrivals.reduce(0, +)) : (sample.count(where: row.shards.contains), sample.count)
            guard part > 0 else { return }
            let ink: Ink = row.shards.count == 1 ? scene.ink(ofShard: row.shards[0]) : .accent
            canvas.flow(lane, ink, spacing: 7 * Double(total) / Double(part), key: "dots")
        }
    }

    private func draw(_ app: AppSnapshot, in box: Rect) {
        let drawing = AppDrawing(app: app, box: box, canvas: canvas)
        if case .routers = app.target {
            drawing.drawLink(box.y < router.y ? .line(box.bottom, router.top) : .line(box.top, router.bottom))
        } else if let row = rows.first(where: { $0.shards.contains { scene.data.shards[$0].name == app.directShard } })
        {
            drawing.drawLink(.lane(box.right, row.box.left.moved(0, row.box.height / 4)))
        }
        drawing.drawBox()
    }

    private func drawApp() {
        let link = Path.line(app.bottom, router.top)
        let isAsking = scene.data.axis?.query != nil
        canvas.stroke(link, isAsking ? .accent : .rule, width: isAsking ? 2.5 : 1.5, key: "link")
        if scene.hottest != nil { canvas.flow(link, spacing: 12, key: "requests") }
        let hasFailed = scene.probe?.lastError != nil
        let isFailing = scene.load?.isFailing == true || hasFailed
        let detail = if hasFailed { "has errors" } else if isFailing { "failing" } else { activity }
        canvas.part("app", name: "load", label: "App, \(detail)", commands: scene.appCommands) {
            let clients = scene.load?.clients ?? 0
            canvas.node(
                app, clients > 1 ? "\(clients) clients" : "App", detail, border: isFailing ? .failure : .rule)
            if isFailing { canvas.failureMark(at: Point(app.maxX - 3, app.y + 4), radius: 7) }
        }
    }

    private var activity: String {
        if let inserted = scene.data.axis?.inserted {
            let total = inserted.reduce(0, +)
            return "\(ShardRowsDrawing.count(total)) \(inflected("insert", for: total))"
        }
        if scene.data.axis?.query != nil { return "1 query" }
        if let probe = scene.probe { return Figure.compact(probe.writeRate) + " writes/s" }
        guard scene.isLoaded else {
            return scene.queryRate > 0
                ? Figure.compact(scene.queryRate) + canvas.pick(" queries/s", narrow: " req/s") : "idle"
        }
        if scene.options.contains(.batchTime), let seconds = scene.load?.lastBatchSeconds {
            return Figure.decimal(seconds, places: 1) + canvas.pick(" s per batch", narrow: " s/batch")
        }
        return scene.load?.documentsPerSecond.map { "\(Figure.compact($0.rounded())) docs/s" } ?? "inserting"
    }

    private func drawRouter() {
        let isUp = scene.data.hasRouter && !scene.data.shards.isEmpty
        let isDown = !isUp && !scene.data.shards.isEmpty
        let asked = scene.data.axis?.query.map { "asks \($0.shards.count) of \(scene.data.shards.count)" }
        let detail = isDown ? "down" : asked ?? (scene.data.axis == nil ? "" : "by key")
        let commands = isUp ? [SceneCommand("Show the cluster's status", "sh.status()")] : []
        canvas.part("router", name: "mongos", label: "Router \(detail)", commands: commands) {
            canvas.node(
                router, "Router", detail, border: isDown ? .failure : isUp ? .rule : .dim,
                fill: isUp ? .outline : .dashed)
        }
    }

    private func drawBalancer() {
        let (word, ink): (String, Ink) =
            switch scene.data.balancer {
            case .off: ("off", .warning)
            case .offForCollection:
                (canvas.pick("off for \(scene.data.namespace?.collection ?? "")", narrow: "off"), .warning)
            case .idle: ("idle", .dim)
            case .working where scene.isWindowClosed: (canvas.pick("window closed", narrow: "closed"), .warning)
            case .working where scene.stalledShard != nil: ("stalled", .warning)
            case .working:
                (
                    scene.data.moves.isEmpty && !scene.data.hasJustMoved
                        ? "has work" : canvas.pick("moving chunks", narrow: "moving"), .accent
                )
            }
        let box = balancer
        canvas.part("balancer", label: "Balancer, \(word)", commands: scene.balancerCommands) {
            canvas.rect(box, .wash, ink, radius: 13, key: "box")
            canvas.labels("Balancer", word, at: box.centre, detailInk: ink, anchor: .middle, maxWidth: box.width - 4)
        }
    }
}
