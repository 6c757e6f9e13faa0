import BSON
package import SimKernel

/// An orphaned range: a shard still stores its documents, but another one owns them. Reads skip them until the range deleter
/// has removed them.
package struct OrphanRange: Sendable, Hashable {
    package let id: UInt32
    package var namespace: Namespace
    package var range: ShardKeyRange
    package let documents: Int
    package let bytes: Int64
    package var deleteAt: Micros
}
