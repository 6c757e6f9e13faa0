import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The left side of the scene: the collection's name, the app, the router with its lanes, and the balancer.
struct ShardRequestsDrawing {
    let scene: ShardsScene
    let rows: [ShardRow]
    let canvas: Canvas

    private static let app = Rect(0, 76, 100, 52)
    private static let router = Rect(134, 76, 82, 52)
    private static let balancer = Rect(0, 178, 216, 26)

    func draw() {
        drawTitle()
        for row in rows { drawLane(to: row) }
        drawApp()
        drawRouter()
        if let query = scene.data.axis?.query {
            let text = "find " + ShardKeyText.document(query.filter)
            canvas.paragraph(text, at: Point(0, 144), .small, .accent, width: 224, maxLines: 2)
        }
        if !scene.data.shards.isEmpty { drawBalancer() }
    }

    private func drawTitle() {
        guard let namespace = scene.data.namespace else { return }
        let key = scene.data.axis.map { "key " + ShardKeyText.document($0.key) } ?? "not sharded"
        canvas.group("collection") { canvas.labels(namespace.text, key, at: Point(0, 18), maxWidth: 232) }
    }

    private func drawLane(to row: ShardRow) {
        let lane = Path.lane(Self.router.right, row.box.left)
        let isAsked = scene.data.axis?.query?.shards.contains(where: row.shards.contains) == true
        canvas.group("lane-" + row.name) {
            canvas.stroke(
                lane, isAsked ? .accent : .rule, row.shards.isEmpty ? .dashed : .solid, width: isAsked ? 2.5 : 1.5,
                key: "line")
            guard let arrivals = scene.arrivals else { return }
            let own = row.shards.reduce(0) { $0 + arrivals[$1] }
            let sample = scene.sampledOwners
            let (part, total): (Int, Int) =
                own > 0 ? (own, arrivals.reduce(0, +)) : (sample.count(where: row.shards.contains), sample.count)
            guard part > 0 else { return }
            canvas.flow(lane, spacing: 11 * Double(total) / Double(part), key: "dots")
        }
    }

    private func drawApp() {
        let link = Path.line(Self.app.right, Self.router.left)
        let isAsking = scene.data.axis?.query != nil
        canvas.stroke(link, isAsking ? .accent : .rule, width: isAsking ? 2.5 : 1.5, key: "link")
        if scene.hottest != nil { canvas.flow(link, spacing: 12, key: "requests") }
        let isFailing = scene.load?.isFailing == true
        let detail = isFailing ? "failing" : activity
        canvas.part("app", name: "load", label: "App, \(detail)", commands: scene.appCommands) {
            let clients = scene.load?.clients ?? 0
            canvas.node(
                Self.app, clients > 1 ? "\(clients) clients" : "App", detail, border: isFailing ? .failure : .rule)
            if isFailing { canvas.failureMark(at: Point(Self.app.maxX - 3, Self.app.y + 4), radius: 7) }
        }
    }

    private var activity: String {
        if let inserted = scene.data.axis?.inserted {
            let total = inserted.reduce(0, +)
            return "\(ShardRowsDrawing.count(total)) \(inflected("insert", for: total))"
        }
        if scene.data.axis?.query != nil { return "1 query" }
        guard scene.isLoaded else { return "idle" }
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
                Self.router, "Router", detail, border: isDown ? .failure : isUp ? .rule : .dim,
                fill: isUp ? .outline : .dashed)
        }
    }

    private func drawBalancer() {
        let (word, ink): (String, Ink) =
            switch scene.data.balancer {
            case .off: ("off", .warning)
            case .offForCollection: ("disabled here", .warning)
            case .idle: ("idle", .dim)
            case .working where scene.stalledShard != nil: ("stalled", .warning)
            case .working:
                (scene.data.moves.isEmpty && !scene.data.hasJustMoved ? "has work" : "moving ranges", .accent)
            }
        let box = Self.balancer
        canvas.part("balancer", label: "Balancer, \(word)", commands: scene.balancerCommands) {
            canvas.rect(box, .wash, ink, radius: 13, key: "box")
            canvas.circle(box.left.moved(15, 0), radius: 4, ink == .accent ? .solid : .outline, ink, key: "lamp")
            canvas.text("Balancer", at: box.left.moved(27, 0), .bold, maxWidth: 70)
            canvas.text(word, at: box.right.moved(-13, 0), .small, ink, anchor: .end, maxWidth: 104, key: "state")
        }
    }
}
