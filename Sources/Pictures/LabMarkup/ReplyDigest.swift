/// Selects the most useful fields of the long replies that learners see often. The fields keep their names and nesting,
/// so that a learner can address them in a command.
enum ReplyDigest {
    /// Nil for any other output.
    static func of(_ reply: [PrintedValue]) -> [PrintedValue]? {
        guard let first = reply.first else { return nil }
        if first.head == "shardingVersion" { return status(reply) }
        if first.head.hasPrefix("Shard "), reply.contains(where: { $0.head == "Totals" }) { return distribution(reply) }
        guard reply.count == 1 else { return nil }
        if first["queryPlanner"] != nil { return [first.keeping(planKeys)] }
        if first["shards"]?.entries?.first?["queryPlanner"] != nil { return [pipelinePlan(first)] }
        return inserted(first).map { [$0] }
    }

    private static let planKeys: Set<String> = [
        "queryPlanner", "winningPlan", "stage", "shards", "shardName", "inputStage", "inputStages", "indexName",
        "executionStats", "nReturned", "executionTimeMillis", "totalKeysExamined", "totalDocsExamined",
    ]

    /// A router's plan of an aggregation: the whole split, then the plan of each shard.
    private static func pipelinePlan(_ reply: PrintedValue) -> PrintedValue {
        let names = reply["shards"]?.entries?.map(\.key) ?? []
        let shards = reply["shards"]?.keeping(planKeys.union(names))
        let entries = [reply["mergeType"], reply["mergeShardId"], reply["splitPipeline"], shards]
        return PrintedValue(head: reply.head, entries: entries.compactMap(\.self))
    }

    /// The reply to `sh.status()`, with each collection at the top level.
    private static func status(_ reply: [PrintedValue]) -> [PrintedValue] {
        var digest: [PrintedValue] = []
        for (title, value) in zip(reply, reply.dropFirst()) {
            switch title.head {
            case "shards": digest.append(value.keeping(["_id", "draining", "tags"]).named("shards"))
            case "balancer":
                let hidden = ["Failed balancer rounds", "Migration Results"]
                var balancer: PrintedValue = value
                balancer.entries?.removeAll { hidden.contains(where: $0.key.hasPrefix) }
                digest.append(balancer.named("balancer"))
            case "databases":
                for entry in value.entries ?? [] {
                    digest += [entry["database"]?.keeping(["_id", "primary"])].compactMap(\.self)
                    digest += (entry["collections"]?.entries ?? []).map { $0.dropping(["unique", "last modified"]) }
                }
            default: break
            }
        }
        return digest
    }

    /// The reply to `getShardDistribution()`, with one line for each shard.
    private static func distribution(_ reply: [PrintedValue]) -> [PrintedValue] {
        zip(reply, reply.dropFirst()).filter { $1.head.hasPrefix("{") }.map { title, value in
            guard title.head.hasPrefix("Shard ") else { return value.named(title.head) }
            return value.keeping(["data", "docs", "chunks"]).named(
                title.head.split(separator: " ").prefix(2).joined(separator: " "))
        }
    }

    /// The reply to `insertMany`, with the first id.
    private static func inserted(_ reply: PrintedValue) -> PrintedValue? {
        guard let index = reply.entries?.firstIndex(where: { $0.key == "insertedIds" }),
            let ids = reply.entries?[index].entries, ids.count > 3, let last = ids.last
        else { return nil }
        let omitted: Int? = last.head.hasPrefix("... and ") ? Int(last.head.filter(\.isNumber).prefix(9)) : nil
        var digest: PrintedValue = reply
        digest.entries?[index].entries = [ids[0], PrintedValue(head: "... and \(ids.count - 2 + (omitted ?? 1)) more")]
        return digest
    }
}

extension PrintedValue {
    fileprivate func named(_ name: String) -> PrintedValue { PrintedValue(head: "\(name): \(head)", entries: entries) }

    fileprivate func keeping(_ keys: Set<String>) -> PrintedValue { selecting(keys.contains) }

    fileprivate func dropping(_ keys: Set<String>) -> PrintedValue { selecting { !keys.contains($0) } }

    private func selecting(_ includes: (String) -> Bool) -> PrintedValue {
        PrintedValue(head: head, entries: entries?.filter { isList || includes($0.key) }.map { $0.selecting(includes) })
    }
}
