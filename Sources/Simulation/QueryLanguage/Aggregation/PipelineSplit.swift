package import BSON

/// A pipeline as a router divides it: the stages that each shard runs, and those that run on the merged results.
///
/// Only `explain` uses it; the sandbox runs a pipeline in one piece.
package struct PipelineSplit {
    /// The shard that holds a collection; nil if the collection is sharded.
    package typealias Owner = (_ database: String?, _ collection: String) -> String?

    private var shards: Pipeline
    private var merger: Pipeline
    /// The order in which the shards' results are merged.
    private var order: SortPattern?
    /// Whether the merger's first stage combines the groups of the shards.
    private var mergesGroups: Bool = false
    /// The stages other than filters, sorts, skips and limits. Optimising does not change their order.
    private let written: [BSONValue]
    private let owner: Owner

    package init(_ stages: [BSONValue], _ constants: ExpressionConstants, owner: @escaping Owner) throws(CommandError) {
        merger = try Pipeline(stages, variables: constants.variables.keys, constants: constants)
            .reordered(movingLimits: false)
        shards = merger.prefix(0)
        written = stages.flatMap(Self.expanded)
        self.owner = owner
        moveLimitsToSorts()
        moveStagesToShards()
        if let limit = Self.firstLimit(in: merger.stages[...]) { shards.stages.append(.limit(limit.count)) }
        // Unwinding after the merge sends fewer documents.
        while let last = shards.stages.last, case .unwind = last, !Self.isJoined(last, to: shards.stages.dropLast()) {
            merger.stages.insert(shards.stages.removeLast(), at: 0)
        }
    }

    /// The shard that must merge, because a stage reads or writes an unsharded collection there.
    package var mergeShard: String? { merger.stages.lazy.compactMap(requiredShard).first }

    /// The fields of the reply that describe the split.
    package func explanation(namespace: String) -> BSONDocument {
        var forms = written[...]
        var shardsPart = Self.shown(shards, taking: &forms)
        var cursors: BSONDocument = ["nss": .string(namespace)]
        if let order { cursors.append("sort", .document(order.specification)) }
        var mergerPart: [BSONValue] = [["$mergeCursors": .document(cursors)]]
        if mergesGroups, let group = shardsPart.last {
            mergerPart.append(Self.merging(group))
        } else if shards.pathsNeeded == nil, let paths = merger.pathsNeeded {
            shardsPart.append(Self.projection(of: paths))
        }
        mergerPart += Self.shown(merger.droppingFirst(mergesGroups ? 1 : 0), taking: &forms)
        var fields: BSONDocument = ["mergeType": .string(mergeType)]
        if let mergeShard { fields.append("mergeShardId", .string(mergeShard)) }
        fields.append("splitPipeline", ["shardsPart": .array(shardsPart), "mergerPart": .array(mergerPart)])
        return fields
    }

    private var mergeType: String {
        guard mergeShard == nil else { return "specificShard" }
        for stage in merger.stages {
            switch stage {
            case .unionWith, .merge: return "anyShard"
            default: continue
            }
        }
        return "mongos"
    }

    private func requiredShard(of stage: Stage) -> String? {
        switch stage {
        case .lookup(let lookup): lookup.from.flatMap { owner(nil, $0) }
        case .out(let out): owner(out.database, out.collection)
        case .merge(let merge): owner(merge.database, merge.collection)
        case .facet(let facets): facets.flatMap(\.pipeline.stages).compactMap(requiredShard).first
        default: nil
        }
    }

    private mutating func moveLimitsToSorts() {
        for index in merger.stages.indices {
            guard case .sort = merger.stages[index], let limit = Self.firstLimit(in: merger.stages[(index + 1)...])
            else { continue }
            merger.stages.remove(at: limit.index)
            merger.stages.insert(.limit(limit.count), at: index + 1)
        }
    }

    private mutating func moveStagesToShards() {
        while let stage = merger.stages.first, runsOnShards(stage) {
            shards.stages.append(stage)
            switch stage {
            case .sort(let pattern): order = pattern
            case .sample(let size):
                merger.stages[0] = .limit(size)
                return
            case .group:
                mergesGroups = true
                return
            default: break
            }
            merger.stages.removeFirst()
        }
    }

    /// After a sort, the shards run only stages that keep the order and its fields.
    private func runsOnShards(_ stage: Stage) -> Bool {
        let keepsOrder = (order?.fields ?? []).allSatisfy { stage.preserves($0.path) }
        return switch stage {
        case .match: true
        case .sort, .group, .sample: order == nil
        case .unwind: order == nil || Self.isJoined(stage, to: shards.stages[...])
        case .document, .graphLookup: keepsOrder
        case .lookup(let lookup): keepsOrder && lookup.from != nil && requiredShard(of: stage) == nil
        case .merge: requiredShard(of: stage) == nil
        default: false
        }
    }

    /// Whether it unwinds the results of the `$lookup` before it. The server runs the two as one stage.
    private static func isJoined(_ stage: Stage, to earlier: ArraySlice<Stage>) -> Bool {
        guard case .unwind(let unwind) = stage, case .lookup(let lookup)? = earlier.last else { return false }
        return unwind.path == lookup.name
    }

    /// The `$limit` that bounds the input of these stages, and how many documents they need with their skips.
    private static func firstLimit(in stages: ArraySlice<Stage>) -> (index: Int, count: Int)? {
        var skipped = 0
        for index in stages.indices {
            switch stages[index] {
            case .limit(let limit) where limit <= .max - skipped: return (index, skipped + limit)
            case .skip(let skip) where skip <= .max - skipped: skipped += skip
            case let stage: guard stage.isOneToOne else { return nil }
            }
        }
        return nil
    }
}

