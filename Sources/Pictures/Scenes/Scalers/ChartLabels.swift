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
