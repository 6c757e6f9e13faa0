import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

private let alert = Parameter.string("alert")

extension Platform {
    package static let alertsNamespace = PlatformNamespace(
        "alerts", "Rules on metrics, and the alerts that they raise", roundsFigures: true,
        [
            .writes(
                "add", .system, [.options(AlertRule.options, "rule")], "Adds a rule.",
                #"{ name: "full", metric: "node_cpu", over: 80, for: "1m", severity: "critical" }"#
            ) { platform, call, _ in try platform.addAlert(call) },
            .writes("remove", .system, [alert], "Removes a rule with its alerts.", #""full""#) { platform, call, _ in
                platform.alerts.rules.remove(at: try platform.alerts.index(of: try call.named(0, "name")))
                return ["ok": 1]
            },
            .reads("list", [], "Lists all rules and the states of their alerts.") { platform, _, _ in
                .array(platform.alerts.rules.map { .document(platform.status(of: $0)) })
            },
            .reads("status", [alert], "Shows a rule and the states of its alerts.", #""full""#) { platform, call, _ in
                let index = try platform.alerts.index(of: try call.named(0, "name"))
                return .document(platform.status(of: platform.alerts.rules[index]))
            },
            .reads("firing", [], "Lists the rules that are firing.") { platform, _, _ in
                .array(platform.alerts.rules.filter { $0.worst.name == "firing" }.map { .string($0.rule.name) })
            },
            .reads(
                "history", [Parameter.of(.stringOrDocument, "alert").optional, .window],
                "Lists every change of state, or those of one rule. A window can be given without a name.",
                #""full", { last: "1h" }"#
            ) { platform, call, _ in try platform.alertHistory(call) },
        ])
}

extension AlertRule {
    static let options = [
        MethodOption("name", .text, "The rule's name."),
        MethodOption("metric", .text, "The metric to watch; see metrics.list()."),
        MethodOption("label", .text, "The one series that it watches; all of them by default."),
        MethodOption("over", .number(-1e15...1e15), "Fires above this value."),
        MethodOption("under", .number(-1e15...1e15), "Fires below this value."),
        MethodOption(
            "window", .span(MetricStore.interval...holdLimit),
            "Takes the mean of a gauge, the rate of a counter or the percentile of a summary over this time."),
        MethodOption(
            "aggregate", .choice(["mean", "max"]), "How a gauge's samples in the window are combined.",
            default: "\"mean\""),
        MethodOption("percentile", .number(0...100), "The percentile of a summary.", default: "95"),
        MethodOption("for", .span(0...holdLimit), "How long the value must stay beyond the bound.", default: "0"),
        MethodOption(
            "severity", .choice(Severity.allCases.map(\.rawValue)), "The alert's severity.", default: "\"warning\""),
    ]
}
