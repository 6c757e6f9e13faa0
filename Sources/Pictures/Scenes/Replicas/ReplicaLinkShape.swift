import LabViews
import ShardCluster
import Wording

/// The link between two members.
struct ReplicaLinkShape {
    let view: ReplicaView
    let link: ReplicaGroup.Link
    /// The centres of the members, and how far from them the line ends.
    let from: Point
    let to: Point
    let gap: Double

    private var start: Point { from.toward(to, distance: gap) }
    private var end: Point { to.toward(from, distance: gap) }
    private var middle: Point { from.toward(to, share: 0.5) }

    func draw(on canvas: Canvas) {
        let (source, target) = (view.group.members[link.from], view.group.members[link.to])
        let label = "Link between \(source.name) and \(target.name)" + (view.fault(of: link).map { ", " + $0 } ?? "")
        let key = "link-\(min(link.from, link.to))-\(max(link.from, link.to))"
        canvas.part(key, label: label, commands: view.commands(for: link)) {
            canvas.circle(middle, radius: view.shown.count <= 3 ? canvas.pick(12, narrow: 9) : 5, .solid, .card)
            switch link.state {
            case .open: drawOpen(source: source, target: target, on: canvas)
            case .lossy(let share):
                canvas.stroke(.line(start, end), .warning, .dashed, width: 2)
                note(Figure.percent(share) + canvas.pick(" loss", narrow: ""), .warning, on: canvas)
            case .cut:
                canvas.stroke(.line(start, end), .failure, .dashed)
                canvas.failureMark(at: middle, radius: (view.shown.count <= 3 ? 10 : 7) - canvas.pick(0, narrow: 2))
            case .oneWay(let muted): drawOneWay(toward: muted == link.to ? (start, end) : (end, start), on: canvas)
            }
        }
    }

    private func drawOpen(source: ReplicaMember, target: ReplicaMember, on canvas: Canvas) {
        let line = Path.line(start, end)
        if link.carriesLog, target.condition != .down {
            canvas.stroke(line, source.ink, width: 2)
            canvas.stroke(.arrowhead(at: end, from: start), source.ink, width: 2)
            if view.isWriting, view.primary != nil, !view.isFailing {
                canvas.flow(line, source.ink, spacing: 40, key: "flow")
            }
        } else {
            canvas.stroke(line, .rule, source.condition == .down || target.condition == .down ? .dashed : .solid)
        }
        if let roundTrip = link.roundTrip, !canvas.isNarrow {
            note("\(Figure.decimal(roundTrip * 1_000, places: 0)) ms", .dim, on: canvas)
        }
    }

    /// Draws a one-way link as two parallel lines: an arrow, and a line that ends at a cross.
    private func drawOneWay(toward line: (from: Point, to: Point), on canvas: Canvas) {
        let step = line.from.toward(line.to, distance: 6)
        let (right, down) = (line.from.y - step.y, step.x - line.from.x)
        canvas.arrow(line.from.moved(right, down), line.to.moved(right, down), .dim)
        let stop = middle.moved(-right, -down)
        canvas.stroke(.line(line.to.moved(-right, -down), stop), .failure, .dashed)
        canvas.failureMark(at: stop, radius: 8)
    }

    private func note(_ text: String, _ ink: Ink, on canvas: Canvas) {
        if view.shown.count <= 3 { canvas.pill(text, at: middle, ink, maxWidth: 76, key: "note") }
    }
}
