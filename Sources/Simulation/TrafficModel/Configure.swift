package import QueryLanguage
import SimKernel

/// Creates and configures services, balancers and clients. A call that throws changes nothing.
extension TrafficWorld {
    package mutating func addService(_ settings: ServiceSettings) throws(CommandError) {
        try checkNew(settings.name, services.count, TrafficService.limit, "services")
        var service = TrafficService(settings: settings, generator: generator)
        service.store = try store(for: settings)
        service.generator = generator.split()
        service.means = paths.map { service.mean(of: $0) }
        service.tallies = paths.map { _ in PathTally() }
        services.append(service)
        for _ in 0..<settings.servers { addServer(to: services.count - 1, isUp: true) }
        guard !isTicking else { return }
        isTicking = true
        queue.schedule(.tick, at: (now / Self.tick &+ 1) &* Self.tick)
    }

    /// The index of the service that keeps the sessions, or -1.
    package func store(for settings: ServiceSettings) throws(CommandError) -> Int32 {
        guard case .store(let name) = settings.sessions else { return -1 }
        let store: Int = try place(ofService: name)
        guard name != settings.name else { throw .badValue("\(name) cannot be its own session store.") }
        guard services[store].settings.sessions == .none else {
            throw .badValue("\(name) has sessions of its own, so it cannot be a session store.")
        }
        return Int32(store)
    }

    package mutating func addBalancer(_ settings: BalancerSettings) throws(CommandError) {
        try checkNew(
            settings.name, balancers.reduce(0) { $0 + ($1.isHidden ? 0 : 1) }, LoadBalancer.limit, "balancers")
        try check(settings)
        add(settings, isHidden: false)
    }

    package mutating func addGlobal(_ settings: GlobalSettings) throws(CommandError) {
        try checkNew(settings.name, globals.count, GlobalBalancer.limit, "global balancers")
        let members = try members(of: settings)
        globals.append(GlobalBalancer(settings: settings, members: members, generator: generator.split()))
        scheduleGlobalCheck(globals.count - 1)
    }

    /// Members that stay keep their health, and clients keep the answers that they have cached.
    mutating func configure(global g: Int, _ settings: GlobalSettings) throws(CommandError) {
        let old = globals[g].members
        globals[g].members = try members(of: settings).map { member in
            guard let known = old.first(where: { $0.balancer == member.balancer }) else { return member }
            return GlobalBalancer.Member(
                balancer: member.balancer, weight: member.weight, check: known.check, chosen: known.chosen)
        }
        globals[g].settings = settings
        scheduleGlobalCheck(g)
    }

    private func members(of settings: GlobalSettings) throws(CommandError) -> [GlobalBalancer.Member] {
        var members: [GlobalBalancer.Member] = []
        for member in settings.members {
            let b = try place(ofBalancer: member.balancer)
            guard !members.contains(where: { $0.balancer == Int32(b) }) else {
                throw .badValue("\(settings.name) names \(member.balancer) twice.")
            }
            members.append(GlobalBalancer.Member(balancer: Int32(b), weight: member.weight))
        }
        return members
    }

    /// Checks that the services of all routes exist, and that each weight names a server or service.
    package func check(_ settings: BalancerSettings) throws(CommandError) {
        for name in settings.routes.flatMap(\.services) + settings.backup { _ = try place(ofService: name) }
        for weight in settings.weights where !services.contains(where: { $0.settings.name == weight.name }) {
            guard servers.contains(where: { $0.name == weight.name && $0.state != .removed }) else {
                throw .badValue("weights: there is no server or service \"\(weight.name)\".")
            }
        }
    }

    mutating func add(_ settings: BalancerSettings, isHidden: Bool) {
        let b = balancers.count
        balancers.append(LoadBalancer(settings, isHidden: isHidden, generator: generator.split()))
        fill(b)
        balancers[b].resolve(paths: paths, headers: headerSets)
        for c in clients.indices { clients[c].delays.append(delay(from: clients[c].settings.region, to: b)) }
    }

    /// Fills a balancer's pools with its services' servers.
    mutating func fill(_ b: Int) {
        let settings = balancers[b].settings
        for (p, route) in settings.routes.enumerated() {
            for (service, isBackup) in route.services.map({ ($0, settings.backup.contains($0)) })
                + settings.backup.filter({ !route.services.contains($0) }).map({ ($0, true) })
            {
                guard let index = services.firstIndex(where: { $0.settings.name == service }) else { continue }
                for server in services[index].servers where servers[Int(server)].state != .starting {
                    let isUp = settings.check == nil || servers[Int(server)].isRunning
                    enrol(Int(server), into: b, p, isBackup: isBackup, isUp: isUp)
                }
            }
        }
    }

