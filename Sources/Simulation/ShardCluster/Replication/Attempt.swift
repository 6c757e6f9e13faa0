import BSON
import QueryLanguage
import SimKernel

/// Runs a command that may have to wait for members of a disturbed set.
extension Cluster {
    enum Attempt: Sendable {
        case done(reply: BSONDocument, latency: Micros)
        /// The command continues as another operation.
        case elsewhere(OperationID)
        case waiting(ReplicationWait)
    }

    /// How long a router searches for a member: the server's defaultFindReplicaSetHostTimeoutMS.
    static let selectionTimeout: Micros = .seconds(15)

    /// The fast path of commands without read preference or concerns while no set is disturbed and no shard is in another
    /// region than the routers: no snapshot, no server selection and no waiting. Transactions handle their concerns themselves.
    func usesFastPath(_ request: CommandRequest) -> Bool {
        guard disturbedSets == 0, topology.shardRegions.isEmpty else { return false }
        if request.session?.isTransaction == true { return true }
        return request.writeConcern == .implicit && request.readConcern == .implicit && request.readPreference == nil
    }

    /// Runs a command. If it meets an obstacle, its effects are undone and it is retried later.
    mutating func attempt(_ request: CommandRequest, _ definition: CommandDefinition, began: Micros) -> Attempt {
        if case .primary(let shard) = request.node, awaitsPrimary(request, of: .shard(shard)) {
            return retry(request, after: .noMember(shard, .primary), began: began)
        }
        let isWrite = definition.isWrite
        let before = mayBeBlocked(request, isWrite: isWrite) ? snapshot(before: request) : nil
        let clusterTime = clock.latest
        let outer = running.context.begin(request, isWrite: isWrite)
        let changesStores = isWrite || request.traits.contains(.mayStoreMore) || request.session?.isTransaction == true
        let changes = disturbedSets > 0 && changesStores ? overrideActingPrimary(for: request.node) : []
        var failure: CommandError?
        var outcome: CommandOutcome?
        do throws(CommandError) { outcome = try perform(definition, request) } catch {
            failure = error.labelled(for: request)
        }
        if running.context.obstacle == nil { confirmPrimaries() }
        endOverride(changes)
        let met = running.context.end(returningTo: outer)
        if let obstacle = met.obstacle {
            // The command may also have started waiting for a transaction. Drop that operation; the retry checks again.
            if case .waiting(let operation)? = outcome { operations[operation] = nil }
            if let before { restore(before) }
            return retry(request, after: obstacle, began: began)
        }
        lastContactedMember = met.written.first.map { NodeID.member(.shard($0.shard), $0.member) } ?? met.reader
        otherContactedMembers = met.otherReaders
        if let number = request.writeNumber { writeLog.note(met.written, of: number, after: clusterTime) }
        switch outcome {
        case .waiting(let operation): return .elsewhere(operation)
        case .reply(let reply, let latency): return acknowledge(reply, latency, met, request, began: began)
        case nil: return .done(reply: failure?.reply ?? [:], latency: CommandCosts.roundTrip + met.extraRoundTrip)
        }
    }

    /// Whether a replica set command on the address of a whole set has to wait for an election.
    func awaitsPrimary(_ request: CommandRequest, of set: SetRef) -> Bool {
        guard request.traits.contains(.isAboutReplicaSet) else { return false }
        return self[set].primary.map { !self[set, $0].isWritablePrimary } ?? true
    }

    /// Whether a command may meet an obstacle, so that it needs a snapshot to undo its effects. A write or a transaction's
    /// statement cannot if each shard has a writable primary.
    private func mayBeBlocked(_ request: CommandRequest, isWrite: Bool) -> Bool {
        guard disturbedSets > 0 else { return false }
        guard isWrite || request.session?.isTransaction == true else { return true }
        return shards.indices.contains { slot in
            shards[slot].replicaSet.isDisturbed && shards[slot].state != .removed
                && writablePrimary(of: ShardID(slot), for: request.node) == nil
        }
    }

    private mutating func retry(
        _ request: CommandRequest, after obstacle: OperationContext.Obstacle, began: Micros
    ) -> Attempt {
        let limit = (try? Self.timeLimit(request.document)).flatMap { $0 }.map { began + $0 }
        var deadline = limit
        if case .noMember(let shard, let preference) = obstacle {
            let end = began + Self.selectionTimeout
            deadline = min(limit ?? end, end)
            // Without a disturbed set no member can appear: the timeout is certain.
            if disturbedSets == 0 {
                if let partial = partialResults(of: request, at: deadline ?? end) {
                    return .done(reply: partial.reply, latency: partial.latency)
                }
                return .done(
                    reply: Self.noMember(preference, in: self[shard].replicaSet.name).reply,
                    latency: (deadline ?? end) - now)
            }
        }
        return .waiting(
            .execution(PendingCommand(request: request, began: began, deadline: deadline, obstacle: obstacle)))
    }

