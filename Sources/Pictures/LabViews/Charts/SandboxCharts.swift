import BSON
package import LabSandbox
import QueryLanguage
import ShardCluster

/// Charts of a sandbox: its metrics, and those that the learner has built.
///
/// All calls share one copy of the sandbox, so that a view changes nothing.
package final class SandboxCharts {
    private var sandbox: Sandbox

    package init(_ sandbox: Sandbox) {
        self.sandbox = sandbox
    }

    /// The titles of the learner's charts.
    package var built: [String] {
        call("charts.list", [])?.array?.compactMap { $0.document?["title"]?.string } ?? []
    }

    /// The names of all metrics.
    package var metrics: [String] { call("metrics.names", [])?.array?.compactMap(\.string) ?? [] }

    /// A chart that the learner has built.
    package func chart(_ title: String) -> ChartData? {
        guard case .document(let chart)? = call("charts.get", [.string(title)]) else { return nil }
        return coloured(ChartData(chart: chart, epochMs: epochMs))
    }

    /// Why a chart can no longer be drawn.
    package func problem(ofChart title: String) -> String? {
        do { _ = try sandbox.call("charts.get", [.string(title)]) } catch { return error.message }
        return nil
    }

    /// The samples of a metric, optionally only those of the `last` period, such as "10m".
    package func metric(
        _ name: String, title: String, last: String? = nil, form: ChartData.Form = .line, isRate: Bool = false
    ) -> ChartData {
        let window: [BSONValue] = last.map { [["last": .string($0)]] } ?? []
        let samples = call("metrics.series", [.string(name)] + window)?.array ?? []
        let facts = declaration(of: .string(String(name.prefix { $0 != "{" })))
        let data = ChartData(
            metric: name, title: title, samples: samples, epochMs: epochMs, label: facts?["label"]?.string,
            unit: facts?["unit"]?.string ?? "", form: form)
        return coloured(isRate ? data.rates : data)
    }

    func declaration(of metric: BSONValue) -> BSONDocument? {
        call("metrics.list", [metric])?.array?.compactMap(\.document).first { $0["name"] == metric }
    }

    /// A position in the order of colours for each shard, and for each other series that shares a chart.
    ///
    /// - Parameter groups: The metrics that are shown together. Series that never are may have the same colour,
    ///   but not that of a shard that is shown.
    package func colours(ofSeries groups: [[String]]) -> [String: Int] {
        var colours: [String: Int] = [:]
        for shard in sandbox.cluster.shards where shard.order > 0 { colours[shard.name] = shard.order - 1 }
        let all: [[[String]]] = groups.map {
            $0.map { call("metrics.last", [.string($0)])?.document?.map(\.key) ?? [] }
        }
        let shards = all.joined().joined().compactMap { colours[$0] }
        for labels in all {
            var last: Int = (shards + labels.joined().compactMap { colours[$0] }).max() ?? -1
            for label in labels.filter({ $0.count > 1 }).joined() where colours[label] == nil {
                last += 1
                colours[label] = last
            }
        }
        return colours
    }

    private func coloured(_ chart: ChartData) -> ChartData {
        var chart = chart
        for shard in sandbox.cluster.shards where shard.order > 0 { chart.shardOrder[shard.name] = shard.order - 1 }
        return chart
    }

    private func call(_ method: String, _ arguments: [BSONValue]) -> BSONValue? {
        try? sandbox.call(method, arguments)
    }

    private var epochMs: Int64 { sandbox.date - sandbox.now / 1_000 }
}
