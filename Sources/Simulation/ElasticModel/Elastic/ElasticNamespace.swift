import BSON
package import PlatformCore
import QueryLanguage
import Signatures

extension ElasticStore {
    package static let elasticNamespace = SubsystemNamespace<Self>(
        "elastic", "Nodes, rebalancer and scaler as one loop under a load, and how well it did", roundsFigures: true,
        [
            .writes(
                "start", .scenario("the load, the objective and the prices"), [.options(ElasticManager.options)],
                "Starts a run.", #"{ load: { shape: "daily", low: 500, high: 5000 } }"#
            ) { try $0.startElastic($1) },
            .writes(
                "load", .scenario("the load"), [.options(ElasticLoad.options, "load")], "Changes the load from now on.",
                #"{ shape: "steady", rate: 2000 }"#
            ) { store, call in
                guard store.manager.isRunning else {
                    throw CommandError.illegalOperation("The manager is not running. Start it with elastic.start.")
                }
                store.manager.load = try elasticLoad(try call.options(0, refusesUnknown: false))
                store.manager.loadSince = store.now
                return .document(store.elasticStatus)
            },
            .writes("stop", .scenario("the load"), [], "Ends the load.") { store, _ in
                guard store.manager.isRunning else {
                    throw CommandError.illegalOperation("The manager is not running.")
                }
                store.manager.isRunning = false
                store.manager.rate = 0
                return .document(store.elasticStatus)
            },
            .reads("status", [], "Shows state, rate, nodes, and how many are needed.") { store, _ in
                .document(store.elasticStatus)
            },
            .reads(
                "report", [],
                "Shows the service level by time and by requests, under- and over-provisioning, reaction time, oscillation, node-hours and cost."
            ) { store, _ in
                guard store.manager.incarnation > 0 else {
                    throw CommandError.illegalOperation("The manager has not run yet. Start it with elastic.start.")
                }
                return .document(store.manager.tally.document(price: store.manager.price))
            },
        ])
}

extension ElasticManager {
    static let options = [
        MethodOption("load", .document(ElasticLoad.options), "The requests over time."),
        MethodOption("objective", .document(objectiveOptions), "The service level to reach."),
        MethodOption("writes", .number(0...1), "The share of requests that write.", default: "0.1"),
        MethodOption("noise", .number(0...1), "How much the rate varies at random.", default: "0"),
        MethodOption("price", .number(0...1e6), "Dollars per hour of a node.", default: "0.1"),
        MethodOption("rebalance", .flag, "Whether the rebalancer moves partitions automatically.", default: "true"),
    ]

    private static let objectiveOptions = [
        MethodOption(
            "latency", .span(2_000 ... .max), "The latency that requests should stay below.", default: "\"50ms\""),
        MethodOption(
            "part", .number(0.5...0.9999), "The share of requests that should stay below it.", default: "0.99"),
    ]
}

extension ElasticLoad {
    /// The options of each shape, in the order in which error messages list them.
    static let optionsByShape: [(shape: String, options: [MethodOption])] = [
        ("steady", [rate("rate", "steady: the rate.")]),
        (
            "daily",
            [
                rate("low", "daily: the rate at night."), rate("high", "daily: the rate at the peak."),
                MethodOption("peakHour", .number(0...24), "daily: the hour of the peak.", default: "14"),
            ]
        ),
        ("spike", [base, peak, after, MethodOption("length", .span(0 ... .max), "spike: how long it lasts.")]),
        (
            "ramp",
            [
                rate("from", "ramp: the first rate."), rate("to", "ramp: the last rate."),
                MethodOption("over", .span(0 ... .max), "ramp: how long it takes."),
            ]
        ),
        (
            "flashCrowd",
            [
                base, peak, after,
                MethodOption(
                    "rise", .span(0 ... .max), "flashCrowd: how long it takes to reach the peak.", default: "\"1m\""),
                MethodOption(
                    "halfLife", .span(0 ... .max), "flashCrowd: time in which the crowd halves after the peak.",
                    default: "\"10m\""),
            ]
        ),
    ]

    static let options: [MethodOption] = {
        var seen: Set<String> = []
        return ([shape] + optionsByShape.flatMap(\.options)).filter { seen.insert($0.name).inserted }
    }()

    static func options(of shape: String) -> [MethodOption] {
        [Self.shape] + (optionsByShape.first { $0.shape == shape }?.options ?? [])
    }

    private static let shape = MethodOption("shape", .choice(shapes), "How the rate changes.")
    private static let base = rate("base", "spike, flashCrowd: the usual rate.")
    private static let peak = rate("peak", "spike, flashCrowd: the highest rate.")
    private static let after = MethodOption(
        "after", .span(0 ... .max), "spike, flashCrowd: when it begins.", default: "0")

    private static func rate(_ name: String, _ summary: String) -> MethodOption {
        MethodOption(name, .number(0...ElasticManager.rateLimit), summary + " In requests per second.")
    }
}
