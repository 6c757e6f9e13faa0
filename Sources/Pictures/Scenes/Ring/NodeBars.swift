import CloudPlatform
import LabViews

/// A bar for each node, with its size in percent of the average.
struct NodeBars {
    let scene: RingScene
    let ring: RingSnapshot
    let target: StoreSnapshot?

    private static let area = Rect(326, 30, 394, 208)
    private static let track = Rect(418, 30, 236, 208)
    private static let maxRows = 9

    private var store: StoreSnapshot { scene.store }

    /// The size at the end of a track.
    private var scale: Double { max(150, (scene.largest / 50).rounded(.up) * 50) }

    private func x(_ size: Double) -> Double { Self.track.x + Self.track.width * min(max(size / scale, 0), 1) }

    func draw(on canvas: Canvas) {
        let title = ["partitions": "Partitions", "bytes": "Data", "requests": "Requests"][store.unit.rawValue] ?? ""
        let heading = canvas.text("\(title) on each node", at: Point(Self.area.x, 12), .bold, maxWidth: 200)
        canvas.text("the average is 100 %", at: Point(heading.maxX + 6, 12), .small, maxWidth: 180)
        let room = Self.maxRows - scene.planned.count
        let (shown, hidden) = scene.selection(limit: store.members.count > room ? room - 1 : room)
        let count = shown.count + scene.planned.count + (hidden.isEmpty ? 0 : 1)
        let rows = Self.area.rows(count, gap: count > 6 ? 6 : 13, maxHeight: 34)
        drawMoves(between: shown, rows, on: canvas)
        for (member, row) in zip(shown, rows) { draw(member, in: row, on: canvas) }
        for (name, row) in zip(scene.planned, rows.dropFirst(shown.count)) { draw(planned: name, in: row, on: canvas) }
        if !hidden.isEmpty, let row = rows.last {
            let (text, ink) = RingScene.summary(ofHidden: hidden)
            canvas.text(text, at: row.left.moved(20, 0), .small, ink, maxWidth: row.width - 20)
        }
        if let first = rows.first, let last = rows.last { drawGoal(from: first.y - 6, to: last.maxY + 6, on: canvas) }
    }

    private func bar(_ from: Double, _ to: Double, in row: Rect) -> Rect {
        Rect(x(from), row.y, x(to) - x(from), row.height)
    }

    private func draw(_ member: StoreSnapshot.Member, in row: Rect, on canvas: Canvas) {
        let size = Figure.percent(member.size / 100)
        let label = "\(member.name), \(member.state), \(size) of the average"
        canvas.part(
            "node-\(member.id)", name: member.name, label: label, ink: member.ink,
            commands: RingMenus(store).node(member)
        ) {
            NodeDisc.draw(member, at: row.left.moved(7, 0), radius: 7, on: canvas)
            canvas.text(member.name, at: row.left.moved(20, 0), .bold, maxWidth: 68, key: "name")
            canvas.rect(bar(0, scale, in: row), .wash, .dim, radius: 5, key: "track")
            drawSize(of: member, in: row, on: canvas)
            let isUsual = member.condition == .normal && !member.isLeaving
            let ink: Ink = isUsual ? (isOutsideGoal(member.size, canvas) ? .warning : .text) : member.condition.ink
            let isToLeave: Bool = isUsual && target?.members.contains { $0.name == member.name } == false
            let text: String = isToLeave ? "remove" : isUsual ? size : member.state
            canvas.text(text, at: row.right, .bold, isToLeave ? .accent : ink, anchor: .end, maxWidth: 62, key: "size")
        }
    }

