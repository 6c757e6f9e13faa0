import CloudPlatform
import SimKernel
import Wording

extension DemandChart {
    private static let maxActionMarks = 14

    /// The scaler's maximum where it is in view, the step's goal, and the size after the step's solution.
    func drawLimits(of lane: ScalerLane, target: ScalersScene?, on canvas: Canvas) {
        func line(_ count: Double, _ text: String, _ ink: Ink) {
            let level = y(count * lane.unitCapacity)
            canvas.stroke(.line(Point(Self.plot.x, level), Point(Self.plot.maxX, level)), ink, .dashed, width: 1)
            canvas.textIfFree(text, at: Point(Self.plot.maxX, level - 10), .small, ink, anchor: .end)
        }
        if let goal = canvas.goal(for: "size") { line(goal.limit, "goal: \(goal.limitText)", .accent) }
        let solved = target?.lanes.first { $0.state.target == lane.state.target }?.state.current.ready
        if let solved, solved != lane.state.current.ready {
            line(Double(solved), "goal: \(counted(solved, lane.state.noun))", .accent)
        }
        guard let scaler = lane.state.scaler, scaler.manualCount == nil,
            y(Double(scaler.maximum) * lane.unitCapacity) > Self.plot.y
        else { return }
        let command = SceneCommand(
            "Raise the maximum", "scaler.configure(\(scaler.name), { max: \(scaler.maximum + 1) })")
        canvas.part("max", label: "The maximum of \(scaler.name): \(scaler.maximum)", commands: [command]) {
            line(Double(scaler.maximum), "max \(scaler.maximum)", .dim)
        }
    }

    /// A dot on the staircase for each decision, and a cross for each one that failed.
    func drawActions(of lane: ScalerLane, on canvas: Canvas) {
        var marked: [(action: ScalingSnapshot.Action, place: Point)] = []
        for action in lane.actions where action.time >= scene.window.lowerBound {
            let before = lane.state.samples.last { $0.end.inSeconds <= action.time } ?? lane.state.current
            let place = Point(x(action.time), y(before.capacity))
            if let last = marked.last, abs(place.x - last.place.x) < 15, abs(place.y - last.place.y) < 15 { continue }
            marked.append((action, place))
        }
        let command = SceneCommand("List its decisions, with their reasons", "scaler.history(\(lane.name))")
        for (action, place) in marked.suffix(Self.maxActionMarks) {
            let label = "\(ScalersScene.clock(action.time)): \(lane.sentence(for: action))"
            canvas.part("at-\(Int(action.time))", label: label, commands: [command]) {
                if action.failure == nil {
                    canvas.circle(place, radius: 4.5, .outline, lane.ink)
                } else {
                    canvas.failureMark(at: place, radius: 7)
                }
            }
        }
    }

    /// The number of instances on each stair, the longest stairs first.
    func drawCounts(of shape: LaneShapes, on canvas: Canvas) {
        let isAbove = shape.lane.index == 0
        for stair in shape.levels.sorted(by: { $0.width > $1.width }).prefix(16) {
            let point = stair.start.moved(7, isAbove ? -12 : 13)
            let long = counted(stair.count, shape.lane.state.noun)
            let text = stair.width > TextStyle.bold.width(of: long) + 8 ? long : "\(stair.count)"
            guard stair.width > 36, point.y < Self.plot.maxY - 6 else { continue }
            canvas.textIfFree(text, at: point, .bold, shape.lane.ink)
        }
    }

    /// Names the curve and the areas where there is room.
    func drawLegend(of shape: LaneShapes, failing: ClosedRange<Double>?, on canvas: Canvas) {
        func label(
            _ text: String, near points: [Point], _ style: TextStyle = .small, _ ink: Ink, anchor: Anchor = .middle
        ) {
            guard !canvas.texts.contains(where: { $0.text == text }) else { return }
            let half = TextStyle.bold.width(of: text) / 2
            for point in points where point.y < Self.strip.maxY {
                let inside =
                    anchor == .middle
                    ? Point(min(max(point.x, Self.plot.x + half), Self.plot.maxX - half), point.y) : point
                if canvas.textIfFree(text, at: inside, style, ink, anchor: anchor) { return }
            }
        }
        let state = shape.lane.state
        if let failing {
            let (text, y) = (state.run == nil ? "requests fail" : "requests are late", Self.strip.centre.y)
            label(text, near: [Point(failing.upperBound + 6, y)], .bold, .failure, anchor: .start)
            label(text, near: [Point(failing.lowerBound - 6, y)], .bold, .failure, anchor: .end)
        }
        if let first = shape.demandLabel { label("demand", near: [first, first.moved(70, 0)], .bold, .text) }
        if let place = shape.startingLabel { label("starting", near: [place], .small, shape.lane.ink, anchor: .end) }
        if let place = shape.missingLabel { label("too few \(state.noun)s", near: [place], .bold, .failure) }
        if let place = shape.unusedLabel, scene.lanes.count == 1 {
            label("paid, not used", near: [place], .small, .dim)
        }
        if let place = shape.expectedLabel {
            label("expected demand", near: [place, place.moved(0, 26)], .small, .dim)
        }
    }
}
