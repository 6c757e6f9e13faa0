import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The clients on the left, or at the top of a narrow scene, each with a lane to the members that get its requests.
struct ReplicaClientColumn {
    let view: ReplicaView
    let circle: MemberCircle

    private var area: Rect { Rect(0, 40, 114, view.documents == nil ? 220 : DocumentPanel.box.y - 58) }
    private var maxClients: Int { view.documents == nil ? 3 : 1 }

    private func boxes(_ count: Int, maxHeight: Double, on canvas: Canvas) -> [Rect] {
        guard canvas.isNarrow else { return area.rows(count, gap: 6, maxHeight: maxHeight) }
        let width: Double = view.documents != nil || view.clients.isEmpty ? 114 : count == 1 ? 216 : 352
        return Rect(0, 0, width, 34).columns(count, gap: 5)
    }

    private func start(of box: Rect, on canvas: Canvas) -> Point {
        canvas.pick(box.right, narrow: Point(box.x + 6, box.maxY))
    }

    func draw(on canvas: Canvas) {
        guard !view.clients.isEmpty else { return drawWithoutClients(on: canvas) }
        // Failing clients first, then the newest.
        let order = view.clients.indices.sorted {
            (view.clients[$0].status == .failing ? 1 : 0, $0) > (view.clients[$1].status == .failing ? 1 : 0, $1)
        }
        let clients = order.prefix(maxClients).sorted().map { view.clients[$0] }
        for (client, box) in zip(clients, boxes(clients.count, maxHeight: 76, on: canvas)) {
            let status = status(of: client, on: canvas)
            canvas.named([client.name]) {
                canvas.group("lanes-" + client.name) {
                    drawLanes(of: client, from: start(of: box, on: canvas), on: canvas)
                }
            }
            let label = "Client \(client.name), \(status.text)"
            canvas.part("client-" + client.name, name: client.name, label: label, commands: view.commands(for: client))
            {
                drawBox(of: client, status: status, in: box, on: canvas)
            }
        }
        let hidden = view.clients.count - clients.count
        if hidden > 0, !canvas.isNarrow {
            canvas.textIfFree("+\(hidden) more", at: area.bottom.moved(0, 9), .small, anchor: .middle)
        }
    }

    /// The shell and drivers can always use a replica set. Other databases only get requests from a load.
    private func drawWithoutClients(on canvas: Canvas) {
        let box: Rect = boxes(1, maxHeight: 48, on: canvas)[0]
        canvas.group("shell") {
            guard !view.isDatabase else { return canvas.node(box, "Clients", "none yet", border: .dim, fill: .dashed) }
            if let primary = view.group.primary, let lane = circle.lane(from: start(of: box, on: canvas), to: primary) {
                canvas.stroke(lane, .rule, width: 2, key: "lane")
            }
            canvas.node(box, "Shell", "or your app")
        }
    }

    private func drawBox(of client: ReplicaClient, status: (text: String, ink: Ink), in box: Rect, on canvas: Canvas) {
        if canvas.options.isThumbnail { return canvas.node(box.inset(0, box.height / 6), client.name) }
        let isFailing = client.status == .failing
        canvas.rect(box, isFailing ? .tinted : .outline, isFailing ? .failure : .rule, radius: 9, key: "box")
        let rate = client.kind == .script && client.status == .waiting ? 0 : client.reads + client.writes
        let noun = client.writes == 0 ? "read" : client.reads == 0 ? "write" : "op"
        let whole: String = rate < 10_000 ? Figure.grouped(rate.rounded()) : Figure.compact(rate.rounded())
        let figure: String = rate < 10 ? Figure.decimal(rate, places: 1) : whole
        let activity = client.status == .ended ? "finished" : "\(figure) \(noun)\(figure == "1" ? "" : "s")/s"
        guard !canvas.isNarrow else {
            return drawTwoLines(of: client, activity: activity, status: status, in: box.inset(8, 0), on: canvas)
        }
        let details: [String] = ([activity] + client.settings).filter { !$0.isEmpty }.suffix(2)
        let lines: [(text: String, ink: Ink)] = [(client.name, .text)] + details.map { ($0, .dim) } + [status]
        for (row, line) in lines.enumerated() {
            let point = box.centre.moved(0, (Double(row) - Double(lines.count - 1) / 2) * 15.5)
            canvas.text(
                line.text, at: point, row == 0 ? .bold : .small, line.ink, anchor: .middle, maxWidth: box.width - 8)
        }
    }

    /// Draws the name and the status, with the rate and the setting on the right if they fit.
    private func drawTwoLines(
        of client: ReplicaClient, activity: String, status: (text: String, ink: Ink), in box: Rect, on canvas: Canvas
    ) {
        let name: Rect = canvas.text(client.name, at: box.left.moved(0, -7.5), .bold, maxWidth: box.width)
        let result: Rect = canvas.text(status.text, at: box.left.moved(0, 8), .small, status.ink, maxWidth: box.width)
        for (text, left) in zip(([activity] + client.settings).suffix(2), [name, result])
        where left.maxX + 5 + TextStyle.small.width(of: text) <= box.maxX {
            canvas.text(text, at: Point(box.maxX, left.centre.y), .small, anchor: .end, maxWidth: box.width)
        }
    }

    private func status(of client: ReplicaClient, on canvas: Canvas) -> (text: String, ink: Ink) {
        switch client.status {
        case .waiting: return ("waiting", .warning)
        case .stale: return ("stale reads", .failure)
        case .failing, .served, .ended:
            var count = client.failed > 0 ? Figure.grouped(Double(client.failed)) : "none"
            // A task counts the failures of the only client that has any, or else a database's failed writes.
            if client.failed > 0, client.failed == view.failed || view.isDatabase && client.writes > 0 {
                count = canvas.figure(count, of: "failed", value: Double(client.failed)) ?? "some"
            }
            return ("\(count) failed", client.failed > 0 && client.status != .served ? .failure : .dim)
        }
    }

    private func drawLanes(of client: ReplicaClient, from start: Point, on canvas: Canvas) {
        guard client.status != .ended else { return }
        guard !client.targets.isEmpty else {
            let end: Point = canvas.pick(start.moved(28, 0), narrow: start.moved(0, start.x > 8 ? 2 : 14))
            canvas.stroke(.line(start, end.toward(start, distance: 6)), .failure, .dashed)
            return canvas.failureMark(at: end, radius: canvas.pick(8, narrow: 6))
        }
        let rate = (client.reads + client.writes) / Double(client.targets.count)
        for target in client.targets {
            guard let lane = circle.lane(from: start, to: target) else { continue }
            let member = view.group.members[target]
            // One of several servers that is down fails only its own share of the requests.
            let isBalanced = client.targets.count > 1 || client.kind == .database && client.writes == 0
            let fails = client.status == .failing && (!isBalanced || member.condition != .normal)
            canvas.stroke(lane, .rule, width: 2, key: "lane-\(target)")
            guard client.status != .waiting else { continue }
            let spacing = rate >= 200 ? 16.0 : rate >= 20 ? 24 : rate >= 2 ? 40 : 80
            canvas.flow(lane, fails ? .failure : .accent, spacing: spacing, size: 6, key: "flow-\(target)")
        }
    }
}
