package import BSON
package import SimKernel

/// Identifies a command that is waiting for its reply.
package struct OperationID: Sendable, Hashable, Comparable {
    let number: UInt32
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// Commands that are waiting, and replies that have not been polled yet.
package struct OperationTable: Sendable {
    /// Indirect, because waiting commands are polled often and each poll would move a table of large values.
    package indirect enum State: Sendable {
        case moving(MigrationID)
        case addingShard(AddShardRequest)
        case movingPrimary(database: String, to: ShardID)
        /// balancerStop, which waits for the round's migrations.
        case stoppingBalancer
        /// Waits for a transaction's locks.
        case blocked(BlockedCommand)
        /// The command was retried after waiting, and continues as the given operation.
        case following(OperationID)
        /// commitTransaction, until the coordinator has decided.
        case committing(UInt32, WriteConcern)
        /// Waits for the end of a critical section.
        case awaitingCriticalSection(CommandRequest)
        /// A catalog change that waits for a primary of the config servers.
        case awaitingConfig(CommandRequest, until: Micros)
        /// reshardCollection, moveCollection, unshardCollection, and commands that wait for their end.
        case resharding
        /// cleanupOrphaned.
        case cleaningOrphans(Namespace, on: ShardID)
        /// A committed move with `waitForDelete`, which waits until the donor has deleted these orphans.
        case deletingRange(orphans: UInt32, on: ShardID, Migration.Reply, startedAt: Micros)
        /// Waits for members of a replica set.
        case waiting(ReplicationWait)
        case steppingDown(AwaitedStepDown)
        case steppingUp(SetRef, Int)
        /// A getMore in `Cluster.awaitedBatches`.
        case awaitingData
        case answered(BSONDocument, latency: Micros)
    }

    private var next: UInt32 = 1
    /// Ascending by `id`.
    private var entries: [(id: OperationID, state: State)] = []

    mutating func reserve() -> OperationID {
        defer { next &+= 1 }
        return OperationID(number: next)
    }

    mutating func open(_ state: State) -> OperationID {
        let id = reserve()
        open(state, as: id)
        return id
    }

    mutating func open(_ state: State, as id: OperationID) { entries.insert((id, state), at: place(notBefore: id)) }

    subscript(id: OperationID) -> State? {
        get { place(of: id).map { entries[$0].state } }
        set {
            guard let place = place(of: id) else { return }
            if let newValue { entries[place].state = newValue } else { entries.remove(at: place) }
        }
    }

    package var all: [State] { entries.map(\.state) }
    package var ids: [OperationID] { entries.map(\.id) }

    private func place(of id: OperationID) -> Int? {
        let place = place(notBefore: id)
        return place < entries.count && entries[place].id == id ? place : nil
    }

    /// The first index whose ID is not less than `id`. Checks the end first, where most new operations belong.
    private func place(notBefore id: OperationID) -> Int {
        guard let last = entries.last, id <= last.id else { return entries.count }
        return entries.indices.partitioningIndex { entries[$0].id >= id }
    }
}

extension Cluster {
    /// Whether `poll` would return a reply.
    package func hasAnswered(_ operation: OperationID) -> Bool {
        switch operations[operation] {
        case .answered: true
        case .following(let other): hasAnswered(other)
        default: false
        }
    }

    /// The reply to a command that had to wait; nil while it is still waiting. A reply is returned only once.
    package mutating func poll(_ operation: OperationID) -> (reply: BSONDocument, latency: Micros)? {
        if case .following(let other) = operations[operation] {
            guard let answer = poll(other) else { return nil }
            operations[operation] = nil
            return answer
        }
        guard case .answered(let reply, let latency) = operations[operation] else { return nil }
        operations[operation] = nil
        return (ReplyTail.isMissing(from: reply) ? withClusterTime(reply) : reply, latency)
    }

    mutating func answer(_ operation: OperationID, _ reply: BSONDocument, latency: Micros = CommandCosts.metadata) {
        operations[operation] = .answered(reply, latency: latency)
    }
}
