import ElasticModel
import Wording

/// Each node's requests against what it can answer while it moves data, and its queue.
struct NodeLoads: NodeRows, Sendable, Equatable {
    private typealias Row = (member: StoreSnapshot.Member, traffic: NodeTraffic)

    let store: StoreSnapshot
    let traffic: [NodeTraffic]
    let moves: [StoreSnapshot.Link]

    private static let maxRows = 8
    private static let requestsPerDot = 500.0

    private var rows: [Row] { Array(zip(store.members, traffic)) }
    private var late: Double { traffic.reduce(0) { $0 + $1.lateRequests } }
    private var longestQueue: Double { traffic.map(\.queued).max() ?? 0 }
    private var highestRate: Double { traffic.reduce(1) { max($0, $1.rate, $1.fullCapacity) } }

    private func whole(_ value: Double) -> String { Figure.grouped(value.rounded()) }

    private func activity(of member: StoreSnapshot.Member) -> String {
        guard member.process == .running else { return member.state }
        if moves.contains(where: { $0.from == member.id }) { return "sending" }
        return moves.contains { $0.to == member.id } ? "receiving" : member.partitions == 0 ? "empty" : ""
    }

    var extents: [Scale: Double] { [.demand: highestRate] }
    var isFailing: Bool { traffic.contains(where: \.isLate) }
    var level: Level { Level("Longest queue", longestQueue, isFailing: isFailing) }

    var headlines: [Headline] {
        [
            Headline(whole(late), "Late requests", isFailure: late >= 1, measure: "late"),
            Headline(whole(longestQueue), "Longest queue", isFailure: isFailing),
        ]
    }

    var caption: String? {
        guard store.members.allSatisfy({ $0.process == .running }) else { return nil }
        if let (member, node) = rows.max(by: { $0.traffic.queued < $1.traffic.queued }), node.queued >= 1 {
            let cause = node.capacity < node.fullCapacity ? " while it is \(activity(of: member)) data" : ""
            return "\(member.name) gets \(whole(node.rate)) req/s, and can answer \(whole(node.capacity))\(cause). "
                + "\(whole(node.queued)) requests wait."
        }
        guard let worst = rows.max(by: { $0.traffic.lateRequests < $1.traffic.lateRequests }), late >= 1 else {
            return store.lastRun?.isRemoval == true && store.lastRun?.isInProgress == false
                && store.lastRun?.failure == nil
                ? "No queue is left. The late requests of a removed node are not drawn." : "No node has a queue."
        }
        return
            "The queues are empty again, but \(whole(worst.traffic.lateRequests)) requests were late on \(worst.member.name)."
    }

    var table: SceneTable {
        let cells = rows.map { member, node in
            [member.name, activity(of: member)] + [node.rate, node.capacity, node.queued, node.lateRequests].map(whole)
        }
        return SceneTable("Nodes", columns: ["node", "state", "req/s", "capacity", "queue", "late"], rows: cells)
    }

    func draw(on canvas: Canvas) {
        let area = canvas.pick(Rect(318, 26, 400, 272), narrow: Rect(0, 18, 352, 214))
        let worst = rows.sorted { $0.traffic.lateRequests > $1.traffic.lateRequests }.prefix(Self.maxRows)
        let shown = worst.sorted { $0.member.id < $1.member.id }
        let title = "Requests and capacity" + (shown.count < rows.count ? " (\(shown.count) of \(rows.count))" : "")
        canvas.text(title, at: Point(area.x, area.y - 12), .bold, maxWidth: 240)
        canvas.text("Queue", at: Point(area.maxX - 96, area.y - 12), .bold, maxWidth: 96)
        for (row, box) in zip(shown, area.rows(shown.count, gap: 2, maxHeight: 52)) {
            let label = "\(row.member.name), \(whole(row.traffic.rate)) of \(whole(row.traffic.capacity)) req/s"
            canvas.part(
                "node-\(row.member.id)", name: row.member.name, label: label, ink: row.member.ink,
                commands: RingMenus(store).node(row.member)
            ) {
                let height = min(box.height - 17, 20)
                drawBar(of: row, in: Rect(box.x, box.y + 16, box.width - 108, height), on: canvas)
                drawQueue(of: row.traffic, in: Rect(box.maxX - 96, box.y + 16, 96, height), on: canvas)
            }
        }
    }

    private func drawBar(of row: Row, in track: Rect, on canvas: Canvas) {
        let (member, node) = row
        let scale = track.width / canvas.extent(of: .demand, needed: highestRate)
        func bar(_ from: Double, _ to: Double) -> Rect {
            Rect(track.x + from * scale, track.y, max(to - from, 0) * scale, track.height)
        }
        let name = canvas.text(
            member.name, at: Point(track.x, track.y - 9), .bold, member.ink, maxWidth: 56, key: "name")
        canvas.text(activity(of: member), at: name.right.moved(6, 0), .small, maxWidth: 60, key: "activity")
        let excessInk = node.isLate || node.capacity == 0 ? Ink.failure : .warning
        canvas.text(
            "\(whole(node.rate)) of \(whole(node.capacity))\(canvas.pick(" req/s", narrow: "/s"))",
            at: Point(track.maxX, track.y - 9), .small,
            node.rate > node.capacity ? excessInk : .dim, anchor: .end, maxWidth: track.width - 122, key: "rate")
        canvas.rect(bar(0, node.fullCapacity), .wash, .dim, radius: 2, key: "track")
        canvas.rect(bar(node.capacity, node.fullCapacity), .hatched, .dim, radius: 2, key: "lost")
        canvas.rect(bar(0, min(node.rate, node.capacity)), .solid, member.ink, radius: 2, key: "served")
        canvas.rect(bar(node.capacity, node.rate), .solid, excessInk, radius: 0, key: "excess")
        let limit = bar(node.capacity, node.capacity).inset(0, -2)
        canvas.stroke(.line(limit.top, limit.bottom), .text, width: 2, key: "limit")
    }

    private func drawQueue(of node: NodeTraffic, in box: Rect, on canvas: Canvas) {
        let ink = node.isLate ? Ink.failure : .warning
        let lines = max(Int(box.height / 6.5), 1)
        for dot in 0..<min(Int((node.queued / Self.requestsPerDot).rounded(.up)), 14 * lines) {
            canvas.circle(
                Point(box.x + 3 + 6.5 * Double(dot / lines), box.y + 3 + 6.5 * Double(dot % lines)), radius: 2.7,
                .solid, ink)
        }
        if node.queued >= 1 {
            canvas.text("\(whole(node.queued)) wait", at: Point(box.x, box.y - 9), .small, ink, maxWidth: box.width)
        } else if node.lateRequests >= 1 {
            let isAccepted = canvas.goal(for: "late")?.isMet == true
            canvas.text(
                "\(whole(node.lateRequests)) late", at: box.left, .bold, isAccepted ? .dim : .failure,
                maxWidth: box.width)
        }
    }
}
