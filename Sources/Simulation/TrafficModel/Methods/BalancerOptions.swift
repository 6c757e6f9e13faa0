import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension BalancerSettings {
    /// Reads the arguments of `traffic.balancer(name, {...})`.
    init(_ arguments: Arguments) throws(CommandError) {
        let name = try TrafficNames.checked(try arguments.string(0, "the balancer's name"), arguments.method)
        self.init(name: name, services: [])
        try read(try arguments.options(1), isNew: true)
    }

    /// Applies the given options, and keeps the others.
    mutating func read(_ options: Options, isNew: Bool) throws(CommandError) {
        try readRoutes(options, isNew: isNew)
        algorithm = try options.choice("algorithm", of: BalancingAlgorithm.self) ?? algorithm
        if let number = try options.integer("layer") {
            guard let known = Layer(rawValue: Int(number)) else {
                throw .badValue("\(options.owner): layer must be 4 (connections) or 7 (requests), not \(number).")
            }
            layer = known
        }
        if let given = try options.options("weights") {
            weights = []
            for name in given.document.keys {
                guard let weight = try given.integer(name, in: 1...1_000) else { continue }
                weights.append(Weight(name: name, weight: Int(weight)))
            }
        }
        if options.document["backup"] != nil {
            backup = try options.names("backup")
        }
        allBackups = try options.bool("allBackups") ?? allBackups
        if let value = options.document["check"] { check = value == .null ? nil : try Self.check(options) }
        if options.has("eject") { ejection = try Self.ejection(options) }
        hasAffinity = try options.bool("affinity") ?? hasAffinity
        if options.document["slack"] != nil { slack = try options.number("slack") }
        virtualNodes = Int(try options.integer("virtualNodes") ?? Int64(virtualNodes))
        region =
            try options.region("region") ?? region
        try validate(options.owner)
    }

    private mutating func readRoutes(_ options: Options, isNew: Bool) throws(CommandError) {
        let names = try options.names("to")
        let given = try options.documents("routes")
        guard names.isEmpty || given.isEmpty else {
            throw .badValue("\(options.owner): to and routes cannot be combined. Each route has its own to.")
        }
        if !names.isEmpty { routes = [Route(services: names)] }
        if !given.isEmpty { routes = try given.map { route throws(CommandError) in try Self.route(route) } }
        guard !isNew || !names.isEmpty || !given.isEmpty else {
            throw .badValue("\(options.owner) needs to, a service or several, or routes.")
        }
    }

    /// `{ path: "/api", header: { name: value }, to: "api" }`
    private static func route(_ options: Options) throws(CommandError) -> Route {
        var route = Route(services: try options.names("to"))
        guard !route.services.isEmpty else { throw .badValue("\(options.owner) needs to, a service or several.") }
        if let path = try options.string("path") {
            try TrafficNames.checkPath(path, options.owner)
            route.path = path
        }
        let headers = try options.pairs("header")
        guard headers.count <= 1 else {
            throw .badValue("\(options.owner): header must have exactly one name and value.")
        }
        route.header = headers.first.map { Header(name: $0.0.lowercased(), value: $0.1) }
        return route
    }

    private static func check(_ options: Options) throws(CommandError) -> Check {
        var check = Check()
        guard let given = try options.options("check") else { return check }
        check.interval = try given.span("interval") ?? check.interval
        check.isSequential = try given.bool("sequential") ?? false
        check.timeout =
            try given.span("timeout") ?? (check.isSequential ? check.interval : min(check.timeout, check.interval))
        check.rise = Int(try given.integer("rise") ?? Int64(check.rise))
        check.fall = Int(try given.integer("fall") ?? Int64(check.fall))
        check.isRequest = !(try given.bool("connect") ?? false)
        guard check.isSequential || check.timeout <= check.interval else {
            throw .badValue("\(given.owner): timeout must not be longer than interval.")
        }
        return check
    }

    /// Reads `eject`: true for the defaults, or a document.
    private static func ejection(_ options: Options) throws(CommandError) -> Ejection? {
        var ejection = Ejection()
        if let isWanted = options.value("eject")?.bool { return isWanted ? ejection : nil }
        guard let given = try options.options("eject") else { return nil }
        ejection.failures = Int(try given.integer("failures") ?? Int64(ejection.failures))
        ejection.duration = try given.span("for") ?? ejection.duration
        ejection.maxShare = try given.number("max") ?? ejection.maxShare
        return ejection
    }

    private func validate(_ owner: String) throws(CommandError) {
        if layer == .transport {
            guard !routes.contains(where: { $0.path != "/" || $0.header != nil }) else {
                throw .badValue("\(owner): layer 4 cannot see paths or headers. Use layer 7 for routes.")
            }
            guard ejection == nil else {
                throw .badValue("\(owner): layer 4 cannot see errors. Use layer 7 for eject.")
            }
            guard !hasAffinity else {
                throw .badValue("\(owner): layer 4 cannot see cookies. Use layer 7, or algorithm \"ipHash\".")
            }
        }
        guard weights.isEmpty || algorithm == .weighted else {
            throw .badValue("\(owner): weights only apply to algorithm \"weighted\".")
        }
        guard slack == nil || algorithm == .consistentHash else {
            throw .badValue("\(owner): slack only applies to algorithm \"consistentHash\".")
        }
        guard routes.count <= 32 else { throw .badValue("\(owner): a balancer has at most 32 routes.") }
        for (place, route) in routes.enumerated() {
            let names = route.services + backup
            guard names.count == Set(names).count else {
                throw .badValue("\(owner): a route names a service twice.")
            }
            if place < routes.count - 1, route.path == "/", route.header == nil {
                throw .badValue(
                    "\(owner): route \(place + 1) matches every request, so the routes after it are never reached.")
            }
        }
    }
}

extension GlobalSettings {
    /// Reads the arguments of `traffic.global(name, {...})`.
    init(_ arguments: Arguments) throws(CommandError) {
        let name = try TrafficNames.checked(try arguments.string(0, "the global balancer's name"), arguments.method)
        self.init(name: name, members: [])
        try read(try arguments.options(1))
    }

    /// Applies the given options, and keeps the others.
    mutating func read(_ options: Options) throws(CommandError) {
        if options.value("to") != nil {
            members = try options.names("to").map { name in
                members.first { $0.balancer == name } ?? Member(balancer: name)
            }
        }
        guard (1...32).contains(members.count) else {
            throw .badValue("\(options.owner) needs to, its balancers in failover order.")
        }
        policy = try options.choice("policy", of: Policy.self) ?? policy
        if let given = try options.options("weights") {
            guard policy == .weight else {
                throw .badValue("\(options.owner): weights only apply to policy \"weight\".")
            }
            try given.refuseUnknown(members.map(\.balancer))
            for place in members.indices {
                members[place].weight = Int(try given.integer(members[place].balancer, in: 1...1_000) ?? 1)
            }
        }
        interval = try options.span("interval") ?? interval
        rise = Int(try options.integer("rise") ?? Int64(rise))
        fall = Int(try options.integer("fall") ?? Int64(fall))
        ttl = try options.span("ttl") ?? ttl
        guard ttl == 0 || policy != .weight else {
            throw .badValue("\(options.owner): ttl only applies to policies \"latency\" and \"failover\".")
        }
    }
}
