import SimKernel
import TrafficModel
import Wording

/// Draws a waterfall. In the narrow layout, a line has its texts above its bars.
struct WaterfallDrawing {
    private let waterfall: Waterfall
    private let canvas: Canvas
    /// The area of the bars.
    private let plot: Rect
    private let pitch: Double

    private static let bracketHeight = 22.0
    private static let indent = 10.0
    private static let maxIndents = 4

    static let maxLabelWidth = 230.0
    static let narrowBounds = Rect(0, 0, 352, 340)

    static func maxLines(in layout: SceneLayout) -> Int { layout.pick(12, narrow: 9) }

    init(_ waterfall: Waterfall, on canvas: Canvas) {
        self.waterfall = waterfall
        self.canvas = canvas
        let lines = waterfall.entries.compactMap(\.line)
        let labels = lines.map { TextStyle.bold.width(of: $0.label) + Self.indent(of: $0) }.max() ?? 0
        let outcomes = lines.map { TextStyle.bold.width(of: $0.markedOutcome) }.max() ?? 0
        let left = canvas.pick(min(labels, Self.maxLabelWidth) + 14, narrow: 6)
        let right = canvas.pick(min(outcomes, 180) + 20, narrow: 12)
        let room = canvas.bounds.height - canvas.pick(46, narrow: 62)
        let others = Double(waterfall.entries.count - lines.count) * Self.bracketHeight
        pitch = min((room - others) / Double(lines.count), canvas.pick(32, narrow: 40))
        let height = others + pitch * Double(lines.count)
        plot = Rect(left, (room - height) / 2, canvas.bounds.width - left - right, height)
    }

    private static func indent(of line: WaterfallLine) -> Double { Double(min(line.depth, maxIndents)) * indent }

    private static func ink(of line: WaterfallLine) -> Ink {
        switch line.outcome {
        case nil: .warning
        case .ok? where line.isFlawed: .warning
        case .ok?: line.isUnused ? .dim : .good
        default: .failure
        }
    }

    private func x(_ time: Micros) -> Double {
        plot.x + plot.width * min(Double(time) / Double(waterfall.extent), 1)
    }

    /// - Parameter views: The ids of the drawings in which each request is open.
    func draw(linkingTo views: [String]) {
        var boxes: [Rect] = []
        for entry in waterfall.entries {
            let height = entry.line == nil ? Self.bracketHeight : pitch
            boxes.append(Rect(0, boxes.last?.maxY ?? plot.y, canvas.bounds.width, height))
        }
        let isOpen = waterfall.entries.map { entry in
            if case .request(let position, _) = entry { position == waterfall.opened } else { true }
        }
        if let first = isOpen.firstIndex(of: true), let last = isOpen.lastIndex(of: true) {
            let height = boxes[last].maxY - boxes[first].y
            canvas.rect(Rect(0, boxes[first].y, canvas.bounds.width, height), .wash, .dim, radius: 6)
        }
        drawAxis()
        for (entry, box) in zip(waterfall.entries, boxes) {
            switch entry {
            case .request(let position, let line):
                let isOpened = position == waterfall.opened
                canvas.link(
                    to: views[position], label: "\(line.label): \(line.outcomeText)", area: box, isCurrent: isOpened
                ) {
                    draw(line, in: box, style: isOpened ? .bold : .body)
                }
            case .detail(let line): draw(line, in: box, style: .body)
            case .bracket(let bracket): draw(bracket, in: box)
            case .omission(let text):
                canvas.text(
                    "Not drawn: \(text)", at: box.left.moved(6 + Self.indent, 0), .small, maxWidth: box.width - 20)
            }
        }
        drawLegend()
    }

    private func draw(_ line: WaterfallLine, in box: Rect, style: TextStyle) {
        let barHeight = canvas.pick(min(pitch - 4, 22), narrow: min(pitch - 17, 18))
        let lane = Rect(plot.x, canvas.pick(box.centre.y - barHeight / 2, narrow: box.y + 16), plot.width, barHeight)
        let y = canvas.pick(box.centre.y, narrow: box.y + 8)
        let ink = Self.ink(of: line)
        let outcome = canvas.text(
            line.markedOutcome, at: Point(box.maxX - 6, y), .bold, ink, anchor: .end,
            maxWidth: canvas.pick(180, narrow: 170))
        let left = 6 + Self.indent(of: line)
        canvas.text(line.label, at: Point(left, y), style, maxWidth: canvas.pick(plot.x, narrow: outcome.x) - left - 6)
        let bars = line.bars.filter { $0.start < waterfall.extent }
        for bar in bars { draw(bar, in: lane) }
        for bracket in line.brackets where bracket.isDeciding && bracket.end <= waterfall.extent {
            canvas.stroke(
                .line(Point(x(bracket.end), lane.y - 2), Point(x(bracket.end), lane.maxY + 2)), .failure, width: 2)
        }
        let end = x(bars.last?.end ?? line.start)
        // An attempt that is refused has no span but its pause.
        if bars.isEmpty || bars.allSatisfy({ $0.style == .pause }) && line.outcome != nil {
            canvas.circle(Point(end, lane.centre.y), radius: 3.5, .solid, ink)
        }
        let continues = line.end > waterfall.extent || line.bars.last?.isOpen ?? false
        if continues {
            let tip = Point(end + 9, lane.centre.y)
            canvas.fill(.polygon([Point(end + 2, tip.y - 5), tip, Point(end + 2, tip.y + 5)]), .solid, .dim)
        }
        let cuts = line.brackets.filter(\.isDeciding).map { x($0.end) }
        let unlabelled = bars.filter { !label($0, in: lane, avoiding: cuts) }
        // A long wait that is too narrow for its label is described beside the bars.
        let main = unlabelled.first { $0.style == .waiting && ($0.end - $0.start) * 2 > line.end - line.start }
        let notes = (main?.labels ?? []).map { line.note.isEmpty ? $0 : "\(line.note); \($0)" } + [line.note]
        drawNote(notes, before: x(line.start), after: end + (continues ? 9 : 0), in: lane)
    }

