import BSON
import QueryLanguage

extension Cluster {
    /// Explains a pipeline that starts with `$documents`. It reads no collection, so it has stages but no query plan.
    mutating func explainDocuments(
        _ stages: [BSONValue], _ request: CommandRequest, executes: Bool
    ) throws(CommandError) -> CommandOutcome {
        let constants = try constants(try Self.aggregateArguments(request), on: nil)
        let pipeline = try self.pipeline(stages, constants, hasCollection: false)
        var shown = stages
        if executes, var last = shown.popLast()?.document {
            let results = try pipeline.results(of: [], environment(request.database, constants, StepBudget(), request))
            last.append("nReturned", .int64(Int64(results.count)))
            shown.append(.document(last))
        }
        var reply: BSONDocument = ["explainVersion": "1", "stages": .array(shown)]
        if request.isOnRouter, topology.sharded,
            let shard = catalog.database(request.database)?.primary ?? activeShards.first
        {
            reply.append("host", .string(host(of: .primary(shard))))
            reply = ["splitPipeline": .null, "shards": .document([self[shard].name: .document(reply)])]
        }
        reply.append(fieldsOf: ExplainReport.footer(for: request.document))
        return .reply(success(reply), latency: CommandCosts.catalogRead)
    }
}
