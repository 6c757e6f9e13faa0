import LabViews

/// The shapes of the plot. They are placed by percentages or stretched, so they fill any box. `Theme.charts` styles them.
extension TimeChart {
    private static let maxPointsPerLine: Int = 300
    private static let maxDots: Int = 20

    var shapes: Markup {
        let step = data.form == .bar ? data.barStep : 0
        let rules = (data.isEmpty ? [] : scale.ticks).map { "M0,\(px: y($0))H1000" as Markup }
        let others = data.lines.filter { line in !named.contains { $0.line.name == line.name } }
        let lines = others.map { ($0, Ink.rule) } + named.map { ($0.line, $0.ink) }
        let drawn = lines.enumerated().map { shapes(of: $1.0, ink: $1.1, index: $0, barStep: step) }
        let goal = data.goal.map { #"<path class="goal" d="M0,\#(px: y($0.value))H1000"/>"# as Markup }
        return """
            \(marks.filter { $0.end != nil }.map(band))
            <svg viewBox="0 0 1000 1000" preserveAspectRatio="none">
              <path class="plot-rule" d="\(rules)"/>
              \(markerLines)\(missed)\(if: !data.isEmpty, "\(goal)")\(previousLine)\(drawn)
            </svg>\(previousLabel)
            \(if: !lanes.isEmpty, "<svg y=\"100%\">\(lanes.indices.map(lane))</svg>")
            """
    }

    private func x(_ value: Double) -> Double { 1_000 * axis.share(value) }
    private func y(_ value: Double) -> Double { 1_000 * depth(value) }

    private var previousLine: Markup? {
        previous.map { #"<path class="plot-line previous" d="\#(runs(of: $0).map(path))"/>"# }
    }

    /// It stands where the two tries differ most, on the side that faces away from the current one.
    private var previousLabel: Markup? {
        guard let previous, let own = data.lines.first else { return nil }
        func gap(_ point: ChartData.Point) -> Double { point.y - (value(of: own, at: point.x) ?? point.y) }
        guard let point = previous.points.max(by: { abs(gap($0)) < abs(gap($1)) }), gap(point) != 0 else { return nil }
        let isAbove: Bool = y(point.y) > 850 || gap(point) > 0 && y(point.y) > 150
        let place: Double = min(max(x(point.x), 150), 850)
        return """
            <text class="previous" x="\(px: place / 10)%" y="\(px: y(point.y) / 10)%" dy="\(isAbove ? -5 : 13)">\(previous.name)</text>
            """
    }

    private func extent(_ span: ClosedRange<Double>) -> Markup {
        let width = max(x(span.upperBound) - x(span.lowerBound), 3)
        return #"x="\#(px: x(span.lowerBound) / 10)%" width="\#(px: width / 10)%""#
    }

    private func band(_ mark: ChartData.Mark) -> Markup {
        #"<rect class="band mark-\#(mark.kind.rawValue)" \#(extent(mark.time...max(mark.end ?? 0, mark.time))) height="100%"/>"#
    }

    /// An event without a name has only a tick.
    private var markerLines: [Markup] {
        ChartData.Mark.Kind.allCases.compactMap { kind in
            let lines = marks.filter { $0.kind == kind && $0.end == nil }.map { mark -> Markup in
                "M\(px: x(mark.time)),0v\(mark.text.isEmpty ? 120 : 1_000)"
            }
            return lines.isEmpty ? nil : #"<path class="moment mark-\#(kind.rawValue)" d="\#(lines)"/>"#
        }
    }

    private func lane(_ index: Int) -> Markup {
        let top = Self.axisHeight + Double(index) * Self.laneHeight + 2
        let bars = lanes[index].bars.map { bar -> Markup in
            let inset: Double = bar.isThin ? 4 : 0
            return """
                <rect class="plot-bar \(bar.ink.className)" \(extent(bar.span)) y="\(px: top + inset)" height="\(px: 12 - 2 * inset)"/>
                """
        }
        return #"<rect class="band" y="\#(px: top)" width="100%" height="12"/>\#(bars)"#
    }

    private func runs(of line: ChartData.Line) -> [[ChartData.Point]] {
        (data.axis == .time ? line.runs : [line]).map { run in
            run.thinned(to: max(Self.maxPointsPerLine * run.points.count / max(line.points.count, 1), 4)).points
        }.filter { !$0.isEmpty }
    }

    /// Whole steps from point to point repeat, so they compress much better than the points themselves.
    private func path(_ run: [ChartData.Point]) -> Markup {
        let points = run.map { Point(x($0.x).rounded(), y($0.y).rounded()) }
        var steps: Markup = "M\(points[0])"
        for (from, to) in zip(points, points.dropFirst()) { steps += "l\(to.moved(-from.x, -from.y))" }
        return steps
    }

    private func area(_ run: [ChartData.Point], base: Double) -> Markup {
        "\(path(run))V\(px: y(base))H\(px: x(run[0].x).rounded())Z"
    }

    private func shapes(of line: ChartData.Line, ink: Ink, index: Int, barStep: Double) -> Markup {
        guard data.form != .bar else {
            return #"<path class="plot-bar \#(ink.className)" d="\#(bars(line, index: index, step: barStep))"/>"#
        }
        let runs = runs(of: line)
        let dots = runs.filter {
            $0.count == 1 || size != .panel && size != .strip && line.points.count <= Self.maxDots
        }
        .joined().map { "\(path([$0]))h.1" as Markup }
        return """
            \(if: data.form == .area, #"<path class="area \#(ink.className)" d="\#(runs.map { area($0, base: 0) })"/>"#)
            <path class="plot-line \(ink.className)" d="\(runs.map(path))"/>
            \(if: !dots.isEmpty, #"<path class="dots \#(ink.className)" d="\#(dots)"/>"#)
            """
    }

    private func bars(_ line: ChartData.Line, index: Int, step: Double) -> [Markup] {
        let count = Double(data.lines.count)
        let width = min(max(700 * (step / (axis.end - axis.start)) / count, 1), 100)
        return line.thinned(to: 2 * Self.maxPointsPerLine / data.lines.count).points.map { point in
            let left = x(point.x) + (Double(index) - count / 2) * width
            return "M\(px: left),\(px: y(0))V\(px: y(point.y))h\(px: width)V\(px: y(0))Z"
        }
    }

    /// The areas between the lines and the goal, clipped to its wrong side. The goal line is red there too, so that a
    /// narrow miss shows.
    private var missed: Markup? {
        let misses = misses
        guard let goal = data.goal, !misses.isEmpty, data.form != .bar else { return nil }
        let level = y(goal.value)
        let top = goal.side == .atMost ? 0 : level
        let height = goal.side == .atMost ? level : 1_000 - level
        let lines = data.lines.filter { line in line.points.contains { goal.isMissed(by: $0.y) } }
        let stretches = misses.prefix(100).map {
            "M\(px: x($0.start)),\(px: level)H\(px: x($0.end ?? axis.end))" as Markup
        }
        return """
            <svg class="missed" y="\(px: top)" height="\(px: height)" viewBox="0 \(px: top) 1000 \(px: height)"
              preserveAspectRatio="none"><path d="\(lines.flatMap(runs).map { area($0, base: goal.value) })"/></svg>
            <path class="missed-goal" d="\(stretches)"/>
            """
    }
}
