import Foundation
import LabEngine
import LabHosting
import LabMarkup
import LabViews

/// The learner's charts, each below the input that created it.
struct LoggedCharts {
    /// Keyed by input number.
    private var charts: [Int: ChartData] = [:]

    private static let maxCharts = 6

    init(_ workspace: Workspace) {
        let creations = workspace.exchanges.filter(Self.createsChart).suffix(Self.maxCharts)
        guard !creations.isEmpty else { return }
        let source = SandboxCharts(workspace.session.state.sandbox)
        // The longest title wins, since "Disk" also occurs in "Disk and memory".
        var titles = source.built.sorted { $0.utf8.count > $1.utf8.count }
        for exchange in creations.reversed() {
            let texts = [exchange.command] + exchange.outputs
            guard let index = titles.firstIndex(where: { title in texts.contains { strstr($0, title) != nil } }) else {
                continue
            }
            charts[exchange.number] = source.chart(titles.remove(at: index))
        }
    }

    func markup(below exchange: Exchange) -> Markup? {
        charts[exchange.number].map { ChartFigure.markup($0, id: "built-\(exchange.number)") }
    }

    /// `strstr` takes linear time, and is far faster than the searches of `String`.
    private static func createsChart(_ exchange: Exchange) -> Bool {
        strstr(exchange.command, "charts.create(") != nil
            && !exchange.effects.contains { if case .error = $0 { true } else { false } }
    }
}

extension Exchange {
    /// What the shell printed.
    var outputs: [String] { effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } } }
}
