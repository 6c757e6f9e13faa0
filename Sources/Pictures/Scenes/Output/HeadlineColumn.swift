/// The large figures to the right of a wide scene.
struct HeadlineColumn {
    private struct Entry {
        let content: HeadlineEntry
        let label: [String]
        let goal: [String]

        var height: Double { 33 + Double(label.count + goal.count) * HeadlineColumn.lineHeight }
    }

    private let entries: [Entry]

    private static let area: Rect = SceneLayout.wide.headlineArea
    private static let maxEntries = 3
    private static let gap = 12.0
    private static let lineHeight = 15.5

    init(_ contents: [HeadlineEntry]) {
        func lines(_ text: String, _ count: Int) -> [String] {
            TextStyle.small.wrapping(text, in: Self.area.width, maxLines: count)
        }
        let all: [Entry] = contents.map {
            Entry(content: $0, label: lines($0.label, $0.goal.isEmpty ? 2 : 3), goal: lines($0.goal, 2))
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
            canvas.named([Headline.linkName] + entry.content.names) {
                canvas.group("headline-\(index)") { draw(entry, top: top, on: canvas) }
            }
            top += entry.height + Self.gap
        }
    }

    private func draw(_ entry: Entry, top: Double, on canvas: Canvas) {
        let (right, width) = (Self.area.maxX, Self.area.width)
        let figure: String = entry.content.figure
        let style: TextStyle = [.big, .medium].first { $0.width(of: figure) <= width } ?? .bold
        let middle = Point(right, top + (style == .big ? 16 : 20))
        canvas.text(figure, at: middle, style, entry.content.ink, anchor: .end, maxWidth: width)
        for (row, line) in (entry.label + entry.goal).enumerated() {
            let ink: Ink = row < entry.label.count ? .dim : entry.content.goalInk
            let point = Point(right, top + 40 + Double(row) * Self.lineHeight)
            canvas.text(line, at: point, .small, ink, anchor: .end, maxWidth: width)
        }
    }
}
