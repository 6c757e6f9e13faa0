import Foundation
import LabEngine
import LabHosting
import LabMarkup
import LabViews

/// The learner's charts, each below the input that created it.
struct LoggedCharts {
    /// Keyed by input number.
    private var charts: [Int: [ChartData]] = [:]

    private static let maxCharts = 6

    init(_ workspace: Workspace) {
        guard let titles = workspace.exchanges.last?.chartTitles, !titles.isEmpty else { return }
        var known = SandboxCharts(workspace.session.stepStartSandbox).built
        var inputs: [String: Int] = [:]
        for exchange in workspace.exchanges {
            let added = Set(exchange.chartTitles).subtracting(known)
            for title in added { inputs[title] = exchange.number }
            if added.isEmpty, let title = Self.replacedTitle(in: exchange) { inputs[title] = exchange.number }
            known = exchange.chartTitles
        }
        let source = SandboxCharts(workspace.session.state.sandbox)
        let created = titles.compactMap { title in inputs[title].map { (input: $0, title: title) } }
        for (input, title) in created.sorted(by: { $0.input < $1.input }).suffix(Self.maxCharts) {
            if let chart = source.chart(title) { charts[input, default: []].append(chart) }
        }
    }

    func markup(below exchange: Exchange) -> Markup? {
        guard let charts = charts[exchange.number] else { return nil }
        return Markup.lines(charts.enumerated().map { ChartFigure.markup($1, id: "built-\(exchange.number)-\($0)") })
    }

    /// The chart that an input has created again. The longest title wins, since "Disk" also occurs in "Disk and memory".
    private static func replacedTitle(in exchange: Exchange) -> String? {
        // `strstr` takes linear time, and is far faster than the searches of `String`.
        guard strstr(exchange.command, "charts.create(") != nil,
            !exchange.effects.contains(where: { if case .error = $0 { true } else { false } })
        else { return nil }
        let texts = [exchange.command] + exchange.outputs
        return exchange.chartTitles.sorted { $0.utf8.count > $1.utf8.count }
            .first { title in texts.contains { strstr($0, title) != nil } }
    }
}

extension Exchange {
    /// What the shell printed.
    var outputs: [String] { effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } } }
}
