import QueryLanguage
import ShardCluster

/// An instance metric that a policy can use.
enum ScalingMetric: String, Sendable, CaseIterable {
    /// In percent.
    case cpu, memory, disk, network
    /// Per second.
    case queryRate, transactionRate
    /// The percentage of a service's workers that hold a request, including those that wait for another service.
    case busyWorkers

    static let names = allCases.map(\.rawValue).joined(separator: ", ")

    /// True for a percentage, false for a rate.
    var isUtilisation: Bool { self != .queryRate && self != .transactionRate }

    /// Formats a value with its unit.
    func text(_ value: Double) -> String {
        switch self {
        case .cpu, .memory, .disk, .network, .busyWorkers: Figure.text(value) + " %"
        case .queryRate: Figure.text(value) + " queries/s"
        case .transactionRate: Figure.text(value) + " transactions/s"
        }
    }

    /// - Throws: BadValue (2), listing the valid metrics.
    init(_ name: String, of owner: String) throws(CommandError) {
        guard let metric = ScalingMetric(rawValue: name) else {
            throw .badValue("\(owner): there is no metric \"\(name)\". Expected one of: \(Self.names).")
        }
        self = metric
    }
}

/// Formats numbers for messages.
enum Figure {
    /// Rounds to one decimal: 83.25 becomes "83.3", and 80.0 becomes "80".
    static func text(_ value: Double) -> String {
        let tenths = Int64((max(-1e12, min(value, 1e12)) * 10).rounded())
        let whole = tenths / 10
        let rest = (tenths % 10).magnitude
        let sign = tenths < 0 && whole == 0 ? "-" : ""
        return rest == 0 ? "\(sign)\(whole)" : "\(sign)\(whole).\(rest)"
    }
}
