package import BSON
package import SimKernel

/// A document of config.databases; `primary` holds the database's unsharded collections.
///
/// ```js
/// { _id: "shop", primary: "shard-01",
///   version: { uuid: UUID("…"), timestamp: Timestamp(1767225600, 3), lastMod: 1 } }
/// ```
package struct DatabaseEntry: Sendable, Hashable {
    package let name: String
    package var primary: ShardID
    package let uuid: BSONBinary
    package let timestamp: BSONTimestamp
    /// Incremented by each movePrimary.
    package var lastMod: Int32 = 1
}

/// A document of config.tags: a range of a collection's shard keys that belongs to a zone.
///
/// ```js
/// { _id: ObjectId("…"), ns: "shop.orders",
///   min: { region: "EU" }, max: { region: "US" }, tag: "europe" }
/// ```
package struct ZoneRange: Sendable, Hashable {
    package let namespace: Namespace
    package let range: ShardKeyRange
    package let zone: String
}

/// The zones of one collection, in the order of their ranges, which don't overlap.
extension [ZoneRange] {
    /// The zone that holds the whole range; O(log n).
    func zone(containing range: ShardKeyRange) -> String? {
        let next = indices.partitioningIndex { self[$0].range.min > range.min }
        guard next > 0, self[next - 1].range.contains(range) else { return nil }
        return self[next - 1].zone
    }

    /// Whether a zone begins or ends at a key, in which case the chunks on either side must not be merged.
    func hasBound(at key: KeyBound) -> Bool {
        let next = indices.partitioningIndex { self[$0].range.min > key }
        return next > 0 && (self[next - 1].range.min == key || self[next - 1].range.max == key)
    }
}

/// A document of config.changelog or config.actionlog.
///
/// ```js
/// { _id: "shard-01-a.shardlab.test:27018-…", server: "shard-01-a.shardlab.test:27018", shard: "shard-01",
///   clientAddr: "", time: ISODate("2026-01-01T00:01:10Z"), what: "moveChunk.start", ns: "shop.orders",
///   details: { min: { _id: 1 }, max: { _id: 500 }, from: "shard-01", to: "shard-02" } }
/// ```
package struct ChangelogEntry: Sendable, Hashable {
    package let id: ObjectID
    package let time: Micros
    package let server: String
    package let shard: String
    package let what: String
    package let namespace: String
    package let details: BSONDocument
}
