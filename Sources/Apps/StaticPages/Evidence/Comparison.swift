import LabViews
import SimKernel
import Wording

/// Compares the metrics before and after a shard joined; if none did, in the first and the last minutes.
struct Comparison {
    /// The first shard that joined later than the others, and its name.
    let join: TimelinePicture.Event?
    let metrics: [SeriesCollector.Measured]
    /// The end of the work in virtual seconds.
    let now: Double

    private static let maxRows = 16
    /// Metrics with more lines, such as one for each of ten servers, are left to the charts.
    private static let maxLines = 4
    private static let lastSeconds = 300.0

    /// Nil where nothing has changed.
    var listing: EvidenceReport.Listing? {
        let rows = metrics.filter { ["gauge", "summary"].contains($0.kind) && $0.chart.lines.count <= Self.maxLines }
            .flatMap(rows)
        guard !rows.isEmpty else { return nil }
        var table = TextTable([
            .init("Metric"), .init(join == nil ? "First minutes" : "Before", isNumeric: true),
            .init(join == nil ? "Last minutes" : "After", isNumeric: true), .init("Unit"),
        ])
        for row in rows.prefix(Self.maxRows) { table.append(row) }
        let title =
            join.map { "The ten minutes before \($0.text), and the last five minutes" }
            ?? "The first and the last five minutes of each measurement"
        return .init(title, table)
    }

    private func rows(_ metric: SeriesCollector.Measured) -> [[String]] {
        metric.chart.lines.compactMap { line in
            let name = metric.words.title + (line.name.isEmpty ? "" : ", \(line.name)")
            let what = metric.kind == "summary" ? "\(name), 95th percentile" : name
            let (before, after) = figures(metric, line)
            guard let after = after.map(Figure.grouped) else { return nil }
            let earlier = before.map(Figure.grouped) ?? "none"
            return earlier == after ? nil : [what, earlier, after, metric.words.unit]
        }
    }

    /// The values in the display unit; nil where nothing was measured.
    func figures(_ metric: SeriesCollector.Measured, _ line: ChartData.Line) -> (before: Double?, after: Double?) {
        guard let first = line.points.first?.x, let last = line.points.last?.x else { return (nil, nil) }
        // A load that still runs is measured up to now, as `load.p95({ last: "5m" })` does.
        let end = now - last < 60 ? now : last
        let before = join.map { max($0.time - 600, 0)..<$0.time } ?? first..<(first + Self.lastSeconds)
        let after = (end - Self.lastSeconds)..<end.nextUp
        if join == nil, before.overlaps(after) { return (nil, nil) }
        let figure = { (window: Range<Double>) in
            Self.figure(line.points.filter { window.contains($0.x) }.map(\.y), metric.kind).map {
                $0 * metric.words.factor
            }
        }
        return (figure(before), figure(after))
    }

    /// The 95th percentile for a summary, the last value if all are integers, and otherwise the mean.
    private static func figure(_ values: [Double], _ kind: String) -> Double? {
        guard let last = values.last else { return nil }
        if kind == "summary" { return NearestRank.percentile(95, of: values) }
        if values.allSatisfy({ $0 == $0.rounded() }) { return last }
        return values.reduce(0, +) / Double(values.count)
    }
}
