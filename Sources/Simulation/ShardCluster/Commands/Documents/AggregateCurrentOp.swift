import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The options of `$currentOp`.
struct CurrentOpStage: Sendable {
    private(set) var idleSessions = true
    private(set) var localOps = false

    /// - Throws: FailedToParse (9), IDLUnknownField (40415), TypeMismatch (14).
    init(_ operand: BSONValue) throws(CommandError) {
        guard let document = operand.document else {
            throw .failedToParse(
                "$currentOp options must be specified in an object, but found: \(operand.typeName)")
        }
        let fields = try CommandArguments(
            statement: document, at: SourceStage.currentOperations.rawValue,
            fields: [
                "allUsers", "idleConnections", "idleCursors", "idleSessions", "localOps", "truncateOps",
                "targetAllNodes", "backtrace",
            ])
        for key in document.keys { _ = try fields.strictBool(key) }
        idleSessions = try fields.strictBool("idleSessions") ?? true
        localOps = try fields.strictBool("localOps") ?? false
    }
}

extension Cluster {
    /// An aggregation without a collection, which begins with a `SourceStage` such as `$currentOp`.
    ///
    /// - Throws: InvalidNamespace (73), and what the stages throw.
    mutating func aggregateWithoutCollection(
        _ request: CommandRequest, _ stages: [BSONValue], _ constants: ExpressionConstants, batchSize: Int?
    ) throws(CommandError) -> CommandOutcome {
        guard let (name, operand) = stages.first?.document?.first else {
            throw .invalidNamespace("{aggregate: 1} is not valid for an empty pipeline.")
        }
        let begun: [BSONDocument]
        switch SourceStage(rawValue: name) {
        case .currentOperations?:
            let stage = try CurrentOpStage(operand)
            try Self.requireAdmin(request, name, isCollectionless: true)
            if !stage.localOps { contact(activeShards) }
            let isLocal = stage.localOps && request.isOnRouter
            begun = operations(stage, seenFrom: request.node) + (isLocal ? [] : loadOperations(seenFrom: request.node))
        case .dataDistribution?:
            guard operand.document?.isEmpty == true else {
                throw .location(
                    6_789_100, "The $shardedDataDistribution stage specification must be an empty object")
            }
            try Self.requireAdmin(request, name, isCollectionless: true)
            guard request.isOnRouter else {
                throw .location(6_789_101, "The $shardedDataDistribution stage can only be run on mongoS")
            }
            contact(activeShards)
            begun = dataDistribution
        case .sampledQueries?:
            try Self.requireAdmin(request, name, isCollectionless: true)
            begun = try sampledQueries(operand)
        case .localSessions?: begun = try localSessions(operand)
        case let source:
            if source == nil { _ = try Pipeline(stages, variables: constants.variables.keys, constants: constants) }
            throw .invalidNamespace("{aggregate: 1} is not valid for '\(name)'; a collection is required.")
        }
        return try aggregate(
            begun, behind: stages, namespace: "admin.$cmd.aggregate", constants, batchSize: batchSize, request)
    }

    /// Runs the remaining stages on the first one's documents.
    mutating func aggregate(
        _ begun: [BSONDocument], behind stages: [BSONValue], namespace: String, _ constants: ExpressionConstants,
        batchSize: Int?, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        let rest = try Pipeline(
            Array(stages.dropFirst()), variables: constants.variables.keys, constants: constants)
        let environment = self.environment(constants, request)
        let results = try rest.results(of: begun, environment)
        let cursor = newCursor(over: results, in: namespace)
        return .reply(success(try firstBatch(cursor, batchSize)), latency: CommandCosts.catalogRead)
    }

    /// Owned and orphaned documents of each sharded collection, by shard.
    private var dataDistribution: [BSONDocument] {
        catalog.collections.names.filter { isSharded($0) }.map { name in
            let shards = activeShards.compactMap { shard -> BSONValue? in
                guard let stored = self[shard].collections[name] else { return nil }
                let owned = stored.weight.scaled(ownedTotals(of: name, on: shard))
                return [
                    "shardName": .string(self[shard].name),
                    "numOrphanedDocs": .integer(Int64(stored.weightedCount - owned.count)),
                    "numOwnedDocuments": .integer(Int64(owned.count)),
                    "ownedSizeBytes": .integer(owned.bytes),
                    "orphanedSizeBytes": .integer(stored.weightedBytes - owned.bytes),
                ]
            }
            return ["ns": .string(name.text), "shards": .array(shards)]
        }
    }

    /// - Throws: InvalidNamespace (73) for anything but the admin database as a whole.
    static func requireAdmin(
        _ request: CommandRequest, _ stage: String, isCollectionless: Bool
    ) throws(CommandError) {
        guard isCollectionless, request.database == "admin" else {
            throw .invalidNamespace("\(stage) must be run against the 'admin' database with {aggregate: 1}")
        }
    }

    /// A router asks the shards and prefixes each operation with its shard.
    private func operations(_ stage: CurrentOpStage, seenFrom node: NodeAddress) -> [BSONDocument] {
        let isRouter = if case .router = node { topology.sharded } else { false }
        if stage.localOps, case .router(let router) = node, isRouter {
            return stage.idleSessions ? routedTransactions(by: router).map { own(router, $0) } : []
        }
        return activeOperations.compactMap { shard, operation in
            if !stage.idleSessions, operation["type"] == "idleSession" { return nil }
            if !isRouter, let shard, !isOn(shard, node) { return nil }
            return located(operation, on: shard, isRouted: isRouter)
        }
    }

    /// An operation with its host and, on a router, its shard.
    func located(_ operation: BSONDocument, on shard: ShardID?, isRouted: Bool) -> BSONDocument {
        var document: BSONDocument = isRouted ? ["shard": .string(shard.map { self[$0].name } ?? "config")] : [:]
        document.append("host", .string(host(of: shard.map(NodeAddress.primary) ?? .config)))
        document.append(fieldsOf: isRouted ? routed(operation.setting("shard", nil), from: shard) : operation)
        return document
    }

    /// An operation of the router itself.
    private func own(_ router: Int, _ operation: BSONDocument) -> BSONDocument {
        var document: BSONDocument = ["host": .string(routers[router].host)]
        document.append(fieldsOf: operation)
        return document
    }

    func isOn(_ shard: ShardID, _ node: NodeAddress) -> Bool {
        switch node {
        case .primary(shard): true
        case .member(shard, let member): self[shard].replicaSet.primary == member
        default: false
        }
    }
}
