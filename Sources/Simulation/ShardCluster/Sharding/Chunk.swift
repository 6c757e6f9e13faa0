package import BSON

/// A document of config.chunks: a range of shard keys and the shard that owns it.
///
/// ```js
/// { _id: ObjectId("…"), uuid: UUID("…"), min: { _id: MinKey }, max: { _id: 500 }, shard: "shard-02",
///   lastmod: Timestamp(2, 0), onCurrentShardSince: Timestamp(1767225670, 4),
///   history: [{ validAfter: Timestamp(1767225670, 4), shard: "shard-02" }] }
/// ```
package struct Chunk: Sendable, Hashable {
    package var range: ShardKeyRange
    package var shard: ShardID
    package var version: ChunkVersion
    package let id: ObjectID
    package var onCurrentShardSince: BSONTimestamp
    /// Set when a migration failed because the chunk was too large.
    package var jumbo = false

    package var min: KeyBound { range.min }
    package var max: KeyBound { range.max }
}
