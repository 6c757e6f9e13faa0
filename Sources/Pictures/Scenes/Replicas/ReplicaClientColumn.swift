import CloudPlatform
import LabViews
import ShardCluster

/// The clients on the left, each with a lane to the members that get its requests.
struct ReplicaClientColumn {
    let view: ReplicaView
    let circle: MemberCircle

    private static let area = Rect(0, 40, 114, 220)
    private static let maxClients = 3

    func draw(on canvas: Canvas) {
        guard !view.clients.isEmpty else {
            let box = Rect(centre: Self.area.centre, Self.area.width, 44)
            canvas.rect(box, .dashed, .dim, radius: 9)
            canvas.text("no client", at: box.centre, .small, anchor: .middle, maxWidth: box.width)
            return
        }
        // Failing clients first, then the newest.
        let order = view.clients.indices.sorted {
            (view.clients[$0].status == .failing ? 1 : 0, $0) > (view.clients[$1].status == .failing ? 1 : 0, $1)
        }
        let clients = order.prefix(Self.maxClients).sorted().map { view.clients[$0] }
        for (client, box) in zip(clients, Self.area.rows(clients.count, gap: 6, maxHeight: 76)) {
            let status = status(of: client)
            canvas.group("lanes-" + client.name) { drawLanes(of: client, from: box.right, on: canvas) }
            let label = "Client \(client.name), \(status.text)"
            canvas.part("client-" + client.name, name: client.name, label: label, commands: view.commands(for: client))
            {
                drawBox(of: client, status: status, in: box, on: canvas)
            }
        }
        let hidden = view.clients.count - clients.count
        if hidden > 0 {
            canvas.textIfFree("+\(hidden) more", at: Self.area.bottom.moved(0, 9), .small, anchor: .middle)
        }
    }

    private func drawBox(of client: ReplicaClient, status: (text: String, ink: Ink), in box: Rect, on canvas: Canvas) {
        let isFailing = client.status == .failing
        canvas.rect(box, isFailing ? .tinted : .outline, isFailing ? .failure : .rule, radius: 9, key: "box")
        let rate = client.reads + client.writes
        let noun = client.writes == 0 ? "reads" : client.reads == 0 ? "writes" : "ops"
        let whole: String = rate < 10_000 ? Figure.grouped(rate.rounded()) : Figure.compact(rate.rounded())
        let figure: String = rate < 10 ? Figure.decimal(rate, places: 1) : whole
        let activity: String = client.status == .ended ? "finished" : "\(figure) \(noun)/s"
        let lines: [(text: String, ink: Ink)] = [
            (client.name, .text), (activity, .dim), (client.setting, .dim), status,
        ].filter { !$0.0.isEmpty }
        for (row, line) in lines.enumerated() {
            let point = box.centre.moved(0, (Double(row) - Double(lines.count - 1) / 2) * 15.5)
            canvas.text(
                line.text, at: point, row == 0 ? .bold : .small, line.ink, anchor: .middle, maxWidth: box.width - 8)
        }
    }

    private func status(of client: ReplicaClient) -> (text: String, ink: Ink) {
        switch client.status {
        case .waiting: return ("waiting", .warning)
        case .stale: return ("stale reads", .failure)
        case .failing, .served, .ended:
            if client.failed > 0 { return ("\(Figure.grouped(Double(client.failed))) failed", .failure) }
            return ("none failed", .dim)
        }
    }

    private func drawLanes(of client: ReplicaClient, from start: Point, on canvas: Canvas) {
        guard client.status != .ended else { return }
        guard !client.targets.isEmpty else {
            canvas.stroke(.line(start, start.moved(22, 0)), .failure, .dashed)
            return canvas.failureMark(at: start.moved(28, 0), radius: 8)
        }
        let rate = (client.reads + client.writes) / Double(client.targets.count)
        for target in client.targets {
            guard let seat = circle.seat(of: target) else { continue }
            let lane = Path.lane(start, seat.moved(-circle.radius - 7, 0), bend: 26)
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
