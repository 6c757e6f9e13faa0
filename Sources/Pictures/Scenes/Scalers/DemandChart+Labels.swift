import CloudPlatform
import ElasticModel
import SimKernel
import Wording

extension DemandChart {
    private static let maxActionMarks = 28

    /// The scaler's maximum where it is in view, the step's goal, and the size after the step's solution.
    func drawLimits(of lane: ScalerLane, labels: inout ChartLabels) {
        let canvas = labels.canvas
        func line(_ count: Double, _ text: String, _ ink: Ink) {
            let ends = grid.level(count * lane.unitCapacity)
            canvas.goalLine(ends, ink: ink)
            let places = [ends[1].moved(0, -10), ends[1].moved(0, 11), Point(x(scene.now) - 6, ends[0].y - 10)]
            labels.place(text, at: places, .small, ink, anchor: .end)
            labels.avoid(line: ends)
        }
        if let goal = canvas.goal(for: "size") { line(goal.limit, "goal: \(goal.limitText)", .text) }
        let solved = target?.lanes.first { $0.state.target == lane.state.target }?.state.current.ready
        if let solved, solved != lane.state.current.ready {
            line(Double(solved), "goal: \(counted(solved, lane.state.noun))", .accent)
        }
        guard let scaler = lane.state.scaler, scaler.manualCount == nil,
            y(Double(scaler.maximum) * lane.unitCapacity) > plot.y + 1,
            scene.options.size == nil || lane.state.samples.contains(where: { $0.ready >= scaler.maximum })
        else { return }
        let command = SceneCommand(
            "Raise the maximum", "scaler.configure(\(scaler.name), { max: \(scaler.maximum + 1) })")
        canvas.part("max", label: "The maximum of \(scaler.name): \(scaler.maximum)", commands: [command]) {
            line(Double(scaler.maximum), "max \(scaler.maximum)", .dim)
        }
    }

    /// A triangle on the staircase for each decision, and a cross for each one that failed.
    func drawActions(of lane: ScalerLane, labels: inout ChartLabels) {
        let canvas = labels.canvas
        var marked: [(action: ScalingSnapshot.Action, place: Point)] = []
        for action in lane.actions where action.time >= scene.window.lowerBound {
            let before = lane.state.samples.last { $0.end.inSeconds <= action.time } ?? lane.state.current
            let place = Point(x(action.time), y(lane.capacity(of: before)))
            if let last = marked.last, abs(place.x - last.place.x) < 15, abs(place.y - last.place.y) < 15 { continue }
            marked.append((action, place))
        }
        let command = SceneCommand("List its decisions, with their reasons", "scaler.history(\(lane.name))")
        for (action, place) in marked.suffix(Self.maxActionMarks) {
            let label = "\(ScalersScene.clock(action.time)): \(lane.sentence(for: action))"
            labels.avoid([Rect(centre: place, 10, action.failure == nil ? 7 : 14)])
            canvas.part("at-\(Int(action.time))", label: label, commands: [command]) {
                if action.failure == nil {
                    // A triangle, because a circle would look like a handle.
                    let rise = action.to > action.from ? -5.0 : 5
                    let corners = [place.moved(0, rise), place.moved(5.5, -rise), place.moved(-5.5, -rise)]
                    canvas.fill(.polygon(corners), .tinted, lane.ink)
                } else {
                    canvas.failureMark(at: place, radius: 7)
                }
            }
        }
        let failures = marked.suffix(Self.maxActionMarks).filter { $0.action.failure != nil }
        let text = failures.allSatisfy { $0.action.to > $0.action.from } ? "scale-out fails" : "scaling fails"
        labels.place(text, at: failures.map { $0.place.moved(-7, 17) }, .small, .failure, anchor: .start)
    }

    /// The number of instances on each stair, the longest stairs first.
    func drawCounts(of shape: LaneShapes, labels: ChartLabels) {
        for stair in shape.levels.sorted(by: { $0.width > $1.width }).prefix(16) where stair.width > 22 {
            let (above, below) = (stair.start.moved(7, -12), stair.start.moved(7, 13))
            let sides = stair.isShort ? [below] : shape.lane.index == 0 ? [above, below] : [below, above]
            let texts = [counted(stair.count, shape.lane.state.noun), "\(stair.count)"]
            for text in texts where TextStyle.bold.width(of: text) + 8 < stair.width {
                if labels.place(text, at: sides, .bold, shape.lane.ink, anchor: .start) { break }
            }
        }
    }

