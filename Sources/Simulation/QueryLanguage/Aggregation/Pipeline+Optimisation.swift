import BSON
import SimKernel

extension Pipeline {
    /// Each stage takes space on the stack, so splitting filters may add only a few.
    private static let maxAddedStages = 16

    /// Reorders the stages as the server does, so that an index can serve more of them and fewer documents are read.
    ///
    /// Filters, sorts, skips and limits move before the stages that do not affect them.
    package func optimised() throws(CommandError) -> Pipeline {
        var result = try reordered()
        result.markPushedDownJoins()
        return result
    }

    /// - Parameter movingLimits: False leaves a `$limit` where the server's `explain` shows it.
    func reordered(movingLimits: Bool = true) throws(CommandError) -> Pipeline {
        var result = self
        result.stages = []
        for (index, stage) in stagesWithFilteredUnions.enumerated() {
            switch stage {
            case .match(let matcher): try result.add(matcher, maxStages: index + 1 + Self.maxAddedStages)
            case .sort(let pattern): result.add(pattern)
            case .limit where !movingLimits: result.stages.append(stage)
            case .limit, .skip: result.stages.insert(stage, at: result.position(before: \.isOneToOne))
            default: result.stages.append(stage)
            }
        }
        for index in result.stages.indices {
            switch result.stages[index] {
            case .lookup(let given):
                var lookup = try given.filtered(by: result.stages[(index + 1)...])
                lookup.pipeline = try lookup.pipeline?.reordered()
                result.stages[index] = .lookup(lookup)
            case .unionWith(let collection, let pipeline):
                result.stages[index] = .unionWith(collection: collection, try pipeline.reordered())
            case .facet(var facets):
                for place in facets.indices { facets[place].pipeline = try facets[place].pipeline.reordered() }
                result.stages[index] = .facet(facets)
            default: continue
            }
        }
        return result
    }

    /// A `$match` after a `$unionWith` filters both of its inputs instead.
    private var stagesWithFilteredUnions: [Stage] {
        var stages = stages
        for index in stages.indices.dropLast().reversed() {
            guard case .unionWith(let collection, var pipeline) = stages[index], case .match = stages[index + 1] else {
                continue
            }
            pipeline.stages.append(stages[index + 1])
            stages[index] = stages[index + 1]
            stages[index + 1] = .unionWith(collection: collection, pipeline)
        }
        return stages
    }

    /// The position before the last stages that all meet a condition.
    private func position(before isPassed: (Stage) -> Bool) -> Int {
        stages.lastIndex { !isPassed($0) }.map { $0 + 1 } ?? 0
    }

    private mutating func add(_ sort: SortPattern) {
        let position = position { stage in
            switch stage {
            case .lookup, .unwind: sort.fields.allSatisfy { stage.preserves($0.path) }
            default: false
            }
        }
        if position > 0, case .sort = stages[position - 1] {
            stages[position - 1] = .sort(sort)
        } else {
            stages.insert(.sort(sort), at: position)
        }
    }

    /// Adds each condition as early as it can run. Later stages then do not fail on documents that it rejects.
    private mutating func add(_ matcher: Matcher, maxStages: Int) throws(CommandError) {
        var groups: [Int: [BSONValue]] = [:]
        if leadingFilterCount < stages.count {
            for condition in matcher.filter.conditions {
                let (position, moved) = try earliestForm(of: condition)
                groups[position, default: []].append(.document(moved))
            }
        }
        guard groups.keys.contains(where: { $0 < stages.count }), stages.count + groups.count <= maxStages else {
            return stages.append(.match(matcher))
        }
        for (position, group) in groups.sorted(by: { $0.key > $1.key }) {
            let filter = group.count == 1 ? group[0].document ?? [:] : ["$and": .array(group)]
            stages.insert(.match(try Matcher(filter, variables: variables, constants: matcher.constants)), at: position)
        }
    }

