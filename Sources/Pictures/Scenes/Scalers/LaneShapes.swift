import CloudPlatform
import ElasticModel
import SimKernel

/// The lines and areas of one target in the chart.
struct LaneShapes {
    struct Stair {
        let start: Point
        var width: Double
        let count: Int
        /// Whether demand exceeds capacity at the start of the stair.
        let isShort: Bool
    }

    /// A sample in the chart's coordinates.
    struct Column {
        let sample: CapacitySample
        let left: Double
        let right: Double
        let demand: Double
        let capacity: Double

        var middle: Double { (left + right) / 2 }
    }

    let lane: ScalerLane
    let chart: DemandChart
    let columns: [Column]

    /// The second staircase is a little lower, so that both stay visible where they are equal.
    private static let laneOffset = 3.5

    init(_ lane: ScalerLane, _ chart: DemandChart) {
        (self.lane, self.chart) = (lane, chart)
        let offset = Self.laneOffset * Double(lane.index)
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
                capacity: chart.y(lane.capacity(of: sample)) + offset)
        }
    }

    var demand: [Point] { Self.thinned(curve(columns[...])) }
    var stairs: [Point] { steps(columns[...]) }

    /// The capacity of the running nodes if none were filling or moving data; empty unless the usable one is drawn.
    var installed: [Point] {
        guard lane.showsUsable else { return [] }
        return Self.thinned(
            columns.flatMap { column in [column.left, column.right].map { Point($0, chart.y(column.sample.capacity)) } }
        )
    }

    /// The waiting requests, at the bottom of the plot. The scale is fixed, so that tries can be compared, and is that
    /// of a square root, so that a short queue can be seen. A quarter of the height is 40 seconds of one node's work.
    var queue: [Point] {
        guard lane.showsUsable, let longest = columns.map(\.sample.queued).max(), longest >= 1 else { return [] }
        let full = 40 * max(lane.unitCapacity, 1)
        let height = { (queued: Double) in chart.plot.height / 4 * min(queued / full, 1).squareRoot() }
        return Self.thinned(columns.map { Point($0.middle, chart.plot.maxY - height($0.sample.queued)) })
    }

    var levels: [Stair] {
        var levels: [Stair] = []
        for column in columns {
            if levels.last?.count != column.sample.ready {
                let start = Point(column.left, lane.showsUsable ? chart.y(column.sample.capacity) : column.capacity)
                levels.append(
                    Stair(
                        start: start, width: 0, count: column.sample.ready,
                        isShort: isShort(column) && !lane.showsUsable))
            }
            levels[levels.count - 1].width += column.right - column.left
        }
        levels[levels.count - 1].width += chart.plot.maxX - columns[columns.count - 1].right
        return levels
    }

    /// The parts of the usable capacity that made requests late.
    var shortStairs: Path {
        runs { lane.showsUsable && isShort($0) && $0.sample.hasFailures }.reduce(Path()) { $0 + .line(steps($1)) }
    }

    var unusable: Path { lane.showsUsable ? .polygon(installed + stairs.reversed()) : Path() }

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

    var startingBoxes: [Rect] {
        columns.filter { $0.sample.starting > 0 }.map { column in
            let top = chart.y(column.sample.orderedCapacity)
            return Rect(column.left, top, column.right - column.left, column.capacity - top)
        }
    }

    var failures: Path {
        let strip = chart.strip
        return runs(where: \.sample.hasFailures).reduce(Path()) { path, run in
            let edge = run.flatMap { column in
                let y = strip.y + max(3, strip.height * min(column.sample.failed / max(column.sample.requests, 1), 1))
                return [Point(column.left, y), Point(max(column.right, column.left + 2), y)]
            }
            return path + .area(Self.thinned(edge), base: strip.y)
        }
    }

    var expectedPoints: [Point] {
        guard lane.expectedDemand.contains(where: { $0 > 0 }) else { return [] }
        return zip(lane.times, lane.expectedDemand).map { Point(chart.x($0), chart.y($1)) }
    }

    var expected: [Point] { Self.thinned(expectedPoints) }

    /// Where the expected demand is above a capacity that will not change by itself.
    var expectedShortfall: Path {
        guard isFixed else { return Path() }
        let level = columns[columns.count - 1].capacity
        let runs = expectedPoints.split { $0.y >= level - Self.laneOffset * Double(lane.index) }
        return runs.reduce(Path()) { $0 + .area(Self.thinned(Array($1)), base: level) }
    }

    var cooldowns: [Rect] {
        lane.actions.filter { $0.cooldownEnd > $0.time }.map { action in
            let (left, plot) = (chart.x(action.time), chart.plot)
            return Rect(left, plot.y, chart.x(action.cooldownEnd) - left, plot.height)
        }
    }

    private var isFixed: Bool {
        lane.state.scaler == nil || lane.state.scaler?.manualCount == lane.state.current.ready
    }

    /// The future capacity according to the schedule, or a flat line if no policy can change it.
    var planned: [Point] {
        let last = columns[columns.count - 1]
        guard !lane.scheduled.isEmpty else {
            return isFixed ? [Point(last.right, last.capacity), Point(chart.plot.maxX, last.capacity)] : []
        }
        let unit = lane.unitCapacity
        var points: [Point] = []
        for (time, count) in zip(lane.times, lane.scheduled) {
            let point = Point(chart.x(time), chart.y(Double(count) * unit))
            points += [Point(point.x, points.last?.y ?? last.capacity), point]
        }
        return Self.thinned(points)
    }

    // MARK: Geometry

    func isShort(_ column: Column) -> Bool {
        // A merged sample has the lowest usable capacity of its interval, which need not have met its mean demand.
        guard !lane.showsUsable || column.sample.hasFailures || column.sample.queued >= 1 else { return false }
        return column.demand < column.capacity && column.sample.demand > lane.capacity(of: column.sample)
    }

    func runs(where test: (Column) -> Bool) -> [ArraySlice<Column>] { columns.split { !test($0) } }

    private func gaps(where test: (Column) -> Bool) -> Path { runs(where: test).reduce(Path()) { $0 + gap($1) } }

    private func gap(_ run: ArraySlice<Column>) -> Path { .polygon(Self.thinned(curve(run)) + steps(run).reversed()) }

    /// The demand curve through the middle of each column. At both ends it meets the curve of the neighbouring columns.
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

    /// Drops the inner points of horizontal segments.
    static func thinned(_ points: [Point]) -> [Point] {
        points.indices.filter { index in
            index == 0 || index == points.count - 1 || points[index - 1].y != points[index].y
                || points[index + 1].y != points[index].y
        }.map { points[$0] }
    }
}
