import CloudPlatform
import SimKernel

/// The lines and areas of one target in the chart, and places for their labels.
struct LaneShapes {
    struct Stair {
        let start: Point
        var width: Double
        let count: Int
    }

    /// A sample in the chart's coordinates.
    private struct Column {
        let sample: CapacitySample
        let left: Double
        let right: Double
        let demand: Double
        let capacity: Double

        var middle: Double { (left + right) / 2 }
    }

    let lane: ScalerLane
    private let chart: DemandChart
    private let columns: [Column]

    init(_ lane: ScalerLane, _ chart: DemandChart) {
        (self.lane, self.chart) = (lane, chart)
        // The second staircase is a little lower, so that both stay visible where they are equal.
        let offset = 3.5 * Double(lane.index)
        var samples = lane.state.samples
        if samples.last?.end != lane.state.current.end || samples.last?.ready != lane.state.current.ready {
            samples.append(lane.state.current)
        }
        var left = chart.x(samples[0].start.inSeconds)
        columns = samples.map { sample in
            let right = chart.x(sample.end.inSeconds)
            defer { left = right }
            return Column(
                sample: sample, left: left, right: right, demand: chart.y(sample.demand),
                capacity: chart.y(sample.capacity) + offset)
        }
    }

    var demand: [Point] { Self.thinned(curve(columns[...])) }
    var stairs: [Point] { steps(columns[...]) }

    var levels: [Stair] {
        var levels: [Stair] = []
        for column in columns {
            if levels.last?.count != column.sample.ready {
                levels.append(Stair(start: Point(column.left, column.capacity), width: 0, count: column.sample.ready))
            }
            levels[levels.count - 1].width += column.right - column.left
        }
        levels[levels.count - 1].width += DemandChart.plot.maxX - columns[columns.count - 1].right
        return levels
    }

    var unused: Path { gaps { $0.demand > $0.capacity } }

    /// The mean of a merged sample can hide a short overload, which is then drawn as a bar.
    var missing: Path {
        columns.reduce(gaps(where: isShort)) { path, column in
            guard !isShort(column), column.sample.shortfall > 0, column.sample.hasFailures else { return path }
            let height = chart.y(0) - chart.y(column.sample.shortfall)
            return path + .box(Rect(column.left, column.demand - height / 2, column.right - column.left, height))
        }
    }

    var starting: Path {
        runs { $0.sample.starting > 0 }.reduce(Path()) { path, run in
            let ordered = run.flatMap { column in
                let y = min(chart.y(column.sample.orderedCapacity), column.capacity)
                return [Point(column.left, y), Point(column.right, y)]
            }
            return path + .polygon(Self.thinned(ordered) + steps(run).reversed())
        }
    }

    var failures: Path {
        let strip = DemandChart.strip
        return runs(where: \.sample.hasFailures).reduce(Path()) { path, run in
            let edge = run.flatMap { column in
                let y = strip.y + max(3, strip.height * min(column.sample.failed / max(column.sample.requests, 1), 1))
                return [Point(column.left, y), Point(max(column.right, column.left + 2), y)]
            }
            let corners = [Point(edge[edge.count - 1].x, strip.y), Point(edge[0].x, strip.y)]
            return path + .polygon(Self.thinned(edge) + corners)
        }
    }

    private var expectedPoints: [Point] {
        guard lane.expectedDemand.contains(where: { $0 > 0 }) else { return [] }
        return zip(lane.times, lane.expectedDemand).map { Point(chart.x($0), chart.y($1)) }
    }

    var expected: Path { .line(Self.thinned(expectedPoints)) }

    /// What a schedule will do. Without a policy that could change it, the capacity stays as it is.
    var planned: Path {
        let last = columns[columns.count - 1]
        guard !lane.scheduled.isEmpty else {
            let isFixed = lane.state.scaler == nil || lane.state.scaler?.manualCount == last.sample.ready
            return isFixed
                ? .line(Point(last.right, last.capacity), Point(DemandChart.plot.maxX, last.capacity)) : Path()
        }
        let unit = lane.unitCapacity
        var points: [Point] = []
        for (time, count) in zip(lane.times, lane.scheduled) {
            let point = Point(chart.x(time), chart.y(Double(count) * unit))
            points += [Point(point.x, points.last?.y ?? last.capacity), point]
        }
        return .line(Self.thinned(points))
    }

