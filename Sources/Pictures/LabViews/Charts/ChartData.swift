import Wording

/// A chart's data, independent of how it is drawn.
package struct ChartData: Sendable, Hashable {
    package enum Form: String, Sendable, Hashable, CaseIterable {
        case line
        case bar
        case area
    }

    package enum Axis: Sendable, Hashable {
        /// x is virtual seconds since the start.
        case time
        /// x is seconds since 1970.
        case date
        case number
        /// x is an index into these names.
        case names([String])
    }

    package struct Point: Sendable, Hashable {
        package let x: Double
        package let y: Double

        package init(x: Double, y: Double) {
            self.x = x
            self.y = y
        }
    }

    package struct Line: Sendable, Hashable {
        /// Empty where a chart has one series without a name.
        package let name: String
        package let points: [Point]

        /// Sorts the points by x and drops those that are not finite or too large for an axis.
        package init(name: String, points: [Point]) {
            self.name = TerminalText.cleanLine(name)
            self.points = points.filter { ChartScale.holds($0.x) && ChartScale.holds($0.y) }.sorted { $0.x < $1.x }
        }

        /// For a subset of another line, whose name is already cleaned and whose points are sorted.
        init(cleanName: String, sortedPoints: [Point]) {
            name = cleanName
            points = sortedPoints
        }
    }

    /// A moment or a period that a chart over time marks.
    package struct Mark: Sendable, Hashable {
        package enum Kind: String, Sendable, CaseIterable {
            /// The learner's.
            case command
            case event, alert, passed, failed
        }

        /// Seconds of virtual time.
        package let time: Double
        package let end: Double?
        /// A short name. Without one, the mark is only a tick.
        package let text: String
        package let detail: String
        package let kind: Kind

        package init(time: Double, text: String, kind: Kind = .event, end: Double? = nil, detail: String? = nil) {
            self.time = time
            self.end = end
            self.text = TerminalText.cleanLine(shortened(text))
            self.detail = TerminalText.cleanLine(shortened(detail ?? text))
            self.kind = kind
        }
    }

    package struct Goal: Sendable, Hashable {
        /// Named like the keys of a `chart` block.
        package enum Side: String, Sendable, CaseIterable {
            case atMost, atLeast
        }

        package let value: Double
        /// Nil if it is not known which values are good.
        package let side: Side?
        package let name: String

        package init(_ value: Double, side: Side?, name: String = "goal") {
            self.value = value
            self.side = side
            self.name = name
        }

        package func isMissed(by other: Double) -> Bool {
            side == .atMost && other > value || side == .atLeast && other < value
        }
    }

    package private(set) var title: String
    package let form: Form
    package private(set) var xTitle: String
    package private(set) var yTitle: String
    package private(set) var axis: Axis
    package private(set) var lines: [Line]
    package var marks: [Mark] = []
    /// The position of each series in the palette. A shard has that of the order in which it was added.
    package internal(set) var colours: [String: Int] = [:]
    package var unit: String = ""
    package var goal: Goal?
    /// Whether the bars of one x are parts of a whole.
    package internal(set) var isStacked: Bool = false
    /// Series that `limited` has dropped.
    var omittedSeries = 0
    /// The distances between the extremes of x and of y, which decide how many digits a label needs.
    let span: Point

    package init(
        title: String, form: Form = .line, xTitle: String = "", yTitle: String = "", axis: Axis = .number, lines: [Line]
    ) {
        self.title = TerminalText.cleanLine(title)
        self.form = form
        self.xTitle = TerminalText.cleanLine(xTitle)
        self.yTitle = TerminalText.cleanLine(yTitle)
        self.axis = axis
        self.lines = lines
        let points = lines.lazy.flatMap(\.points)
        span = Point(
            x: (points.map(\.x).max() ?? 0) - (points.map(\.x).min() ?? 0),
            y: (points.map(\.y).max() ?? 0) - (points.map(\.y).min() ?? 0))
    }

    package var isEmpty: Bool { lines.allSatisfy(\.points.isEmpty) }

    /// The increase per second between the samples of a counter. A decrease counts as a reset.
    var rates: ChartData {
        let rates: [Line] = lines.map { line in
            let points: [Point] = zip(line.points, line.points.dropFirst()).map { before, after in
                Point(x: after.x, y: (after.y < before.y ? after.y : after.y - before.y) / (after.x - before.x))
            }
            return Line(name: line.name, points: points)
        }
        var data = ChartData(title: title, form: form, xTitle: xTitle, yTitle: yTitle + "/s", axis: axis, lines: rates)
        data.unit = unit + "/s"
        return data
    }

    /// An x value as shown at the axis and in tables.
    package func label(x: Double) -> String {
        switch axis {
        case .time: Figure.clock(seconds: Int64(exactly: x.rounded()) ?? (x < 0 ? 0 : .max))
        case .date: ChartAxis.date(x)
        case .number: Figure.compact(x, span: span.x)
        case .names(let names): x >= 0 && x < Double(names.count) ? TerminalText.cleanLine(names[Int(x)]) : "?"
        }
    }

    /// The maximum number of series in a picture or a table. Exported data has all of them.
    static let maxSeries = 20
    package static let colourCount: Int = 8

    /// The colour of a series that is no shard, by the order of first use. The darkest colours come last.
    package static func colour(ofSeries rank: Int) -> Int { [5, 7, 3, 1, 0, 2, 6, 4][rank % colourCount] }

    /// The chart as it is shown: its first series, with names of bounded length.
    package var limited: ChartData {
        var data = self
        data.title = shortened(title)
        data.xTitle = shortened(xTitle)
        data.yTitle = shortened(yTitle)
        if case .names(let names) = axis { data.axis = .names(names.map(shortened)) }
        data.lines = lines.prefix(Self.maxSeries).map { Line(cleanName: shortened($0.name), sortedPoints: $0.points) }
        data.omittedSeries += lines.count - data.lines.count
        return data
    }

    /// Nil if no point is left.
    package func dropping(before start: Double) -> ChartData? {
        var data = self
        data.lines = lines.map { Line(cleanName: $0.name, sortedPoints: $0.points.filter { $0.x >= start }) }
        return data.isEmpty ? nil : data
    }

    /// The least distance between two values of x.
    package var barStep: Double {
        let places = Set(lines.flatMap(\.points).map(\.x)).sorted()
        return zip(places, places.dropFirst()).map { $1 - $0 }.min() ?? 1
    }

    /// From the first point to the last, with room for bars.
    package var horizontalAxis: ChartAxis {
        let margin = form == .bar ? barStep / 2 : 0
        let start = lines.compactMap(\.points.first?.x).min() ?? 0
        let end = lines.compactMap(\.points.last?.x).max() ?? 60
        let labels: ChartAxis.Labels =
            switch axis {
            case .time: .clock
            case .date: .dates
            case .number:
                lines.allSatisfy { $0.points.allSatisfy { $0.x == $0.x.rounded() } } ? .wholeNumbers : .numbers
            case .names(let names): .names(names)
            }
        return ChartAxis((start - margin)...(end + margin), labels: labels)
    }

    /// A note on the omitted series; nil if there are none.
    package var omissionNote: String? {
        guard omittedSeries > 0 else { return nil }
        return "Showing \(lines.count) of \(Figure.grouped(Double(lines.count + omittedSeries))) series."
    }
}

