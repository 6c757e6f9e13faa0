import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// The methods that start and change loads.
extension Platform {
    mutating func startLoad(_ options: Options, _ cluster: inout Cluster) throws(CommandError) -> BSONValue {
        let specification = try LoadSpecification(options)
        let queries = try readQueries(options, on: specification.namespace)
        var load = Load(id: loads.loads.count + 1, specification, owner: .learner, host: .reference, at: now)
        load.name = try options.string("name")
        try checkNames([load.name].compactMap(\.self) + queries.map(\.name))
        guard hasCluster else { throw .noCluster }
        if queries.isEmpty, specification.inserts > 0 { try cluster.requireInsertable(specification.namespace) }
        var reply: BSONDocument = ["ok": 1, "id": .int32(Int32(load.id))]
        if !queries.isEmpty {
            load.queries = queries
            load.clients = []
            try load.price(in: cluster)
            reply.append("queries", .array(queries.map { .string($0.name) }))
            reply["warning"] = queries.compactMap(\.template.warning).first.map(BSONValue.string)
        } else if specification.inserts > 0,
            let fields = cluster.catalog.collections.read(specification.namespace, { $0.pattern.fields.map(\.name) }),
            !fields.contains(specification.keys.field), fields[0] != "_id"
        {
            let warning =
                "The load's documents lack the shard key, so all may go to one shard. Add keys: { field: \"\(fields[0])\" }."
            reply.append("warning", .string(warning))
        }
        if cluster.servers.isInUse, cluster.activeShards.isEmpty {
            reply["warning"] = "A load goes through a router to shards, and fails until sh.addShard has added one."
        }
        try start(load)
        updateQueries(&cluster)
        return .document(reply)
    }

    private func readQueries(_ options: Options, on namespace: Namespace) throws(CommandError) -> [LoadQuery] {
        guard options.value("queries") != nil else { return [] }
        for key in options.document.keys where !["name", "namespace", "clients", "queries"].contains(key) {
            throw .badValue(
                "load.start: \(key) does not apply to a load with queries. Start a second load for batches.")
        }
        let entries = try options.documents("queries")
        guard !entries.isEmpty else { throw .badValue("load.start: queries must not be empty.") }
        guard entries.count + loads.liveQueries.count <= LoadQuery.limit else {
            throw .badValue("All loads together can run at most \(LoadQuery.limit) queries.")
        }
        return try entries.map { entry throws(CommandError) in try LoadQuery(entry, on: namespace) }
    }

    private func checkNames(_ names: [String]) throws(CommandError) {
        var taken = loads.loads.filter(\.isLive).compactMap(\.name) + loads.liveQueries.map(\.name)
        for name in names {
            guard (1...Load.maxNameBytes).contains(name.utf8.count), Int(name) == nil,
                !name.utf8.contains(where: { $0 < 32 })
            else {
                throw .badValue(
                    "load.start: a name must be one line of 1 to \(Load.maxNameBytes) bytes, and not a number.")
            }
            guard !taken.contains(name) else {
                throw .badValue("load.start: another load or query is already named \"\(name)\".")
            }
            taken.append(name)
        }
    }

    mutating func stopLoad(_ arguments: Arguments) throws(CommandError) {
        if findQuery(arguments) != nil { throw .badValue("load.stop takes a load. For one query, use load.pause.") }
        for index in try findLoads(arguments) { loads.loads[index].end() }
    }

    /// Pauses or resumes a query or a load. Resuming without an argument resumes everything.
    mutating func setPaused(_ isPaused: Bool, _ arguments: Arguments) throws(CommandError) {
        if let (load, query) = findQuery(arguments) {
            loads.loads[load].queries[query].isPaused = isPaused
            return
        }
        let isForAll = arguments.value(0) == nil
        let live = try findLoads(arguments).filter { loads.loads[$0].isLive }
        guard isForAll || !live.isEmpty else { throw .badValue("\(arguments.method): that load has ended.") }
        for index in live {
            loads.loads[index].isPaused = isPaused
            loads.loads[index].running = !isPaused
            guard !isPaused else { continue }
            startClients(of: index)
            for query in loads.loads[index].queries.indices where isForAll {
                loads.loads[index].queries[query].isPaused = false
            }
        }
    }

    mutating func setQueryRate(_ arguments: Arguments) throws(CommandError) {
        let name = try arguments.string(0, "the query's name")
        guard let (load, query) = findQuery(arguments) else {
            throw .badValue("load.rate: there is no query \"\(name)\". load.queries() lists them.")
        }
        guard let rate = arguments.value(1)?.double, LoadQuery.rates.contains(rate) else {
            throw .badValue("load.rate: the rate must be a number from 0 to \(Int(LoadQuery.rates.upperBound)).")
        }
        loads.loads[load].queries[query].rate = rate
    }

    /// The load with the id or name in the first argument; all loads if there is no argument.
    private func findLoads(_ arguments: Arguments) throws(CommandError) -> [Int] {
        guard let value = arguments.value(0) else { return Array(loads.loads.indices) }
        let index = loads.loads.lastIndex { Int64($0.id) == value.int64 || $0.name.map(BSONValue.string) == value }
        guard let index else {
            throw .badValue(
                "\(arguments.method): there is no load \(value.serverText). load.start returns a load's id.")
        }
        return [index]
    }

    private func findQuery(_ arguments: Arguments) -> (load: Int, query: Int)? {
        let name = arguments.value(0)?.string
        for (index, load) in loads.loads.enumerated() where load.isLive {
            if let query = load.queries.firstIndex(where: { $0.name == name }) { return (index, query) }
        }
        return nil
    }
}
