import BSON
import PlatformCore
import QueryLanguage
import Signatures

extension TrafficWorld {
    mutating func configureTraffic(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let name: String = try arguments.string(0, "the name of a balancer, a service or clients")
        let given: Options = try arguments.options(1, refusesUnknown: false)
        let (part, place) = try trafficPart(named: name, taking: given)
        let options: Options = given.reading(part.options)
        if part == .call { try refuseServiceOptions(given, ofCall: place) }
        try options.refuseUndeclared()
        guard !callIndices.isEmpty else { return try configure(part, at: place, options) }
        // A copy, because new routes or a new session store can close a cycle of calls.
        var changed = self
        let reply = try changed.configure(part, at: place, options)
        try changed.checkCalls()
        self = changed
        return reply
    }

    /// Learners often set `queue` or `workers` on a call instead of its service.
    private func refuseServiceOptions(_ given: Options, ofCall c: Int) throws(CommandError) {
        guard let key = given.document.keys.first(where: { key in !CallSettings.options.contains { $0.name == key } }),
            ServiceSettings.options.contains(where: { $0.name == key }),
            case let targets = services(behind: clients[c].target), targets.count == 1
        else { return }
        throw .badValue(
            "\(key) is an option of a service, not of a call. Use traffic.configure(\"\(services[targets[0]].settings.name)\", { \(key): ... })."
        )
    }

    private mutating func configure(_ part: TrafficPart, at place: Int, _ options: Options) throws(CommandError)
        -> BSONValue
    {
        switch part {
        case .balancer:
            var settings: BalancerSettings = balancers[place].settings
            try settings.read(options, isNew: false)
            try configure(balancer: place, settings)
            return .document(report(balancer: place))
        case .global:
            var settings: GlobalSettings = globals[place].settings
            try settings.read(options)
            try configure(global: place, settings)
            return .document(report(global: place))
        case .service:
            try configureService(place, options)
            return .document(report(service: place))
        case .clients:
            var settings: ClientSettings = clients[place].settings
            try settings.read(options)
            try configure(client: place, settings)
            return .document(report(client: place))
        case .call:
            try configure(call: place, options)
            return .document(report(call: place))
        }
    }

    private mutating func configureService(_ place: Int, _ options: Options) throws(CommandError) {
        var settings: ServiceSettings = services[place].settings
        try settings.read(options)
        guard options.value("time") == nil || options.has("endpoints") || settings.endpoints.isEmpty else {
            throw .badValue("\(settings.name) has a time for each endpoint. Change endpoints, or set it to null.")
        }
        if ServiceSettings.resourceOptions.contains(where: { options.value($0.name) != nil }) {
            try checkNoScalerSetsResources(of: settings.name)
        }
        // A copy, because scaling can still be refused.
        var changed: TrafficWorld = self
        try changed.configure(service: place, settings)
        if options.value("servers") != nil { try changed.scale(settings.name, to: settings.servers) }
        self = changed
        publishNotices()
    }

    /// Clients may share a name with a balancer or a service. The options then decide which is meant.
    private func trafficPart(named name: String, taking given: Options) throws(CommandError) -> (TrafficPart, Int) {
        let matches: [(TrafficPart, Int)] = TrafficPart.allCases.compactMap { part in
            configurableNames(part).firstIndex(of: name).map { (part, $0) }
        }
        for (part, place) in matches {
            let known: [String] = part.options.map(\.name)
            if given.document.keys.allSatisfy({ known.contains($0) }) { return (part, place) }
        }
        if let first = matches.first { return first }
        let names: [String] = TrafficPart.allCases.flatMap { configurableNames($0) }.compactMap { $0 }
        let remedy: String = names.isEmpty ? "None has been created yet." : "Available: \(Names.list(names))."
        throw .badValue("There is no balancer, service or group of clients \"\(name)\". \(remedy)")
    }

    /// By index, with nil for an element of another kind, such as a hidden balancer.
    private func configurableNames(_ part: TrafficPart) -> [String?] {
        switch part {
        case .balancer: balancers.map { $0.isHidden ? nil : $0.settings.name }
        case .global: globals.map { $0.settings.name }
        case .service: services.map { $0.settings.name }
        case .clients: clients.map { $0.isCall ? nil : $0.settings.name }
        case .call: clients.map { $0.isCall ? $0.settings.name : nil }
        }
    }
}