    /// Reconfigures a running balancer. Open connections are closed, and requests in flight continue.
    package mutating func configure(balancer b: Int, _ settings: BalancerSettings) throws(CommandError) {
        try check(settings)
        for c in clients.indices {
            for user in clients[c].users.indices where Int(clients[c].users[user].connectionBalancer) == b {
                disconnect(client: c, user: user)
            }
        }
        for slot in requests.slots.indices where Int(requests.slots[slot].balancer) == b {
            requests.slots[slot].pool = -1
        }
        balancers[b].settings = settings
        balancers[b].algorithm = settings.algorithm
        balancers[b].slack = settings.slack
        balancers[b].makePools()
        balancers[b].epoch &+= 1
        fill(b)
        balancers[b].resolve(paths: paths, headers: headerSets)
        for c in clients.indices { clients[c].delays[b] = delay(from: clients[c].settings.region, to: b) }
    }

    /// Starts clients. Earlier clients with the same name must have stopped; their requests in flight are abandoned.
    package mutating func start(_ settings: ClientSettings) throws(CommandError) {
        let place = clients.firstIndex { $0.settings.name == settings.name }
        if let place {
            try refuseCall(place)
            guard !clients[place].isRunning else {
                throw .illegalOperation(
                    "Clients \(settings.name) are already running. \(remedy(forTaken: settings.name))")
            }
            // A stress test may still be counting its last requests.
            let mayAbandon: Bool = settings.isRecorded || !clients[place].isRecorded
            guard clients[place].inFlight == 0 || mayAbandon else {
                throw .illegalOperation(
                    "Clients \(settings.name) are still waiting for \(clients[place].inFlight) answers. Wait, or choose another name."
                )
            }
        } else {
            try checkNew(settings.name, clientIndices.count, TrafficClient.limit, "clients")
        }
        guard sent < Self.requestLimit else {
            throw .badValue("The sandbox has reached its limit after simulating \(sent) requests. Undo, or start over.")
        }
        try checkNewNames(settings)
        let target = try target(named: settings.target)
        if let place, clients[place].inFlight > 0 { abandonRequests(of: place) }
        var client = TrafficClient(settings, target: Int32(target), generator: generator.split(), now: now)
        client.epoch = (place.map { clients[$0].epoch } ?? -1) + 1
        client.timerAt = place.flatMap { clients[$0].timerAt }
        for user in place.map({ clients[$0].users }) ?? [] {
            forgetSession(sessionHolder: user.session, incarnation: user.sessionIncarnation)
        }
        let c = place ?? clients.count
        if place == nil { clients.append(client) } else { clients[c] = client }
        resolve(client: c)
        begin(c)
        scheduleEnd(c)
    }

    /// Looks up the paths, headers and distances that the clients' settings name.
    mutating func resolve(client c: Int) {
        let settings: ClientSettings = clients[c].settings
        clients[c].paths = settings.endpoints.map { intern($0.path) }
        clients[c].headers = intern(settings.headers)
        resolve()
        clients[c].delays = balancers.indices.map { delay(from: settings.region, to: $0) }
    }

    mutating func scheduleEnd(_ c: Int) {
        guard let end = clients[c].endsAt else { return }
        queue.schedule(.clientEnds(client: Int32(c), epoch: clients[c].epoch), at: max(now, end))
    }

    /// Schedules a load's first requests.
    mutating func begin(_ c: Int) {
        switch clients[c].settings.load {
        case .open: scheduleArrival(c)
        case .closed(let users):
            for user in 0..<users.count {
                let share = users.ramp > 0 ? Double(users.ramp) * Double(user) / Double(users.count) : 0
                var at = now &+ Micros(share)
                if let pacing = users.pacing, users.ramp == 0 {
                    at = now &+ Micros(Double(pacing) * Double(user) / Double(users.count))
                }
                clients[c].users[user].due = at
                queue.schedule(.userReady(client: Int32(c), user: Int32(user), epoch: clients[c].epoch), at: at)
            }
        }
    }

    mutating func stop(_ c: Int) {
        clients[c].isRunning = false
        clients[c].epoch &+= 1
        for user in clients[c].users.indices { disconnect(client: c, user: user) }
    }