    private func drawSize(of member: StoreSnapshot.Member, in row: Rect, on canvas: Canvas) {
        let ink: Ink = store.hasData && member.process != .running ? .failure : member.ink
        let staying = member.size - (ring.moves?.leaving[member.id] ?? 0)
        canvas.rect(bar(0, member.size, in: row), .solid, ink, radius: 5, key: "bar")
        if staying < member.size {
            canvas.rect(bar(staying, member.size, in: row), .hatched, ink, radius: 0, key: "leaving")
        }
        var start = 0.0
        for large in ring.large where large.mark.node == member.id {
            let box = bar(start, start + large.size, in: row).inset(3, 3)
            canvas.rect(box, .tinted, ink, radius: 3, key: "large")
            if row.height >= 20 {
                canvas.text(large.name, at: box.centre, .small, .text, anchor: .middle, maxWidth: box.width - 4)
            }
            start += large.size
        }
        if let moves = ring.moves, moves.count > 0 {
            let after = staying + (moves.arriving[member.id] ?? 0)
            canvas.rect(bar(0, after, in: row).inset(-1, -1), .dashed, .text, radius: 6, key: "after")
        }
        if let target {
            let size = target.members.first { $0.name == member.name }?.size ?? 0
            if abs(size - member.size) >= 3 {
                canvas.rect(bar(0, size, in: row).inset(-2, -2), .dashed, .accent, radius: 6)
            }
        }
    }

    private func draw(planned name: String, in row: Rect, on canvas: Canvas) {
        canvas.part(
            "planned-\(name)", name: name, label: "\(name), not added yet", commands: RingMenus(store).add(name)
        ) {
            canvas.circle(row.left.moved(7, 0), radius: 6.5, .dashed, .dim)
            canvas.text(name, at: row.left.moved(20, 0), .bold, .dim, maxWidth: 68)
            let size = target?.members.first { $0.name == name }?.size
            canvas.rect(bar(0, size ?? scale, in: row), .dashed, size == nil ? .rule : .accent, radius: 5)
            canvas.text("not added yet", at: Point(x(0) + 10, row.centre.y), .small, maxWidth: 120)
        }
    }

    /// A curve from the giver's row to the receiver's for each partition that is being copied.
    private func drawMoves(between shown: [StoreSnapshot.Member], _ rows: [Rect], on canvas: Canvas) {
        for link in ring.moves?.underWay ?? [] {
            guard let from = shown.firstIndex(where: { $0.id == link.from }),
                let to = shown.firstIndex(where: { $0.id == link.to })
            else { continue }
            let (start, end) = (rows[from].left.moved(-3, 0), rows[to].left.moved(-3, 0))
            let control = Point(start.x - 28 - abs(end.y - start.y) / 8, (start.y + end.y) / 2)
            let curve = Path.curve(start, via: control, end)
            canvas.stroke(curve + .arrowhead(at: end, from: control), .storeNode(link.from))
            canvas.flow(curve, .storeNode(link.from), spacing: 240)
        }
    }

    /// The sizes that the step's goal allows.
    private func limits(_ canvas: Canvas) -> (range: ClosedRange<Double>, text: String)? {
        if let goal = canvas.goal(for: "largest"), goal.limit > 0 { return (0...goal.limit, goal.limitText) }
        guard let goal = canvas.goal(for: "imbalance"), goal.limit > 0 else { return nil }
        let range = max(0, 100 - goal.limit)...(100 + goal.limit)
        return (range, "\(Figure.decimal(range.lowerBound)) to \(Figure.decimal(range.upperBound)) %")
    }

    private func isOutsideGoal(_ size: Double, _ canvas: Canvas) -> Bool {
        limits(canvas)?.range.contains(size) == false
    }

    private func drawGoal(from top: Double, to bottom: Double, on canvas: Canvas) {
        guard let (range, text) = limits(canvas) else { return }
        let sizes = [range.upperBound] + (range.lowerBound > 0 ? [range.lowerBound] : [])
        for (index, size) in sizes.enumerated() {
            let line = Path.line(Point(x(size), top), Point(x(size), bottom))
            canvas.stroke(line, .card, width: 3.5, key: "goal-edge-\(index)")
            canvas.stroke(line, .accent, .dashed, width: 2, key: "goal-\(index)")
        }
        let middle = min(x(sizes.count == 1 ? range.upperBound : 100), Self.area.maxX - 90)
        canvas.text(
            "goal: \(text)", at: Point(middle, bottom + 10), .bold, .accent, anchor: .middle, maxWidth: 180,
            key: "goal-text")
    }
}
