import Wording

/// A chart as text, in a form that suits the surface.
package enum ChartText {
    /// The drawing, or on a plain surface sentences and a table.
    package static func lines(_ data: ChartData, on surface: Surface, height: Int = 10) -> [String] {
        let data = data.limited
        let note = data.omissionNote.map { [surface.paint($0, .dim)] } ?? []
        let title = surface.paint(data.title, .bold)
        guard !data.isEmpty else { return [title, "No data yet."] }
        if surface.isPlain { return [title] + summaries(data) + table(data, on: surface) }
        let bars = data.lines.reduce(0) { $0 + $1.points.count }
        if data.form == .bar && bars <= BarChart.maxBars {
            return [title] + BarChart(data: data, surface: surface).lines() + note
        }
        return [title] + LineChart(data: data, surface: surface, height: max(height, 4)).lines() + note
    }

    /// At most `maxRows` rows, evenly picked, always with the first and the last.
    package static func table(_ data: ChartData, on surface: Surface, maxRows: Int = 12) -> [String] {
        let data = data.limited
        let isNamed = data.lines.contains { !$0.name.isEmpty }
        let count = Set(data.lines.flatMap { $0.points.map(\.x) }).count
        let note = count > max(maxRows, 2) ? ["(\(max(maxRows, 2)) of \(count) rows)"] : []
        let value = data.yTitle.isEmpty ? "value" : data.yTitle
        return figures(data, maxRows: maxRows).lines(on: surface) + note
            + (isNamed && !surface.isPlain ? [surface.paint(value, .dim)] : [])
            + (data.omissionNote.map { [$0] } ?? [])
    }

    /// One row per x, at most `maxRows`.
    package static func figures(_ data: ChartData, maxRows: Int) -> TextTable {
        let value = data.yTitle.isEmpty ? "value" : data.yTitle
        let x = TextTable.Column(data.xTitle.isEmpty ? (data.axis == .time ? "time" : "x") : data.xTitle)
        let names = data.lines.map { TextTable.Column($0.name.isEmpty ? value : $0.name, isNumeric: true) }
        var rows: [Double: [String]] = [:]
        for (index, line) in data.lines.enumerated() {
            for point in line.points {
                rows[point.x, default: Array(repeating: "", count: data.lines.count)][index] = data.decimal(point.y)
            }
        }
        var table = TextTable([x] + names)
        for x in picked(rows.keys.sorted(), maxRows: max(maxRows, 2)) {
            table.append([data.label(x: x)] + (rows[x] ?? []))
        }
        return table
    }

    private static func picked(_ xs: [Double], maxRows: Int) -> [Double] {
        guard xs.count > maxRows else { return xs }
        return (0..<maxRows).map { xs[$0 * (xs.count - 1) / (maxRows - 1)] }
    }

    /// One sentence per line: its first and last value and its extremes.
    private static func summaries(_ data: ChartData) -> [String] {
        data.lines.compactMap { line in
            guard let first = line.points.first, let last = line.points.last,
                let lowest = line.points.min(by: { $0.y < $1.y }), let highest = line.points.max(by: { $0.y < $1.y })
            else { return nil }
            let name = line.name.isEmpty ? (data.yTitle.isEmpty ? "Values" : data.yTitle) : line.name
            if line.points.count == 1 { return "\(name): \(data.decimal(first.y)) at \(data.label(x: first.x))." }
            return "\(name): \(line.points.count) points from \(data.label(x: first.x)) to \(data.label(x: last.x)). "
                + "First \(data.decimal(first.y)), last \(data.decimal(last.y)), "
                + "lowest \(data.decimal(lowest.y)) at \(data.label(x: lowest.x)), "
                + "highest \(data.decimal(highest.y)) at \(data.label(x: highest.x))."
        }
    }
}
