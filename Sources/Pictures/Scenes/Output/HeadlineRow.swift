/// The large figures below a drawing.
struct HeadlineRow {
    private let entries: [HeadlineEntry]

    private static let area: Rect = SceneLayout.narrow.headlineArea
    private static let lineHeight: Double = 14.2

    init(_ entries: [HeadlineEntry]) { self.entries = Array(entries.prefix(3)) }

    func draw(on canvas: Canvas) {
        for (index, cell) in Self.area.columns(min(entries.count, 2), gap: 8).enumerated() {
            canvas.named([Headline.linkName] + entries[index].names) {
                canvas.group("headline-\(index)") { draw(entries[index], in: cell, on: canvas) }
            }
        }
    }

    /// The goal follows the figure if both fit on one line. Otherwise it replaces the label's last line.
    private func draw(_ entry: HeadlineEntry, in cell: Rect, on canvas: Canvas) {
        let isLarge: Bool = TextStyle.medium.width(of: entry.figure) <= cell.width
        let figure: Rect = canvas.text(
            entry.figure, at: Point(cell.x, cell.y + 10), isLarge ? .medium : .bold, entry.ink,
            maxWidth: cell.width)
        let isBeside: Bool = figure.width + 5 + TextStyle.small.width(of: entry.goal) <= cell.width
        let hasOwnLine: Bool = !entry.goal.isEmpty && !isBeside
        var point = Point(cell.x, cell.y + 28)
        for line in TextStyle.small.wrapping(entry.label, in: cell.width, maxLines: hasOwnLine ? 1 : 2) {
            canvas.text(line, at: point, .small, maxWidth: cell.width)
            point.y += Self.lineHeight
        }
        let place: Point = hasOwnLine ? point : figure.right.moved(5, isLarge ? 2 : 0)
        canvas.text(entry.goal, at: place, .small, entry.goalInk, maxWidth: cell.width)
    }
}
