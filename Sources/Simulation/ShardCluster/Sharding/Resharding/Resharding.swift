import BSON
package import SimKernel

/// The running operation of reshardCollection, moveCollection or unshardCollection.
package struct Resharding: Sendable {
    package enum Provenance: String, Sendable, Hashable {
        case reshardCollection, moveCollection, unshardCollection
    }

    /// The coordinator's steps.
    package enum Phase: Sendable, Hashable {
        case initializing
        /// The size is weighted.
        case cloning(documents: Int, bytes: Int64)
        case buildingIndex
        /// Writes that arrived during cloning are applied in passes, until less than two seconds of them remain.
        case applying(applied: Int)
        case blockingWrites
        /// Reads wait too, while the new collection replaces the old one.
        case committing
    }

    /// A client's command to end the resharding with this number.
    package enum Request: Sendable, Hashable {
        case abort(UInt32)
        case commit(UInt32)
    }

    package let number: UInt32
    package let namespace: Namespace
    package let provenance: Provenance
    /// If the collection has another generation at the end, the operation is aborted.
    let generation: CollectionGeneration?
    package let pattern: ShardKeyPattern
    /// The chunks of the collection after resharding.
    package let chunks: ChunkMap
    /// The fraction of the data that goes to each of `chunks.shards`.
    let shares: [Double]
    /// The zones of the collection after resharding.
    let zones: [ZoneRange]
    let uuid: BSONBinary
    let command: BSONDocument
    let operation: OperationID
    package let startedAt: Micros
    package var phase: Phase = .initializing
    package var phaseBegan: Micros
    /// Other commands that wait for this operation to end.
    var waiting: [OperationID] = []
    /// Set by commitReshardCollection: writes are blocked after the minimum duration, however many remain to be applied.
    var isCommitForced = false

    var blocksWrites: Bool { phase == .blockingWrites || phase == .committing }
    var blocksReads: Bool { phase == .committing }

    /// The result is an unsharded collection on the shard of its only chunk.
    var endsUnsharded: Bool { provenance != .reshardCollection }
}
