import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

extension AlertRule {
    /// Reads a rule as a learner writes it: `{ name, metric, over: 80, for: "1m", severity: "critical" }`.
    ///
    /// - Throws: BadValue (2) for an unknown or missing option, or an impossible condition.
    init(_ options: Options) throws(CommandError) {
        selector = try MetricSelector(options)
        let metric = selector.metric
        name = try options.required("name")
        guard name.utf8.count <= Self.nameLimitBytes else {
            throw .badValue("\(options.owner): a name must not be longer than \(Self.nameLimitBytes) bytes.")
        }
        (isOver, bound) = try Self.bound(options, metric)
        reading = try Self.reading(options, metric)
        let hold = try options.value("for").map { value throws(CommandError) in try Span.parse(value, named: "for") }
        guard hold ?? 0 <= Self.holdLimit else {
            throw .badValue("\(options.owner): for must be at most a day.")
        }
        self.hold = hold ?? 0
        let severity = try options.string("severity") ?? Severity.warning.rawValue
        guard let known = Severity(rawValue: severity) else {
            throw .badValue("\(options.owner): severity must be info, warning or critical, not \"\(severity)\".")
        }
        self.severity = known
    }

    private static func bound(_ options: Options, _ metric: Metric) throws(CommandError) -> (Bool, Double) {
        let over = try options.number("over")
        let under = try options.number("under")
        guard let bound = over ?? under else {
            throw .badValue("\(options.owner) needs over or under, such as over: 80.")
        }
        guard over == nil || under == nil else {
            throw .badValue("\(options.owner): over and under cannot be combined. Create two rules.")
        }
        if let top = metric.unit.top, metric.kind == .gauge, over.map({ $0 >= top }) ?? (bound > top) {
            throw .badValue(
                "\(options.owner): \(metric.name) is a share from 0 to \(Exposition.number(top)); "
                    + "\(over == nil ? "under" : "over") \(Exposition.number(bound)) "
                    + "\(over == nil ? "is always so" : "can never be").")
        }
        if over == nil, bound <= 0, metric.kind != .gauge || metric.unit.top != nil {
            throw .badValue("\(options.owner): \(metric.name) is never under \(Exposition.number(bound)).")
        }
        return (over != nil, bound)
    }

    private static func reading(_ options: Options, _ metric: Metric) throws(CommandError) -> Reading {
        let window = try options.value("window").map { value throws(CommandError) in
            try Span.parse(value, named: "window")
        }
        guard (window ?? holdLimit) >= MetricStore.interval, window ?? 0 <= holdLimit else {
            throw .badValue(
                "\(options.owner): window must be between 10 s (the sampling interval) and one day."
                    + Span.remedy(for: options.value("window") ?? .null, in: MetricStore.interval...holdLimit))
        }
        let percent = try options.number("percentile")
        guard percent == nil || metric.kind == .summary else {
            throw .badValue(
                "\(options.owner): only a summary has percentiles; \(metric.name) is a \(metric.kind.rawValue).")
        }
        let aggregate = try options.choice("aggregate")
        guard aggregate == nil || metric.kind == .gauge && window != nil else {
            throw .badValue("\(options.owner): aggregate only applies to a gauge with a window.")
        }
        switch metric.kind {
        case .gauge: return window.map { aggregate == "max" ? .max($0) : .mean($0) } ?? .value
        case .counter:
            guard window ?? .minutes(1) >= 2 * MetricStore.interval else {
                throw .badValue("\(options.owner): a counter's rate needs two samples. Make the window 20 s or longer.")
            }
            return .rate(window ?? .minutes(1))
        case .summary: return .percentile(percent ?? 95, window ?? .minutes(5))
        case .histogram:
            throw .badValue("\(options.owner): \(metric.name) is a histogram; use one of its percentile gauges.")
        }
    }
}

extension MetricUnit {
    /// The largest value of a ratio or percentage; nil for unbounded units.
    var top: Double? { self == .ratio ? 1 : self == .percent ? 100 : nil }
}
