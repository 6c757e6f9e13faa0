package import BSON
package import SimKernel

/// Reads a real cluster's shards and chunks through the shell's initial connection, using only read commands.
package struct RemoteCatalog {
    package struct Shard: Sendable {
        package let name: String
        /// "set/host,host".
        package let host: String
        package let isDraining: Bool
        package let zones: [String]
        package var chunks = 0
        /// The shard's data, excluding orphaned documents.
        package var data = Amount()
    }

    package struct Amount: Sendable {
        package var documents: Int64 = 0
        package var bytes: Int64 = 0
    }

    /// What a shard stores of a sharded collection.
    package struct Share: Sendable {
        package let namespace: String
        package let shard: String
        package let owned: Amount
        let orphaned: Amount
    }

    let cluster: any RemoteCluster

    package init(_ cluster: any RemoteCluster) { self.cluster = cluster }

    /// The shards in the order in which they were added, without their statistics.
    package func shardList() throws(ShellError) -> [Shard] {
        guard try command(["hello": 1], on: "admin")["msg"]?.string == "isdbgrid" else {
            throw ShellError(
                "", "This server is not a router of a sharded cluster.",
                remedy: "Pass the address of a mongos to --uri.")
        }
        return (try command(["listShards": 1], on: "admin")["shards"]?.array ?? []).compactMap(\.document).map {
            entry in
            Shard(
                name: entry["_id"]?.string ?? "", host: entry["host"]?.string ?? "",
                isDraining: entry["draining"]?.truthy == true, zones: entry["tags"]?.array?.compactMap(\.string) ?? [])
        }
    }

    /// The shards with their chunks and data, from the servers' counters. The config database is left out.
    package func shards() throws(ShellError) -> [Shard] {
        var shards: [Shard] = try shardList()
        func update(_ name: String?, _ change: (inout Shard) -> Void) {
            if let index = shards.firstIndex(where: { $0.name == name }) { change(&shards[index]) }
        }
        let ids: [BSONValue] = try collections().compactMap { $0["uuid"] }
        let match: BSONValue = ["$match": ["uuid": ["$in": .array(ids)]]]
        let group: BSONValue = ["$group": ["_id": "$shard", "chunks": ["$sum": 1]]]
        for row in try documents(["aggregate": "chunks", "pipeline": [match, group], "cursor": [:]], on: "config") {
            update(row["_id"]?.string) { $0.chunks = Int(row["chunks"].count) }
        }
        for database in try config("databases").compactMap({ $0["_id"]?.string }) {
            for (host, stats) in try command(["dbStats": 1], on: database)["raw"]?.document ?? [:] {
                update(shards.first { $0.host.prefix { $0 != "/" } == host.prefix { $0 != "/" } }?.name) { shard in
                    shard.data.documents &+= (stats.document?["objects"]).count
                    shard.data.bytes &+= (stats.document?["dataSize"]).count
                }
            }
        }
        for share in try shares() {
            update(share.shard) { shard in
                shard.data.documents &-= share.orphaned.documents
                shard.data.bytes &-= share.orphaned.bytes
            }
        }
        return shards
    }

    /// The `config.collections` entries of the sharded collections.
    package func collections() throws(ShellError) -> [BSONDocument] {
        try config("collections", sort: ["_id": 1]).filter {
            $0["unsplittable"]?.truthy != true && $0["_id"]?.string?.hasPrefix("config.") == false
        }
    }

    package func chunks(of collection: BSONDocument) throws(ShellError) -> [BSONDocument] {
        try config("chunks", where: ["uuid": collection["uuid"] ?? .null], sort: ["min": 1])
    }

    package func shares() throws(ShellError) -> [Share] {
        let request: BSONDocument = ["aggregate": 1, "pipeline": [["$shardedDataDistribution": [:]]], "cursor": [:]]
        return try documents(request, on: "admin").flatMap { (entry: BSONDocument) -> [Share] in
            guard let namespace = entry["ns"]?.string, !namespace.hasPrefix("config.") else { return [] }
            return (entry["shards"]?.array ?? []).compactMap(\.document).map { part in
                Share(
                    namespace: namespace, shard: part["shardName"]?.string ?? "",
                    owned: Amount(documents: part["numOwnedDocuments"].count, bytes: part["ownedSizeBytes"].count),
                    orphaned: Amount(documents: part["numOrphanedDocs"].count, bytes: part["orphanedSizeBytes"].count))
            }
        }
    }

    package func config(
        _ collection: String, where filter: BSONDocument = [:], sort: BSONDocument = [:]
    ) throws(ShellError) -> [BSONDocument] {
        try documents(
            ["find": .string(collection), "filter": .document(filter), "sort": .document(sort)], on: "config")
    }

    package func command(
        _ command: BSONDocument, on database: String, node: String? = nil, timeout: Micros? = nil
    ) throws(ShellError) -> BSONDocument {
        let reply: BSONDocument = cluster.run(command, database: database, on: node, timeout: timeout)
        guard reply["ok"]?.truthy == true else { throw ShellError(server: reply, at: nil) }
        return reply
    }

    private func documents(_ request: BSONDocument, on database: String) throws(ShellError) -> [BSONDocument] {
        var cursor: BSONDocument = try command(request, on: database)["cursor"]?.document ?? [:]
        var found: [BSONValue] = cursor["firstBatch"]?.array ?? []
        while let id = cursor["id"]?.int64, id != 0 {
            let name = String((cursor["ns"]?.string ?? "").drop { $0 != "." }.dropFirst())
            let next: BSONDocument = ["getMore": .int64(id), "collection": .string(name)]
            cursor = try command(next, on: database)["cursor"]?.document ?? [:]
            found += cursor["nextBatch"]?.array ?? []
        }
        return found.compactMap(\.document)
    }
}

extension BSONValue? {
    /// A numeric field of a reply, of any number type; 0 if it is missing.
    var count: Int64 { self?.double.flatMap { Int64(exactly: $0.rounded()) } ?? 0 }
}