    /// Where a condition that follows these stages can run, and what its field is called there.
    private func earliestForm(of given: BSONDocument) throws(CommandError) -> (position: Int, condition: BSONDocument) {
        var position = stages.count
        var condition = given
        let node = try Matcher(given, variables: variables).root
        guard var paths = node.pathsRead, !paths.isEmpty, !node.isRandom else { return (position, condition) }
        for (index, stage) in stages.enumerated().reversed() {
            try WorkMeter.charge(index % 8 == 7 ? paths.count : 0)
            if case .match = stage { continue }
            if !paths.allSatisfy(stage.preserves) {
                guard node.onlyCompares, let (name, operand) = condition.first, let source = stage.source(of: name)
                else { break }
                condition = [source.text: operand]
                paths = [source]
            }
            position = index
        }
        return (position, condition)
    }
}

extension LookupStage {
    /// Adds to its query the conditions that follow an `$unwind` of its results.
    fileprivate func filtered(by later: ArraySlice<Stage>) throws(CommandError) -> LookupStage {
        guard case .unwind(let unwind)? = later.first, unwind.path == name, !unwind.keepsEmpty, unwind.indexName == nil,
            case .match(let matcher)? = later.dropFirst().first
        else { return self }
        let conditions = matcher.filter.conditions.compactMap { condition -> BSONValue? in
            guard let (key, operand) = condition.first, case let path = FieldPath(key),
                path.parts.count > name.parts.count, name.isPrefix(of: path)
            else { return .none }
            let inner = FieldPath(parts: Array(path.parts.dropFirst(name.parts.count))).text
            return FieldNames.startsWithDollar(inner) ? .none : .some([inner: operand])
        }
        guard !conditions.isEmpty else { return self }
        var result = self
        if pipeline == nil { result.pipeline = try Pipeline([]) }
        result.pipeline?.stages.append(.match(try Matcher(["$and": .array(conditions)], constants: matcher.constants)))
        return result
    }
}

extension BSONDocument {
    /// The parts of a filter that must all hold, with one field each.
    fileprivate var conditions: [BSONDocument] {
        flatMap { key, value -> [BSONDocument] in
            key == "$and"
                ? (value.array ?? []).compactMap(\.document).flatMap(\.conditions) : [BSONDocument([(key, value)])]
        }
    }
}

extension MatchNode {
    /// Whether it treats a missing field like null, as the key of a `$group` does.
    fileprivate var onlyCompares: Bool {
        conjuncts.allSatisfy { node in
            switch node {
            case .field(_, .equal), .field(_, .isIn), .field(_, .pattern), .field(_, .less), .field(_, .lessOrEqual),
                .field(_, .greater), .field(_, .greaterOrEqual):
                true
            default: false
            }
        }
    }
}

extension Stage {
    /// Whether it turns each document into exactly one.
    var isOneToOne: Bool {
        switch self {
        case .document, .lookup, .graphLookup: true
        default: false
        }
    }

    /// Whether each of its results has the same value at a path as the document that it comes from.
    func preserves(_ path: FieldPath) -> Bool {
        func avoids(_ changed: FieldPath?) -> Bool { changed?.parts.first != path.parts.first }
        return switch self {
        case .sort: true
        case .document(.addFields(let fields)): fields.allSatisfy { avoids($0.path) }
        case .document(.project(let projection)), .document(.unset(let projection)): projection.preserves(path)
        case .unwind(let stage): avoids(stage.path) && avoids(stage.indexName)
        case .lookup(let stage): avoids(stage.name)
        case .graphLookup(let stage): avoids(stage.name)
        default: false
        }
    }

    /// The top-level field of its input that a top-level field of its results is a copy of.
    fileprivate func source(of field: String) -> FieldPath? {
        let expression: Expression? =
            switch self {
            case .document(.addFields(let fields)): fields.first { $0.path.parts == [field] }?.value
            case .document(.project(let projection)): projection.expression(of: field)
            case .group(let stage) where field == "_id": stage.id
            default: nil
            }
        guard case .field(let path)? = expression, path.parts.count == 1 else { return nil }
        return path
    }
}
