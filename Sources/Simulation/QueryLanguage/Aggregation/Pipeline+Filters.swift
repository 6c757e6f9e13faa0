import BSON
import SimKernel

extension Pipeline {
    /// Each stage takes space on the stack, so splitting filters may add only a few.
    private static let maxAddedStages = 16

    /// Moves each condition of a `$match` before the stages that do not change its fields, as the server does.
    ///
    /// It can then use an index, and those stages do not fail on documents that it rejects.
    package func movingFiltersForward() throws(CommandError) -> Pipeline {
        var result = self
        result.stages = []
        for (index, stage) in stages.enumerated() {
            guard case .match(let matcher) = stage else {
                result.stages.append(try stage.movingInnerFiltersForward())
                continue
            }
            let conditions = Self.conditions(of: matcher.filter)
            var groups: [Int: [BSONValue]] = [:]
            for condition in conditions {
                groups[try result.earliestPosition(of: condition), default: []].append(.document(condition))
            }
            guard groups.keys.contains(where: { $0 < result.stages.count }),
                result.stages.count + groups.count - 1 <= index + Self.maxAddedStages
            else {
                result.stages.append(stage)
                continue
            }
            for (position, group) in groups.sorted(by: { $0.key > $1.key }) {
                let filter = group.count == 1 ? group[0].document ?? [:] : ["$and": .array(group)]
                result.stages.insert(.match(try Matcher(filter, constants: matcher.constants)), at: position)
            }
        }
        return result
    }

    /// Where a condition that follows these stages can run.
    private func earliestPosition(of condition: BSONDocument) throws(CommandError) -> Int {
        var position = stages.count
        guard let fields = Self.topLevelFields(of: condition) else { return position }
        for (index, stage) in stages.enumerated().reversed() {
            try WorkMeter.charge(index % 8 == 7 ? fields.count : 0)
            if case .match = stage { continue }
            guard fields.allSatisfy(stage.preserves) else { break }
            position = index
        }
        return position
    }

    /// The parts of a filter that must all hold, with one field each.
    private static func conditions(of filter: BSONDocument) -> [BSONDocument] {
        filter.flatMap { key, value -> [BSONDocument] in
            key == "$and"
                ? (value.array ?? []).compactMap(\.document).flatMap(conditions) : [BSONDocument([(key, value)])]
        }
    }

    /// Nil for a filter that can read any field, such as `$expr`.
    private static func topLevelFields(of filter: BSONDocument) -> [String]? {
        var fields: [String] = []
        for (key, value) in filter {
            if ["$and", "$or", "$nor"].contains(key) {
                for branch in value.array ?? [] {
                    guard let inner = branch.document.flatMap(topLevelFields) else { return nil }
                    fields += inner
                }
            } else {
                guard !FieldNames.startsWithDollar(key), let first = FieldPath(key).parts.first else { return nil }
                fields.append(first)
            }
        }
        return fields
    }
}

extension Stage {
    fileprivate func movingInnerFiltersForward() throws(CommandError) -> Stage {
        switch self {
        case .lookup(var lookup):
            lookup.pipeline = try lookup.pipeline?.movingFiltersForward()
            return .lookup(lookup)
        case .unionWith(let collection, let pipeline):
            return .unionWith(collection: collection, try pipeline.movingFiltersForward())
        case .facet(var facets):
            for index in facets.indices { facets[index].pipeline = try facets[index].pipeline.movingFiltersForward() }
            return .facet(facets)
        default: return self
        }
    }

    /// Whether each of its results has the same value in a top-level field as the document that it comes from.
    fileprivate func preserves(_ field: String) -> Bool {
        func avoids(_ path: FieldPath?) -> Bool { path?.parts.first != field }
        return switch self {
        case .sort: true
        case .document(.addFields(let fields)): fields.allSatisfy { avoids($0.path) }
        case .document(.project(let projection)), .document(.unset(let projection)): projection.preserves(field)
        case .unwind(let stage): avoids(stage.path) && avoids(stage.indexName)
        case .lookup(let stage): avoids(stage.name)
        default: false
        }
    }
}
