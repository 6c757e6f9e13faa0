import BSON
import CloudPlatform
import ShardCluster
import SimKernel

/// Loads of queries on a collection whose chunks move and whose indexes change, while members fail.
extension ElasticSwarm {
    private static let fields = ["customer", "parcel", "total"]
    private static let orders: BSONValue = "shop.orders"

    mutating func makeQueries() {
        guard platform.hasCluster else { return }
        send(["shardCollection": Self.orders, "key": ["customer": 1]], to: "admin")
        for bound: Int32 in [10, 20] {
            send(["split": Self.orders, "middle": ["customer": .int32(bound)]], to: "admin")
        }
        let documents = (0..<90).map { (number: Int32) -> BSONValue in
            [
                "_id": .int32(number), "customer": .int32(number % 30), "parcel": .int32(number),
                "total": .int32(number % 9),
            ]
        }
        send(["insert": "orders", "documents": .array(documents)])
        for field in Self.fields {
            let query: BSONValue = [
                "name": .string(field), "rate": 1_000, "filter": .document([field: .string("$$doc.\(field)")]),
                "newest": field == "parcel" ? 10 : .null,
            ]
            call(
                "load.start",
                ["namespace": Self.orders, "clients": .int64(queryChance.int(in: 5...300)), "queries": [query]])
        }
    }

    mutating func actOnQueries() {
        guard platform.hasCluster else { return }
        let field = Self.fields[Int(queryChance.below(3))]
        switch queryChance.below(16) {
        case 0:
            send(["createIndexes": "orders", "indexes": [["key": .document([field: -1]), "name": .string(field)]]])
        case 1: send(["dropIndexes": "orders", "index": .string(field)])
        case 2:
            let (key, shard) = (queryChance.int(in: 0...29), "shard-0\(queryChance.int(in: 1...2))")
            send(["moveChunk": Self.orders, "find": ["customer": .int64(key)], "to": .string(shard)], to: "admin")
        case 3: call("load.rate", .string(field), .int64(1 << queryChance.int(in: 0...16)))
        case 4: call("load.pause", .int64(queryChance.int(in: 1...3)))
        case 5: call("load.resume")
        default: break
        }
    }

    /// Once the faults have ended, each query gets its full rate, finds its documents, and has the plan that fits the
    /// indexes.
    mutating func settleQueries() {
        guard platform.hasCluster else { return }
        call("load.resume")
        for field in Self.fields { call("load.rate", .string(field), 100) }
        pass(.minutes(2))
        let queries = platform.queriesSnapshot(in: cluster).queries
        if queries.count != Self.fields.count { violate("only \(queries.count) queries are running") }
        for (query, matches) in zip(queries, [3.0, 1, 10]) {
            if query.throughput < 99.9 { violate("\(query.name) runs \(query.throughput) times a second, not 100") }
            if query.returned != matches {
                violate("\(query.name) returns \(query.returned) documents, not \(matches)")
            }
            let isIndexed = query.usualShards.map {
                cluster.index(startingWith: query.name, of: query.namespace, on: $0) != nil
            }
            if !isIndexed.contains(!query.plan.indexes.isEmpty) { violate("\(query.name) has an outdated plan") }
        }
        call("load.stop")
    }

    private mutating func send(_ command: BSONDocument, to database: String = "shop") {
        _ = cluster.begin(command, database: database)
    }
}