    // MARK: Labels

    var failureEdges: [Double] { columns.filter(\.sample.hasFailures).flatMap { [$0.left, $0.right] } }

    /// On the side of the curve that faces away from the staircase.
    var demandLabel: Point? {
        let plot = DemandChart.plot
        guard let column = columns.first(where: { $0.left > plot.x + 20 && $0.demand < plot.maxY - 22 }) else {
            return nil
        }
        let near = columns.filter { $0.left >= column.left && $0.left < column.left + 64 }.map(\.demand)
        let y = column.demand < column.capacity ? (near.min() ?? 0) - 12 : (near.max() ?? 0) + 12
        return Point(column.left + 32, y)
    }

    var startingLabel: Point? {
        let column = columns.first { $0.sample.starting > 0 && $0.left > DemandChart.plot.x + 56 }
        return column.map { Point($0.left - 5, chart.y($0.sample.orderedCapacity) + 5) }
    }

    var missingLabel: Point? { place(width: 116) { ($0.demand, $0.capacity) } }
    var unusedLabel: Point? { place(width: 96) { ($0.capacity + 16, $0.demand) } }

    var expectedLabel: Point? {
        let points = expectedPoints
        guard let first = points.first, DemandChart.plot.maxX - first.x > 150, let top = points.map(\.y).min() else {
            return nil
        }
        let peak = points.filter { $0.y < top + 1 }
        return Point(max(peak[peak.count / 2].x, first.x + 62), top - 11)
    }

    /// The centre of the highest box of this width that fits between two edges.
    private func place(width: Double, _ edges: (Column) -> (top: Double, bottom: Double)) -> Point? {
        var best: (point: Point, height: Double)?
        for index in stride(from: 0, to: columns.count, by: 3) {
            let left = columns[index].left
            guard left + width <= columns[columns.count - 1].right else { break }
            var (top, bottom) = (-Double.infinity, Double.infinity)
            for column in columns[index...].prefix(while: { $0.left < left + width }) {
                (top, bottom) = (max(top, edges(column).top), min(bottom, edges(column).bottom))
            }
            if bottom - top > best?.height ?? 16 { best = (Point(left + width / 2, (top + bottom) / 2), bottom - top) }
        }
        return best?.point
    }

    // MARK: Geometry

    private func isShort(_ column: Column) -> Bool {
        column.demand < column.capacity && column.sample.demand > column.sample.capacity
    }

    private func runs(where test: (Column) -> Bool) -> [ArraySlice<Column>] { columns.split { !test($0) } }

    private func gaps(where test: (Column) -> Bool) -> Path { runs(where: test).reduce(Path()) { $0 + gap($1) } }

    private func gap(_ run: ArraySlice<Column>) -> Path { .polygon(Self.thinned(curve(run)) + steps(run).reversed()) }

    /// Through the middle of each column. At both ends it meets the curve of the neighbouring columns.
    private func curve(_ run: ArraySlice<Column>) -> [Point] {
        guard let first = run.first, let last = run.last else { return [] }
        let (before, after) = (columns[max(run.startIndex - 1, 0)], columns[min(run.endIndex, columns.count - 1)])
        let ends = (
            Point(first.left, (before.demand + first.demand) / 2), Point(last.right, (last.demand + after.demand) / 2)
        )
        return [ends.0] + run.map { Point($0.middle, $0.demand) } + [ends.1]
    }

    private func steps(_ run: ArraySlice<Column>) -> [Point] {
        Self.thinned(run.flatMap { [Point($0.left, $0.capacity), Point($0.right, $0.capacity)] })
    }

    /// Leaves out points within a horizontal stretch.
    private static func thinned(_ points: [Point]) -> [Point] {
        points.indices.filter { index in
            index == 0 || index == points.count - 1 || points[index - 1].y != points[index].y
                || points[index + 1].y != points[index].y
        }.map { points[$0] }
    }
}
