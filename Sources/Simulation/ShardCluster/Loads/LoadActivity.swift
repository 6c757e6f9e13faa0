package import BSON
import QueryLanguage
package import SimKernel

/// What loads are doing on the shards. The platform sets it before a client's command, and it is not part of any hash.
package struct LoadActivity: Sendable {
    /// A batch or a query in flight.
    package struct Operation: Sendable {
        let shard: ShardID
        let namespace: Namespace
        let application: String?
        let command: BSONDocument
        let plan: String?
        let elapsed: Micros
        /// How long it has to queue in all.
        let wait: Micros

        package init(
            on shard: ShardID, _ namespace: Namespace, application: String?, command: BSONDocument, plan: String?,
            elapsed: Micros, wait: Micros
        ) {
            self.shard = shard
            self.namespace = namespace
            self.application = application
            self.command = command
            self.plan = plan
            self.elapsed = elapsed
            self.wait = wait
        }

        var isRead: Bool { command.firstKey == "find" }
        var isQueued: Bool { elapsed < wait }
        /// A running query yields every 10 ms, the server's `internalQueryExecYieldPeriodMS`.
        var yields: Int { isRead ? Int(max(0, elapsed - wait) / 10_000) : 0 }
    }

    /// How long a read or write waits, by shard slot. Empty unless a load runs queries.
    package var waits: [Micros] = []
    /// These are set only for the commands that report them.
    package var operations: [Operation] = []
    package var clients = 0
    package var busyClients = 0

    package init() {}
}

extension Cluster {
    /// Above the numbers of migrations, which killOp would abort.
    private static let firstLoadOperation = 1_000_000_000

    /// The longest wait among the primaries that a client's read or write needs.
    func waitBehindLoads(_ request: CommandRequest) -> Micros {
        guard request.client != .trusted, let target = request.definition?.target else { return 0 }
        if target == .operations { return writes(in: request).map(waitBehindLoads).max() ?? 0 }
        let stage = request.document["pipeline"]?.array?.first?.document?.firstKey
        guard let name = try? request.namespace(), stage.flatMap(SourceStage.init(rawValue:)) == nil else { return 0 }
        var needed = activeShards.filter { isOn($0, request.node) }
        if request.isOnRouter {
            if let mode = request.readPreference?.mode, mode == .secondary || mode == .secondaryPreferred { return 0 }
            needed = routingTable(of: name).map { shards(of: target, request, in: $0) } ?? shards(holding: name)
        }
        return needed.compactMap { loadActivity.waits.dropFirst($0.slot).first }.max() ?? 0
    }

    /// The loads' part of currentOp.
    func loadOperations(seenFrom node: NodeAddress) -> [BSONDocument] {
        let isRouter = if case .router = node { true } else { false }
        return loadActivity.operations.enumerated().compactMap { number, operation in
            guard isRouter || isOn(operation.shard, node) else { return nil }
            var document: BSONDocument = isRouter ? ["shard": .string(self[operation.shard].name)] : [:]
            document.append(fieldsOf: [
                "type": "op", "host": .string(host(of: .primary(operation.shard))),
                "desc": .string("conn\(number + 1)"),
            ])
            if let name = operation.application { document.append("appName", .string(name)) }
            document.append(fieldsOf: [
                "active": true, "opid": .integer(Self.firstLoadOperation + number),
                "secs_running": .int64(operation.elapsed / 1_000_000), "microsecs_running": .int64(operation.elapsed),
                "op": .string(operation.isRead ? "query" : "insert"), "ns": .string(operation.namespace.text),
                "command": .document(operation.command),
            ])
            if let plan = operation.plan { document.append("planSummary", .string(plan)) }
            document.append(fieldsOf: ["numYields": .integer(operation.yields), "waitingForLock": false])
            return isRouter ? routed(document, from: operation.shard) : document
        }
    }

    /// `globalLock` of serverStatus.
    func loadQueues(at node: NodeAddress) -> BSONDocument {
        func counts(queued: Bool) -> BSONValue {
            let own = loadActivity.operations.filter { $0.isQueued == queued && isOn($0.shard, node) }
            let readers = own.count(where: \.isRead)
            return [
                "total": .integer(own.count), "readers": .integer(readers), "writers": .integer(own.count - readers),
            ]
        }
        return ["currentQueue": counts(queued: true), "activeClients": counts(queued: false)]
    }

    /// Each client has a connection to the router, which has one to a shard for each operation in flight.
    package func loadConnections(to name: String) -> (current: Int, active: Int) {
        guard loadActivity.clients > 0 else { return (0, 0) }
        if name == host(of: defaultNode) { return (loadActivity.clients, loadActivity.busyClients) }
        let shard = activeShards.first { host(of: .primary($0)) == name }
        let count = loadActivity.operations.count { $0.shard == shard }
        return (count, count)
    }
}
