package import BSON
import SimKernel

extension Cluster {
    /// The documents of config.shards, in the order in which shards were added. For example
    /// `{_id: "shard-01", host: "shard-01/shard-01-a.shardlab.test:27018,…", state: 1, topologyTime: Timestamp(…, 1)}`.
    package var shardDocuments: [BSONDocument] {
        activeShards.map { id in
            let shard = self[id]
            var document: BSONDocument = [
                "_id": .string(shard.name), "host": .string(shard.replicaSet.connectionString), "state": 1,
            ]
            document.append(
                "topologyTime",
                .timestamp(
                    BSONTimestamp(
                        seconds: seconds(at: shard.joinedAt), increment: UInt32(truncatingIfNeeded: shard.order))))
            if !shard.zones.isEmpty { document.append("tags", .array(shard.zones.map(BSONValue.string))) }
            if shard.isDraining { document.append("draining", true) }
            return document
        }
    }

    func seconds(at time: Int64) -> UInt32 {
        UInt32(truncatingIfNeeded: VirtualDate.seconds(time))
    }
}
