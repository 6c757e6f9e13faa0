import BSON
import PlatformCore
import QueryLanguage
import Signatures

private let clientsName = Parameter.string("clients")
private let service = Parameter.string("service")

/// The read-only methods of `traffic`.
extension TrafficWorld {
    static let trafficViews: [SubsystemMethod<Self>] = [
        .reads(
            "services", [],
            "Lists all services: servers, health, and their endpoints with share of the requests, service time and success."
        ) { traffic, _ in
            .array(traffic.services.indices.map { .document(traffic.report(service: $0)) })
        },
        .reads(
            "servers", [service], "Lists a service's servers: state, busy workers, queue, requests, memory, restarts.",
            #""web""#
        ) { traffic, call in
            try traffic.servers(of: try call.string(0, "the service's name"))
        },
        .reads("balancers", [], "Lists all balancers with their settings, and each server's health and connections.") {
            traffic, _ in
            let balancers = traffic.balancers.indices.filter { !traffic.balancers[$0].isHidden }
            return .array(
                balancers.map { .document(traffic.reportWithSettings(balancer: $0)) }
                    + traffic.globals.indices.map { .document(traffic.report(global: $0)) })
        },
        .reads("clients", [], "Lists all clients.") { traffic, _ in
            .array(traffic.clientIndices.map { .document(traffic.report(client: $0)) })
        },
    ]

    static let trafficFigures: [SubsystemMethod<Self>] = [
        figure(
            "figures",
            "Shows requests sent, answered, failed and in flight, success, throughput, latencies, errors by kind, retries; for a call, also its cache or queue."
        ) { traffic, sum, place, window in .document(traffic.figures(sum, place, window)) },
        .reads(
            "percentile", [clientsName, .number("percent"), .window],
            "Returns a percentile of the answered requests' latencies.",
            #""shop", 99, { last: "1m" }"#, unit: "ms"
        ) { traffic, call in try traffic.trafficPercentile(call) },
        figure("success", "Returns the share of ended requests that were answered.") { (_, sum, _, _) in
            sum.success.map { .double($0) } ?? .null
        },
        figure("throughput", "Returns the answered requests per second.", unit: "1/s") {
            traffic, sum, place, window in .double(traffic.throughput(sum, place, window))
        },
        figure("errors", "Counts failed requests by kind.") { (_, sum, _, _) in .document(TrafficWorld.errors(sum)) },
        .reads(
            "utilisation", [service, .window], "Shows the share of time that each server was busy.",
            #""web", { last: "1m" }"#
        ) { traffic, call in try traffic.utilisation(call) },
        .reads(
            "series", [clientsName, .string("figure"), .window],
            "Lists a figure by second: requests, answered, failed, retries, p50Ms, p99Ms.", #""shop", "p99Ms""#
        ) { traffic, call in try traffic.trafficSeries(call) },
    ]

    /// A method that computes something from the sum of a client's requests in a window.
    private static func figure(
        _ name: String, _ summary: String, unit: String? = nil,
        _ value: @escaping @Sendable (Self, RequestStatsSum, Int, Window) -> BSONValue
    ) -> SubsystemMethod<Self> {
        .reads(name, [clientsName, .window], summary, #""shop", { last: "1m" }"#, unit: unit) { traffic, call in
            let place = try traffic.place(ofClient: try call.string(0, "the clients' name"))
            let window = try Window(call.value(1), now: traffic.now)
            return value(
                traffic, traffic.clients[place].log.sum(from: window.from, to: window.to), place, window)
        }
    }
}
