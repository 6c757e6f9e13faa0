import BSON
package import PlatformCore
import QueryLanguage
import Signatures
import SimKernel

private let name = Parameter.string("name")
private let service = Parameter.string("service")
private let server = Parameter.string("server")
private let clientsName = Parameter.string("clients")

extension TrafficWorld {
    package static let namespace = SubsystemNamespace<Self>(
        "traffic", "Clients, load balancers and servers: every request with its own arrival, queue and departure",
        roundsFigures: true,
        topologyMethods + callMethods + loadMethods + controlMethods + trafficViews + trafficFigures)

    private static let topologyMethods: [SubsystemMethod<Self>] = [
        .writes(
            "service", .byOption, [name, .options(ServiceSettings.options)], "Creates a service of identical servers.",
            #""web", { servers: 4, workers: 8, time: "20ms" }"#
        ) { traffic, call in
            let settings = try ServiceSettings(call)
            try traffic.addService(settings)
            traffic.publishNotices()
            return try traffic.servers(of: settings.name)
        },
        .writes(
            "balancer", .system, [name, .options(BalancerSettings.options)], "Creates a load balancer.",
            #""lb", { to: "web", algorithm: "leastConnections" }"#
        ) { traffic, call in
            try traffic.addBalancer(try BalancerSettings(call))
            return .document(traffic.report(balancer: traffic.balancers.count - 1))
        },
        .writes(
            "global", .system, [name, .options(GlobalSettings.options)],
            "Creates a DNS-style global balancer over other balancers.",
            #""world", { to: ["lb-eu", "lb-us"], policy: "latency" }"#
        ) { traffic, call in
            try traffic.addGlobal(try GlobalSettings(call))
            return .document(traffic.report(global: traffic.globals.count - 1))
        },
        .writes(
            "configure", .byOption, [name, .options(TrafficPart.allOptions)],
            "Changes a running balancer, service, call or clients. Omitted options keep their values; a document such as check or retries is replaced as a whole.",
            #""lb", { algorithm: "twoChoices" }"#
        ) { traffic, call in try traffic.configureTraffic(call) },
    ]

    private static let loadMethods: [SubsystemMethod<Self>] = [
        .writes(
            "start", .starts(.load, "the load"), [name, .options(ClientSettings.options)], "Starts clients.",
            #""shop", { to: "lb", rate: 200, timeout: "1s" }"#
        ) { traffic, call in
            try traffic.start(try ClientSettings(call))
            return ["ok": 1]
        },
        .writes(
            "stop", .changes(.load, "the load"), [clientsName], "Stops clients; requests in flight are still answered.",
            #""shop""#
        ) { traffic, call in
            try traffic.stop(try call.string(0, "the clients' name"))
            return ["ok": 1]
        },
        .writes(
            "rate", .changes(.load, "the request rate"),
            [clientsName, .any("rate"), .options(RateSchedule.options).optional],
            "Changes the request rate of clients.", #""shop", 400"#
        ) { traffic, call in try traffic.changeRate(call) },
    ]

    private static let controlMethods: [SubsystemMethod<Self>] = [
        .writes(
            "add", .system, [service, .number("count").optional],
            "Adds servers, which are up after the service's start-up time.",
            #""web", 2"#
        ) { traffic, call in try traffic.addServers(call) },
        .writes(
            "scale", .system, [service, .number("count"), .options(graceOptions).optional],
            "Sets the number of servers: new ones start, or the newest drain.", #""web", 6"#
        ) { traffic, call in try traffic.scaleService(call) },
        .writes(
            "drain", .system, [server, .options(graceOptions).optional],
            "Makes a server take no new requests and leave when it is idle.", #""web-1", { grace: "1m" }"#
        ) { traffic, call in
            try traffic.modifyServer(call) { try $0.drainServer($1, call) }
        },
        .writes(
            "kill", .starts(.fault, "a fault"), [server, .span("downtime").optional],
            "Kills the process of a server or balancer; after the downtime, if given, a server starts again.",
            #""web-1", "1m""#
        ) { traffic, call in
            if let reply = try traffic.switchBalancer(call, isDown: true) { return reply }
            return try traffic.modifyServer(call) { try $0.killServer($1, call) }
        },
        .writes(
            "restart", .changes(.fault, "a fault"), [server],
            "Starts the process of a server or balancer; a running server is stopped first.",
            #""web-1""#
        ) { traffic, call in
            if let reply = try traffic.switchBalancer(call, isDown: false) { return reply }
            return try traffic.modifyServer(call) { try $0.restartServer($1) }
        },
        .writes(
            "resize", .byOption, [service, .options(ServiceSettings.resourceOptions)],
            "Changes requests, limits or memory of all servers of a service, in place.",
            #""web", { limits: { cpu: "500m" } }"#
        ) { traffic, call in try traffic.resizeServers(call) },
        .writes(
            "slow", .starts(.fault, "the speed"), [server, .number("factor")],
            "Multiplies a server's service times; 1 is normal speed.",
            #""web-1", 10"#
        ) { traffic, call in
            try traffic.modifyServer(call) { traffic, server in
                guard let factor = call.value(1)?.double, factor >= 0.01, factor <= 10_000 else {
                    throw CommandError.badValue("traffic.slow needs a factor from 0.01 to 10000; 1 is normal speed.")
                }
                traffic.servers[server].slowdownFactor = factor
            }
        }.with { $0.changeOfCall = { $0.last?.double ?? 1 < 1 ? .scenario("the speed") : nil } },
        .writes(
            "fail", .starts(.fault, "the failures"), [server, .number("share")],
            "Makes a server fail a share of its requests at once, while it passes health checks; 0 ends that.",
            #""web-1", 0.5"#
        ) { traffic, call in
            try traffic.modifyServer(call) { traffic, server in
                guard let share = call.value(1)?.double, (0...1).contains(share) else {
                    throw CommandError.badValue("traffic.fail needs a share from 0 to 1, such as 0.5.")
                }
                traffic.servers[server].failureShare = share
            }
        },
    ]

    private static let graceOptions = [
        MethodOption(
            "grace", .span(0 ... .hours(24)), "How long a draining server still serves clients that it knows.",
            default: "0")
    ]
}