    /// A linearizable read makes the primaries that it ran on write a noop entry, which a majority must acknowledge. If one
    /// of them is not writable, none writes.
    private mutating func confirmPrimaries() {
        for place in running.context.confirming where self[place.shard].replicaSet.isDisturbed {
            guard let node = running.context.node, writablePrimary(of: place.shard, for: node) == place.member else {
                return running.context.block(on: .noMember(place.shard, .primary))
            }
        }
        for place in running.context.confirming where self[place.shard].replicaSet.isDisturbed {
            let change = overrideActingPrimary(place.member, on: place.shard)
            recordNoop("linearizable read", on: place.shard)
            endOverride(change.map { [$0] } ?? [])
        }
    }

    /// Replies to a write or linearizable read, or waits for its write concern.
    private mutating func acknowledge(
        _ reply: BSONDocument, _ latency: Micros, _ met: OperationContext, _ request: CommandRequest, began: Micros
    ) -> Attempt {
        let isRead = !met.confirming.isEmpty
        guard !met.written.isEmpty || isRead else {
            return .done(reply: reply, latency: max(0, began + latency + met.extraRoundTrip - now))
        }
        var concern = request.writeConcern
        if isRead { concern.acknowledgement = .majority }
        let isQuick = isAcknowledgedByPrimaryAlone(concern, met.written)
        let replication = met.written.isEmpty || (disturbedSets == 0 && !isQuick) ? 0 : DocumentCosts.majority
        let journal = request.client == .trusted ? 0 : met.written.reduce(0) { max($0, journalDelay(of: $1, concern)) }
        let ready = began + latency + journal + met.extraRoundTrip - min(replication, latency)
        let limit = (try? Self.timeLimit(request.document)).flatMap { $0 }.map { began + $0 }
        let timeout = concern.timeout.map { now + $0 }
        let isTimeout = timeout.map { $0 <= limit ?? .max } ?? false
        let write = PendingWrite(
            reply: reply, ready: ready, written: met.written, concern: concern,
            deadline: isTimeout ? timeout : limit, limit: isTimeout ? .acknowledgement : .command,
            node: request.node, isRead: isRead,
            isRetryable: request.session?.isRetryable == true || request.traits.contains(.controlsTransaction))
        if concern.acknowledgement == .nodes(0) { return .done(reply: reply, latency: max(0, ready - now)) }
        if !isQuick || concern.journal == true { flushJournals(of: met.written) }
        switch outcome(of: write) {
        case .acknowledged:
            noteAcknowledgement(of: write)
            return .done(reply: reply, latency: max(0, ready - now))
        case .failed(let error): return .done(reply: failed(write, by: error), latency: max(0, ready - now))
        case .pending: return .waiting(.writeConcern(write))
        }
    }

    private func isAcknowledgedByPrimaryAlone(_ concern: WriteConcern, _ written: [OperationContext.Written]) -> Bool {
        written.allSatisfy { shards[$0.shard.slot].replicaSet.primaryAcknowledges(concern) }
    }

    /// A write that waits for the journal triggers a flush instead of waiting for the commit interval.
    private mutating func flushJournals(of written: [OperationContext.Written]) {
        for place in written where self[place.shard].replicaSet.isDisturbed {
            flushJournal(of: place.member, on: place.shard)
        }
    }

    /// Runs a find with `allowPartialResults` on the available shards, once the search for the others ends at `deadline`.
    ///
    /// - Returns: Nil if the command must fail instead.
    mutating func partialResults(
        of request: CommandRequest, at deadline: Micros
    ) -> (reply: BSONDocument, latency: Micros)? {
        guard request.name == "find", request.isOnRouter,
            request.document["allowPartialResults"]?.truthy == true, !request.omitsUnavailableShards,
            request.session?.isTransaction != true, let definition = request.definition,
            let name = try? request.namespace(), !catalog.views.contains(name)
        else { return nil }
        var request = request
        request.omitsUnavailableShards = true
        let before = self
        guard case .done(let reply, let latency) = attempt(request, definition, began: deadline) else {
            self = before
            return nil
        }
        return (reply, latency)
    }
}
