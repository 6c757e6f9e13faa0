package import LabViews
import Wording

extension TimelinePicture {
    /// - Parameter id: Unique on the page.
    package func rendered(title: String = "Timeline", id: String = "timeline") -> RenderedScene {
        let events = facts.suffix(12).map { "\(Figure.clock(seconds: Int64($0.time))) \($0.text)." }
        let label = [TerminalText.cleanLine(title) + ".", heading] + [omissionNote].compactMap(\.self) + events
        var options = RenderOptions()
        options.idPrefix = id
        return RenderedScene(kind: "timeline", label: label.joined(separator: " "), options: options) { canvas in
            var drawing = TimelineDrawing(self, on: canvas)
            drawing.draw(title: title)
        }
    }

    fileprivate var heading: String { isEmpty ? TimelineText.nothing : "\(period): \(summary)." }
}

/// The lanes of a timeline on one axis, with a legend.
private struct TimelineDrawing {
    private static let width: Double = 872
    private static let rowHeight: Double = 24
    /// Where the axis ends. The last tick's label needs the rest.
    private static let right: Double = width - 36

    private let picture: TimelinePicture
    private let canvas: Canvas
    /// Where the axis begins.
    private let left: Double
    /// The middle of the next row.
    private var y: Double = rowHeight / 2
    /// What the legend explains.
    private var symbols: [TimelineSymbol] = []

    init(_ picture: TimelinePicture, on canvas: Canvas) {
        self.picture = picture
        self.canvas = canvas
        let names = picture.lanes.flatMap { [$0.name, $0.group.title] }.map(TextStyle.body.width).max() ?? 0
        left = min(names, Self.width / 3) + 12
    }

    mutating func draw(title: String) {
        line(title, style: .bold)
        line(picture.heading, style: .small)
        if !picture.isEmpty {
            drawAxis()
            for (index, lane) in picture.lanes.enumerated() {
                if index == 0 || picture.lanes[index - 1].group != lane.group { line(lane.group.title, style: .small) }
                draw(lane)
            }
            y += Self.rowHeight
            drawLegend()
        }
        if let note = picture.omissionNote { line(note, style: .small) }
        canvas.ownBounds = Rect(0, 0, Self.width, y - Self.rowHeight / 2)
    }

    private mutating func line(_ text: String, style: TextStyle) {
        canvas.text(text, at: Point(0, y), style, maxWidth: Self.width)
        y += Self.rowHeight
    }

    private func x(_ time: Double) -> Double { left + picture.share(time) * (Self.right - left) }

    /// The grid behind the lanes, and its labels below them.
    private func drawAxis() {
        let rows = Set(picture.lanes.map(\.group)).count + picture.lanes.count
        let bottom = y + Double(rows) * Self.rowHeight
        for tick in TimelineAxis(picture, maxTicks: Int((Self.right - left) / 110)).ticks {
            canvas.stroke(.line(Point(x(tick), y - 12), Point(x(tick), bottom - 10)), .rule, width: 1)
            let label = Figure.clock(seconds: Int64(tick))
            canvas.text(label, at: Point(x(tick), bottom), .small, anchor: .middle, maxWidth: 80)
        }
    }

    private mutating func draw(_ lane: TimelinePicture.Lane) {
        canvas.withTooltip(lane.name) { canvas.text(lane.name, at: Point(0, y), maxWidth: left - 12) }
        if lane.group == .elections || lane.group == .events {
            canvas.stroke(.line(Point(left, y), Point(Self.right, y)), .dim, width: 1)
        }
        for (index, bar) in lane.bars.enumerated() {
            let next = lane.bars.dropFirst(index + 1).first.map { x($0.start) }
            draw(bar, in: lane, until: next ?? Self.width)
        }
        draw(lane.marks)
        y += Self.rowHeight
    }

    /// The bar's duration follows it, if there is room before the next one.
    private mutating func draw(_ bar: TimelinePicture.Bar, in lane: TimelinePicture.Lane, until next: Double) {
        let area = box(from: bar.start, to: bar.end ?? picture.now)
        let tooltip = "\(Figure.clock(seconds: Int64(bar.start))) \(TimelinePicture.words(of: bar, in: lane))"
        draw(TimelineSymbol(bar, in: lane.group), in: area, tooltip: tooltip)
        for (start, phase) in zip([bar.start] + bar.phases.map(\.end), bar.phases)
        where phase.isCritical && phase.end > start {
            let tooltip = "\(phase.name) \(Figure.span(seconds: phase.end - start))"
            draw(.criticalSection, in: box(from: start, to: phase.end), tooltip: tooltip)
        }
        guard lane.group != .elections, let end = bar.end else { return }
        let words = (bar.hasFailed ? "failed, " : "") + Figure.span(seconds: end - bar.start)
        guard area.maxX + TextStyle.small.width(of: words) + 11 < next else { return }
        canvas.text(words, at: area.right.moved(5, 0), .small, maxWidth: .infinity)
    }

    private func box(from start: Double, to end: Double) -> Rect {
        Rect(x(start), y - 7, max(x(end) - x(start), 2), 14)
    }

    /// Overlapping marks become one mark with a count.
    private mutating func draw(_ marks: [TimelinePicture.Mark]) {
        var rest = marks[...]
        while let first = rest.first {
            let near = rest.prefix { x($0.time) - x(first.time) < 19 }
            rest.removeFirst(near.count)
            let words = near.prefix(8).map { "\(Figure.clock(seconds: Int64($0.time))) \($0.text)" }
            let tooltip = words.joined(separator: "; ") + (near.count > words.count ? "; ..." : "")
            let area = Rect(centre: Point(x(first.time), y), 14, 14)
            draw(near.count == 1 ? .mark(first.kind) : .severalMarks, in: area, tooltip: tooltip)
            guard near.count > 1 else { continue }
            canvas.withTooltip(tooltip) {
                canvas.text("\(min(near.count, 99))", at: area.centre, .small, .text, anchor: .middle, maxWidth: 18)
            }
        }
    }

    private mutating func draw(_ symbol: TimelineSymbol, in box: Rect, tooltip: String) {
        if !symbols.contains(symbol) { symbols.append(symbol) }
        canvas.withTooltip(tooltip) { symbol.draw(in: box, on: canvas) }
    }

    private mutating func drawLegend() {
        var x = 0.0
        for symbol in symbols {
            if x + 24 + TextStyle.small.width(of: symbol.name) > Self.width {
                x = 0
                y += Self.rowHeight
            }
            symbol.draw(in: Rect(centre: Point(x + 9, y), 12, 12), on: canvas)
            x = canvas.text(symbol.name, at: Point(x + 22, y), .small, maxWidth: .infinity).maxX + 16
        }
        y += Self.rowHeight
    }
}
