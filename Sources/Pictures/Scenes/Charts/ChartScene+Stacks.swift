import LabViews

extension ChartScene {
    /// A horizontal bar for each name, divided by series.
    func drawStacks(on canvas: Canvas) {
        let series = chart.named
        let goal = data.goal?.value
        let rows = (0..<min(names.count, Self.maxRows)).map { row in
            series.map { max($0.line.points.filter { $0.x == Double(row) }.map(\.y).reduce(0, +), 0) }
        }
        // A share fills the width only if it is the whole.
        let whole: Double = ["of 1": 1, "%": 100][data.unit] ?? 1e-9
        let scale = (canvas.bounds.width - 60) / max(rows.map { $0.reduce(0, +) }.max() ?? 0, goal ?? 0, whole)
        let height = min((canvas.bounds.height - 40) / Double(rows.count), canvas.pick(72, narrow: 52))
        let bottom = 33 + height * Double(rows.count)
        if canvas.isNarrow { canvas.ownBounds = Rect(0, 0, canvas.bounds.width, bottom + 7) }
        var x = 0.0
        for (line, ink) in series where canvas.textIfFree(line.name, at: Point(x + 16, 9), .bold, ink) {
            canvas.rect(Rect(x, 3, 12, 12), .solid, ink, radius: 3)
            x += TextStyle.bold.width(of: line.name) + 34
        }
        for (row, parts) in rows.enumerated() {
            var box = Rect(0, 22 + height * (Double(row) + 0.5), 0, height / 2)
            canvas.text(data.label(x: Double(row)), at: Point(0, box.y - height / 8 - 4), maxWidth: canvas.bounds.width)
            for (value, (_, ink)) in zip(parts, series) {
                box = Rect(box.maxX, box.y, value * scale, box.height)
                canvas.rect(box.inset(min(0.5, box.width / 2), 0), .solid, ink, radius: 2)
                guard TextStyle.small.width(of: data.figure(value)) + 4 < box.width else { continue }
                canvas.text(data.figure(value), at: box.left.moved(4, 0), .small, ink.label, maxWidth: box.width)
            }
            if let goal, goal > 0 { canvas.goalLine([box.y - 2, box.maxY + 4].map { Point(goal * scale, $0) }) }
            let total = parts.reduce(0, +)
            let ink = goal.map { total > $0 ? Ink.warning : .good }
            canvas.text(
                data.figure(total), at: Point(canvas.bounds.maxX, box.centre.y), .bold, ink, anchor: .end, maxWidth: 56)
        }
        guard let goal, goal > 0 else { return }
        canvas.text(
            "goal: " + data.figure(goal), at: Point(max(goal * scale, 50), bottom), .small, .text, anchor: .middle,
            maxWidth: 100)
    }
}
