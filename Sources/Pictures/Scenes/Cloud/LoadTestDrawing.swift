import CloudPlatform
import LabViews
import SimKernel
import Wording

/// The batch times above a lane for each shard, which shows its CPU and ends with its data.
struct LoadTestDrawing {
    private let run: LoadTestSnapshot
    private let previous: LoadTestSnapshot?
    private let canvas: Canvas
    private let grid: ChartGrid
    private let minutes: Int

    /// The shards that a test starts with. Their lanes have no handles.
    private static let initialShards: Int = 2

    init(run: LoadTestSnapshot, canvas: Canvas) {
        self.run = run
        self.canvas = canvas
        previous = (canvas.options.previous as? LoadTestScene)?.run
        let slowest = canvas.extent(of: .batchTime, needed: max(16, run.durations.max(from: run.began) ?? 0))
        minutes = max(70, (run.minute(run.end) + 7) / 10 * 10)
        grid = ChartGrid(
            area: Rect(62, 20, canvas.pick(490, narrow: 280), canvas.bounds.height - 178),
            axis: ChartAxis(0...Double(60 * minutes), labels: .minutes(since: 0)),
            top: ChartGrid.roundedUp(slowest))
    }

    private var plot: Rect { grid.area }

    private func x(_ time: Micros) -> Double { grid.x((min(time, run.end) - run.began).inSeconds) }

    func draw() {
        canvas.named(["clients"]) {
            for (clients, from, to) in run.phases {
                let box = Rect(x(from), 0, x(to) - x(from), plot.maxY)
                canvas.rect(box, .wash, clients.isMultiple(of: 2) ? .dim : .rule, radius: 0, key: "phase")
                canvas.textIfFree(
                    box.width > (clients == 1 ? 44 : 52) ? counted(clients, "client") : "\(clients)",
                    at: box.top.moved(0, 9), .small, .text,
                    anchor: .middle)
            }
        }
        if let cost = canvas.goal(for: "cost"), let figure = cost.figure {
            canvas.textIfFree(
                (cost.isMet ? "Cost: " : "Over budget: ") + figure, at: Point(plot.maxX + 14, 29), .bold,
                cost.isMet ? .text : .failure)
        }
        canvas.named(["moves"], drawMoves)
        canvas.named(["batches"], drawBatches)
        grid.drawTicks(on: canvas, label: grid.axis.label)
        canvas.text(
            canvas.isNarrow ? "CPU of each shard (red: full)" : "CPU of each shard (red: full, and too slow)",
            at: Point(0, plot.maxY + 35), .bold, maxWidth: plot.maxX)
        canvas.textIfFree("Data (no indexes)", at: Point(plot.maxX + 14, plot.maxY + 35), .bold)
        let lanes = Rect(plot.x, plot.maxY + 46, plot.width, 112).rows(min(max(run.shards.count, 4), 6), gap: 3)
        // The handles come first, so that the lanes' figures give way to their labels. The shards' names do not.
        canvas.reserve(Rect(0, lanes[0].y, 60, 112))
        drawHandles(in: lanes)
        for (index, (shard, lane)) in zip(run.shards, inShardOrder(lanes)).enumerated() {
            canvas.named(["shards", shard.name]) { canvas.group(shard.name) { draw(shard, in: lane, .owner(index)) } }
        }
    }

    /// A handle keeps its lane, so the shard that is ordered first gets the lane of the earliest handle.
    private func inShardOrder(_ lanes: [Rect]) -> [Rect] {
        let (first, added) = (lanes.prefix(Self.initialShards), lanes.dropFirst(Self.initialShards))
        let byTime = zip(canvas.handles, added).sorted { $0.0.slider.seconds < $1.0.slider.seconds }.map(\.1)
        return Array(first) + byTime + added.dropFirst(byTime.count)
    }

    /// A moment counts from the start of the test.
    private func drawHandles(in lanes: [Rect]) {
        let began = run.began.inSeconds
        let axis = TimeAxis(
            area: Rect(plot.x, plot.y, plot.width, (lanes.last?.maxY ?? plot.maxY) - plot.y),
            window: began...began + Double(60 * minutes), stepStart: began)
        let handles = canvas.handles.enumerated().map { index, handle in
            var placed = axis.moment(handle, y: lanes[min(Self.initialShards + index, lanes.count - 1)].centre.y)
            placed.side = .left
            return placed
        }
        canvas.drawHandles(handles)
    }

    /// A stripe behind the batch times for each migration.
    private func drawMoves() {
        let stripes = run.moves.filter { $0.lowerBound > run.began && $0.lowerBound < run.end }.map {
            [Point(x($0.lowerBound), plot.y), Point(x($0.upperBound) + 1, plot.y)]
        }
        guard let start = stripes.first?.first?.x else { return }
        canvas.fill(stripes.reduce(Path()) { $0 + .area($1, base: plot.maxY) }, .shade, .dim)
        canvas.textIfFree(
            "Chunks move", at: Point(max(start - 5, plot.x + 100), plot.maxY - 12), .bold, .dim, anchor: .end)
    }

