package import LabViews

/// Lines, areas or bars with a goal and markers. Dashboards, playbacks, cards, reports and Prometheus all use it.
package struct TimeChart: Sendable {
    package enum Size: String, Sendable {
        /// Below a scene.
        case strip
        /// On a dashboard.
        case panel
        /// In a text.
        case card
        /// In the scene's place, whose caption has the title.
        case stage
    }

    /// A row of bars below the axis.
    struct Lane: Sendable {
        struct Bar: Sendable {
            let span: ClosedRange<Double>
            let ink: Ink
            let isThin: Bool
        }

        let name: String
        let bars: [Bar]
    }

    package let data: ChartData
    package let axis: ChartAxis
    let size: Size
    /// The markers on the axis, in order of time.
    package let marks: [ChartData.Mark]
    /// The lines that have a name and a colour. Any others are grey.
    package let named: [(line: ChartData.Line, ink: Ink)]
    var scale: ChartScale
    /// What the chart leaves out, and how to read it.
    var notes: [String]
    var lanes: [Lane] = []
    /// The previous try, in grey.
    private(set) var previous: ChartData.Line?
    /// Markers below the lanes.
    var verdicts: [ChartData.Mark] = []
    /// Replaces the sentence, and is shown below the chart.
    var remark: String?
    /// False if a chart above has the same markers.
    package var namesMarks: Bool = true
    /// The room for labels that it shares with other charts, so that their times line up.
    var sharedMargins: Margins = Margins()

    private static let maxMarks: Int = 60

    /// - Parameters:
    ///   - axis: By default, it spans the data.
    ///   - reach: The scale goes at least this high, so that harmless noise looks flat.
    package init(_ chart: ChartData, size: Size, axis: ChartAxis? = nil, reach: Double = 0) {
        let data = chart.limited
        let axis = axis ?? data.horizontalAxis
        let values = data.lines.flatMap(\.points).map(\.y) + [0, reach, data.goal?.value ?? 0].filter(ChartScale.holds)
        let highest = values.max() ?? 0
        let slack = max((axis.end - axis.start) / 200, 1)
        let marks = data.marks.filter { ($0.end ?? $0.time) >= axis.start - slack && $0.time <= axis.end + slack }
        self.data = data
        self.axis = axis
        self.size = size
        self.marks = data.axis == .time ? Self.latest(of: marks) : []
        named = Self.colouring(Self.outstanding(data.lines), of: data, single: size == .panel ? .text : .accent)
        let top = highest > 0 ? highest : 1
        scale = ChartScale(
            covering: (values.min() ?? 0)...top, steps: size == .panel ? 4 : 5,
            isBytes: data.unit.hasPrefix("bytes"))
        notes = data.omissionNote.map { [$0] } ?? []
        if named.count < data.lines.count { notes.append("The \(named.count) that differ most are named.") }
        if data.axis == .time, self.marks.count < marks.count {
            notes.append("\(marks.count - self.marks.count) earlier markers are left out.")
        }
    }

    static let previousName: String = "previous try"

    /// The chart with the line of the previous try, on a scale that goes at least as high as `reach`.
    package func comparing(with points: [ChartData.Point], reach: Double) -> TimeChart {
        var chart = TimeChart(data, size: size, axis: axis, reach: reach)
        let line = ChartData.Line(name: Self.previousName, points: points.filter { $0.x <= axis.end })
        chart.previous = line.points.count > 1 ? line : nil
        return chart
    }

    /// Whether a line visibly changes, or crosses the goal.
    package var hasChange: Bool {
        (data.lines + [previous].compactMap(\.self)).contains { line in
            let values = line.points.map(\.y)
            guard let low = values.min(), let high = values.max() else { return false }
            let crossesGoal = data.goal?.isMissed(by: low) != data.goal?.isMissed(by: high)
            return crossesGoal || high - low > (scale.high - scale.low) / 25
        }
    }

    /// Only the axis and the markers.
    package var withoutLines: TimeChart {
        var bare = ChartData(title: data.title, axis: data.axis, lines: [])
        bare.marks = marks.map { ChartData.Mark(time: $0.time, text: "", kind: $0.kind, end: $0.end) }
        var chart = TimeChart(bare, size: size, axis: axis)
        chart.remark = "The time of the playback"
        return chart
    }

    /// Many events must not push out the learner's commands.
    private static func latest(of marks: [ChartData.Mark]) -> [ChartData.Mark] {
        let sorted = marks.sorted { $0.time < $1.time }
        let commands = sorted.filter { $0.kind == .command }.suffix(maxMarks)
        return (commands + sorted.filter { $0.kind != .command }.suffix(maxMarks)).sorted { $0.time < $1.time }
    }

    /// As many lines as there are colours: those whose mean is furthest from the usual one.
    private static func outstanding(_ lines: [ChartData.Line]) -> [ChartData.Line] {
        guard lines.count > ChartData.colourCount else { return lines }
        let means = lines.map { line in line.points.reduce(0) { $0 + $1.y / Double(line.points.count) } }
        let median = means.sorted()[means.count / 2]
        let order = lines.indices.sorted { abs(means[$0] - median) > abs(means[$1] - median) }
        return order.prefix(ChartData.colourCount).sorted().map { lines[$0] }
    }

    /// A line gets another colour than its own only if an earlier line has taken that.
    private static func colouring(_ lines: [ChartData.Line], of data: ChartData, single: Ink)
        -> [(line: ChartData.Line, ink: Ink)]
    {
        var taken: Set<Int> = []
        return lines.enumerated().map { index, line in
            if lines.count == 1, data.colours[line.name] == nil { return (line, single) }
            var colour = (data.colours[line.name] ?? index) % ChartData.colourCount
            while !taken.insert(colour).inserted { colour = (colour + 1) % ChartData.colourCount }
            return (line, .owner(colour))
        }
    }

    /// The line's last value up to `x`; nil if it had none yet, or has stopped reporting.
    func value(of line: ChartData.Line, at x: Double) -> Double? {
        var range = line.points.indices
        while !range.isEmpty {
            let middle = (range.lowerBound + range.upperBound) / 2
            range = line.points[middle].x <= x ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        let maxAge = data.axis == .time ? max((axis.end - axis.start) / 20, 30) : (axis.end - axis.start) / 60
        return line.points[..<range.lowerBound].last.flatMap { x - $0.x <= maxAge ? $0.y : nil }
    }

    func figure(of line: ChartData.Line, at x: Double) -> String {
        value(of: line, at: x).map(data.figure) ?? "no data"
    }
}
