import BSON
package import QueryLanguage
package import SimKernel

package struct MigrationID: Sendable, Hashable {
    package let number: UInt32
}

/// A chunk migration: the donor `from` hands a range over to the recipient `to`.
package struct Migration: Sendable {
    package enum Requester: Sendable, Hashable {
        case balancer(Reason)
        case command(OperationID, Reply)
    }

    /// How the command that asked for a migration is answered.
    package struct Reply: Sendable, Hashable {
        /// moveChunk's reply has the duration, moveRange's does not.
        let hasDuration: Bool
        /// The reply waits until the donor has deleted its copy of the range.
        let waitsForDelete: Bool
    }

    package enum Reason: Sendable, Hashable {
        case draining, zoneViolation, chunksImbalance
    }

    /// The steps of a migration, in order.
    package enum Phase: Sendable, Hashable {
        case registering
        /// The recipient still has orphans from when it last owned the range.
        case waitingForRangeDeletion(since: Micros)
        case cloning(documents: Int, bytes: Int64)
        /// Writes that arrived during cloning are transferred.
        case catchingUp(cloned: Int)
        /// Writes are blocked. The next phase, `committing`, blocks reads too.
        case criticalSection(since: Micros)
        /// The commit request is in flight. `wasSent` is whether the config servers could commit it when it was sent.
        case committing(since: Micros, wasSent: Bool)
        /// The config servers failed before they replied: reads and writes wait until the outcome is known.
        case undecided(since: Micros, wasSent: Bool)
        case releasing(documents: Int, bytes: Int64)

        package var step: Step {
            switch self {
            case .registering: .registering
            case .waitingForRangeDeletion: .waitingForRangeDeletion
            case .cloning: .cloning
            case .catchingUp: .catchingUp
            case .criticalSection: .criticalSection
            case .committing: .committing
            case .undecided: .undecided
            case .releasing: .releasing
            }
        }

        /// Whether this phase belongs to the same step as `other`, which is the case when polling for range deletion.
        func continues(_ other: Phase) -> Bool {
            if case .waitingForRangeDeletion = self, case .waitingForRangeDeletion = other { true } else { false }
        }
    }

    package enum Step: UInt8, Sendable, Hashable, CaseIterable {
        case registering, waitingForRangeDeletion, cloning, catchingUp, criticalSection, committing, undecided
        case releasing
    }

    package struct CompletedStep: Sendable, Hashable {
        package let step: Step
        package let end: Micros
    }

    package let id: MigrationID
    package let namespace: Namespace
    package let generation: CollectionGeneration
    package let from: ShardID
    package let to: ShardID
    package let range: ShardKeyRange
    package let requester: Requester
    /// Moves the range even if it is larger than `chunkTooBig` allows.
    package let forceJumbo: Bool
    package let startedAt: Micros
    package var phase: Phase = .registering
    /// The client already got an error, because the donor's primary changed during the commit; the migration continues.
    package var isClientInterrupted = false
    package var phaseBegan: Micros
    /// When donor and recipient lost contact; nil while they can reach each other.
    var partitionedSince: Micros?
    package var completedSteps: [CompletedStep] = []

    /// The config servers have given the range to the recipient.
    package var isCommitted: Bool {
        if case .releasing = phase { true } else { false }
    }

    /// The shards whose writes to the collection wait: the donor in the critical section, during the commit also the
    /// recipient.
    package var shardsWithoutWrites: [ShardID] {
        switch phase {
        case .criticalSection: [from]
        case .committing, .undecided: [from, to]
        default: []
        }
    }

    package var shardsWithoutReads: [ShardID] {
        switch phase {
        case .committing, .undecided: [from, to]
        default: []
        }
    }
}

/// A finished migration, as `cluster.migrations()` shows it.
package struct MigrationRecord: Sendable, Hashable {
    package enum Outcome: Sendable, Hashable {
        case committed
        case failed(CommandError)
    }

    package let id: MigrationID
    package let namespace: Namespace
    package let from: ShardID
    package let to: ShardID
    package let range: ShardKeyRange
    package let documents: Int
    package let bytes: Int64
    package let start: Micros
    package let end: Micros
    /// Why the balancer moved the range; nil if a command asked for it.
    package let reason: Migration.Reason?
    package let outcome: Outcome
    /// Excludes the last step, which ended with the migration.
    package let completedSteps: [Migration.CompletedStep]
    package let lastStep: Migration.Step
}

/// Active and finished migrations.
package struct MigrationRegistry: Sendable {
    package internal(set) var active: [Migration] = []
    package internal(set) var history = PersistentArray<MigrationRecord>()
    var next: UInt32 = 1

    /// The active migration that involves a shard. There is at most one.
    package func involving(_ shard: ShardID) -> Migration? { active.first { $0.from == shard || $0.to == shard } }

    func index(of id: MigrationID) -> Int? { active.firstIndex { $0.id == id } }
}
