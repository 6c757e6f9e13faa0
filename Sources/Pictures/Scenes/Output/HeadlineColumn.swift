/// The large figures to the right of a scene: the step's goals, then the scene's own headlines.
struct HeadlineColumn {
    private struct Entry {
        let figure: String
        let ink: Ink
        let label: [String]
        var goal: [String] = []
        var isMet = false

        var height: Double { 33 + Double(label.count + goal.count) * HeadlineColumn.lineHeight }
    }

    private let entries: [Entry]

    private static let area = Rect(734, 0, 146, 300)
    private static let maxEntries = 3
    private static let gap = 12.0
    private static let lineHeight = 15.5

    init(_ headlines: [Headline], goals: [SceneGoal]) {
        func lines(_ text: String, _ count: Int) -> [String] {
            TextStyle.small.wrapping(text, in: Self.area.width, maxLines: count)
        }
        let measures = Set(goals.compactMap(\.measure))
        let failing = Set(headlines.filter(\.isFailure).compactMap(\.measure))
        let all =
            goals.map { goal in
                Entry(
                    figure: goal.figure ?? "\u{2013}",
                    ink: goal.isMet ? .good : goal.measure.map(failing.contains) == true ? .failure : .text,
                    label: lines(goal.label, 3),
                    goal: lines((goal.isMet ? "\u{2713} " : "goal: ") + goal.limitText, 2), isMet: goal.isMet)
            }
            + headlines.filter { $0.measure.map(measures.contains) != true }.map {
                Entry(figure: $0.figure, ink: $0.isFailure ? .failure : .text, label: lines($0.label, 2))
            }
        var room = Self.area.height + Self.gap
        entries = all.prefix(Self.maxEntries).filter { entry in
            room -= entry.height + Self.gap
            return room >= 0
        }
    }

    func draw(on canvas: Canvas) {
        let total = entries.reduce(-Self.gap) { $0 + $1.height + Self.gap }
        var top = (Self.area.height - total) / 2
        for (index, entry) in entries.enumerated() {
            canvas.group("headline-\(index)") { draw(entry, top: top, on: canvas) }
            top += entry.height + Self.gap
        }
    }

    private func draw(_ entry: Entry, top: Double, on canvas: Canvas) {
        let (right, width) = (Self.area.maxX, Self.area.width)
        let style: TextStyle = TextStyle.big.width(of: entry.figure) <= width ? .big : .bold
        canvas.text(entry.figure, at: Point(right, top + 16), style, entry.ink, anchor: .end, maxWidth: width)
        for (row, line) in (entry.label + entry.goal).enumerated() {
            let ink: Ink = row < entry.label.count ? .dim : entry.isMet ? .good : .accent
            let point = Point(right, top + 40 + Double(row) * Self.lineHeight)
            canvas.text(line, at: point, .small, ink, anchor: .end, maxWidth: width)
        }
    }
}