    /// Labels the curve and the areas where the labels fit.
    func drawLegend(of shape: LaneShapes, labels: ChartLabels) {
        func label(_ text: String, _ points: [Point], _ style: TextStyle, _ ink: Ink, anchor: Anchor = .middle) {
            guard !labels.canvas.texts.contains(where: { $0.text == text }) else { return }
            labels.place(text, at: points, style, ink, anchor: anchor)
        }
        let harm = Self.inkOfFailures(on: labels.canvas)
        if let top = shape.queue.min(by: { $0.y < $1.y }), let queued = shape.columns.map(\.sample.queued).max() {
            let places = [0.0, -40, -80, 40, 80].map { Point(top.x + $0, min(top.y, plot.maxY - 4) - 10) }
            let title = "all queues: "
            label("\(title)up to \(Figure.grouped(queued.rounded()))", places, .bold, harm)
            if !labels.canvas.texts.contains(where: { $0.text.hasPrefix(title) }) {
                labels.canvas.textIfFree("queue", at: Point(top.x + 10, plot.maxY - 8), .small, harm)
            }
        }
        if shape.lane.showsUsable {
            let stripes = shape.startingBoxes.isEmpty ? "" : "; striped: starting"
            let text = labels.canvas.pick(
                "solid: usable capacity; dashed: all running nodes" + stripes, narrow: "solid: usable")
            labels.canvas.textIfFree(text, at: Point(plot.x + 4, plot.y - 15), .small, shape.lane.ink)
        }
        if shape.lane.state.run == nil { label("too few \(shape.lane.state.noun)s", shape.missingLabels, .bold, harm) }
        label("demand", shape.demandLabels, .bold, .text)
        label("starting", shape.startingLabels, .small, shape.lane.ink, anchor: .end)
        if shape.lane.showsUsable, ["cost", "surplus"].contains(where: labels.canvas.misses) {
            label("too many idle nodes", shape.unusedLabels, .bold, .failure)
        } else if let idle = shape.lane.idleServers, labels.canvas.goal(for: "surplus")?.figure != nil {
            let ink: Ink = labels.canvas.misses("surplus") ? .failure : .dim
            label("\(idle) of \(shape.lane.state.current.ready) servers idle", shape.latestUnusedLabels, .bold, ink)
        } else if scene.lanes.count == 1 {
            label("spare capacity", shape.unusedLabels, .small, .dim)
        }
        label("expected demand", shape.expectedLabels, .small, .dim)
        if showsCooldowns { label("cooldown", shape.cooldownLabels, .small, .warning) }
    }

    /// Says whether the gap between demand and capacity suits the step's goals.
    func drawVerdict(on canvas: Canvas) {
        let verdicts = [
            (measure: "headroom", met: "enough headroom", missed: "too little headroom"),
            (measure: "surplus", met: "not oversized", missed: "too much capacity"),
            (measure: "cost", met: "within budget", missed: "over budget"),
        ].filter { canvas.goal(for: $0.measure)?.figure != nil }
        let missed = verdicts.first { canvas.misses($0.measure) }?.missed
        canvas.textIfFree(
            missed ?? verdicts.map(\.met).joined(separator: ", "), at: Point(plot.maxX, plot.y - 15),
            missed == nil ? .small : .bold, missed == nil ? .dim : .failure, anchor: .end)
    }

    /// Labels the red bars below the axis.
    func labelFailures(of shapes: [LaneShapes], on canvas: Canvas) {
        let edges = shapes.flatMap(\.failureEdges).filter { fadedUntil == plot.x || $0 > fadedUntil + 8 }
        guard let left = edges.min(), let right = edges.max() else { return }
        let (y, ink) = (strip.centre.y, Self.inkOfFailures(on: canvas))
        var texts = ["requests fail"]
        if let worst = scene.lanes[0].worstIncident {
            let symptom = worst.nodes.down == nil ? "late" : "failing"
            texts =
                ink == .failure ? ["\(symptom): \(worst.cause)", symptom] : ["a few are \(symptom), within the goal"]
        }
        _ = texts.contains { text in
            canvas.textIfFree(text, at: Point(right + 6, y), .bold, ink)
                || canvas.textIfFree(text, at: Point(left - 6, y), .bold, ink, anchor: .end)
                || scene.lanes[0].state.run != nil
                    && canvas.textIfFree(text, at: Point(left + 4, plot.maxY - 10), .bold, ink)
        }
    }
}

/// Places the labels of a chart where they cover none of its lines and marks.
struct ChartLabels {
    let canvas: Canvas
    private let plot: Rect
    private var obstacles: [Rect] = []

    init(_ canvas: Canvas, plot: Rect) { (self.canvas, self.plot) = (canvas, plot) }

    mutating func avoid(_ boxes: [Rect]) { obstacles += boxes }

    mutating func avoid(line: [Point]) {
        for (from, to) in zip(line, line.dropFirst()) {
            let box = Rect(min(from.x, to.x), min(from.y, to.y), abs(to.x - from.x), abs(to.y - from.y))
            obstacles.append(box.inset(-1, -1))
        }
    }

    /// Draws the text at the first of the points where it fits. Returns false if there is none.
    @discardableResult
    func place(_ text: String, at points: [Point], _ style: TextStyle, _ ink: Ink, anchor: Anchor = .middle) -> Bool {
        points.contains { point in
            let box = Canvas.box(of: text, at: point, style, anchor: anchor)
            // A centred label has many candidate positions, so it can afford some padding.
            let padded = box.inset(anchor == .middle ? -5 : 0, 0)
            return plot.inset(-1, -10).contains(padded) && !obstacles.contains(where: padded.intersects)
                && canvas.textIfFree(text, at: point, style, ink, anchor: anchor)
        }
    }
}