    /// Stops all clients when the sandbox reaches its request limit.
    mutating func stopAll() {
        for c in clientIndices where clients[c].isRunning {
            stop(c)
            notices.append(
                TrafficNotice(kind: .clientsStopped, at: now, subject: clients[c].settings.name, count: sent))
        }
    }

    /// An open load continues at another rate.
    mutating func setRate(_ schedule: RateSchedule, of c: Int) {
        clients[c].settings.load = .open(schedule)
        clients[c].meanGap = schedule.meanGap
        clients[c].epoch &+= 1
        clients[c].scheduleStart = now
        scheduleArrival(c)
        scheduleEnd(c)
    }

    /// The encoded index of the named balancer. For a service, creates a hidden round-robin balancer in front of it.
    package mutating func target(named name: String) throws(CommandError) -> Int {
        if let g = globals.firstIndex(where: { $0.settings.name == name }) { return -2 - g }
        if let b = balancers.firstIndex(where: { $0.settings.name == name }) { return b }
        guard let service = services.firstIndex(where: { $0.settings.name == name }) else {
            let names =
                balancers.filter { !$0.isHidden }.map(\.settings.name) + globals.map(\.settings.name)
                + services.map(\.settings.name)
            throw .badValue(
                "There is no balancer or service \"\(name)\". "
                    + (names.isEmpty
                        ? "traffic.service(name, {...}) creates one." : "Available: \(names.joined(separator: ", ")).")
            )
        }
        var settings = BalancerSettings(name: name, services: [name])
        settings.region = services[service].settings.region
        add(settings, isHidden: true)
        return balancers.count - 1
    }

    /// The one-way latency between clients and a balancer; 0 if either has no region.
    private func delay(from region: String?, to b: Int) -> Micros {
        guard let region, let other = balancers[b].settings.region else { return 0 }
        return RegionLatency.oneWay(from: region, to: other)
    }

    // MARK: Names

    static let pathLimit = 256

    func checkNewNames(_ settings: ClientSettings) throws(CommandError) {
        let unknown = settings.endpoints.reduce(0) { $0 + (paths.contains($1.path) ? 0 : 1) }
        guard paths.count + unknown <= Self.pathLimit, headerSets.count < Self.pathLimit else {
            throw .badValue("All clients together can use at most \(Self.pathLimit) paths or sets of headers.")
        }
    }

    private mutating func intern(_ path: String) -> Int16 {
        if let place = paths.firstIndex(of: path) { return Int16(place) }
        paths.append(path)
        return Int16(paths.count - 1)
    }

    private mutating func intern(_ headers: [BalancerSettings.Header]) -> Int16 {
        if let place = headerSets.firstIndex(of: headers) { return Int16(place) }
        headerSets.append(headers)
        return Int16(headerSets.count - 1)
    }

    mutating func resolve() {
        for service in services.indices {
            services[service].means = paths.map { services[service].mean(of: $0) }
            for _ in services[service].tallies.count..<paths.count { services[service].tallies.append(PathTally()) }
        }
        for b in balancers.indices { balancers[b].resolve(paths: paths, headers: headerSets) }
    }

    private func checkNew(_ name: String, _ count: Int, _ limit: Int, _ what: String) throws(CommandError) {
        guard count < limit else { throw .badValue("A sandbox can have at most \(limit) \(what).") }
        let isTaken =
            what == "clients"
            ? clients.contains { $0.settings.name == name }
            : services.contains { $0.settings.name == name } || balancers.contains { $0.settings.name == name }
                || globals.contains { $0.settings.name == name }
        guard !isTaken else { throw .illegalOperation("The name \(name) is already in use. \(remedy(forTaken: name))") }
    }

    private func remedy(forTaken name: String) -> String {
        fixedNames.contains(name)
            ? "Choose another name." : "Change the options with traffic.configure, or choose another name."
    }

    /// - Throws: BadValue (2), listing the existing services.
    package func place(ofService name: String) throws(CommandError) -> Int {
        guard let index = services.firstIndex(where: { $0.settings.name == name }) else {
            throw .badValue(
                "There is no service \"\(name)\". "
                    + (services.isEmpty
                        ? "traffic.service(name, {...}) creates one."
                        : "Available: \(services.map(\.settings.name).joined(separator: ", "))."))
        }
        return index
    }
}
