import BSON
import CloudPlatform
import LabEngine
import LabSandbox
import LabViews
import SimKernel

/// The sandbox's metrics and the learner's charts at the end of a session.
struct SeriesCollector {
    /// A metric with its unit and description.
    struct Measured {
        let chart: ChartData
        let unit: String
        let help: String
        /// `gauge`, `counter`, `histogram` or `summary`.
        let kind: String
        let words: MetricLabel

        /// The chart for display, with a readable title and unit.
        var shown: ChartData { chart.shown(title: words.title, unit: words.unit, factor: words.factor) }
    }

    /// The metrics that have samples, in the sandbox's order.
    let metrics: [Measured]
    let charts: [ChartData]
    let file: SeriesFile

    /// Runs on a copy, so that a view changes nothing.
    init(session: Session) {
        var sandbox = session.state.sandbox
        let known = (try? sandbox.call("metrics.list", []))?.array?.compactMap(\.document) ?? []
        metrics = known.compactMap { metric in
            guard let name = metric["name"]?.string else { return nil }
            let samples = (try? sandbox.call("metrics.series", [.string(name)]))?.array ?? []
            guard !samples.isEmpty else { return nil }
            let unit = metric["unit"]?.string ?? ""
            let chart = ChartData(
                metric: name, title: name, samples: samples, epochMs: VirtualDate.epochMs,
                label: metric["label"]?.string, unit: unit)
            let largest = chart.lines.flatMap(\.points).map(\.y).max() ?? 0
            return Measured(
                chart: chart, unit: unit, help: metric["help"]?.string ?? "", kind: metric["kind"]?.string ?? "",
                words: MetricLabel(name: name, unit: unit, largest: largest))
        }
        let titles = (try? sandbox.call("charts.list", []))?.array?.compactMap { $0.document?["title"]?.string } ?? []
        charts = titles.compactMap { title in
            (try? sandbox.call("charts.get", [.string(title)]))?.document
                .map { ChartData(chart: $0, epochMs: VirtualDate.epochMs) }
        }
        let header = session.journal.header
        file = SeriesFile(
            lab: header.lab, learner: header.learner, seed: header.seed.description,
            state: Hex64(session.stateHash()).description,
            series: metrics.flatMap { Self.series(of: $0.chart, "metric", $0.unit) }
                + charts.flatMap { Self.series(of: $0, "chart", "") })
    }

    /// The learner's charts for display. One whose points are samples of a metric gets that metric's unit.
    var shownCharts: [ChartData] {
        let measured = metrics.filter { !$0.chart.isConstant }.map { metric in
            (metric.words, Set(metric.chart.lines.flatMap(\.points)))
        }
        return charts.map { chart in
            guard case .time = chart.axis else { return chart }
            let points = chart.lines.flatMap(\.points)
            let words = measured.first { !points.isEmpty && points.allSatisfy($0.1.contains) }?.0
            return chart.shown(
                title: chart.title, unit: words?.unit ?? MetricLabel.phrase(chart.yTitle), factor: words?.factor ?? 1)
        }
    }

    private static func series(of data: ChartData, _ kind: String, _ unit: String) -> [SeriesFile.Series] {
        data.lines.map { line in
            SeriesFile.Series(
                kind: kind, name: data.title, label: line.name, unit: unit,
                points: line.thinned(to: SeriesFile.pointLimit).points.map { .init(x: x($0.x, in: data), value: $0.y) })
        }
    }

    private static func x(_ x: Double, in data: ChartData) -> SeriesFile.Point.Place {
        switch data.axis {
        case .names: .name(data.label(x: x))
        // The file's times are seconds of virtual time.
        case .date: .number(x - Double(VirtualDate.epochMs) / 1_000)
        case .time, .number: .number(x)
        }
    }
}

extension ChartData {
    /// A time chart with this title, and with its values converted to `unit` by `factor`.
    fileprivate func shown(title: String, unit: String, factor: Double) -> ChartData {
        let lines = lines.map { line in
            Line(name: line.name, points: line.points.map { Point(x: $0.x, y: $0.y * factor) })
        }
        return ChartData(
            title: title, form: form, xTitle: "virtual time in h:mm:ss", yTitle: unit, axis: axis, lines: lines)
    }

    /// Whether every line is constant.
    var isConstant: Bool { lines.allSatisfy { line in line.points.allSatisfy { $0.y == line.points.first?.y } } }
}
