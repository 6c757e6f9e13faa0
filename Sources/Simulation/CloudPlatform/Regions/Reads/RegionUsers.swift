import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// Users in several regions who read and write one collection. Each region can have its own connection string.
struct RegionUsers: Sendable {
    struct Place: Sendable, Hashable {
        let region: String
        let users: Int
        /// The index of this region's run in `PoolRegistry.runs`.
        let run: Int
    }

    let name: String
    let namespace: Namespace
    let places: [Place]
    /// The index of the collection's write log.
    let log: Int

    static let limit = 64
    static let maxRegions = 12
    /// An answer counts as quick within this many milliseconds.
    static let quick = 100.0

    func hash(into trace: inout TraceHash) {
        trace.combine(name)
        for place in places { trace.combine(Int64(place.run)) }
    }
}

extension Platform {
    /// Opens a client and starts a run in each region.
    mutating func startRegionUsers(_ options: Options, cluster: inout Cluster) throws(CommandError) -> BSONValue {
        guard hasCluster else { throw .noCluster }
        let name = try options.required("name")
        guard !regions.users.contains(where: { $0.name == name && isActive($0) }) else {
            throw Names.inUse("load", name)
        }
        guard regions.users.count < RegionUsers.limit, name.utf8.count <= PoolRegistry.nameLimitBytes else {
            throw .badValue(
                "\(options.owner): a sandbox can have at most \(RegionUsers.limit) loads, with names of up to \(PoolRegistry.nameLimitBytes) bytes."
            )
        }
        let requests = try requests(options)
        guard pools.clients.count + requests.count <= PoolRegistry.clientLimit,
            pools.runs.count + requests.count <= PoolRegistry.runLimit
        else { throw .badValue("A sandbox can create at most \(PoolRegistry.runLimit) pools and runs.") }
        let namespace = try Namespace(parsing: try options.string("collection") ?? "app.items")
        // Validate everything before starting anything, so that an error in one region leaves no other running.
        var parts: [(client: ClientSpecification, run: BSONDocument)] = []
        for request in requests {
            let client = try clientSpecification(
                "\(name)/\(request.region)",
                Options(
                    ["uri": .string(request.uri), "from": .string(request.region)], of: options.owner,
                    ClientSpecification.options), cluster: cluster)
            parts.append((client, runOptions(options, request, namespace)))
        }
        var trial = self
        trial.closeClients(ofUsers: name)
        for part in parts {
            _ = trial.openClient(part.client, cluster: cluster)
            let run = try trial.runSpecification(Options(part.run, of: options.owner, RunSpecification.options))
            try trial.prepareCollection(run, cluster: &cluster)
        }
        closeClients(ofUsers: name)
        var places: [RegionUsers.Place] = []
        for (part, request) in zip(parts, requests) {
            _ = openClient(part.client, cluster: cluster)
            let specification = try runSpecification(Options(part.run, of: options.owner, RunSpecification.options))
                .trackingWrites
            places.append(RegionUsers.Place(region: request.region, users: request.users, run: startRun(specification)))
        }
        let log = regions.log(of: .collection(namespace))
        regions.users.append(RegionUsers(name: name, namespace: namespace, places: places, log: log))
        return ["ok": 1, "name": .string(name)]
    }

    private func isActive(_ users: RegionUsers) -> Bool {
        users.places.contains { now < pools.runs[$0.run].ends || pools.runs[$0.run].open > 0 }
    }

    /// Closes the clients of earlier users with this name, so that the name can be reused.
    private mutating func closeClients(ofUsers name: String) {
        guard let users = regions.users.last(where: { $0.name == name }) else { return }
        for place in users.places {
            let own = pools.runs[place.run].specification.name
            for client in pools.clients.indices
            where pools.clients[client].specification.name == own && !pools.clients[client].isClosed {
                closeClient(client)
            }
        }
    }

    private struct Request {
        let region: String
        let users: Int
        let uri: String
    }

    /// Users by region, each with the region's connection string, or the one for all.
    private func requests(_ options: Options) throws(CommandError) -> [Request] {
        guard let users = try options.options("users"), !users.document.isEmpty else {
            throw .badValue("\(options.owner) needs users: their number by region, such as { EU_WEST_1: 20 }.")
        }
        guard users.document.count <= RegionUsers.maxRegions else {
            throw .badValue("\(options.owner): users can list at most \(RegionUsers.maxRegions) regions.")
        }
        let common = try options.string("uri")
        let own = try options.options("uris")
        guard common != nil || own != nil else {
            throw .badValue("\(options.owner) needs uri, a connection string for all, or uris, one by region.")
        }
        var requests: [Request] = []
        for key in users.document.keys {
            let region = try Names.region(key)
            guard !requests.contains(where: { $0.region == region }) else {
                throw .badValue("\(options.owner): \(region) is listed twice in users.")
            }
            guard let uri = try own?.string(key) ?? common else {
                throw .badValue(
                    "\(options.owner): uris has no connection string for \(key), and there is none for all.")
            }
            let count = try users.integer(key, in: 1...1_000) ?? 1
            requests.append(Request(region: region, users: Int(count), uri: uri))
        }
        for key in own?.document.keys ?? [] where users.document[key] == nil {
            throw .badValue("\(options.owner): uris names \(key), where there are no users.")
        }
        return requests
    }

    private func runOptions(_ options: Options, _ request: Request, _ namespace: Namespace) -> BSONDocument {
        var run: BSONDocument = [
            "name": .string("\(options.document["name"]?.string ?? "")/\(request.region)"),
            "pool": .string("\(options.document["name"]?.string ?? "")/\(request.region)"),
            "clients": .int64(Int64(request.users)), "collection": .string(namespace.text),
        ]
        for name in ["writeShare", "keys", "readWork", "writeWork", "duration"] {
            if let value = options.value(name) { run.append(name, value) }
        }
        run.append("thinkTime", options.value("thinkTime") ?? "1s")
        return run
    }
}
