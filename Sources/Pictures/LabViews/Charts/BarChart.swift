import Wording

/// One horizontal bar per point, followed by its value.
struct BarChart {
    let data: ChartData
    let surface: Surface

    /// With more bars, an area is drawn instead.
    static let maxBars = 40

    func lines() -> [String] {
        let bars = self.bars
        let labelWidth = min(bars.map { TextWidth.of($0.label) }.max() ?? 0, surface.width / 3)
        let values = bars.map { Figure.compact($0.value, span: data.span.y) }
        let valueWidth = values.map(\.count).max() ?? 0
        let available = max(surface.width - labelWidth - valueWidth - 3, 4)
        let largest = max(bars.map(\.value).max() ?? 0, 0)
        var lines = data.yTitle.isEmpty ? [] : [surface.paint(data.yTitle, .dim)]
        for (bar, value) in zip(bars, values) {
            let share = largest > 0 ? max(bar.value, 0) / largest : 0
            let drawn = surface.paint(
                Bar.text(share: share, width: available, glyphs: surface.glyphs), .series(bar.owner))
            lines.append("\(bar.label.cut(to: labelWidth).padded(to: labelWidth)) \(drawn) \(value)")
        }
        return lines
    }

    private var bars: [(label: String, value: Double, owner: Int)] {
        let places = data.lines.enumerated().flatMap { owner, line in
            line.points.enumerated().map { (owner: owner, name: line.name, offset: $0, point: $1) }
        }
        return places.sorted { ($0.point.x, $0.owner, $0.offset) < ($1.point.x, $1.owner, $1.offset) }.map { place in
            let x = data.label(x: place.point.x)
            return (place.name.isEmpty ? x : "\(x) \(place.name)", place.point.y, place.owner)
        }
    }
}

/// A horizontal bar of text.
enum Bar {
    private static let eighths: [Character] = ["▏", "▎", "▍", "▌", "▋", "▊", "▉"]

    /// Fills `share` of `width` cells, to an eighth of a cell with block elements. Any share above 0 is visible.
    static func text(share: Double, width: Int, glyphs: Surface.Glyphs) -> String {
        let share = min(max(share, 0), 1)
        guard share > 0 else { return "" }
        guard glyphs == .unicode else {
            return String(repeating: "#", count: max(Int((share * Double(width)).rounded()), 1))
        }
        let parts = max(Int((share * Double(width) * 8).rounded()), 1)
        let rest = parts % 8
        return String(repeating: "█", count: parts / 8) + (rest == 0 ? "" : String(eighths[rest - 1]))
    }
}