/// Bounds the length of a name or a title, which a chart may repeat many times.
private func shortened(_ name: String) -> String {
    let maxLength = 120
    return name.utf8.count <= maxLength ? name : String(name.unicodeScalars.prefix(4 * maxLength)).cut(to: maxLength)
}

extension ChartData.Line {
    private static let maxRuns = 50

    /// Splits a time series at gaps without samples, such as minutes without load.
    ///
    /// A gap is longer than eight times the median distance between points, or twice if they are sampled at a fixed
    /// interval. A line with very many gaps is not split.
    package var runs: [ChartData.Line] {
        let distances = zip(points, points.dropFirst()).map { $1.x - $0.x }.filter { $0 > 0 }.sorted()
        guard distances.count >= 3 else { return [self] }
        let median = distances[distances.count / 2]
        let isSampled = distances.allSatisfy { $0.truncatingRemainder(dividingBy: median) == 0 }
        let maxGap = (isSampled ? 2 : 8) * median
        var runs: [[ChartData.Point]] = []
        for point in points {
            if let last = runs.last?.last, point.x - last.x <= maxGap {
                runs[runs.count - 1].append(point)
            } else {
                runs.append([point])
            }
        }
        guard runs.count <= Self.maxRuns else { return [self] }
        return runs.map { ChartData.Line(cleanName: name, sortedPoints: $0) }
    }

    /// Downsamples to at most `limit` points: the first, the last, and the minimum and maximum of each equal-sized
    /// bucket between them, so that peaks are kept.
    package func thinned(to limit: Int) -> ChartData.Line {
        let groups = max((limit - 2) / 2, 1)
        guard points.count > limit, points.count > 2 else { return self }
        let inner = points.count - 2
        var kept = [points[0]]
        for group in 0..<groups {
            let range = (1 + group * inner / groups)..<(1 + (group + 1) * inner / groups)
            guard let low = range.min(by: { points[$0].y < points[$1].y }),
                let high = range.max(by: { points[$0].y < points[$1].y })
            else { continue }
            kept.append(points[min(low, high)])
            if low != high { kept.append(points[max(low, high)]) }
        }
        kept.append(points[points.count - 1])
        return ChartData.Line(cleanName: name, sortedPoints: kept)
    }
}
