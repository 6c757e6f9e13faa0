import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    mutating func createPool(_ arguments: Arguments, cluster: Cluster) throws(CommandError) -> BSONValue {
        guard hasCluster else { throw .noCluster }
        let name = try arguments.string(0, "the pool's name")
        guard name.utf8.count <= PoolRegistry.nameLimitBytes else {
            throw .badValue("pools.create: a name must not be longer than \(PoolRegistry.nameLimitBytes) bytes.")
        }
        guard !pools.clients.contains(where: { $0.specification.name == name && !$0.isClosed }) else {
            throw .illegalOperation("Pool \(name) already exists. Close it, or choose another name.")
        }
        guard pools.clients.count < PoolRegistry.clientLimit else {
            throw .badValue("A sandbox can create at most \(PoolRegistry.clientLimit) pools.")
        }
        let options = try arguments.options(1)
        let place = openClient(try clientSpecification(name, options, cluster: cluster), cluster: cluster)
        pools.clients[place].options = options.document
        return .document(pools.clients[place].document)
    }

    mutating func beginRun(_ arguments: Arguments, cluster: inout Cluster) throws(CommandError) -> BSONValue {
        guard hasCluster else { throw .noCluster }
        guard pools.runs.count < PoolRegistry.runLimit else {
            throw .badValue("A sandbox can start at most \(PoolRegistry.runLimit) runs.")
        }
        let specification = try runSpecification(try arguments.options(0))
        try prepareCollection(specification, cluster: &cluster)
        return ["ok": 1, "name": .string(pools.runs[startRun(specification)].specification.name)]
    }

    func runFigures(_ arguments: Arguments) throws(CommandError) -> BSONDocument {
        let name = try arguments.string(0, "the run's name")
        guard let run = pools.runs.last(where: { $0.specification.name == name }) else {
            let names = pools.runs.map(\.specification.name).joined(separator: ", ")
            throw .badValue(
                "There is no run \"\(name)\". "
                    + (names.isEmpty ? "pools.run({...}) starts one." : "Available: \(names)."))
        }
        let window = try Window(arguments.value(1), now: now)
        let statistics = RunStatistics(run, window: window, now: now)
        var document = statistics.document(open: run.open, isRunning: now < run.ends)
        if rules.hasOldNames { document.append("latency", .document(statistics.latencies { _ in true })) }
        return document
    }

    /// The last events of a pool's connections.
    func poolLog(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let client = pools.clients[try pools.place(of: try arguments.string(0, "the pool's name"))]
        let window = try Window(arguments.value(1), now: now)
        return .array(
            client.log.entries.suffix(PoolLog.kept).filter { $0.at >= window.from && $0.at < window.to }.map { entry in
                var document: BSONDocument = [
                    "event": .string(entry.name.rawValue), "ts": .date(VirtualDate.ms(entry.at)),
                    "host": .string(client.servers[client.pools[entry.pool].server].host),
                    "instance": .number(Int64(client.instance(ofPool: entry.pool) + 1)),
                ]
                if let id = entry.connection { document.append("connectionId", .number(Int64(id))) }
                if let reason = entry.reason { document.append("reason", .string(reason)) }
                return .document(document)
            })
    }

    /// Scheduled events of pools.
    mutating func handle(_ event: PoolEvent, cluster: inout Cluster) {
        switch event {
        case .due(let run, let user): issue(run: Int(run), user: Int(user))
        case .step(let request, let serial): step(Int(request), serial: serial, cluster: &cluster)
        case .timeout(let request, let wait): timeOut(Int(request), wait: wait)
        case .connected(let client, let connection): finishConnection(Int(client), connection, cluster: cluster)
        case .idle(let client): closeIdle(Int(client))
        case .beat(let client, let number): beat(Int(client), number: number, cluster: cluster)
        }
    }
}

extension PooledClient {
    /// The client's settings.
    var document: BSONDocument {
        let settings = specification.settings
        var document: BSONDocument = [
            "pool": .string(specification.name), "from": .string(specification.region),
            "instances": .number(Int64(specification.instances)), "servers": .array(servers.map { .string($0.host) }),
            "maxPoolSize": .number(Int64(settings.maxPoolSize)), "minPoolSize": .number(Int64(settings.minPoolSize)),
            "maxConnecting": .number(Int64(settings.maxConnecting)),
        ]
        for (name, span) in [
            ("maxIdleTimeMS", settings.maxIdleTime), ("waitQueueTimeoutMS", settings.waitQueueTimeout),
            ("serverSelectionTimeoutMS", settings.serverSelectionTimeout),
            ("socketTimeoutMS", settings.socketTimeout), ("heartbeatFrequencyMS", settings.heartbeatFrequency),
            ("localThresholdMS", settings.localThreshold),
        ] { document.append(name, .number(span / 1_000)) }
        if settings.timeout > 0 { document.append("timeoutMS", .number(settings.timeout / 1_000)) }
        document.append("readPreference", .document(specification.preferenceDocument))
        if !specification.readConcern.isEmpty { document.append("readConcern", .document(specification.readConcern)) }
        document.append("writeConcern", .document(specification.writeConcern))
        return document
    }
}
