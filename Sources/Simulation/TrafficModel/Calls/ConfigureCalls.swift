import PlatformCore
import QueryLanguage
import SimKernel

/// Creates and changes calls and their caches. A method that throws changes nothing.
extension TrafficWorld {
    /// Adds a call after the caller's other calls, and returns its index in `clients`.
    mutating func addCall(from caller: Int, _ settings: ClientSettings, _ options: CallSettings) throws(CommandError)
        -> Int
    {
        guard !clients.contains(where: { $0.settings.name == settings.name }) else {
            throw .illegalOperation(
                "The name \(settings.name) is already in use. Change the options with traffic.configure, or choose another name."
            )
        }
        guard services[caller].calls.count < ServiceCall.limitPerService, callIndices.count < ServiceCall.limit else {
            throw .badValue(
                "\(settings.name): a service can have at most \(ServiceCall.limitPerService) calls, and a sandbox \(ServiceCall.limit)."
            )
        }
        try checkNewNames(settings)
        var changed = self
        let c = clients.count
        let target = Int32(try changed.target(named: settings.target))
        let generator = changed.generator.split()
        changed.clients.append(TrafficClient(settings, target: target, generator: generator, now: now))
        changed.clients[c].call = ServiceCall(caller: caller)
        changed.services[caller].calls.append(Int32(c))
        changed.locateCalls(of: caller)
        try changed.apply(options, toCall: c)
        self = changed
        return c
    }

    mutating func configure(call c: Int, _ settings: ClientSettings, _ options: CallSettings) throws(CommandError) {
        try checkUnlocked(call: c)
        var changed = self
        try changed.configure(client: c, settings)
        try changed.apply(options, toCall: c)
        self = changed
    }

    /// Creates a call's cache, or changes it and keeps its entries.
    mutating func configure(cacheOf c: Int, _ settings: CacheSettings) throws(CommandError) {
        try checkUnlocked(call: c)
        let name = clients[c].settings.name
        guard clients[c].call?.settings.canBeCached == true else { throw Self.notCacheable(name) }
        let others = callIndices.reduce(0) { $0 + ($1 == c ? 0 : clients[$1].cache?.settings.size ?? 0) }
        guard others + settings.size <= CacheSettings.maxEntries else {
            throw .badValue(
                "All caches together can have at most \(CacheSettings.maxEntries) entries, which leaves \(CacheSettings.maxEntries - others) for \(name)."
            )
        }
        if clients[c].cache == nil {
            let generator = clients[c].generator.split()
            clients[c].cache = CallCache(generator: generator)
            clients[c].cache?.emptiedAt = now
        }
        clients[c].cache?.apply(settings, at: now)
        reconfigurations += 1
    }

    /// Puts a service's calls into its region.
    mutating func locateCalls(of service: Int) {
        for c in services[service].calls.map({ Int($0) }) {
            clients[c].settings.region = services[service].settings.region
            resolve(client: c)
        }
    }

    private mutating func apply(_ options: CallSettings, toCall c: Int) throws(CommandError) {
        let settings = clients[c].settings
        guard options.canBeCached || clients[c].cache == nil else { throw Self.notCacheable(settings.name) }
        var consumer = -1
        if options.mode == .async {
            guard let service = serviceNames.firstIndex(of: settings.target) else {
                throw .badValue(
                    "\(settings.name): an async call goes to the queue of a service, and \(settings.target) is a balancer."
                )
            }
            consumer = service
        }
        clients[c].call?.settings = options
        clients[c].call?.consumer = Int16(consumer)
        reconfigurations += 1
        try checkCalls()
    }

    private static func notCacheable(_ name: String) -> CommandError {
        .badValue("\(name): a call with a cache cannot be async or have a fanOut above 1.")
    }

    private func checkUnlocked(call c: Int) throws(CommandError) {
        guard fixedNames.contains(clients[c].settings.name) else { return }
        throw .illegalOperation("The options of \(clients[c].settings.name) are set by the lab.")
    }

    /// - Throws: IllegalOperation (20) for a call, which has no load that could be started, stopped or changed.
    func refuseCall(_ c: Int) throws(CommandError) {
        guard clients[c].isCall else { return }
        throw .illegalOperation(
            "\(clients[c].settings.name) is a call, which is made for each request to its service. Stop that service's clients, or configure the call with fanOut: 0."
        )
    }

    /// - Throws: BadValue (2), listing the existing calls.
    func place(ofCall name: String) throws(CommandError) -> Int {
        if let c = callIndices.first(where: { clients[$0].settings.name == name }) { return c }
        let names = callIndices.map { clients[$0].settings.name }
        throw .badValue(
            "There is no call \"\(name)\". "
                + (names.isEmpty ? "traffic.call(\"caller/target\") creates one." : "Available: \(Names.list(names))."))
    }
}

extension CallSettings {
    fileprivate var canBeCached: Bool { mode != .async && fanOut <= 1 }
}
