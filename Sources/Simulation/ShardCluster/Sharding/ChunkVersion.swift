package import BSON

/// The version of a chunk, and of a shard's or collection's placement, ordered by major, then by minor number. A migration
/// increments the major number, a split or merge the minor one.
///
/// Versions of different `CollectionGeneration`s cannot be compared.
package struct ChunkVersion: Sendable, Hashable {
    package var major: UInt32
    package var minor: UInt32

    package init(_ major: UInt32, _ minor: UInt32) {
        self.major = major
        self.minor = minor
    }

    /// The version of a shard without chunks.
    package static let none = ChunkVersion(0, 0)

    package var nextMajor: ChunkVersion { ChunkVersion(major &+ 1, 0) }
    package var nextMinor: ChunkVersion { ChunkVersion(major, minor &+ 1) }

    /// `lastmod`: a timestamp whose halves are the two numbers.
    package var timestamp: BSONTimestamp { BSONTimestamp(seconds: major, increment: minor) }
}

extension ChunkVersion: Comparable {
    package static func < (left: Self, right: Self) -> Bool {
        left.major != right.major ? left.major < right.major : left.minor < right.minor
    }
}

/// Changes when a collection is dropped and sharded again, or resharded, so that older routing tables are stale.
package struct CollectionGeneration: Sendable, Hashable {
    package let epoch: ObjectID
    package let timestamp: BSONTimestamp
}
