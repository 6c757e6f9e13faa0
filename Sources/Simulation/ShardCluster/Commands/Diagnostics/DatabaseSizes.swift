import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// What one or several shards store of a database.
private struct DatabaseTotals {
    var collections = 0
    var views = 0
    var indexes = 0
    var objects: Int64 = 0
    var dataBytes: Int64 = 0
    var freeBytes: Int64 = 0
    var indexBytes: Int64 = 0
    var diskUsedBytes: Int64 = 0
    var diskBytes: Int64 = 0

    var exists: Bool { collections + views > 0 }
    var totalBytes: Int64 { dataBytes + freeBytes + indexBytes }
}

/// The sizes in dbStats and listDatabases. A member reports its own shard, and a router adds up all shards.
extension Cluster {
    mutating func databaseStatistics(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["scale", "freeStorage"])
        let scale = try arguments.integer("scale") ?? 1
        guard scale > 0 else { throw .badValue("BSON field 'dbStats.scale' value must be greater than 0") }
        contact(activeShards)
        let measured = measuredShards(request)
        var raw = BSONDocument()
        for shard in measured {
            let own = totals(of: request.database, on: [shard], at: request.node)
            let part = report(own, request, scale: scale, isRouted: false).setting("ok", .double(1))
            raw.append(self[shard].replicaSet.connectionString, .document(part))
        }
        let sum = totals(of: request.database, on: measured, at: request.node)
        var reply: BSONDocument = request.isOnRouter ? ["raw": .document(raw)] : [:]
        reply.append(fieldsOf: report(sum, request, scale: scale, isRouted: request.isOnRouter))
        return .reply(success(reply), latency: CommandCosts.catalogRead)
    }

    /// The entries of listDatabases. A database is listed only while it has a collection or a view.
    func databaseEntries(_ request: CommandRequest) -> [BSONDocument] {
        let measured = measuredShards(request)
        let hasLocal = isShardMember(request.node)
        let stored = measured.flatMap { self[$0].collections.names.map(\.database) }
        return Set(databaseNames + stored + (hasLocal ? ["local"] : [])).sorted().compactMap { name in
            var sizes: [(shard: String, bytes: Int64)] = ["admin", "config"].contains(name) ? [("config", 0)] : []
            for shard in measured {
                let own = totals(of: name, on: [shard], at: request.node)
                if own.exists { sizes.append((self[shard].name, own.totalBytes)) }
            }
            if name == "local", hasLocal {
                sizes = reportingShards(request).map { (self[$0].name, self[$0].oplog.bytes) }
            }
            guard !sizes.isEmpty else { return nil }
            let size: Int64 = sizes.reduce(0) { $0 + $1.bytes }
            let entry: BSONDocument = ["name": .string(name), "sizeOnDisk": .int64(size), "empty": false]
            guard request.isOnRouter else { return entry }
            return entry.setting("shards", .document(BSONDocument(sizes.map { ($0.shard, .int64($0.bytes)) })))
        }
    }

    /// The shards whose sizes a node reports; none for a config server.
    func measuredShards(_ request: CommandRequest) -> [ShardID] {
        if request.isOnRouter { return activeShards }
        return isShardMember(request.node) ? reportingShards(request) : []
    }

    private func isShardMember(_ node: NodeAddress) -> Bool {
        switch node {
        case .primary, .member: true
        default: false
        }
    }

    private func totals(of database: String, on shards: [ShardID], at node: NodeAddress) -> DatabaseTotals {
        var sum = DatabaseTotals()
        for shard in shards {
            let member = reportingMember(of: shard, at: node)
            if showsViews(of: database, at: .primary(shard)) { sum.views = views(in: database).count }
            let before = sum.collections
            // The names are sorted, so listing many databases does not read all collections for each.
            let names = self[shard].collections.names
            let first = names.indices.partitioningIndex { names[$0] >= Namespace(database, "") }
            for name in names[first...].prefix(while: { $0.database == database }) {
                guard let stored = self[shard].collections[name] else { continue }
                sum.collections += 1
                sum.indexes += stored.indexes.count
                sum.objects += Int64(stored.weightedCount)
                sum.dataBytes += stored.weightedBytes
                sum.freeBytes += stored.freeBytes(on: member)
                sum.indexBytes += stored.totalIndexBytes
            }
            // A server reports no disk for a database that it does not store.
            guard sum.collections > before, let disk = diskReadings[.member(shard, member)] else { continue }
            sum.diskUsedBytes += disk.usedBytes
            sum.diskBytes += disk.totalBytes
        }
        return sum
    }

    private func report(_ sum: DatabaseTotals, _ request: CommandRequest, scale: Int64, isRouted: Bool) -> BSONDocument
    {
        // Members send longs, and a router narrows their sums.
        func total(_ number: Int64) -> BSONValue { isRouted ? .integer(number) : .int64(number) }
        func counted(_ number: Int) -> BSONValue { isRouted ? .integer(number) : .int64(Int64(number)) }
        func scaled(_ bytes: Int64) -> BSONValue { .double(Double(bytes) / Double(scale)) }
        let average = Double(sum.dataBytes) / Double(max(1, sum.objects))
        var report: BSONDocument = [
            "db": .string(request.database), "collections": total(Int64(sum.collections)), "views": counted(sum.views),
            "objects": total(sum.objects), "avgObjSize": .double(average), "dataSize": scaled(sum.dataBytes),
            "storageSize": scaled(sum.dataBytes + sum.freeBytes), "freeStorageSize": scaled(sum.freeBytes),
            "indexes": counted(sum.indexes), "indexSize": scaled(sum.indexBytes), "indexFreeStorageSize": scaled(0),
            "totalSize": scaled(sum.totalBytes), "totalFreeStorageSize": scaled(sum.freeBytes),
            "scaleFactor": total(scale),
        ]
        if request.document["freeStorage"]?.truthy != true {
            for key in ["freeStorageSize", "indexFreeStorageSize", "totalFreeStorageSize"] { report[key] = nil }
        }
        return report.setting("fsUsedSize", scaled(sum.diskUsedBytes)).setting("fsTotalSize", scaled(sum.diskBytes))
    }
}
