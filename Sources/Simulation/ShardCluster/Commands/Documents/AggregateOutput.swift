import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// `$out` and `$merge`: results are written through the router like other documents.
extension Cluster {
    /// - Throws: InvalidOptions (72) if a pipeline with `$out` or `$merge` has read concern `linearizable`.
    static func requireWritableConcern(_ output: Stage?, _ request: CommandRequest) throws(CommandError) {
        guard let output, request.readConcern.level == .linearizable else { return }
        let name = if case .out = output { "$out" } else { "$merge" }
        throw .invalidOptions(
            "Command \(request.calledAs) does not support \(request.readConcern.serverText) :: caused by :: \(name) "
                + "cannot be used with a 'linearizable' read concern level")
    }

    /// Returns the time that writing takes.
    mutating func write(
        _ results: [BSONDocument], by output: Stage, _ constants: ExpressionConstants,
        _ request: CommandRequest
    ) throws(CommandError) -> Micros {
        switch output {
        case .out(let stage):
            return try replace(
                Namespace(checking: stage.database ?? request.database, stage.collection), results, request)
        case .merge(let stage):
            let target = try Namespace(checking: stage.database ?? request.database, stage.collection)
            return try merge(results, into: target, stage, constants, request)
        default: return 0
        }
    }

    private mutating func replace(
        _ name: Namespace, _ results: [BSONDocument], _ request: CommandRequest
    ) throws(CommandError) -> Micros {
        guard catalog.collections[name] == nil else {
            throw .location(28769, "\(name) cannot be sharded: $out to a sharded collection is not allowed")
        }
        try requireWritable(name)
        let old = firstShare(of: name)
        try old?.requireInsertable()
        guard old?.options?.capped == nil else {
            throw .location(17152, "namespace '\(name)' is capped so it can't be used for $out")
        }
        var staged = self
        let indexes = old?.indexes ?? []
        staged.dropCollection(name)
        try staged.createImplicitly(name, options: old?.options)
        let route = try staged.writeRoute(name, request)
        var batch = WriteBatch()
        for document in results { batch.wrote(on: try staged.insert(document, into: name, route, request)) }
        if case .one(let shard) = route {
            for index in indexes where index.name != IndexSpec.id.name {
                try staged.change(name, on: shard) { stored throws(CommandError) in
                    try stored.createIndex(index, materialiseLimit: CrudLimits.materialised)
                }
            }
        }
        self = staged
        return batch.latency + CommandCosts.metadata
    }
}
