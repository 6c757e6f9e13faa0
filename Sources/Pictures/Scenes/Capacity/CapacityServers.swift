import CloudPlatform
import LabViews
import Wording

/// The programs that send batches, and below them each shard with its processors and how busy it is.
///
/// The narrow layout has the programs above the chart, and the shards in a row below it.
struct CapacityServers {
    let scene: CapacityScene
    let canvas: Canvas

    private static let programs = Rect(520, 2, 200, 44)
    private static let shards = Rect(520, 78, 200, 220)

    func draw() {
        let servers = scene.data.servers
        guard !servers.isEmpty else { return }
        let clients = scene.load?.clients ?? 0
        if !canvas.isNarrow {
            let link = Path.line(Self.programs.bottom, Self.shards.top)
            canvas.stroke(link, .rule, clients > 0 ? .solid : .dashed, key: "link")
            if clients > 0 { canvas.flow(link, spacing: clients > 1 ? 12 : 30, key: "batches") }
        }
        let title = clients > 0 ? counted(clients, "program") : scene.utilisation.isEmpty ? "No load" : "Queries"
        let commands = [SceneCommand("Show the loads", "load.status()")]
        canvas.part("programs", label: title, commands: commands) {
            let box: Rect = canvas.pick(Self.programs, narrow: Rect(240, -2, 112, 20))
            canvas.node(box, title, clients > 0 ? "one batch at a time\(clients > 1 ? " each" : "")" : "")
        }
        let count = min(servers.count, canvas.pick(9, narrow: 6))
        var area = Self.shards
        area.height = min(area.height, Double(count) * 60)
        let boxes: [Rect] = canvas.pick(
            area.rows(count, gap: count > 5 ? 3 : 6),
            narrow: Rect(0, 199, 352, 33).columns(count, gap: 4, maxWidth: 174))
        for (index, box) in boxes.enumerated() {
            if index == count - 1, servers.count > count {
                canvas.group("others") {
                    canvas.node(box, canvas.pick("\(servers.count - index) more", narrow: "+\(servers.count - index)"))
                }
            } else {
                draw(servers[index], in: box, ink: .owner(index))
            }
        }
    }

    private func draw(_ server: CapacitySnapshot.Server, in box: Rect, ink: Ink) {
        let busy = scene.utilisation[server.name].map { min($0, 1) }
        let state = busy.map { "\(Figure.percent($0)) busy" } ?? "idle"
        let commands = [
            SceneCommand("List its members", "cluster.members(\(server.name))"),
            SceneCommand("List the tiers", "cluster.tiers()"),
            SceneCommand("Show what the cluster costs", "cost.report({ last: \"1m\" })"),
        ]
        canvas.part(server.name, label: "\(server.name), \(server.tier), \(state)", ink: ink, commands: commands) {
            canvas.frame(box)
            guard !canvas.isNarrow else {
                let inner: Rect = box.inset(7, 0)
                canvas.text(server.tier, at: Point(inner.x, box.y + 11), .bold, maxWidth: inner.width, key: "title")
                let corner = Point(inner.maxX, box.y + 11)
                if !canvas.textIfFree(state, at: corner, .small, anchor: .end, key: "state"), box.width > 80 {
                    canvas.textIfFree(busy.map(Figure.percent) ?? "", at: corner, .small, anchor: .end, key: "state")
                }
                return drawMeter(Rect(inner.x, box.y + 21, inner.width, 7), share: busy ?? 0, ink)
            }
            let isTall = box.height >= 38
            let processors = isTall ? counted(server.cpus, "CPU") : ""
            canvas.labels(server.tier, processors, at: box.left.moved(10, 0), maxWidth: 58)
            drawMeter(Rect(box.x + 72, box.centre.y + (isTall ? 4 : -4), isTall ? 118 : 44, 8), share: busy ?? 0, ink)
            canvas.text(
                state, at: box.right.moved(-9, isTall ? -8 : 0), .small, anchor: .end, maxWidth: 74, key: "state")
        }
    }

    private func drawMeter(_ box: Rect, share: Double, _ ink: Ink) {
        canvas.rect(box, .solid, .rule)
        canvas.rect(Rect(box.x, box.y, box.width * share, box.height), .solid, ink, key: "busy")
    }
}
