import CloudPlatform
package import LabSandbox
package import LabViews
import SimKernel
import Wording

/// One chart that fills the stage. A step cannot choose it: the page shows it when a chart is created.
package struct ChartScene: Scene {
    package static let kind: String = "chart"
    package static let title: String = "Chart"
    package static let keywords: [String] = []

    let data: ChartData
    private(set) var problem: String?
    private var knownSeries: [String] = []
    /// The load test in which a chart over time begins. The axis then counts its minutes, and marks its new shards.
    private(set) var run: LoadTestSnapshot?

    /// The parts of a stacked bar differ only in colour.
    private var maxSeries: Int { data.isStacked ? Ink.queryCount : 10 }
    static let maxRows: Int = 8

    package static func subjects(in sandbox: Sandbox) -> [String] { SandboxCharts(sandbox).built }

    package init(_ data: ChartData) { self.data = data }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let charts = SandboxCharts(sandbox)
        let title = focus.names.first ?? ""
        let data = charts.chart(title) ?? ChartData(title: title, lines: [])
        self.data = data
        problem = data.isEmpty ? charts.problem(ofChart: title) : nil
        knownSeries = sandbox.platform.chartHistory.series.filter { data.shardOrder[$0] == nil }
        guard data.axis == .time, let start = data.lines.compactMap(\.points.first?.x).min(),
            let run = sandbox.platform.loadTestSnapshot(sandbox.cluster)
        else { return }
        if start > run.began.inSeconds - 60, start < run.end.inSeconds { self.run = run }
    }

    package var caption: String {
        var sentences = [data.limited.title]
        if data.lines.count > maxSeries {
            sentences.append(
                "Showing \(maxSeries) of \(data.lines.count) series; filter them, or group by another field")
        }
        if data.isStacked, names.count > Self.maxRows {
            sentences.append("Showing \(Self.maxRows) of \(names.count) bars")
        }
        if data.isStacked, data.lines.flatMap(\.points).contains(where: { $0.y < 0 }) {
            sentences.append("Negative values are left out")
        }
        return sentences.joined(separator: ". ")
    }

    package var headlines: [Headline] { [] }
    package var level: Level? { nil }

    package var tables: [SceneTable] {
        let table = ChartText.figures(data.limited, maxRows: 20)
        return [SceneTable(data.limited.title, columns: table.columns.map(\.title), rows: table.rows)]
    }

    package func events(since earlier: Self) -> [SceneEvent] { [] }

    package func draw(on canvas: Canvas, target: Self?) {
        canvas.ownBounds = canvas.pick(Rect(0, 0, 720, 370), narrow: Rect(0, 0, 352, 284))
        guard !data.isEmpty else { return canvas.placeholder(problem ?? "No data yet.") }
        if data.isStacked { drawStacks(on: canvas) } else { drawPlot(on: canvas) }
    }

    var names: [String] { if case .names(let names) = data.axis { names } else { [] } }

    var series: [(line: ChartData.Line, ink: Ink)] {
        let lines = data.limited.lines.prefix(maxSeries)
        let known = lines.compactMap { knownSeries.firstIndex(of: $0.name) }
        let areDistinct = Set(known.map { $0 % Ink.queryCount }).count == lines.count
        return lines.enumerated().map { index, line in
            (line, data.shardOrder[line.name].map(Ink.owner) ?? .query(areDistinct ? known[index] : index))
        }
    }

    /// A unit that is a word is written once, above the axis.
    var hasSymbol: Bool { (1...3).contains(data.unit.count) || ["of 1", "bytes"].contains(data.unit) }

    func text(of value: Double) -> String {
        switch data.unit {
        case "of 1": Figure.percent(value)
        case "bytes": Int64(exactly: value.rounded()).map(Figure.bytes) ?? Figure.compact(value)
        default: Figure.compact(value) + (hasSymbol ? " " + data.unit : "")
        }
    }
}
