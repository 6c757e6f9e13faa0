import PlatformCore
package import QueryLanguage
package import SimKernel

/// The interface that scalers, stress tests and shell methods use.
extension TrafficWorld {
    package var serviceNames: [String] { services.map(\.settings.name) }

    /// Each server's utilisation since `time`, with a resolution of one second and a history of at least 15 minutes;
    /// nil for a server that did not run.
    package func utilisation(of service: String, since time: Micros) throws(CommandError) -> [(
        server: String, part: Double?
    )] {
        services[try place(ofService: service)].servers.map {
            let server = servers[Int($0)]
            return (server.name, server.utilisation(since: time, now: now))
        }
    }

    /// The mean shares of CPU and of workers that a service's running servers used since `time`; nil if none ran.
    package func usage(ofService service: Int, since time: Micros) -> (cpu: Double, workers: Double)? {
        let running = services[service].servers.map { servers[Int($0)] }.filter(\.isRunning)
        let shares = running.compactMap { $0.usage(since: time, now: now) }
        guard !shares.isEmpty else { return nil }
        let count = Double(shares.count)
        return (shares.reduce(0) { $0 + $1.cpu } / count, shares.reduce(0) { $0 + $1.workers } / count)
    }

    /// The total number of requests that have arrived at a service's servers, excluding health checks.
    package func arrivals(at service: String) throws(CommandError) -> Int64 {
        let place = Int32(try place(ofService: service))
        return servers.reduce(0) { $0 + ($1.service == place ? $1.arrivals - $1.checks : 0) }
    }

    /// Adds servers, which are up after the service's startup time, and returns their names.
    package mutating func addServers(_ count: Int, to service: String) throws(CommandError) -> [String] {
        let place = try place(ofService: service)
        guard count > 0, services[place].servers.count + count <= TrafficService.serverLimit,
            servers.count + count <= Self.maxServersCreated
        else {
            throw .badValue("\(service) may have from 1 to \(TrafficService.serverLimit) servers.")
        }
        return (0..<count).map { _ in servers[addServer(to: place, isUp: false)].name }
    }

    /// Sets a service's number of servers by starting new ones or draining the newest.
    package mutating func scale(_ service: String, to count: Int, grace: Micros = 0) throws(CommandError) {
        let place = try place(ofService: service)
        guard count >= 0, count <= TrafficService.serverLimit else {
            throw .badValue("\(service) may have from 0 to \(TrafficService.serverLimit) servers.")
        }
        let staying = services[place].servers.filter { servers[Int($0)].state != .draining }
        if count > staying.count {
            _ = try addServers(count - staying.count, to: service)
        } else {
            for server in staying.suffix(staying.count - count).reversed() { drain(server: Int(server), grace: grace) }
        }
    }

    static let maxServersCreated = 20_000

    /// - Throws: BadValue (2), listing the existing servers.
    func place(ofServer name: String) throws(CommandError) -> Int {
        guard let index = servers.lastIndex(where: { $0.name == name && $0.state != .removed }) else {
            let names = services.flatMap(\.servers).map { servers[Int($0)].name }
            throw .badValue(
                "There is no server \"\(name)\". "
                    + (names.isEmpty
                        ? "traffic.service(name, {...}) creates some." : "Available: \(Names.list(names))."))
        }
        return index
    }

    /// - Throws: BadValue (2), listing the existing clients.
    func place(ofClient name: String) throws(CommandError) -> Int {
        guard let index = clients.firstIndex(where: { $0.settings.name == name }) else {
            throw .badValue(
                "There are no clients \"\(name)\". "
                    + (clients.isEmpty
                        ? "traffic.start(name, {...}) starts some."
                        : "Available: \(Names.list(clients.map(\.settings.name)))."))
        }
        return index
    }

    /// Figures of clients over the seconds that begin in `[from, to)`.
    package func figures(of client: String, from: Micros = .min, to: Micros = .max) throws(CommandError)
        -> RequestStatsSum
    {
        clients[try place(ofClient: client)].log.sum(from: from, to: to)
    }

    /// Whether clients still send, and how many of their requests have not ended.
    package func progress(of client: String) throws(CommandError) -> (isRunning: Bool, inFlight: Int64) {
        let place = try place(ofClient: client)
        return (clients[place].isRunning, clients[place].inFlight)
    }

    package mutating func stop(_ client: String) throws(CommandError) {
        let place = try place(ofClient: client)
        try refuseCall(place)
        guard clients[place].isRunning else { throw .illegalOperation("Clients \(client) have already stopped.") }
        stop(place)
    }

    /// Returns and clears the records of recorded clients, in the order in which the requests ended.
    package mutating func takeRecords(of client: String) throws(CommandError) -> [TrafficRecord] {
        let place = try place(ofClient: client)
        defer { clients[place].records = [] }
        return clients[place].records
    }
}
