/// Places the layers of a service map from left to right, or from top to bottom in the narrow layout.
///
/// Positions are computed as if from left to right, and then transposed for the narrow layout.
struct MapLayout {
    let bounds: Rect
    private let graph: MapGraph
    private let isNarrow: Bool
    private var places: [Int: Rect] = [:]

    /// The distance between a link and a box that it passes, or a corner of a box at which it ends.
    private static let clearance = 16.0

    init(_ graph: MapGraph, in bounds: Rect, hasSteppers: Bool, on canvas: Canvas) {
        self.bounds = bounds
        self.graph = graph
        isNarrow = canvas.isNarrow
        let area = transposed(bounds).inset(0, canvas.pick(4, narrow: 2))
        let extra = hasSteppers ? SizeStepper.height : 0
        let count = Double(graph.layers.count)
        let gap = canvas.pick(
            min(140, count > 4 ? 290 / count : 330 / count) - extra / 3,
            narrow: count > 4 || bounds != canvas.bounds ? 19 : 25)
        let columns = area.columns(graph.layers.count, gap: gap, maxWidth: canvas.pick(144, narrow: 62))
        let widest = Double(graph.layers.map(\.count).max() ?? 1)
        for (layer, column) in zip(graph.layers, columns) {
            let pitch = min(
                area.height / canvas.pick(widest, narrow: Double(layer.count)), canvas.pick(124 + extra, narrow: 210))
            let size = min(pitch - 8, canvas.pick((widest > 2 ? 76 : 88) + extra, narrow: 190))
            let wishes = layer.map { node -> (y: Double, node: Int) in
                let sources = graph.links.filter { $0.to == node }.compactMap { places[$0.from]?.centre.y }
                return (y: sources.isEmpty ? area.centre.y : sources.reduce(0, +) / Double(sources.count), node: node)
            }.sorted { $0 < $1 }
            for (wish, y) in zip(wishes, Self.spread(wishes.map(\.y), pitch: pitch, in: area)) {
                places[wish.node] = Rect(column.x, y - size / 2, column.width, size)
            }
        }
    }

    /// The positions nearest to the sorted `wishes` that are `pitch` apart, by pooling adjacent violators.
    private static func spread(_ wishes: [Double], pitch: Double, in area: Rect) -> [Double] {
        var pools: [(sum: Double, count: Double)] = []
        for (index, wish) in wishes.enumerated() {
            var pool = (sum: wish - Double(index) * pitch, count: 1.0)
            while let last = pools.last, last.sum / last.count > pool.sum / pool.count {
                pool = (pool.sum + last.sum, pool.count + last.count)
                pools.removeLast()
            }
            pools.append(pool)
        }
        let latest = area.maxY - pitch * (Double(wishes.count) - 0.5)
        let starts = pools.flatMap { repeatElement($0.sum / $0.count, count: Int($0.count)) }
        return starts.enumerated().map { max(area.y + pitch / 2, min($1, latest)) + Double($0) * pitch }
    }

    var boxes: [(node: Int, box: Rect)] { places.sorted { $0.key < $1.key }.map { ($0.key, transposed($0.value)) } }

    /// The ends of a link, and the points between them at which it starts or stops running straight.
    func route(of link: MapGraph.Link) -> [Point] {
        guard let from = places[link.from], let to = places[link.to] else { return [] }
        var start = from.right
        var end = to.left
        if isNarrow {
            // Flat boxes leave little room for curves, so links are straight where the boxes face each other.
            start.y = Self.nearest((from.centre.y + to.centre.y) / 2, within: from)
            end.y = Self.nearest(start.y, within: to)
        }
        var points = [start]
        for layer in graph.layers {
            let boxes = layer.compactMap { places[$0] }.sorted { $0.y < $1.y }
            guard let first = boxes.first, let last = boxes.last, from.x < first.x, first.x < to.x else { continue }
            let wish = points.count > 1 ? points[points.count - 1].y : (start.y + end.y) / 2
            let limit = transposed(bounds).maxY
            var gaps = zip(boxes, boxes.dropFirst()).map { ($0.maxY + $1.y) / 2 }
            gaps += [max(0, min(wish, first.y - Self.clearance)), min(limit, max(wish, last.maxY + Self.clearance))]
            let y = gaps.min { abs($0 - wish) < abs($1 - wish) } ?? wish
            points += [Point(first.x, y), Point(first.maxX, y)]
        }
        // Links that fan out bend early, which leaves room for their labels.
        if !isNarrow, points.count == 1, abs(start.y - end.y) >= 1, !graph.sharesTarget(link) {
            points.append(Point(start.toward(end, share: 0.45).x, end.y))
        }
        return (points + [end]).map(transposed)
    }

    func path(through route: [Point]) -> Path {
        curves(of: route).reduce(Path()) { $0 + .curve($1[0], via: $1[1], and: $1[2], $1[3]) }
    }

    /// Points along a route, close enough together to tell whether it crosses a text.
    func samples(of route: [Point]) -> [Point] {
        curves(of: route).flatMap { curve in
            stride(from: 0, through: 1, by: 1.0 / 12).map { share in
                var points = curve
                while points.count > 1 { points = zip(points, points.dropFirst()).map { $0.toward($1, share: share) } }
                return points[0]
            }
        }
    }

    /// The four control points of each Bézier curve.
    private func curves(of route: [Point]) -> [[Point]] {
        zip(route.map(transposed), route.dropFirst().map(transposed)).map { from, to in
            let middle = (from.x + to.x) / 2
            return [from, Point(middle, from.y), Point(middle, to.y), to].map(transposed)
        }
    }

    private static func nearest(_ y: Double, within box: Rect) -> Double {
        min(max(y, box.y + clearance), box.maxY - clearance)
    }

    private func transposed(_ point: Point) -> Point { isNarrow ? Point(point.y, point.x) : point }
    private func transposed(_ box: Rect) -> Rect { isNarrow ? Rect(box.y, box.x, box.height, box.width) : box }
}
