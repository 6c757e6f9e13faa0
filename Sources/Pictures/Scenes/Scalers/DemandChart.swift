import CloudPlatform
import ElasticModel
import LabViews
import SimKernel
import Wording

/// Demand as a curve and capacity as a staircase, with the gaps between them.
struct DemandChart {
    let scene: ScalersScene
    /// The scene after the step's solution.
    let target: ScalersScene?
    let grid: ChartGrid

    var plot: Rect { grid.area }
    /// The strip below the plot, whose red bars show the share of requests that failed.
    var strip: Rect { Rect(plot.x, plot.maxY + 4, plot.width, 14) }

    /// The area of the second chart, if there is one.
    let panel: Rect?
    /// The whole height of the charts.
    let axis: TimeAxis

    /// Of the band above the plot that marks when data moved.
    private static let bandHeight = 7.0

    init(_ scene: ScalersScene, target: ScalersScene?, minTop: Double, fixedTop: Double? = nil, layout: SceneLayout) {
        (self.scene, self.target) = (scene, target)
        let whole = layout.pick(Rect(44, 52, 668, 224), narrow: Rect(38, 52, 312, 164))
        let area = Rect(whole.x, whole.y, whole.width, whole.height - MetricPanel.height(in: scene, layout: layout))
        let kind = scene.panel
        let height = kind == nil ? 0 : area.height * (kind == .cpu ? 0.46 : 0.25)
        panel = kind == nil ? nil : Rect(area.x, area.maxY - height, area.width, height - 1)
        let plot = Rect(area.x, area.y, area.width, area.height - 18 - (kind == nil ? 0 : height + 3))
        axis = TimeAxis(area: whole, window: scene.window, stepStart: scene.stepStart)
        let wanted: Double = (target?.lanes ?? []).reduce(1) { max($0, $1.state.current.capacity) }
        let highest = max(wanted, scene.highestValue, minTop) * 1.1
        let times = ChartAxis(
            scene.window, labels: scene.options.countsMinutes ? .minutes(since: scene.stepStart) : .hours)
        grid = ChartGrid(area: plot, axis: times, top: fixedTop ?? ChartGrid.roundedUp(highest))
    }

    func x(_ time: Double) -> Double { grid.x(time) }
    func y(_ value: Double) -> Double { grid.y(value) }

    /// Once the step has run for a minute, what happened before it is faded.
    var fadedUntil: Double { scene.now >= scene.stepStart + 60 ? x(scene.stepStart) : plot.x }

    func draw(on canvas: Canvas) {
        drawAxes(on: canvas)
        drawHandles(on: canvas)
        let shapes = scene.lanes.map { LaneShapes($0, self) }
        let harm = Self.inkOfFailures(on: canvas)
        for shape in shapes where showsCooldowns {
            canvas.fill(shape.cooldowns.reduce(Path()) { $0 + .box($1) }, .wash, .warning)
        }
        let isWasteful = ["cost", "surplus"].contains { canvas.misses($0) }
        for shape in shapes { canvas.fill(shape.unused, .wash, .dim) }
        if isWasteful { canvas.fill(shapes[0].unused, .tinted, .warning) }
        for shape in shapes {
            canvas.fill(shape.expectedShortfall, .wash, .warning)
            canvas.fill(shape.unusable, .wash, shape.lane.ink)
            canvas.fill(.area(shape.queue, base: plot.maxY), .shade, harm)
            canvas.fill(shape.starting, .hatched, shape.lane.ink)
            canvas.fill(shape.missing, .shade, harm)
            canvas.fill(shape.failures, .solid, harm)
        }
        for shape in shapes {
            canvas.stroke(.line(shape.expected), .dim, .dashed)
            canvas.stroke(.line(shape.installed), shape.lane.ink, .dashed, width: 1.2)
            canvas.stroke(.line(shape.planned), shape.lane.ink, .dashed)
            canvas.stroke(.line(shape.demand), shape.lane.index == 0 ? .text : .dim, width: 1.8)
        }
        let previous = (canvas.options.previous as? ScalersScene)?.lanes.first.map { LaneShapes($0, self).stairs } ?? []
        canvas.stroke(.line(previous), .dim, key: "previous")
        for shape in shapes { canvas.stroke(.line(shape.stairs), shape.lane.ink, width: 3) }
        for shape in shapes { canvas.stroke(shape.shortStairs, harm, width: 4.5) }
        let past = Rect(plot.x, plot.y, fadedUntil - plot.x, strip.maxY - plot.y)
        for _ in 0..<2 where past.width > 0 { canvas.rect(past, .shade, .card, radius: 0) }
        drawAlerts(on: canvas)
        drawVerdict(on: canvas)
        if let panel, let kind = scene.panel {
            NodePanel(kind: kind, shape: shapes[0], area: panel).draw(on: canvas)
        }
        drawDeadline(on: canvas)
        drawLoadNames(on: canvas)
        drawLabels(of: shapes, previous: previous, on: canvas)
        if scene.options.showsMoves { drawMoves(of: shapes[0], on: canvas) }
    }

    /// Late requests are only a strain if the step's goal allows for them.
    static func inkOfFailures(on canvas: Canvas) -> Ink {
        ["answered", "late"].contains { canvas.goal(for: $0)?.isMet == true } ? .warning : .failure
    }

    /// The bands would hide the usable capacity, which has more to say about nodes.
    var showsCooldowns: Bool { !scene.options.showsUsable }

