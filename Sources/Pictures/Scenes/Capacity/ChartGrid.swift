/// The axes of a chart whose values start at zero.
struct ChartGrid {
    let area: Rect
    let maxX: Double
    let maxY: Double

    func point(_ x: Double, _ y: Double) -> Point {
        Point(area.x + area.width * min(x / maxX, 1), area.maxY - area.height * min(y / maxY, 1))
    }

    /// The next round number that is at least `value`.
    static func roundedUp(_ value: Double, steps: [Double] = [1, 1.25, 1.6, 2, 2.5, 3.2, 4, 5, 6.4, 8, 10]) -> Double {
        guard value.isFinite, value > 0.001 else { return 1 }
        var power = 0.001
        while power * 10 < value { power *= 10 }
        return (steps.first { $0 * power >= value } ?? 10) * power
    }

    /// An axis maximum that divides into four round steps.
    static func end(above value: Double) -> Double {
        4 * roundedUp(value / 4, steps: [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10])
    }

    func draw(
        on canvas: Canvas, xTitle: String, yTitle: String, xLabel: (Double) -> String, yLabel: (Double) -> String
    ) {
        var lines = Path()
        for part in 0...4 {
            let (x, y) = (maxX * Double(part) / 4, maxY * Double(part) / 4)
            if part > 0 { lines += .line(point(0, y), point(maxX, y)) }
            canvas.text(yLabel(y), at: point(0, y).moved(-8, 0), .small, anchor: .end, maxWidth: area.x - 8)
            canvas.text(xLabel(x), at: point(x, 0).moved(0, 15), .small, anchor: .middle, maxWidth: 50)
        }
        canvas.stroke(lines, .rule, width: 0.6)
        canvas.stroke(.line(point(0, 0), point(maxX, 0)), .dim, width: 1)
        canvas.text(yTitle, at: Point(0, area.y - 22), .bold, maxWidth: 220)
        canvas.text(xTitle, at: area.bottom.moved(0, 31), .small, anchor: .middle, maxWidth: area.width)
    }
}
