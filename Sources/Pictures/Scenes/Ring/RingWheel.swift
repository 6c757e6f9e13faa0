import CloudPlatform
import LabViews
import Wording

/// The ring: arcs in the colours of their nodes, the nodes' points around it, and what moves inside it.
struct RingWheel {
    let store: StoreSnapshot
    let ring: RingSnapshot
    /// The partitions that hold data and cannot be read.
    let unavailable: Int

    private static let centre = Point(150, 150)
    private static let radius = 121.0
    private static let thickness = 22.0
    /// Of the moves and of the way from a key to its point.
    private static let innerRadius = 98.0

    func draw(on canvas: Canvas) {
        canvas.part("ring", label: "The ring", commands: RingMenus(store).ring) {
            canvas.circle(Self.centre, radius: Self.radius, .solid, .card)
            drawArcs(on: canvas)
            drawPoints(on: canvas)
            if let moves = ring.moves { draw(moves, on: canvas) }
            for large in ring.large { draw(large, on: canvas) }
            if let lookup { draw(lookup, on: canvas) }
            guard unavailable == 0 || ring.moves != nil || lookup != nil else { return drawOutage(on: canvas) }
            let (title, detail) = labels
            canvas.labels(title, detail, at: Self.centre, anchor: .middle, maxWidth: 150)
        }
    }

    /// A sample of the partitions may miss all of those that are unavailable, so the middle counts them.
    private func drawOutage(on canvas: Canvas) {
        canvas.rect(Rect(centre: Self.centre, 132, 44), .tinted, .failure, radius: 10)
        canvas.labels(
            grouped(unavailable, "partition"), "cannot be read", at: Self.centre, detailInk: .failure, anchor: .middle,
            maxWidth: 126)
    }

    private func grouped(_ count: Int, _ noun: String) -> String {
        "\(Figure.grouped(Double(count))) \(inflected(noun, for: count))"
    }

    private var lookup: RingSnapshot.Lookup? { ring.moves == nil ? ring.lookup : nil }

    private var labels: (String, String) {
        if let moves = ring.moves, moves.isPreview { return (grouped(moves.count, "partition"), "would move") }
        if let run = store.lastRun, run.isUnderWay { return ("\(run.moved) of \(run.planned)", "partitions moved") }
        if let lookup {
            let owner = store.members.first { $0.id == lookup.mark.node }?.name ?? ""
            return ("\"\(lookup.key)\" is on \(owner)", "partition \(lookup.partition)")
        }
        guard store.hasData else {
            return (
                grouped(store.virtualNodes * store.activeCount, "point"),
                "\(Figure.grouped(Double(store.virtualNodes))) for each node"
            )
        }
        let (bytes, partitions) = (
            store.members.reduce(0) { $0 + $1.bytes }, store.members.reduce(0) { $0 + $1.partitions }
        )
        return (Figure.bytes(bytes), "in \(grouped(partitions, "partition"))")
    }

    private func ink(of node: Int) -> Ink {
        let isLost = store.hasData && store.members.contains { $0.id == node && $0.process != .running }
        return isLost ? .failure : .storeNode(node)
    }

    private func point(_ turn: Double, _ radius: Double) -> Point { Self.centre.onCircle(radius: radius, turn: turn) }

    /// One path for each colour, which keeps the markup small.
    private func paths(_ arcs: [RingSnapshot.Arc], radius: Double) -> [(ink: Ink, path: Path)] {
        var inks: [Int: Ink] = [:]
        var paths: [(ink: Ink, path: Path)] = []
        for arc in arcs {
            let ink = inks[arc.node] ?? ink(of: arc.node)
            inks[arc.node] = ink
            let isShort = arc.to - arc.from < 0.01
            let path: Path =
                isShort
                ? .line(point(arc.from, radius), point(arc.to, radius))
                : .arc(Self.centre, radius: radius, from: arc.from, to: arc.to)
            if let index = paths.firstIndex(where: { $0.ink.className == ink.className }) {
                paths[index].path += path
            } else {
                paths.append((ink, path))
            }
        }
        return paths
    }

    private func drawArcs(on canvas: Canvas) {
        for (ink, path) in paths(ring.arcs, radius: Self.radius) {
            canvas.stroke(path, ink, width: Self.thickness + (ink == .failure ? 18 : 0))
        }
        guard ring.followsPoints, ring.points.count <= 100 else { return }
        let half = Self.thickness / 2 + 1
        let borders = ring.points.reduce(Path()) {
            $0 + .line(point($1.position, Self.radius - half), point($1.position, Self.radius + half))
        }
        canvas.stroke(borders, .card)
    }

    private func drawPoints(on canvas: Canvas) {
        let size: Double = ring.points.count > 64 ? 2.2 : 3.4
        for mark in ring.points {
            canvas.circle(point(mark.position, Self.radius + 19), radius: size, .solid, .storeNode(mark.node))
        }
    }

    private func draw(_ moves: RingSnapshot.Moves, on canvas: Canvas) {
        canvas.stroke(.arc(Self.centre, radius: Self.innerRadius, from: 0, to: 1), .rule, width: 1)
        for (ink, path) in paths(moves.arcs, radius: Self.innerRadius) { canvas.stroke(path, ink, width: 14) }
        // Stripes in the background colour only show where an arc is below them.
        canvas.hatch(.arc(Self.centre, radius: Self.innerRadius, from: 0, to: 1), width: 15)
    }

    private func draw(_ large: RingSnapshot.LargePartition, on canvas: Canvas) {
        let (place, radius) = (point(large.mark.position, Self.radius), min(14 + large.size / 8, 24))
        canvas.circle(place, radius: radius + 2.5, .solid, .card)
        canvas.circle(place, radius: radius, .solid, ink(of: large.mark.node), key: "large-\(large.name)")
        // The label must stay clear of the text in the middle.
        let inner = point(large.mark.position, 72)
        let y = abs(inner.y - Self.centre.y) > 30 ? inner.y : Self.centre.y + (inner.y < Self.centre.y ? -30 : 30)
        let name = TextStyle.bold.fitting(large.name, in: 64)
        let x = min(max(inner.x, Self.centre.x - 52), Self.centre.x + 52)
        canvas.textIfFree(name, at: Point(x, y), .bold, ink(of: large.mark.node), anchor: .middle)
    }

    private func draw(_ lookup: RingSnapshot.Lookup, on canvas: Canvas) {
        let position = lookup.mark.position
        canvas.stroke(.line(point(position, 58), point(position, Self.radius)), .text, .dashed)
        if ring.followsPoints, let first = ring.points.first {
            let next = ring.points.first { $0.position >= position }?.position ?? first.position + 1
            let tip = point(next, Self.radius)
            canvas.stroke(.arc(Self.centre, radius: Self.radius, from: position, to: next), .card, width: 2)
            if next - position > 0.015 {
                canvas.stroke(.arrowhead(at: tip, from: point(next - 0.01, Self.radius)), .card, width: 2)
            }
            canvas.circle(point(next, Self.radius + 19), radius: 7, .solid, .storeNode(lookup.mark.node), key: "next")
        }
        canvas.circle(point(position, Self.radius), radius: 5, .outline, .text, key: "key")
    }
}
