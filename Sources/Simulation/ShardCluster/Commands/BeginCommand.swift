package import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// Runs a command on a node, by default the first router.
    ///
    /// Most commands reply immediately. One that depends on later events (a migration, a new shard) returns an
    /// operation, whose reply `poll` returns once virtual time has advanced. A command that fails changes nothing.
    package mutating func begin(
        _ command: BSONDocument, database: String, on node: NodeAddress? = nil, as client: ClientID = .trusted
    ) -> CommandOutcome {
        note(command)
        lastContactedMember = nil
        if !otherContactedMembers.isEmpty { otherContactedMembers = [] }
        var request = CommandRequest(
            calledAs: command.firstKey ?? "", document: command, database: database, node: node ?? defaultNode,
            client: client)
        countOperations(of: request)
        request.writeNumber = logWrite(request)
        let outcome = servers.isInUse ? beginOnProcess(request) : start(request)
        if let number = request.writeNumber { writeLog.note(outcome, of: number) }
        if !awaitedBatches.isEmpty { answerAwaitedBatches() }
        if isStandalone(request.node) { return withoutClusterTime(outcome) }
        guard case .reply(let reply, let latency) = outcome, ReplyTail.isMissing(from: reply) else { return outcome }
        return .reply(withClusterTime(reply), latency: latency)
    }

    /// Runs a command on arrival, or again after a critical section that blocked it.
    mutating func start(_ arrived: consuming CommandRequest) -> CommandOutcome {
        var request = arrived
        do throws(CommandError) {
            try requireConnection(to: request.node)
            guard let definition = request.definition else { throw UnavailableCommands.error(for: request) }
            try definition.check(request)
            try authorize(request)
            if servers.isInUse { try requireShardServers(for: request) }
            if request.database == "local" { try checkUseOfLocal(request) }
            if definition.traits.contains(.refusesViews) { try requireNoView(try request.namespace()) }
            let generic = GenericFields(request.document)
            if generic.contains(.concern) { try request.readConcerns() }
            if generic.contains(.session) {
                try request.readSession()
                if let session = request.session { sessionCache.use(session.id, at: now) }
            }
            if generic.contains(.concern) { try requireNotInFuture(request.readConcern) }
            if definition.isWrite || generic.contains(.concern) { noteRisks(of: request) }
            applyConcernDefaults(to: &request)
            if let number = request.writeNumber { logConcern(of: request, number: number) }
            if definition.isWrite, !isWritable(request.node) { throw .notWritablePrimary("not primary") }
            let limit = generic.contains(.timeLimit) ? try Self.timeLimit(request.document) : defaultTimeLimit(request)
            if definition.traits.contains(.changesCatalog), let awaited = awaitConfig(request, limit: limit) {
                return awaited
            }
            if case .config = request.node, awaitsPrimary(request, of: .config),
                let awaited = awaitConfig(request, limit: limit)
            {
                return awaited
            }
            if let held = awaitCriticalSection(request, isWrite: definition.isWrite, limit: limit) {
                return .waiting(held)
            }
            if let failure = failure(of: request) {
                request.delay = failure.delay
                return try run(definition, request, failure, limit: limit)
            }
            sample(read: request)
            if !request.client.isSimulated { noteQuery(request) }
            let before = limit.map { _ in self }
            let wait = loadActivity.waits.isEmpty ? 0 : waitBehindLoads(request)
            request.delay = wait
            request.timeLimit = limit
            let outcome =
                usesFastPath(request)
                ? try perform(definition, request).delayed(by: wait) : attempt(request, definition, after: wait)
            guard case .reply(_, let latency) = outcome, let limit, var before, latency > limit else { return outcome }
            before.logs = logs
            self = before
            return .reply(CommandError.timeLimitExceeded.reply, latency: limit)
        } catch {
            let isTimeout = error.hasCode(.networkTimeout)
            return .reply(
                error.labelled(for: request).reply,
                latency: isTimeout ? CommandCosts.serverSelection : CommandCosts.roundTrip)
        }
    }

    /// Runs a command that may have to wait for members of replica sets.
    mutating func attempt(_ request: CommandRequest, _ definition: CommandDefinition, after wait: Micros = 0)
        -> CommandOutcome
    {
        switch attempt(request, definition, began: now + wait) {
        case .done(let reply, let latency): return .reply(reply, latency: latency)
        case .elsewhere(let operation): return .waiting(operation)
        case .waiting(let waiting):
            let operation = operations.open(.waiting(waiting))
            if let deadline = waiting.deadline { schedule(.deadline(operation), after: deadline - now) }
            return .waiting(operation)
        }
    }

    /// A command's `maxTimeMS`; nil for no limit. A command whose modelled latency exceeds it fails at that time and
    /// changes nothing. Commands that wait for other events are not limited.
    ///
    /// - Throws: TypeMismatch (14), BadValue (2).
    static func timeLimit(_ command: BSONDocument) throws(CommandError) -> Micros? {
        guard let value = command["maxTimeMS"] else { return nil }
        guard let number = value.double else {
            throw .typeMismatch(
                "BSON field 'maxTimeMS' is the wrong type '\(value.typeName)', expected types "
                    + "'[long, int, decimal, double']")
        }
        guard number >= 0, number <= 2_147_483_647 else {
            throw .badValue("\(value.serverText) value for maxTimeMS is out of range [0, 2147483647]")
        }
        return number == 0 ? nil : .milliseconds(Int64(number))
    }

    /// Refuses a read at a cluster time that is still in the future.
    ///
    /// - Throws: InvalidOptions (72).
    private func requireNotInFuture(_ concern: ReadConcern) throws(CommandError) {
        guard let time = concern.afterClusterTime ?? concern.atClusterTime, clock.latest < time else { return }
        let name = concern.afterClusterTime == nil ? "atClusterTime" : "afterClusterTime"
        throw .invalidOptions(
            "readConcern \(name) value must not be greater than the current clusterTime. Requested clusterTime: "
                + "{ ts: \(BSONValue.timestamp(time).serverText) }; current clusterTime: "
                + "{ ts: \(BSONValue.timestamp(clock.latest).serverText) }")
    }

    /// Adds a command to the trace hash. A long one, such as a batch of documents, adds only its length.
    private mutating func note(_ command: BSONDocument) {
        trace.combine(now)
        trace.combine(Int64(command.bytes.count))
        if command.bytes.count <= 256 { trace.combine(bytes: command.bytes) }
    }

    /// The node that clients connect to: the first router, or the primary of the only replica set.
    package var defaultNode: NodeAddress {
        guard !servers.isInUse else { return routers.firstIndex { !$0.isDown }.map { .router($0) } ?? .nowhere }
        return topology.sharded ? .router(0) : .primary(ShardID(0))
    }

    /// An error with the cluster time, which servers gossip in errors too.
    func withClusterTime(_ error: BSONDocument) -> BSONDocument {
        var reply = error
        for (key, value) in success().dropFirst() where error[key] == nil { reply.append(key, value) }
        return reply
    }

    /// Appends `ok: 1` and the cluster time, which every reply gossips.
    func success(_ fields: consuming BSONDocument = BSONDocument()) -> BSONDocument {
        ReplyTail.append(clock.latest, to: &fields)
        return fields
    }
}

extension CommandError {
    static let timeLimitExceeded: CommandError = .maxTimeMSExpired("operation exceeded time limit")
}