    private func drawBatches() {
        grid.drawLevels(on: canvas) { ChartData.figure($0, unit: "s") }
        let points = samples(of: run.durations).map { Point($0.x, grid.y($0.value)) }
        canvas.textIfFree("Time per batch", at: Point(plot.x + 6, plot.y + 10), .bold, .accent)
        canvas.textIfFree("\(Figure.whole(Int(run.documents))) documents", at: Point(plot.maxX + 14, 9), .bold)
        if let goal = canvas.goal(for: "batchTime")?.limit {
            let level = grid.y(goal)
            if points.contains(where: { $0.y < level }) {
                canvas.fill(.area(points.map { Point($0.x, min($0.y, level)) }, base: level), .shade, .failure)
            }
            canvas.goalLine(grid.level(goal), key: "goal")
            canvas.textIfFree("goal: \(Figure.compact(goal)) s", at: Point(plot.maxX + 14, level), .small, .text)
            let batches = run.durations.points(from: run.began)
            let slow = batches.count { $0.value > goal }
            canvas.textIfFree(
                "\(slow) of \(batches.count) were slower", at: Point(plot.maxX + 14, level + 17), .small,
                canvas.misses("batchTime") ? .failure : .dim)
        }
        if let previous { drawPrevious(previous, beside: points) }
        canvas.stroke(.line(points), .accent, width: 2)
    }

    /// Its label stands where it is farthest from the current line.
    private func drawPrevious(_ previous: LoadTestSnapshot, beside current: [Point]) {
        let points = samples(of: previous.durations, until: previous.end).map { Point($0.x, grid.y($0.value)) }
        canvas.stroke(.line(points), .dim, width: 1.2, key: "previous")
        let gaps = zip(points, current).map { (point: $0, gap: $0.y - $1.y) }.filter { abs($0.gap) > 4 }
        _ = gaps.sorted { abs($0.gap) > abs($1.gap) }.contains { point, gap in
            let place = point.moved(0, gap < 0 ? -8 : 10)
            return canvas.textIfFree(TimeChart.previousName, at: place, .small, .dim, anchor: .middle)
        }
    }

    private func draw(_ shard: LoadTestSnapshot.Shard, in lane: Rect, _ ink: Ink) {
        canvas.text(shard.name, at: Point(0, lane.centre.y), .small, ink, maxWidth: 60, key: "title")
        let start = x(shard.joined ?? run.end)
        let waiting = Rect(x(shard.ordered), lane.y, start - x(shard.ordered), lane.height)
        if waiting.width > 1 { canvas.rect(waiting.inset(0, 1), .dashed, ink, key: "starting") }
        if waiting.width > 46 { canvas.textIfFree("starting", at: waiting.centre, .small, ink, anchor: .middle) }
        guard shard.joined ?? .max <= run.end else { return }
        canvas.rect(Rect(start, lane.y, x(run.end) - start, lane.height), .wash, ink, radius: 0, key: "lane")
        let points = samples(of: shard.utilisation).map { Point($0.x, lane.maxY - lane.height * min($0.value, 1)) }
        let goal = canvas.goal(for: "batchTime")?.limit ?? .infinity
        let slow = Set(samples(of: run.durations).filter { $0.value > goal }.map(\.x))
        let full = points.split { $0.y > lane.y + 0.03 * lane.height || !slow.contains($0.x) }
        canvas.fill(.area(points, base: lane.maxY), .shade, ink)
        canvas.fill(full.reduce(Path()) { $0 + .area(Array($1), base: lane.maxY) }, .solid, .failure)
        guard !canvas.isNarrow else { return }
        for (_, from, to) in run.phases where x(from) >= start && x(to) - x(from) > 36 {
            guard let busy = shard.utilisation.mean(from: from, to: to) else { continue }
            let centre = Point((x(from) + x(to)) / 2, lane.centre.y)
            guard !full.joined().contains(where: { abs($0.x - centre.x) < 18 }) else { continue }
            canvas.textIfFree(Figure.percent(min(busy, 1)), at: centre, .small, .text, anchor: .middle)
        }
        let most = canvas.extent(of: .nodeSize, needed: Double(run.shards.map(\.bytes).max() ?? 0))
        let height = lane.height < 22 ? 3.0 : 6.0
        let bar = Rect(lane.maxX + 14, lane.maxY - 1 - height, 154 * Double(shard.bytes) / max(most, 1), height)
        canvas.rect(bar, .solid, ink, radius: 2, key: "data")
        canvas.text(
            "\(Figure.bytes(shard.bytes)), \(counted(Int(shard.chunks), "chunk"))",
            at: Point(bar.x, bar.y - 3 - height), .small, maxWidth: 154, key: "size")
    }

    /// The means of 120 equal periods of the axis.
    private func samples(of series: Series, until: Micros? = nil) -> [(x: Double, value: Double)] {
        let period = Micros(minutes) * 500_000
        let end = until ?? run.end
        return stride(from: run.began, to: end, by: Int(period)).compactMap { time in
            let middle = min(time + period / 2, end) - run.began
            return series.mean(from: time, to: min(time + period, end + 1)).map { (grid.x(middle.inSeconds), $0) }
        }
    }
}
