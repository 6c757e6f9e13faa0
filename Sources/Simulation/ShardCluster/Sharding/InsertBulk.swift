import BSON
package import QueryLanguage
package import ShardStorage

/// Where a batch of a load was inserted.
package struct BulkResult: Sendable {
    /// The number of documents on each shard. Shards that received none are omitted.
    package let perShard: [(shard: ShardID, count: Int64)]
    /// Oplog entries on disturbed shards, which may still roll them back.
    var written: [OperationContext.Written] = []
}

extension Cluster {
    /// Inserts a generated batch through a router, and creates the collection if necessary.
    ///
    /// O(key intervals of the shards), independent of the number of documents.
    /// - Throws: BadValue (2) for an invalid batch, IllegalOperation (20) if an index cannot hold generated documents.
    package mutating func insertBulk(
        _ name: Namespace, _ batch: BulkBatch, router: Int = 0
    ) throws(CommandError) -> BulkResult {
        try batch.validate()
        try requireWritable(name)
        try requireInsertable(name)
        try requireNoMovePrimary(name)
        try createImplicitly(name)
        let shape = BulkShape(batch)
        let parts = try bulkParts(of: shape, in: name, router: router)
        for part in parts {
            try requireDiskSpace(on: part.shard)
            _ = try shards[part.shard.slot].collections.update(name) { stored throws(CommandError) in
                try stored.checkTakesBulk(field: batch.field)
            }
        }
        for part in parts {
            if self[.shard(part.shard)].isDisturbed, let old = self[part.shard].collections[name]?.bulkSnapshot {
                appendUndo(.storage(.bulk(old)), of: name, on: part.shard)
            }
            _ = shards[part.shard.slot].collections.update(name) { stored in
                if stored.bulk.repeatBatch(shape, ranks: part.ranks, firstNumber: batch.firstNumber) { return }
                for ranks in part.ranks {
                    stored.bulk.append(BulkRun(shape: shape, ranks: ranks, firstNumber: batch.firstNumber))
                }
            }
            recordBulk(batch, part, in: name, on: part.shard)
        }
        return BulkResult(perShard: parts.map { ($0.shard, $0.count) })
    }

    /// Distributes a batch over shards by a routing table that all of them accept.
    private mutating func bulkParts(
        of shape: BulkShape, in name: Namespace, router: Int
    ) throws(CommandError) -> [BulkRoutes.Part] {
        let targets = try shardsOwning(name, nil, router: router)
        guard let table = placement(of: name, router: router)?.table else {
            return targets.map { BulkRoutes.Part(shard: $0, ranks: [0..<shape.count]) }
        }
        // Routing costs more than inserting a small batch one by one, so it is skipped if the batch will be refused.
        if let first = targets.first, shards[first.slot].collections.read(name, { $0.options != nil }) == true {
            try self[first].collections[name]?.checkTakesBulk(field: shape.field)
        }
        return try bulkRoutes.route(shape, by: table)
    }

    /// One oplog entry for a shard's part of a batch.
    private mutating func recordBulk(_ batch: BulkBatch, _ part: BulkRoutes.Part, in name: Namespace, on shard: ShardID)
    {
        var object = BSONBuilder(reservingCapacity: 64 + batch.field.utf8.count)
        object.append("field", batch.field)
        object.append("low", batch.low)
        object.append("width", batch.width)
        object.append("count", part.count)
        object.append("first", batch.firstNumber)
        let bytes = topology.hasRealisticOplog ? part.count * BulkShape(batch).documentBytes : 0
        record(
            .bulk, in: name, object.finished(), on: shard, as: .generated(batch, ranks: part.ranks), virtualBytes: bytes
        )
    }
}
