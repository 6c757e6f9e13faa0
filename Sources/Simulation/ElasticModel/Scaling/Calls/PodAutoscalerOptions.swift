import BSON
import PlatformCore
import QueryLanguage
import SimKernel

/// Reads a simplified form of a HorizontalPodAutoscaler's fields.
extension ScalerOptions {
    private static let maxWindow: Micros = .hours(1)
    private static let maxPeriod: Micros = .minutes(30)
    private static let maxListEntries = 10

    func podAutoscaler(_ old: PodAutoscalerRule?) throws(CommandError) -> PodAutoscalerRule {
        var rule = old ?? PodAutoscalerRule(metrics: [.init(metric: .cpu, target: .utilisation(80))])
        let rows = try options.documents("metrics")
        if options.value("metrics") != nil {
            guard !rows.isEmpty, rows.count <= Self.maxListEntries else {
                throw .badValue("\(options.owner): metrics needs one to ten metrics.")
            }
            rule.metrics = try rows.map(metric)
        }
        if let tolerance = try options.number("tolerance") { rule.tolerance = tolerance }
        if let behavior = try options.options("behavior") {
            rule.hasBehavior = true
            if let up = try behavior.options("scaleUp") { rule.up = try rates(up, rule.up) }
            if let down = try behavior.options("scaleDown") { rule.down = try rates(down, rule.down) }
        }
        rule.resources = try options.containerResources(rule.resources)
        return rule
    }

    /// `{ name: "cpu", averageUtilization: 70 }` or `{ name: "queryRate", averageValue: 500 }`.
    private func metric(_ row: Options) throws(CommandError) -> PodAutoscalerRule.Metric {
        let metric = try ScalingMetric(try row.required("name"), of: row.owner)
        let utilisation = try row.number("averageUtilization")
        let value = try row.number("averageValue")
        switch (utilisation, value) {
        case (let percent?, nil):
            guard metric == .cpu || metric == .memory else {
                throw .badValue("\(row.owner): averageUtilization only applies to cpu and memory. Use averageValue.")
            }
            guard percent > 0 else { throw .badValue("\(row.owner): averageUtilization must be greater than 0.") }
            return .init(metric: metric, target: .utilisation(percent))
        case (nil, let value?):
            guard value > 0 else { throw .badValue("\(row.owner): averageValue must be greater than 0.") }
            return .init(metric: metric, target: .value(value))
        default:
            throw .badValue("\(row.owner): \(metric.rawValue) needs either averageUtilization or averageValue.")
        }
    }

    private func rates(_ given: Options, _ old: ScalingRates) throws(CommandError) -> ScalingRates {
        var rates = old
        if let value = try given.duration("stabilizationWindow") {
            let window = try Span.parse(value, named: "\(given.owner): stabilizationWindow")
            guard window <= Self.maxWindow else {
                throw .badValue("\(given.owner): stabilizationWindow must be at most one hour.")
            }
            rates.window = window
        }
        if let name = try given.string("selectPolicy") {
            guard let choice = ScalingRates.Choice(rawValue: name) else {
                throw .badValue("\(given.owner): selectPolicy must be Max, Min or Disabled, not \"\(name)\".")
            }
            rates.choice = choice
        }
        guard given.value("policies") != nil else { return rates }
        let rows = try given.documents("policies")
        guard !rows.isEmpty, rows.count <= Self.maxListEntries else {
            throw .badValue("\(given.owner): policies needs one to ten limits.")
        }
        rates.limits = try rows.map(limit)
        return rates
    }

    private func limit(_ row: Options) throws(CommandError) -> ScalingRates.Limit {
        guard let kind = ScalingRates.Limit.Kind(rawValue: try row.required("type")) else {
            throw .badValue("\(row.owner): type must be Pods or Percent.")
        }
        guard let value = try row.integer("value") else { throw .badValue("\(row.owner): a limit needs value.") }
        let period = try Span.parse(try row.duration("period") ?? "15s", named: "\(row.owner): period")
        guard period > 0, period <= Self.maxPeriod else {
            throw .badValue("\(row.owner): period must be greater than 0 and at most 30 minutes.")
        }
        return ScalingRates.Limit(kind: kind, value: Int(value), period: period)
    }
}

/// Options that can also be given under their Kubernetes names.
extension Options {
    func integer(_ key: String, or alias: String) throws(CommandError) -> Int64? {
        guard document[alias] != nil else { return try integer(key) }
        try refuseBoth(key, alias)
        return try integer(alias)
    }

    /// The value of `key`, or of its alias in seconds: `period` or `periodSeconds`.
    fileprivate func duration(_ key: String) throws(CommandError) -> BSONValue? {
        guard let seconds = try integer(key + "Seconds") else { return value(key) }
        try refuseBoth(key, key + "Seconds")
        return .string("\(seconds)s")
    }

    private func refuseBoth(_ key: String, _ alias: String) throws(CommandError) {
        guard value(key) == nil || value(alias) == nil else {
            throw .badValue("\(owner): \(key) and \(alias) are the same option. Remove one of them.")
        }
    }
}