    private func drawDeadline(on canvas: Canvas) {
        guard let deadline = scene.deadline else { return }
        let (top, ink) = (Point(x(deadline), plot.y), scene.overdue == nil ? Ink.dim : .failure)
        canvas.named(["deadline"]) {
            canvas.stroke(.line(top, Point(top.x, axis.area.maxY)), ink, width: 2)
            _ = [9.0, 48, 76].contains {
                canvas.textIfFree("deadline", at: top.moved(5, $0), .bold, ink)
                    || canvas.textIfFree("deadline", at: top.moved(-5, $0), .bold, ink, anchor: .end)
            }
        }
    }

    private func drawLoadNames(on canvas: Canvas) {
        for load in scene.loads.suffix(8) {
            let top = Point(x(load.time), plot.y)
            canvas.stroke(.line(top, Point(top.x, plot.maxY)), .dim, width: 0.8)
            canvas.textIfFree(TextStyle.bold.fitting(load.name, in: 110), at: top.moved(5, 12), .bold, .text)
        }
    }

    /// A band along the top of the plot, which is thinner where data moved for only a part of the time.
    private func drawMoves(of shape: LaneShapes, on canvas: Canvas) {
        let runs = shape.runs { $0.sample.nodes.moving > 0 }
        let band = runs.reduce(Path()) { path, run in
            let edge = run.flatMap { column in
                [column.left, column.right].map { Point($0, plot.y - Self.bandHeight * column.sample.nodes.moving) }
            }
            return path + .area(LaneShapes.thinned(edge), base: plot.y)
        }
        canvas.named(["moves"]) {
            canvas.fill(band, .solid, .owner(2))
            _ = runs.joined().contains {
                canvas.textIfFree("data moves", at: Point($0.left, plot.y + 9), .small, .owner(2))
            }
        }
    }

    private func drawLabels(of shapes: [LaneShapes], previous: [Point], on canvas: Canvas) {
        var labels = ChartLabels(canvas, plot: plot)
        labels.avoid(line: grid.level(0))
        labels.avoid(line: previous)
        if scene.options.showsMoves {
            labels.avoid([Rect(plot.x, plot.y - Self.bandHeight, plot.width, Self.bandHeight)])
        }
        for shape in shapes {
            for line in [shape.demand, shape.stairs, shape.expected, shape.planned, shape.installed] {
                labels.avoid(line: line)
            }
            labels.avoid(shape.startingBoxes)
        }
        for shape in shapes {
            canvas.group("lane-\(shape.lane.index)") {
                drawLimits(of: shape.lane, labels: &labels)
                drawActions(of: shape.lane, labels: &labels)
            }
        }
        for shape in shapes { drawCounts(of: shape, labels: labels) }
        for shape in shapes { drawLegend(of: shape, labels: labels) }
        if !previous.isEmpty {
            _ = [Point(plot.centre.x + 40, plot.y - 15), Point(plot.maxX, 13)].contains {
                canvas.textIfFree("grey: \(TimeChart.previousName)", at: $0, .small, .dim, anchor: .end)
            }
        }
        labelFailures(of: shapes, on: canvas)
    }

    private func drawAxes(on canvas: Canvas) {
        grid.drawLevels(on: canvas, label: Figure.compact)
        canvas.text(scene.lanes[0].state.unit, at: Point(0, plot.y - 15), .small, maxWidth: 90)
        guard !scene.awaitsLoad else {
            let note: String = canvas.pick(
                "No load. When one starts, its forecast appears here as a dashed line.", narrow: "No load yet.")
            canvas.textIfFree(note, at: Point(plot.centre.x, plot.maxY + 22), .body, .dim, anchor: .middle)
            return
        }
        grid.drawTicks(on: canvas, y: axis.area.maxY + canvas.pick(13, narrow: 8)) { time in
            scene.options.countsMinutes && time < scene.stepStart ? "" : grid.axis.label(time)
        }
        let now = x(scene.now)
        canvas.stroke(.line(Point(now, plot.y), Point(now, strip.maxY)), .rule, key: "now")
    }

    private func drawAlerts(on canvas: Canvas) {
        var lastX = -Double.infinity
        for alert in scene.alerts.suffix(12) {
            let (left, right) = (x(alert.start), x(alert.end ?? scene.now))
            canvas.rect(Rect(left, plot.y - 2, max(right - left, 2), 4), .solid, .warning, radius: 2)
            // Move an early bell icon to the right, clear of the axis unit.
            let start = Point(max(left, 76), plot.y - 12)
            guard start.x - lastX >= 16 else { continue }
            lastX = start.x
            let commands = [
                SceneCommand("Show its history", "alerts.history(\(alert.name))"),
                SceneCommand("Remove the alert", "alerts.remove(\(alert.name))"),
            ]
            let label = "The alert \(alert.name) fired at \(ScalersScene.clock(alert.start))"
            canvas.part("alert-\(Int(alert.start))", name: alert.name, label: label, ink: .warning, commands: commands)
            {
                let outline: [(Double, Double)] = [(0, -8), (3.5, -6), (4.8, -2), (5, 2), (7.5, 5)]
                let bell = outline.map { start.moved($0, $1) } + outline.reversed().map { start.moved(-$0, $1) }
                canvas.fill(.polygon(bell), .solid, .warning)
                canvas.circle(start.moved(0, 6.5), radius: 2, .solid, .warning)
                canvas.textIfFree(TextStyle.bold.fitting(alert.name, in: 110), at: start.moved(12, -1), .bold, .warning)
            }
        }
    }
}

extension Path {
    static func box(_ rect: Rect) -> Path {
        .polygon([
            Point(rect.x, rect.y), Point(rect.maxX, rect.y), Point(rect.maxX, rect.maxY), Point(rect.x, rect.maxY),
        ])
    }
}
