import BSON

extension Pipeline {
    /// The only paths of its input that the results depend on; nil if they need whole documents.
    package var pathsNeeded: [FieldPath]? {
        var needed: [FieldPath] = []
        var computed: Set<FieldPath> = []
        for stage in stages {
            guard let paths = stage.pathsRead else { return nil }
            needed += paths.filter { !computed.contains(FieldPath(parts: [$0.parts[0]])) }
            switch stage {
            case .document(.project(let projection)) where projection.isInclusion: return needed
            case .document(.replaceRoot), .group, .bucketAuto, .facet: return needed
            case .document(.addFields(let fields)): computed.formUnion(fields.map(\.path))
            case .lookup(let lookup): computed.insert(lookup.name)
            case .graphLookup(let lookup): computed.insert(lookup.name)
            default: continue
            }
        }
        return nil
    }
}

extension Stage {
    /// Whether its results can differ between runs on the same documents, in which these variables differ.
    func varies(with variables: [String]) -> Bool {
        let inner: [Pipeline] =
            switch self {
            case .lookup(let lookup): lookup.pipeline.map { [$0] } ?? []
            case .unionWith(_, let pipeline): [pipeline]
            case .facet(let facets): facets.map(\.pipeline)
            default: []
            }
        if case .sample = self { return true }
        return expressions.contains { $0.isRandom || $0.reads(anyOf: variables) }
            || inner.contains { $0.stages.contains { $0.varies(with: variables) } }
    }

    /// Without those of nested pipelines.
    private var expressions: [Expression] {
        switch self {
        case .document(.addFields(let fields)): fields.map(\.value)
        case .document(.replaceRoot(let expression)), .literal(let expression): [expression]
        case .document(.project(let projection)): projection.expressions
        case .match(let matcher): matcher.root.expressions
        case .group(let stage): [stage.id] + stage.accumulators.flatMap(\.expressions)
        case .bucketAuto(let stage): [stage.groupBy] + stage.output.flatMap(\.expressions)
        case .lookup(let stage): stage.variables.map(\.value)
        case .graphLookup(let stage): [stage.start] + (stage.restriction?.root.expressions ?? [])
        default: []
        }
    }

    /// The paths that it reads, apart from passing them on; nil if it can read any.
    fileprivate var pathsRead: [FieldPath]? {
        let own: [FieldPath]? =
            switch self {
            case .match(let matcher): matcher.root.pathsRead
            case .sort(let pattern): pattern.fields.map(\.path)
            case .document(.project(let projection)) where projection.isInclusion: projection.pathsRead
            // A nested field is set in each element of an array on its path.
            case .document(.addFields(let fields)):
                fields.filter { $0.path.parts.count > 1 }.map { FieldPath(parts: [$0.path.parts[0]]) }
            case .group(let stage): stage.accumulators.flatMap(\.sortedPaths)
            case .bucketAuto(let stage): stage.output.flatMap(\.sortedPaths)
            case .unwind(let stage): [stage.path]
            case .lookup(let stage): stage.equality.map { [$0.local] } ?? []
            case .facet(let facets): allPaths(facets.map(\.pipeline.pathsNeeded))
            case .sample, .out, .merge: nil
            default: []
            }
        return allPaths([own] + expressions.map(\.pathsRead))
    }
}

extension Accumulator {
    fileprivate var expressions: [Expression] { count.map { [input, $0] } ?? [input] }

    fileprivate var sortedPaths: [FieldPath] {
        if case .ranked(let pattern, _, _) = kind { pattern.fields.map(\.path) } else { [] }
    }
}

extension Expression {
    fileprivate func reads(anyOf variables: [String]) -> Bool {
        if case .variable(let name, _) = self { return variables.contains(name) }
        return parts.contains { $0.reads(anyOf: variables) }
    }
}
