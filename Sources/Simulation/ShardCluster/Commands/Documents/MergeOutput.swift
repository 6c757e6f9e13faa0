import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// `$merge`: each result updates the document that it matches, or is inserted.
extension Cluster {
    mutating func merge(
        _ results: [BSONDocument], into name: Namespace, _ stage: MergeStage, _ constants: ExpressionConstants,
        _ request: CommandRequest
    ) throws(CommandError) -> Micros {
        try requireWritable(name)
        let fields = try matchFields(of: stage, in: name, constants.collation, request)
        var batch = WriteBatch()
        let route = try writeRoute(name, request)
        for result in results {
            WorkMeter.spend(8)
            // Only a missing `_id` is generated.
            let document =
                fields.contains("_id") && result["_id"] == nil
                ? BSONDocument([("_id", .objectID(clock.objectID(at: now)))] + result.map { ($0.key, $0.value) })
                : result
            let matcher = try Matcher(filter(for: document, on: fields), constants: .comparing(by: constants.collation))
            if let found = try findOne(name, FindQuery(matcher), request, &batch) {
                guard let changed = try Self.merged(document, into: found.document, stage, constants) else { continue }
                try requireSameShardKey(changed, as: found.document, in: name)
                _ = try store(
                    changed, for: found, by: Self.style(of: stage, document), in: name, isMulti: false, request, &batch)
                continue
            }
            switch stage.whenNotMatched {
            case .insert:
                do throws(CommandError) { batch.wrote(on: try insert(document, into: name, route, request)) } catch {
                    throw error.hasCode(.duplicateKey)
                        ? error.inside("$merge failed due to a DuplicateKey error") : error
                }
            case .discard: continue
            case .fail:
                throw CommandError(
                    .mergeStageNoMatchingDocument,
                    "$merge could not find a matching document in the target collection for at least one document in the source collection"
                )
            }
        }
        return batch.latency
    }

    /// The fields of `on`, which need a unique index. The default is `_id` and the shard key.
    private func matchFields(
        of stage: MergeStage, in name: Namespace, _ collation: Collation, _ request: CommandRequest
    ) throws(CommandError) -> [String] {
        if stage.on.isEmpty {
            let key = shardKey(of: name)?.fields.map(\.name) ?? []
            return key.contains("_id") ? key : key + ["_id"]
        }
        let isUnique = firstShare(of: name)?.indexes.contains {
            $0.unique && $0.collation == collation && !$0.sparse && $0.partialFilter == nil
                && Set($0.key.keys) == Set(stage.on)
        }
        guard stage.on == ["_id"] || isUnique == true else {
            throw .location(
                request.isOnRouter && topology.sharded ? 51190 : 51183,
                "Cannot find index to verify that join fields will be unique")
        }
        return stage.on
    }

    private func filter(for document: BSONDocument, on fields: [String]) throws(CommandError) -> BSONDocument {
        var filter = BSONDocument()
        for field in fields {
            guard let value = document.value(at: FieldPath(field).parts), !value.isNullish else {
                throw .location(
                    51132, "$merge write error: 'on' field '\(field)' cannot be missing, null, undefined or an array")
            }
            if case .array = value { throw .location(51185, "$merge write error: 'on' field '\(field)' is an array") }
            filter.append(field, ["$eq": value])
        }
        return filter
    }

    /// The writes of `$merge` are not retryable, so they cannot change a shard key.
    private func requireSameShardKey(
        _ changed: BSONDocument, as old: BSONDocument, in name: Namespace
    ) throws(CommandError) {
        guard let pattern = shardKey(of: name), try pattern.key(of: changed) != pattern.key(of: old) else { return }
        throw .illegalOperation(
            "Must run update to shard key field in a multi-statement transaction or with retryWrites: true.")
    }

    /// How the server writes a result into an existing document.
    private static func style(of stage: MergeStage, _ result: BSONDocument) -> UpdateStyle {
        switch stage.whenMatched {
        case .merge: (try? UpdateExpression(["$set": .document(result)]).style) ?? .pipeline
        case .pipeline: .pipeline
        default: .replacement
        }
    }

    /// The new version of an existing document; nil keeps it.
    private static func merged(
        _ new: BSONDocument, into old: BSONDocument, _ stage: MergeStage, _ constants: ExpressionConstants
    ) throws(CommandError) -> BSONDocument? {
        switch stage.whenMatched {
        case .keepExisting: return nil
        case .replace:
            var replacement = new
            if let id = old["_id"], new["_id"] == nil {
                replacement = BSONDocument([("_id", id)] + new.map { ($0.key, $0.value) })
            }
            return try UpdateExpression(.document(replacement)).apply(to: old)
        case .merge:
            var result = old
            for (key, value) in new { result[key] = value }
            return try UpdateExpression(.document(result)).apply(to: old)
        case .fail:
            throw .duplicateKey(
                "$merge with whenMatched: fail found an existing document with the same values for the 'on' fields",
                pattern: ["_id": 1], value: ["_id": old["_id"] ?? .null])
        case .pipeline(let stages):
            let inner = try stage.constants(for: new, constants)
            return try UpdateExpression(.array(stages), constants: inner).apply(to: old, constants: inner)
        }
    }
}
