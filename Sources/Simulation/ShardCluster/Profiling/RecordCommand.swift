import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// Offers a finished command to the logs of the process that received it and of the members that worked on it.
    mutating func recordCommand(_ request: CommandRequest, reply: @autoclosure () -> BSONDocument, cost: Micros) {
        guard mayRecord(request, cost: cost), running.context.obstacle == nil, let name = request.loggedNamespace
        else { return }
        let limit = request.timeLimit ?? .max
        let reply = cost + request.delay > limit ? CommandError.timeLimitExceeded.reply : reply()
        let totals = request.figures(in: reply)
        let origin = running.work.originatingCommand
        let comment = request.document["comment"] ?? origin?["comment"]
        let application = clients[request.client].application
        let works = running.work.shards.isEmpty ? presumedWork(of: request, on: name) : running.work.shards
        let shardCount = Set(works.map(\.shard)).count

        func record(_ statement: BSONDocument?, _ figures: BSONDocument, duration: Micros, at node: NodeAddress) {
            let command = LoggedOperation.truncated((statement ?? request.document).setting("comment", comment))
            let operation = LoggedOperation(
                kind: request.loggedKind, namespace: name, command: command, originatingCommand: origin,
                figures: figures,
                application: application, time: now, duration: min(duration, limit),
                queued: min(queueing(of: request, at: node), limit))
            logs.record(operation, at: host(of: node))
        }

        if request.isOnRouter || works.isEmpty {
            var figures: BSONDocument = works.isEmpty ? [:] : ["nShards": .integer(shardCount)]
            if let hash = works.first?.figures["queryHash"] { figures.append("queryHash", hash) }
            figures.append(fieldsOf: totals)
            record(nil, figures, duration: cost + request.delay, at: request.node)
        }
        for work in works {
            var figures = work.plan.map { LoggedOperation.figures(of: $0, work.examined) } ?? [:]
            figures.append(fieldsOf: work.figures)
            let isWhole = works.count == 1 && work.statement == nil
            if reply["ok"]?.truthy == true { figures.append(fieldsOf: work.counts(for: request)) }
            if isWhole || totals.contains("errCode") { for (key, value) in totals { figures[key] = value } }
            let node = member(of: work.shard, running: request)
            let delay = request.isOnRouter ? queueing(of: request, at: node) : request.delay
            record(work.statement, figures, duration: (isWhole ? cost : work.cost ?? cost) + delay, at: node)
        }
    }

    private func queueing(of request: CommandRequest, at node: NodeAddress) -> Micros {
        switch node {
        case .primary(let shard), .member(let shard, _):
            min(request.delay, loadActivity.waits.dropFirst(shard.slot).first ?? 0)
        default: 0
        }
    }

    /// The shards of a routed command that has noted no work; none if they are unknown.
    private func presumedWork(of request: CommandRequest, on name: Namespace) -> [ShardWork] {
        guard request.isOnRouter else { return [] }
        guard running.work.targets.isEmpty else { return running.work.targets.map { ShardWork(shard: $0) } }
        let holders = shards(holding: name)
        let isTargeted = request.definition?.target != nil || request.traits.contains(.continuesCursor)
        return isTargeted && holders.count > 1 ? [] : holders.map { ShardWork(shard: $0) }
    }

    private func member(of shard: ShardID, running request: CommandRequest) -> NodeAddress {
        for case .member(.shard(shard), let index)? in [running.context.reader] + running.context.otherReaders {
            return .member(shard, index)
        }
        return request.isOnRouter ? .primary(shard) : request.node
    }
}

extension ShardWork {
    fileprivate func counts(for request: CommandRequest) -> BSONDocument {
        if let returned { return ["nreturned": .integer(returned)] }
        guard statement != nil || request.name == "findAndModify" else { return [:] }
        if statement?.contains("u") == false || request.document["remove"]?.truthy == true {
            return ["ndeleted": .integer(deleted)]
        }
        return ["nMatched": .integer(matched), "nModified": .integer(modified), "nUpserted": .integer(upserted)]
    }
}

extension CommandRequest {
    /// Nil unless the command is about collections. Others are not recorded, so no password reaches a log.
    var loggedNamespace: Namespace? {
        if name == "getMore" { return try? Namespace(checking: database, document["collection"]?.string ?? "") }
        guard case .onCollection? = definition?.privilege else { return nil }
        return try? namespace()
    }

    fileprivate var loggedKind: LoggedOperation.Kind {
        switch operationKind {
        case .query: .query
        case .insert: .insert
        case .update: .update
        case .delete: .remove
        case .getmore: .getmore
        default: .command
        }
    }

    /// The error or the counts of the whole command.
    fileprivate func figures(in reply: BSONDocument) -> BSONDocument {
        if let message = reply["errmsg"]?.string {
            return [
                "ok": .double(0), "errMsg": .string(LoggedOperation.truncated(text: message)),
                "errName": reply["codeName"] ?? .null, "errCode": reply["code"] ?? .null,
            ]
        }
        let count = Int(reply["n"]?.int64 ?? 0)
        switch loggedKind {
        case .insert: return ["ninserted": .integer(count)]
        case .remove: return ["ndeleted": .integer(count)]
        case .update:
            let upserted = reply.elementCount(of: "upserted")
            var figures: BSONDocument = ["nMatched": .integer(count - upserted), "nModified": reply["nModified"] ?? 0]
            if upserted > 0 { figures.append("nUpserted", .integer(upserted)) }
            return figures
        case .query, .getmore, .command:
            guard let cursor = reply["cursor"]?.document else { return [:] }
            return ["nreturned": .integer(cursor.elementCount(of: name == "getMore" ? "nextBatch" : "firstBatch"))]
        }
    }
}