    private func draw(_ bar: WaterfallLine.Bar, in lane: Rect) {
        draw(bar.style, in: Rect(x(bar.start), lane.y, max(x(bar.end) - x(bar.start), 2), lane.height))
    }

    private func draw(_ style: BarStyle, in box: Rect) {
        switch style {
        case .waiting: canvas.rect(box.inset(0, 0.75), .tinted, .warning, radius: 2)
        case .pause: canvas.rect(box.inset(0, box.height / 2 - 2), .solid, .warning, radius: 0)
        case .working: canvas.rect(box, .solid, .accent, radius: 2)
        case .wasted: canvas.rect(box, .solid, .dim, radius: 2)
        case .calling: canvas.rect(box.inset(0, 0.75), .outline, .rule, radius: 2)
        case .network: canvas.rect(box.inset(0, box.height / 2 - 2), .shade, .dim, radius: 0)
        }
    }

    /// Writes on the widest part of a bar that no limit crosses. Returns whether there was room.
    private func label(_ bar: WaterfallLine.Bar, in lane: Rect, avoiding cuts: [Double]) -> Bool {
        let (start, end) = (x(bar.start), x(bar.end))
        let edges = [start] + cuts.filter { start < $0 && $0 < end }.sorted() + [end]
        let part = zip(edges, edges.dropFirst()).max { $0.1 - $0.0 < $1.1 - $1.0 } ?? (start, end)
        guard let text = bar.labels.first(where: { TextStyle.small.width(of: $0) + 4 <= part.1 - part.0 }) else {
            return false
        }
        let centre = Point((part.0 + part.1) / 2, lane.centre.y)
        if bar.style == .network || bar.style == .pause {
            canvas.rect(Rect(centre: centre, TextStyle.small.width(of: text) + 4, 14), .solid, .card)
        }
        let ink: Ink = bar.style == .working || bar.style == .wasted ? .card : .text
        canvas.text(text, at: centre, .small, ink, anchor: .middle, maxWidth: .infinity)
        return true
    }

    private func drawNote(_ notes: [String], before start: Double, after end: Double, in lane: Rect) {
        let (left, right) = (start - lane.x - 8, lane.maxX - end - 8)
        guard let note = notes.first(where: { TextStyle.small.width(of: $0) <= max(left, right) }) else { return }
        let isAfter = TextStyle.small.width(of: note) <= right
        canvas.text(
            note, at: Point(isAfter ? end + 7 : start - 7, lane.centre.y), .small, anchor: isAfter ? .start : .end,
            maxWidth: .infinity)
    }

    private func draw(_ bracket: WaterfallLine.Bracket, in box: Rect) {
        let ink: Ink = bracket.isDeciding ? .failure : .accent
        let (start, end, y) = (x(bracket.start), x(bracket.end), box.maxY - 4)
        let hook = bracket.end <= waterfall.extent ? [Point(end, y + 5)] : []
        canvas.stroke(.line([Point(start, y + 5), Point(start, y), Point(end, y)] + hook), ink)
        let half = min(TextStyle.bold.width(of: bracket.label), box.width - 12) / 2
        let centre = min(max((start + end) / 2, half + 6), box.maxX - half - 6)
        canvas.text(bracket.label, at: Point(centre, box.y + 9), .bold, ink, anchor: .middle, maxWidth: box.width - 12)
    }

    private func drawAxis() {
        let powers = sequence(first: 1 as Micros) { $0 * 10 }
        let steps = powers.lazy.flatMap { (power: Micros) -> [Micros] in [power, power * 2, power * 5] }
        let step = steps.first { Double($0) / Double(waterfall.extent) * plot.width >= 56 } ?? waterfall.extent
        for time in stride(from: 0, through: waterfall.extent, by: Int(step)) {
            if !canvas.isNarrow {
                canvas.stroke(.line(Point(x(time), plot.y), Point(x(time), plot.maxY + 3)), .rule, width: 0.7)
            }
            let text =
                step < 100_000
                ? "\(Figure.decimal(Double(time) / 1_000, places: 3)) ms" : "\(Figure.decimal(time.inSeconds)) s"
            canvas.textIfFree(time == 0 ? "0" : text, at: Point(x(time), plot.maxY + 11), .small, anchor: .middle)
        }
    }

    private func drawLegend() {
        let hasTimeouts = waterfall.entries.compactMap(\.line).flatMap(\.brackets).contains(where: \.isDeciding)
        let names = waterfall.styles.map(\.name) + (hasTimeouts ? ["timeout"] : [])
        let widths = names.map { TextStyle.small.width(of: $0) + 30 }
        let left = max(min(plot.x, canvas.bounds.width - widths.reduce(0, +)), 0)
        var next = Point(left, plot.maxY + 27)
        for (index, name) in names.enumerated() {
            if next.x + widths[index] - 10 > canvas.bounds.width { next = Point(left, next.y + 14.5) }
            if index < waterfall.styles.count {
                draw(waterfall.styles[index], in: Rect(next.x, next.y - 5.5, 15, 11))
            } else {
                canvas.stroke(.line(next.moved(12, -6), next.moved(12, 6)), .failure, width: 2)
            }
            canvas.text(name, at: next.moved(20, 0), .small, maxWidth: widths[index])
            next.x += widths[index]
        }
    }
}
