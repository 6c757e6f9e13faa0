import TrafficModel
import Wording

/// A figure of the service map that a step can plot, and on which a goal can be marked.
enum MapMeasure: String, CaseIterable {
    case errors, success, hits, stale, load, attempts, waiting, age
    case p50, p90, p95, p99, mean

    var isLatency: Bool { TrafficSnapshot.figures.contains(rawValue) }

    /// Its worst value among some clients or calls, or its value for all services; nil if it has none.
    func level(of callers: [ServiceMapSnapshot.Caller], _ services: [ServiceMapSnapshot.Service]) -> Level? {
        let clients = callers.filter { $0.service == nil }
        let calls = callers.filter { $0.service != nil }
        let caches = calls.compactMap(\.cache)
        let (title, value, unit): (String, Double?, String) =
            switch self {
            case .errors: ("Error rate", clients.compactMap(\.errorRate).max(), "%")
            case .success: ("Success", clients.compactMap(\.errorRate).max().map { 1 - $0 }, "%")
            case .hits: ("Hit rate", caches.compactMap(\.hitRate).min(), "%")
            case .stale: ("Stale answers", caches.compactMap(\.staleRate).max(), "%")
            case .load: (Self.loadTitle(calls), calls.map(\.attemptRate).max(), "req/s")
            case .attempts: ("Attempts per call", calls.map(\.amplification).max(), "")
            case .waiting: ("Waiting requests", Double(services.reduce(0) { $0 + $1.queued }), "")
            case .age: ("Oldest in a queue", services.map(\.oldestSeconds).max(), "s")
            case .p50, .p90, .p95, .p99, .mean:
                (TrafficWords.latencyName(rawValue), clients.compactMap(\.latencyMs).max(), "ms")
            }
        return value.map { Level(title, unit == "%" ? 100 * $0 : $0, unit: unit, measure: rawValue) }
    }

    private static func loadTitle(_ calls: [ServiceMapSnapshot.Caller]) -> String {
        calls.count == 1 ? "Load on \(calls[0].target)" : "Busiest call"
    }
}

/// The thresholds at which the map draws attention to something.
extension ServiceMapSnapshot.Caller {
    var isFailing: Bool { errorRate ?? 0 >= 0.02 }
    /// A service may cover a few failed calls with a fallback, but clients see every failure.
    var failsOften: Bool { service == nil ? isFailing : errorRate ?? 0 >= 0.1 }
    var hasFailingAttempts: Bool { attemptErrorRate >= 0.05 }
    var isRetrying: Bool { amplification >= 1.15 }
    var isBreakerOpen: Bool { breaker == .open || breaker == .halfOpen }
    var amplificationText: String { Figure.decimal(amplification, places: 1) + "\u{D7}" }
}

extension ServiceMapSnapshot.Service {
    var hasBacklog: Bool { queued > max(workers, 4) && oldestSeconds >= 0.1 }
    var waitsForCalls: Bool { busy >= 0.5 && cpu < busy / 2 }
}

extension ServiceMapSnapshot.Cache {
    var fill: Double { size > 0 ? Double(entries) / Double(size) : 0 }
    var missesMost: Bool { hitRate ?? 1 < 0.5 }
    var isOftenStale: Bool { staleRate ?? 0 >= 0.25 }
}
