import BSON
import PlatformCore
import QueryLanguage
import Signatures
import SimKernel

/// `scaler.decide`: a dry run of a policy over scripted metrics.
extension ElasticStore {
    private static let rowLimit = 1_000
    private static let instanceLimit = 200

    static let scriptOptions = [
        MethodOption("script", .documents(row), "One row of figures per evaluation."),
        MethodOption(
            "size", .integer(0...ScalingBounds.countLimit), "Instances at the start; min by default."),
    ]

    private static let row =
        [
            MethodOption(
                "at", .span(0 ... .max), "When it is evaluated; one interval after the row before by default."),
            MethodOption("size", .integer(0...ScalingBounds.countLimit), "How many instances there are."),
            MethodOption("instances", .documents(instance), "The instances' own figures."),
            MethodOption("refuse", .text, "Why the cloud refuses this step."),
        ] + metrics

    private static let instance =
        [
            MethodOption("ready", .flag, "Whether it is ready.", default: "true"),
            MethodOption("cores", .number(0.001...1_024), "Number of CPUs.", default: "1"),
            MethodOption("memoryGiB", .number(0.001...65_536), "Its memory, in GiB.", default: "1"),
        ] + metrics

    private static let metrics = ScalingMetric.allCases.map {
        MethodOption($0.rawValue, .number(0...1e9), $0.isUtilisation ? "Percent." : "Per second.")
    }

    /// Takes `{ policy, ..., size, script: [{ at, size, cpu, instances: [{ cpu, ready }], refuse }] }`.
    ///
    /// Each row is one evaluation, at its `at` or one interval after the previous row. Decisions change the number of
    /// instances immediately, unless a row sets `size`. A row with `refuse` makes the action fail for that reason.
    func decideOnScript(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let options = try arguments.options(0, refusesUnknown: false)
        let rows = try options.documents("script")
        guard !rows.isEmpty, rows.count <= Self.rowLimit else {
            throw .badValue("scaler.decide needs script, one to \(Self.rowLimit) rows of figures such as { cpu: 85 }.")
        }
        let reader = ScalerOptions(options: options)
        let policy = try reader.policy(keeping: nil, also: Self.scriptOptions.map(\.name))
        let bounds = try reader.bounds(for: policy, keeping: nil)
        var scaler = Scaler(id: 0, name: "script", target: .nodes, policy: policy, bounds: bounds)
        var size = Int(try options.integer("size") ?? Int64(bounds.minimum))
        var at: Micros = -bounds.interval
        var decisions: [BSONValue] = []
        for (number, row) in rows.enumerated() {
            at = try parseTime(row, after: at, interval: bounds.interval, isFirst: number == 0)
            let observed = try scriptedScalingMetrics(row, at: at, size: &size)
            _ = scaler.follow(observed)
            let decision = scaler.decide(observed)
            if decision.action != .none {
                if let reason = try row.string("refuse") {
                    scaler.fail(because: reason, at: at)
                } else {
                    scaler.begin()
                    size = decision.wanted
                }
            }
            var document = (decision.action == .none ? decision : scaler.actionHistory.last ?? decision).document
            document.append("atSeconds", .double(at.inSeconds))
            decisions.append(.document(document))
        }
        return .array(decisions)
    }

    private func parseTime(
        _ row: Options, after last: Micros, interval: Micros, isFirst: Bool
    ) throws(CommandError) -> Micros {
        guard let value = row.value("at") else { return last + interval }
        let at = try Span.parse(value, named: "\(row.owner): at")
        guard isFirst || at > last else { throw .badValue("\(row.owner): at must be later than in the row before.") }
        return at
    }

    private func scriptedScalingMetrics(_ row: Options, at: Micros, size: inout Int) throws(CommandError)
        -> ScalingMetrics
    {
        let given = try row.documents("instances")
        guard given.count <= Self.instanceLimit else {
            throw .badValue("\(row.owner): a row holds at most \(Self.instanceLimit) instances.")
        }
        if let count = try row.integer("size") { size = Int(count) }
        if row.value("instances") != nil { size = given.count }
        var instances: [InstanceMetrics] = []
        for number in 0..<size {
            var instance = InstanceMetrics("i\(number + 1)")
            if given.indices.contains(number) {
                let one = given[number]
                instance.isReady = try one.bool("ready") ?? true
                instance.cores = try one.number("cores") ?? 1
                instance.memoryGiB = try one.number("memoryGiB") ?? 1
                for metric in ScalingMetric.allCases {
                    instance[metric] = try one.number(metric.rawValue)
                }
            }
            for metric in ScalingMetric.allCases {
                if let value = try row.number(metric.rawValue) { instance[metric] = value }
            }
            instances.append(instance)
        }
        return ScalingMetrics(at: at, size: size, instances: instances, isSettled: true)
    }
}
