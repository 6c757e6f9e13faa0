import Synchronization

/// Counts the requests that a server has answered, and their durations.
final class RequestMetrics: Sendable {
    struct Route: Sendable, Hashable {
        let method: String
        let pattern: String
    }

    private struct Totals {
        var statuses: [Int: Int] = [:]
        /// The counts are not cumulative. The last bucket is for durations above the highest bound.
        var buckets = [Int](repeating: 0, count: RequestMetrics.boundsSeconds.count + 1)
        var seconds: Double = 0
    }

    private static let boundsSeconds: [Double] = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10, 60]

    private let totals = Mutex<[Route: Totals]>([:])

    func record(_ route: Route, status: Int, seconds: Double) {
        let bucket: Int = Self.boundsSeconds.firstIndex { seconds <= $0 } ?? Self.boundsSeconds.count
        totals.withLock { totals in
            var entry: Totals = totals.removeValue(forKey: route) ?? Totals()
            entry.statuses[status, default: 0] += 1
            entry.buckets[bucket] += 1
            entry.seconds += seconds
            totals[route] = entry
        }
    }

    func write(to page: inout Exposition) {
        let routes: [(labels: [Exposition.Label], totals: Totals)] = totals.withLock { $0 }
            .sorted { ($0.key.pattern, $0.key.method) < ($1.key.pattern, $1.key.method) }
            .map { ([("method", $0.key.method), ("route", $0.key.pattern)], $0.value) }
        page.declare(.requests)
        for (labels, totals) in routes {
            for (status, count) in totals.statuses.sorted(by: { $0.key < $1.key }) {
                page.sample(.requests, labels: labels + [("status", String(status))], Double(count))
            }
        }
        page.declare(.requestSeconds)
        let bounds: [String] = Self.boundsSeconds.map { String($0) } + ["+Inf"]
        for (labels, totals) in routes {
            var count: Double = 0
            for (bound, added) in zip(bounds, totals.buckets) {
                count += Double(added)
                page.sample(.requestSeconds, suffix: "_bucket", labels: labels + [("le", bound)], count)
            }
            page.sample(.requestSeconds, suffix: "_sum", labels: labels, totals.seconds)
            page.sample(.requestSeconds, suffix: "_count", labels: labels, count)
        }
    }
}