extension PipelineSplit {
    private static let counting: BSONValue = ["$sum": 1]

    /// What a written stage is parsed into, without filters, sorts, skips and limits.
    private static func expanded(_ stage: BSONValue) -> [BSONValue] {
        guard let (name, operand) = stage.document?.first else { return [] }
        switch name {
        case "$match", "$sort", "$skip", "$limit": return []
        case "$sortByCount": return [["$group": ["_id": operand, "count": counting]]]
        case "$count":
            let field = operand.string ?? ""
            return [["$group": ["_id": .null, field: counting]], ["$project": [field: true, "_id": false]]]
        default: return [stage]
        }
    }

    private static func shown(_ pipeline: Pipeline, taking forms: inout ArraySlice<BSONValue>) -> [BSONValue] {
        var shown: [BSONValue] = []
        var rest = pipeline
        while let stage = rest.stages.first {
            var count = 1
            switch stage {
            case .match:
                if !rest.leadingFilter.isEmpty { shown.append(["$match": .document(rest.leadingFilter)]) }
                count = rest.leadingFilterCount
            case .sort(let pattern):
                var sort: BSONDocument = ["sortKey": .document(pattern.specification)]
                if case .limit(let limit)? = rest.stages.dropFirst().first {
                    sort.append("limit", .int64(Int64(limit)))
                    count = 2
                }
                shown.append(["$sort": .document(sort)])
            case .limit(let limit): shown.append(["$limit": .int64(Int64(limit))])
            case .skip(let skip): shown.append(["$skip": .int64(Int64(skip))])
            default: shown.append(forms.popFirst() ?? .null)
            }
            rest = rest.droppingFirst(count)
        }
        return shown
    }

    /// The stage that combines the shards' results of a `$group` or `$bucket`.
    private static func merging(_ stage: BSONValue) -> BSONValue {
        let fields = stage.document?["$group"] ?? stage.document?.value(at: ["$bucket", "output"])
        var group: BSONDocument = ["_id": "$$ROOT._id"]
        for (name, accumulator) in fields?.document ?? ["count": counting] where name != "_id" {
            let kind = accumulator.document?.firstKey ?? ""
            group.append(name, [kind == "$count" ? "$sum" : kind: .string("$$ROOT." + name)])
        }
        group.append("$doingMerge", true)
        return ["$group": .document(group)]
    }

    /// The stage with which the shards send only what the merger reads.
    private static func projection(of paths: [FieldPath]) -> BSONValue {
        var fields: BSONDocument = ["_id": .bool(paths.isEmpty)]
        let needed = Set(paths)
        for path in needed.sorted(by: { $0.text < $1.text }) {
            let outer = path.parts.indices.dropFirst().map { FieldPath(parts: Array(path.parts[..<$0])) }
            if !outer.contains(where: needed.contains) { fields[path.text] = true }
        }
        return ["$project": .document(fields)]
    }
}
