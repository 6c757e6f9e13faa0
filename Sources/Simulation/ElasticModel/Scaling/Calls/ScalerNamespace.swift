import BSON
package import PlatformCore
import Signatures

private let name = Parameter.string("scaler")
private let options = Parameter.options(ScalerOptions.all)
private let cloud = ChangeKind.scenario("what the cloud provides")
private let providerOptions = [
    MethodOption("available", .integer(0...100_000), "Available instances; null for no limit.", change: cloud),
    MethodOption(
        "startTime", .span(0 ... .max), "How long a new node takes to start.", default: "\"1m\"", change: cloud),
    MethodOption("cpus", .integer(1...128), "Processors of a node.", default: "2", change: cloud),
    MethodOption("memoryGB", .integer(1...4_096), "Memory of a node, in GB.", default: "8", change: cloud),
    MethodOption("diskGB", .integer(1...65_536), "Disk of a node, in GB.", default: "100", change: cloud),
]

extension ScalerHost {
    package static var scalerNamespace: SubsystemNamespace<Self> {
        SubsystemNamespace<Self>(
            "scaler", "Policies that decide how many instances there are, and each decision with its reason",
            roundsFigures: true, scalerSetupMethods + scalerStatusMethods)
    }

    private static var scalerSetupMethods: [SubsystemMethod<Self>] {
        [
            .writes(
                "create", .system, [name, options], "Creates a scaler for a target with a policy.",
                #""web", { target: "nodes", policy: "AUTOMATIC", min: 2, max: 8 }"#
            ) { try $0.createScaler($1) },
            .writes(
                "configure", .system, [name, options],
                "Changes the given options and keeps the rest. Another policy starts from its own defaults, also for min and max.",
                #""web", { max: 12 }"#
            ) { try $0.configureScaler($1) },
            .writes("remove", .system, [name], "Removes a scaler; what it scaled stays as it is.", #""web""#) {
                host, call in
                let removed = host.elastic.scaling.scalers.remove(at: try host.scalerIndex(call))
                host.elastic.restartHistory(of: removed.target)
                return ["ok": 1, "removed": true]
            },
            .writes("scale", .system, [name, .number("count")], "Sets the count of a MANUAL scaler.", #""web", 4"#) {
                try $0.scaleManually($1)
            },
            .writes("suspend", .system, [name], "Suspends a scaler's actions; it continues to evaluate.", #""web""#) {
                try $0.suspendScaler($1, true)
            },
            .writes("resume", .system, [name], "Lets a suspended scaler act again.", #""web""#) {
                try $0.suspendScaler($1, false)
            },
            .writes(
                "capacity", .byOption, [.options(providerOptions).optional],
                "Sets or shows what the cloud provides for new nodes.", #"{ available: 4, startTime: "90s" }"#
            ) { .document(try $0.configureProvider($1)) },
        ]
    }

    private static var scalerStatusMethods: [SubsystemMethod<Self>] {
        [
            .reads("list", [], "Lists all scalers with their status.") { host, _ in
                .array(host.elastic.scaling.scalers.map { .document(host.status(of: $0)) })
            },
            .reads("status", [name], "Shows a scaler's size, bounds, failures and last decision.", #""web""#) {
                host, call in
                .document(host.status(of: host.elastic.scaling.scalers[try host.scalerIndex(call)]))
            },
            decisions("history", "Lists its decisions to act, with reason, figures and outcome.") { $0.actionHistory },
            decisions("decisions", "Lists its last evaluations, including those that changed nothing.") { $0.recent },
            .reads(
                "decide", [.options(ScalerOptions.all + ElasticStore.scriptOptions)],
                "Runs a policy over a script of figures, one row per evaluation, without scaling anything.",
                #"{ policy: "HPA", size: 4, script: [{ cpu: 120 }] }"#
            ) { try $0.elastic.decideOnScript($1) },
        ]
    }

    private static func decisions(
        _ method: String, _ summary: String, _ list: @escaping @Sendable (Scaler) -> [ScalingDecision]
    ) -> SubsystemMethod<Self> {
        .reads(method, [name, .window], summary, #""web""#) { host, call in
            let scaler = host.elastic.scaling.scalers[try host.scalerIndex(call)]
            let window = try Window(call.value(1), now: host.elastic.now)
            return .array(
                list(scaler).filter { $0.at >= window.from && $0.at < window.to }.map { .document($0.document) })
        }
    }
}
