import BSON
import PlatformCore
import Signatures
import SimKernel

/// A scaler's options. Which of them apply depends on its policy.
extension ScalerOptions {
    static let common: [MethodOption] = [
        MethodOption(
            "target", .text, "What it scales: \"nodes\", \"service/NAME\" or \"database/NAME\"."),
        MethodOption("policy", .choice(ScalingPolicy.names), "The scaling policy."),
        MethodOption("min", .integer(1...ScalingBounds.countLimit), "Minimum number of instances.", default: "1"),
        MethodOption("max", .integer(1...ScalingBounds.countLimit), "Maximum number of instances.", default: "10"),
        MethodOption(
            "interval", .span(.seconds(1 as Int64) ... .hours(24)),
            "Time between evaluations: 5 s, 60 s for TARGET_TRACKING, 15 s for HPA."),
        MethodOption(
            "startTimeout", .span(.seconds(1 as Int64) ... .hours(24)),
            "How long a new instance may take to become ready.", default: "\"10m\""),
    ]

    /// The options specific to each policy.
    static let own: [String: [MethodOption]] = [
        "AUTOMATIC": [
            MethodOption(
                "triggers", .names("a document of metrics, each a number or { up, down }"),
                "AUTOMATIC: the values of \(ScalingMetric.names) at which it adds or removes instances."),
            MethodOption(
                "evaluations", .integer(1...1_000), "AUTOMATIC: evaluations in a row that must agree.", default: "1"),
            MethodOption("step", .integer(1...100), "AUTOMATIC: instances added or removed at once.", default: "1"),
            MethodOption(
                "lookAhead", .flag, "AUTOMATIC: whether it keeps instances that it would soon have to add again.",
                default: "true"),
        ] + cooldowns,
        "MANUAL": [
            MethodOption("count", .integer(1...ScalingBounds.countLimit), "MANUAL: the number of instances.")
        ],
        "SCHEDULED": [
            MethodOption(
                "schedule", .documents(entry), "SCHEDULED: the number of instances by time of day.")
        ],
        "TARGET_TRACKING": [
            MethodOption(
                "metric", .text, "TARGET_TRACKING: \(ScalingMetric.names).", default: "\"cpu\""),
            MethodOption("targetValue", .number(0...1e9), "TARGET_TRACKING: the value to keep.", default: "70"),
            MethodOption(
                "disableScaleIn", .flag, "TARGET_TRACKING: whether it never removes instances.", default: "false"),
        ] + cooldowns,
        "HPA": [
            MethodOption("metrics", .documents(metric), "HPA: one to ten metrics with their targets."),
            MethodOption(
                "behavior",
                .document([
                    MethodOption("scaleUp", .document(rates), "How quickly it adds pods."),
                    MethodOption("scaleDown", .document(rates), "How quickly it removes pods."),
                ]), "HPA: limits on how quickly it scales, as in Kubernetes."),
            MethodOption(
                "tolerance", .number(0...1), "HPA: the deviation from a target that it ignores.", default: "0.1"),
            MethodOption("minReplicas", .integer(1...ScalingBounds.countLimit), "HPA: Kubernetes' name for min."),
            MethodOption("maxReplicas", .integer(1...ScalingBounds.countLimit), "HPA: Kubernetes' name for max."),
        ] + ContainerResources.options,
    ]

    /// The options of all policies, without duplicates.
    static let all: [MethodOption] = {
        var seen: Set<String> = []
        return (common + ScalingPolicy.names.flatMap { own[$0] ?? [] }).filter { seen.insert($0.name).inserted }
    }()

    private static let cooldowns = [
        MethodOption(
            "cooldownUp", .span(0 ... .hours(24)),
            "AUTOMATIC, TARGET_TRACKING: pause after adding instances, 1 min or 5 min."),
        MethodOption(
            "cooldownDown", .span(0 ... .hours(24)), "AUTOMATIC, TARGET_TRACKING: pause after removing instances.",
            default: "\"5m\""),
    ]

    /// The values of one metric in `triggers`.
    static let trigger = [
        MethodOption("up", .number(0...1e9), "The value above which it adds instances."),
        MethodOption("down", .number(0...1e9), "The value below which it removes instances."),
    ]

    private static let entry = [
        MethodOption("at", .text, "The time of day, such as \"08:30\"."),
        MethodOption("count", .integer(1...ScalingBounds.countLimit), "How many instances from then on."),
        MethodOption("days", .texts, "The days on which it applies: \(ScheduleRule.dayNames.joined(separator: ", "))."),
    ]

    private static let metric = [
        MethodOption("name", .text, ScalingMetric.names + "."),
        MethodOption("averageUtilization", .number(0...1e9), "Percent of what the pods request, of cpu or memory."),
        MethodOption("averageValue", .number(0...1e9), "The value per pod."),
    ]

    private static let rates = [
        MethodOption(
            "stabilizationWindow", .span(0 ... .hours(1)), "How far back earlier recommendations count."),
        MethodOption("stabilizationWindowSeconds", .integer(0...3_600), "The same in seconds, as in Kubernetes."),
        MethodOption(
            "selectPolicy", .choice(ScalingRates.Choice.allCases.map(\.rawValue)),
            "Which of several limits applies.", default: "\"Max\""),
        MethodOption("policies", .documents(limit), "One to ten limits."),
    ]

    private static let limit = [
        MethodOption("type", .choice(ScalingRates.Limit.Kind.allCases.map(\.rawValue)), "The unit of value."),
        MethodOption("value", .integer(1...1_000_000), "How many pods, or percent of them, in a period."),
        MethodOption("period", .span(1 ... .minutes(30)), "The period that the limit applies to.", default: "\"15s\""),
        MethodOption("periodSeconds", .integer(1...1_800), "The same in seconds, as in Kubernetes."),
    ]
}
