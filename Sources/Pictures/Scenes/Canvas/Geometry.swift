package struct Point: Sendable, Hashable {
    package var x: Double
    package var y: Double

    package init(_ x: Double, _ y: Double) {
        self.x = x
        self.y = y
    }

    package func moved(_ right: Double, _ down: Double) -> Point { Point(x + right, y + down) }

    /// The point that lies `share` of the way to another one.
    package func toward(_ other: Point, share: Double) -> Point {
        Point(x + (other.x - x) * share, y + (other.y - y) * share)
    }

    package func toward(_ other: Point, distance: Double) -> Point {
        let length = ((other.x - x) * (other.x - x) + (other.y - y) * (other.y - y)).squareRoot()
        return length > 0 ? toward(other, share: distance / length) : self
    }

    /// A point on a circle around this one. `turn` runs clockwise from 0 at the top to 1.
    package func onCircle(radius: Double, turn: Double) -> Point {
        Point(x + radius * Self.sine(turn: turn), y - radius * Self.sine(turn: turn + 0.25))
    }

    /// A Taylor series, so that drawings are the same on every machine.
    private static func sine(turn: Double) -> Double {
        let angle = (turn - turn.rounded()) * 2 * Double.pi
        var (term, sum) = (angle, angle)
        for order in 1...8 {
            let power = Double(2 * order + 1)
            term *= -angle * angle / (power * (power - 1))
            sum += term
        }
        return sum
    }
}

package struct Rect: Sendable, Hashable {
    package var x: Double
    package var y: Double
    package var width: Double
    package var height: Double

    package init(_ x: Double, _ y: Double, _ width: Double, _ height: Double) {
        self.x = x
        self.y = y
        self.width = max(width, 0)
        self.height = max(height, 0)
    }

    package init(centre: Point, _ width: Double, _ height: Double) {
        self.init(centre.x - width / 2, centre.y - height / 2, width, height)
    }

    package var maxX: Double { x + width }
    package var maxY: Double { y + height }
    package var centre: Point { Point(x + width / 2, y + height / 2) }
    /// The middle of each edge.
    package var left: Point { Point(x, centre.y) }
    package var right: Point { Point(maxX, centre.y) }
    package var top: Point { Point(centre.x, y) }
    package var bottom: Point { Point(centre.x, maxY) }

    package func inset(_ horizontal: Double, _ vertical: Double) -> Rect {
        Rect(x + horizontal, y + vertical, width - 2 * horizontal, height - 2 * vertical)
    }

    /// Equal rows, centred vertically if they do not fill the height.
    package func rows(_ count: Int, gap: Double, maxHeight: Double = .infinity) -> [Rect] {
        Self.divide(height, count, gap, maxHeight).map { Rect(x, y + $0.offset, width, $0.length) }
    }

    /// Equal columns, centred horizontally if they do not fill the width.
    package func columns(_ count: Int, gap: Double, maxWidth: Double = .infinity) -> [Rect] {
        Self.divide(width, count, gap, maxWidth).map { Rect(x + $0.offset, y, $0.length, height) }
    }

    private static func divide(
        _ total: Double, _ count: Int, _ gap: Double, _ limit: Double
    ) -> [(offset: Double, length: Double)] {
        guard count > 0 else { return [] }
        let length = min((total + gap) / Double(count) - gap, limit)
        let start = (total + gap - Double(count) * (length + gap)) / 2
        return (0..<count).map { (start + Double($0) * (length + gap), length) }
    }

    package func intersects(_ other: Rect) -> Bool {
        x < other.maxX && other.x < maxX && y < other.maxY && other.y < maxY
    }

    package func contains(_ other: Rect) -> Bool {
        x <= other.x && y <= other.y && other.maxX <= maxX && other.maxY <= maxY
    }
}
