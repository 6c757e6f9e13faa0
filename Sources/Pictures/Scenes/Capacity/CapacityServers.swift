import CloudPlatform
import LabViews
import Wording

/// The programs that send batches, and below them each shard with its processors and how busy it is.
struct CapacityServers {
    let scene: CapacityScene
    let canvas: Canvas

    private static let programs = Rect(520, 2, 200, 44)
    private static let shards = Rect(520, 78, 200, 220)
    private static let maxRows = 9

    func draw() {
        let servers = scene.data.servers
        guard !servers.isEmpty else { return }
        let clients = scene.load?.clients ?? 0
        let link = Path.line(Self.programs.bottom, Self.shards.top)
        canvas.stroke(link, .rule, clients > 0 ? .solid : .dashed, key: "link")
        if clients > 0 { canvas.flow(link, spacing: clients > 1 ? 12 : 30, key: "batches") }
        let title = clients > 0 ? counted(clients, "program") : "No load"
        let commands = [SceneCommand("Show the loads", "load.status()")]
        canvas.part("programs", label: title, commands: commands) {
            canvas.node(Self.programs, title, clients > 0 ? "one batch at a time\(clients > 1 ? " each" : "")" : "")
        }
        let count = min(servers.count, Self.maxRows)
        var area = Self.shards
        area.height = min(area.height, Double(count) * 60)
        for (index, box) in area.rows(count, gap: count > 5 ? 3 : 6).enumerated() {
            if index == count - 1, servers.count > count {
                canvas.group("others") { canvas.node(box, "\(servers.count - index) more") }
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
            let isTall = box.height >= 38
            let processors = isTall ? counted(server.cpus, "CPU") : ""
            canvas.labels(server.tier, processors, at: box.left.moved(10, 0), maxWidth: 58)
            let meter = Rect(box.x + 72, box.centre.y + (isTall ? 4 : -4), isTall ? 118 : 44, 8)
            canvas.rect(meter, .solid, .rule)
            canvas.rect(Rect(meter.x, meter.y, meter.width * (busy ?? 0), meter.height), .solid, ink, key: "busy")
            canvas.text(
                state, at: box.right.moved(-9, isTall ? -8 : 0), .small, anchor: .end, maxWidth: 74, key: "state")
        }
    }
}
