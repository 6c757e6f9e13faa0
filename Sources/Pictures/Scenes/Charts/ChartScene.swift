import CloudPlatform
package import LabSandbox
package import LabViews
import SimKernel

/// One chart that fills the stage. A step cannot choose it: the page shows it when a chart is created.
package struct ChartScene: Scene {
    package static let kind: String = "chart"
    package static let title: String = "Chart"
    package static let keywords: [String] = []

    private(set) var data: ChartData
    private(set) var problem: String?
    /// The load test in which a chart over time begins. The axis then counts its minutes.
    private var testStart: Double?

    static let maxRows: Int = 8

    package static func subjects(in sandbox: Sandbox) -> [String] { SandboxCharts(sandbox).built }

    package init(_ data: ChartData) { self.data = data }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let charts = SandboxCharts(sandbox)
        let title = focus.names.first ?? charts.built.last ?? ""
        data = charts.chart(title) ?? ChartData(title: title, lines: [])
        problem = data.isEmpty ? charts.problem(ofChart: title) : nil
        guard data.axis == .time, let start = data.lines.compactMap(\.points.first?.x).min(),
            let run = sandbox.platform.loadTestSnapshot(sandbox.cluster)
        else { return }
        if start > run.began.inSeconds - 60, start < run.end.inSeconds { testStart = run.began.inSeconds }
    }

    package func marking(_ marks: [ChartData.Mark]) -> ChartScene {
        var scene = self
        scene.data.marks = marks
        return scene
    }

    var chart: TimeChart {
        let axis = data.horizontalAxis
        return TimeChart(
            data, size: .stage, axis: testStart.map { ChartAxis(axis.start...axis.end, labels: .minutes(since: $0)) })
    }

    /// What the chart shows, for its Table; nil for stacked bars.
    package var sentence: String? { data.isStacked ? nil : chart.sentence }

    package var caption: String {
        var sentences = [data.limited.title]
        let maxSeries = data.isStacked ? ChartData.colourCount : data.limited.lines.count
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
        return (data.isStacked ? [] : chart.tables) + [
            SceneTable("Values", columns: table.columns.map(\.title), rows: table.rows)
        ]
    }

    package func events(since earlier: Self) -> [SceneEvent] { [] }

    package func draw(on canvas: Canvas, target: Self?) {
        canvas.ownBounds = canvas.pick(Rect(0, 0, 720, 370), narrow: Rect(0, 0, 352, 284))
        guard !data.isEmpty else { return canvas.placeholder(problem ?? "No data yet.") }
        if data.isStacked { drawStacks(on: canvas) } else { canvas.draw(chart) }
    }

    var names: [String] { if case .names(let names) = data.axis { names } else { [] } }
}
