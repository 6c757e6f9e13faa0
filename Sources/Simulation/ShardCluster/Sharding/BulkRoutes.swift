import BSON
import QueryLanguage
import ShardStorage

/// Caches how a routing table distributes batches of one shape over shards, because a load sends thousands of equal
/// batches.
struct BulkRoutes: Sendable {
    /// The documents of each batch that belong to one shard.
    struct Part: Sendable {
        let shard: ShardID
        /// One range of ranks for each range of keys that the shard owns.
        var ranks: [Range<Int64>]
        var count: Int64 { ranks.reduce(0) { $0 + Int64($1.count) } }
    }

    private struct Route: Sendable {
        let table: RoutingTable
        let shape: BulkShape
        /// By shard slot.
        let parts: [Part]
    }

    /// The maximum number of cached routes. More loads than this rarely run at once.
    private static let limit = 8
    private var routes: [Route] = []

    /// The route for a table and shape, computed on the first call and then cached.
    mutating func route(_ shape: BulkShape, by table: RoutingTable) throws(CommandError) -> [Part] {
        for index in routes.indices where routes[index].table === table && routes[index].shape == shape {
            return routes[index].parts
        }
        let route = Route(table: table, shape: shape, parts: try Self.parts(of: shape, by: table))
        if routes.count == Self.limit { routes.removeFirst() }
        routes.append(route)
        return route.parts
    }

    private static func parts(of shape: BulkShape, by table: RoutingTable) throws(CommandError) -> [Part] {
        if table.chunks.chunks.count == 1, let all = table.chunks.chunks.first {
            return [Part(shard: all.shard, ranks: [0..<shape.count])]
        }
        guard let first = table.pattern.fields.first, first.name.hasSameBytes(as: shape.field), !first.hashed else {
            return try constantKey(of: shape, by: table)
        }
        let indexing = BulkIndexing(trailingNulls: table.pattern.fields.count - 1)
        var byShard: [[Range<Int64>]] = []
        var start: Int64 = 0
        for span in table.spans {
            let end = shape.firstRank(withKeyFrom: indexing.first(atLeast: IndexKey(span.upper)))
            while byShard.count <= span.shard.slot { byShard.append([]) }
            if end > start { byShard[span.shard.slot].append(start..<end) }
            start = max(start, end)
            if start == shape.count { break }
        }
        return byShard.indices.filter { !byShard[$0].isEmpty }.map { Part(shard: ShardID($0), ranks: byShard[$0]) }
    }

    /// Documents without the shard key's fields all belong to the shard that owns null.
    private static func constantKey(of shape: BulkShape, by table: RoutingTable) throws(CommandError) -> [Part] {
        let names = table.pattern.fields.map(\.name)
        guard !names.contains(shape.field), !names.contains("_id"), !names.contains("pad") else {
            throw .illegalOperation(
                "generated documents of \(table.namespace) are keyed by \(shape.field), which must be the first field of "
                    + "the shard key, ascending")
        }
        let key = try table.pattern.key(of: [:])
        return [Part(shard: table.shard(owning: key), ranks: [0..<shape.count])]
    }
}
