import BSON
import PlatformCore
import SimKernel

/// A bound that one of a stress test's figures must meet.
struct StressTarget: Sendable, Hashable {
    enum Figure: String, Sendable, CaseIterable {
        case p50, p90, p95, p99, max
        case mean
        /// Answered requests per second.
        case throughput
        /// The fraction of requests that were answered.
        case success

        /// The percentile; nil for other figures.
        var percent: Double? {
            switch self {
            case .p50: 50
            case .p90: 90
            case .p95: 95
            case .p99: 99
            case .max: 100
            case .mean, .throughput, .success: nil
            }
        }

        /// A latency, which must stay under its bound.
        var isLatency: Bool { self != .throughput && self != .success }
    }

    let figure: Figure
    /// An upper bound in milliseconds for a latency; otherwise a lower bound.
    let bound: Double

    /// A missing measurement does not meet the target.
    func isMet(by measured: Double?) -> Bool {
        guard let measured else { return false }
        return figure.isLatency ? measured < bound : measured > bound
    }

    var text: String {
        switch figure {
        case .throughput: "> \(Exposition.number(bound)) requests/s"
        case .success: "> \(Exposition.number(bound))"
        case .p50, .p90, .p95, .p99, .max, .mean: "< \(Exposition.number(bound)) ms"
        }
    }
}
