import BSON
import SimKernel

extension Cluster {
    /// serverStatus. A router also counts its StaleConfig errors.
    func serverStatus(_ request: CommandRequest) -> BSONDocument {
        var reply: BSONDocument = [
            "host": .string(host(of: request.node)), "version": .string(ServerVersion.text),
        ]
        let process = servers.isInUse ? server(at: request.node).map { servers.processes[$0] } : nil
        let start = process?.startedAt
        switch request.node {
        case .router(let index):
            reply.append("process", "mongos")
            appendUptime(since: routers[index].startedAt, to: &reply)
            reply.append("shardingStatistics", .document(routerStatistics(routers[index])))
        case .primary(let shard), .member(let shard, _):
            reply.append("process", "mongod")
            appendUptime(since: start ?? self[shard].joinedAt, to: &reply)
            reply.append("shardingStatistics", .document(shardStatistics(shard)))
        case .config, .configMember:
            reply.append("process", "mongod")
            appendUptime(since: start ?? 0, to: &reply)
        case .server(let index):
            reply.append("process", .string(servers.processes[index].line.program.rawValue))
            appendUptime(since: servers.processes[index].startedAt, to: &reply)
        case .nowhere: break
        }
        if let process = countingProcess(at: request.node) {
            reply.append("opcounters", .document(operationCounters.document(of: process)))
            if !request.isOnRouter, !isStandalone(request.node) {
                reply.append("repl", .document(replicationStatus(of: request.node)))
            }
            if !request.isOnRouter {
                let examined = operationCounters.document(of: process, [.scanned, .scannedObjects])
                reply.append("globalLock", .document(loadQueues(at: request.node)))
                reply.append("metrics", ["queryExecutor": .document(examined)])
            }
        }
        if !request.isOnRouter { reply.append("storageEngine", ["name": "wiredTiger"]) }
        reply.append("transactions", .document(transactionStatistics(request)))
        if let line = process?.line, line.program == .mongod {
            let megabytes = Int64(exactly: ((line.cacheSizeGB ?? Self.defaultCacheGB) * 1_024).rounded(.down)) ?? 0
            reply.append("wiredTiger", ["cache": ["maximum bytes configured": .int64(megabytes << 20)]])
        }
        return success(reply)
    }

    /// WiredTiger's default on a host with 16 GB of memory: half of what exceeds 1 GB.
    private static let defaultCacheGB: Double = 7.5

    /// The part of hello that describes the replica set.
    private func replicationStatus(of node: NodeAddress) -> BSONDocument {
        let request = CommandRequest(calledAs: "hello", document: ["hello": 1], database: "admin", node: node)
        return BSONDocument(Array(hello(request).prefix { $0.key != "maxBsonObjectSize" }))
    }

    private func appendUptime(since start: Int64, to reply: inout BSONDocument) {
        let span = now - start
        reply.append("uptime", .double(Double(span / 1_000_000)))
        reply.append("uptimeMillis", .int64(span / 1000))
        reply.append("uptimeEstimate", .int64(span / 1_000_000))
        reply.append("localTime", .date(VirtualDate.ms(now)))
    }

    private func routerStatistics(_ router: Router) -> BSONDocument {
        [
            "catalogCache": [
                "numDatabaseEntries": .int64(Int64(catalog.databases.count)),
                "numCollectionEntries": .int64(Int64(router.tables.count)),
                "countStaleConfigErrors": .int64(Int64(router.staleConfigErrors)),
                "countFullRefreshesStarted": .int64(Int64(router.refreshes)),
                "countFailedRefreshes": .int64(0),
            ]
        ]
    }

    private func shardStatistics(_ shard: ShardID) -> BSONDocument {
        var donated: Int64 = 0
        var received: Int64 = 0
        var cloned: Int64 = 0
        for record in migrations.history where record.outcome == .committed {
            if record.from == shard { donated += 1 }
            if record.to == shard {
                received += 1
                cloned += Int64(record.documents)
            }
        }
        let orphans = self[shard].orphans.reduce(0) { $0 + Int64($1.documents) }
        return [
            "countDonorMoveChunkCommitted": .int64(donated), "countRecipientMoveChunkStarted": .int64(received),
            "countDocsClonedOnRecipient": .int64(cloned),
            "rangeDeleterTasks": .integer(Int64(self[shard].orphans.count)),
            "countDocsOrphaned": .int64(orphans),
        ]
    }
}
