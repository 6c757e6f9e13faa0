import PlatformCore
import SimKernel
package import TrafficModel

extension Platform {
    /// See `TrafficWorld.snapshot`. The default figure is the one that an alert watches, or p95.
    package func trafficSnapshot(of names: [String], figure: String?, since seconds: Double) -> TrafficSnapshot {
        let watched = alerts.rules.map { String($0.rule.selector.metric.name.trimmingPrefix("traffic_")) }
        let figure = figure ?? watched.last(where: TrafficSnapshot.figures.contains) ?? "p95"
        return traffic.snapshot(
            of: names, figure: figure, since: seconds, alerts: alertStates(ofMetrics: "traffic_"), log: notices)
    }

    /// The rules on the metrics with this prefix, the most urgent first.
    package func alertStates(ofMetrics prefix: String) -> [TrafficSnapshot.Alert] {
        let rules = alerts.rules.filter { $0.rule.selector.metric.name.hasPrefix(prefix) }
        return rules.sorted { $0.worst.rank > $1.worst.rank }.map { watched in
            var alert = TrafficSnapshot.Alert(
                name: watched.rule.name, metric: watched.rule.selector.metric.name, bound: watched.rule.bound,
                holdSeconds: watched.rule.hold.inSeconds)
            switch watched.worst {
            case .pending(let since):
                alert.state = .pending
                alert.pendingSeconds = (now - since).inSeconds
            case .firing: alert.state = .firing
            case .inactive, .resolved: break
            }
            return alert
        }
    }
}
