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
        case cloning(documents: Int, bytes: Int64)
        case buildingIndex
        /// Writes that arrived during cloning are applied in passes, until less than two seconds of them remain.
        case applying(applied: Int)
        case blockingWrites
        /// Reads wait too, while the new collection replaces the old one.
        case committing

        /// `coordinatorState` of currentOp.
        package var coordinatorState: String {
            switch self {
            case .initializing: "initializing"
            case .cloning: "cloning"
            case .buildingIndex, .applying: "applying"
            case .blockingWrites: "blocking-writes"
            case .committing: "committing"
            }
        }
    }

    package let number: UInt32
    package let namespace: Namespace
    package let provenance: Provenance
    /// If the collection has another generation at the end, the operation is aborted.
    let generation: CollectionGeneration?
    package let pattern: ShardKeyPattern
    /// The chunks of the collection after resharding.
    package let chunks: ChunkMap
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
    /// Set by commitReshardCollection: writes are blocked directly after cloning, however many remain to be applied.
    var isCommitForced = false

    var blocksWrites: Bool { phase == .blockingWrites || phase == .committing }
    var blocksReads: Bool { phase == .committing }

    /// The result is an unsharded collection on the shard of its only chunk.
    var endsUnsharded: Bool { provenance != .reshardCollection }
}
