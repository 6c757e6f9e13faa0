/// Places the labels of a chart where they cover none of its lines and marks.
struct ChartLabels {
    let canvas: Canvas
    private var obstacles: [Rect] = []

    init(_ canvas: Canvas) { self.canvas = canvas }

    mutating func avoid(_ boxes: [Rect]) { obstacles += boxes }

    mutating func avoid(line: [Point]) {
        for (from, to) in zip(line, line.dropFirst()) {
            let box = Rect(min(from.x, to.x), min(from.y, to.y), abs(to.x - from.x), abs(to.y - from.y))
            obstacles.append(box.inset(-1, -1))
        }
    }

    /// Draws the text at the first of the points that has room for it, if there is one.
    @discardableResult
    func place(_ text: String, at points: [Point], _ style: TextStyle, _ ink: Ink, anchor: Anchor = .middle) -> Bool {
        points.contains { point in
            let box = Canvas.box(of: text, at: point, style, anchor: anchor)
            // A centred label has many places to choose from, so it can keep its distance.
            let padded = box.inset(anchor == .middle ? -5 : 0, 0)
            return DemandChart.plot.inset(-1, -10).contains(padded) && !obstacles.contains(where: padded.intersects)
                && canvas.textIfFree(text, at: point, style, ink, anchor: anchor)
        }
    }
}
