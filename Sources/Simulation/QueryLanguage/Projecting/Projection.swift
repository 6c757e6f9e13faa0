package import BSON
import SimKernel

/// Selects fields of a document, and computes others.
package struct Projection: Sendable {
    private let tree: ProjectionTree
    let isInclusion: Bool
    private let includesID: Bool
    private let positional: FieldPath?
    private let elementMatches: [(name: String, node: MatchNode)]

    /// The projection of a find: also `$slice`, `$elemMatch` and the positional `field.$`.
    package init(find specification: BSONDocument, variables: [String] = []) throws(CommandError) {
        self.init(try ProjectionParser(specification, isFind: true, variables: variables))
    }

    /// The specification of a `$project`.
    init(stage specification: BSONDocument, variables: [String]) throws(CommandError) {
        self.init(try ProjectionParser(specification, isFind: false, variables: variables))
    }

    /// The paths of an `$unset`.
    init(excluding tree: ProjectionTree) {
        self.tree = tree
        includesID = true
        isInclusion = false
        positional = nil
        elementMatches = []
    }

    private init(_ parsed: ProjectionParser) {
        tree = parsed.tree
        includesID = parsed.includesID ?? true
        // `{_id: 1}` alone includes; `{_id: 0}` alone, or only `$slice`, shows the rest.
        isInclusion = parsed.mode.map { $0 == .inclusion } ?? (parsed.includesID == true)
        positional = parsed.positional
        elementMatches = parsed.elementMatches
    }

    /// - Parameter matcher: The query's filter, which determines the positional element.
    package func apply(
        to document: BSONDocument, matcher: Matcher? = nil, constants: ExpressionConstants = .none
    ) throws(CommandError) -> BSONDocument {
        let run = ProjectionRun(scope: ExpressionScope(document, constants), isInclusion: isInclusion)
        let source = try positional.map { (path) throws(CommandError) in
            try PositionalElement(path: path, matcher: matcher, document: document).reduced()
        }
        if document.bytes.count > 4_096 { try WorkMeter.charge(document.bytes.count / 1_024) }
        var result = run.project(source ?? document, tree, isTop: true, showsID: includesID)
        if isInclusion { try run.addComputed(tree, to: &result) }
        try WorkMeter.charge(elementMatches.count * document.bytes.count / 4_096)
        for (name, node) in elementMatches {
            let node = node.collated(by: constants.collation)
            let found = document[name]?.array?.first { node.matchesElement(["e": .array([$0])]) }
            result[name] = found.map { .array([$0]) }
        }
        return result
    }

    /// Whether a path has the same value before and after the projection.
    func preserves(_ path: FieldPath) -> Bool {
        if path.parts[0] == "_id", tree["_id"] == nil { return includesID }
        var level = tree
        for part in path.parts {
            switch level[part] {
            case nil: return !isInclusion
            case .include?: return true
            case .nested(let inner)? where !inner.hasComputed && !path.hasPosition: level = inner
            default: return false
            }
        }
        return false
    }

    /// The expression of a top-level field that is computed.
    func expression(of field: String) -> Expression? {
        if case .computed(let expression)? = tree[field] { expression } else { nil }
    }

    /// The paths that determine the result; nil for an exclusion, and if any field may.
    var pathsRead: [FieldPath]? {
        guard isInclusion else { return nil }
        var paths = includesID && tree["_id"] == nil ? [FieldPath("_id")] : []
        for (name, node) in tree.fields {
            switch node {
            case .computed: continue
            case .nested(let inner):
                paths += (inner.inclusions?.map { name + "." + $0 } ?? [name]).map { FieldPath($0) }
            default: paths.append(FieldPath(name))
            }
        }
        return Expression.array(expressions).pathsRead.map { paths + $0 }
    }

    /// The expressions of computed fields.
    var expressions: [Expression] { tree.expressions }

    /// The paths that are shown, if the projection only includes fields; nil for any other.
    package var inclusions: [String]? {
        guard isInclusion, positional == nil, elementMatches.isEmpty, let shown = tree.inclusions,
            // A number in a path is a position in an index, but never in a projection.
            !shown.contains(where: { FieldPath($0).hasPosition })
        else { return nil }
        return includesID && !shown.contains("_id") ? ["_id"] + shown : shown
    }

    /// Whether the projection only includes or excludes top-level fields.
    package var isSimple: Bool {
        positional == nil && elementMatches.isEmpty
            && tree.fields.allSatisfy { field in
                switch field.node {
                case .include, .exclude: true
                default: false
                }
            }
    }
}

/// The positional operator: the first array on a path is reduced to the element that the query matched.
private struct PositionalElement {
    let path: FieldPath
    let matcher: Matcher?
    let document: BSONDocument

    func reduced() throws(CommandError) -> BSONDocument { try reduced(document, path.parts[...]) }

    private func reduced(_ current: BSONDocument, _ rest: ArraySlice<String>) throws(CommandError) -> BSONDocument {
        guard let name = rest.first, let value = current[name] else { return current }
        switch value {
        case .document(let inner): return current.setting(name, .document(try reduced(inner, rest.dropFirst())))
        case .array(let elements):
            guard let position = try matcher?.matchedPosition(in: document), position < elements.count else {
                throw .location(51246, "positional operator '.$' couldn't find a matching element in the array")
            }
            return current.setting(name, .array([elements[position]]))
        default: return current
        }
    }
}

/// Applies a projection to one document.
private struct ProjectionRun {
    let scope: ExpressionScope
    let isInclusion: Bool

    /// The document's own fields, without computed ones.
    func project(_ document: BSONDocument, _ tree: ProjectionTree, isTop: Bool, showsID: Bool) -> BSONDocument {
        var result = BSONDocument()
        for (key, value) in document {
            let node = tree[key]
            if isTop, key == "_id", node == nil {
                if showsID { result.append(key, value) }
                continue
            }
            if let shown = shown(value, node) { result.append(key, shown) }
        }
        return result
    }

    private func shown(_ value: BSONValue, _ node: ProjectionNode?) -> BSONValue? {
        switch node {
        case nil: return kept(value)
        case .include: return value
        case .exclude, .computed: return nil
        case .nested(let tree): return nested(value, tree)
        case .slice(let skip, let count):
            guard case .array(let elements) = value else { return value }
            guard let skip else { return .array(ArraySlicing.slice(elements, count: count)) }
            return .array(ArraySlicing.slice(elements, skip: skip, count: count))
        }
    }

    /// A value that the projection does not name.
    private func kept(_ value: BSONValue) -> BSONValue? {
        // Explicit cases, because `nil` next to a BSONValue would be BSON's null.
        isInclusion ? Optional.none : .some(value)
    }

    private func nested(_ value: BSONValue, _ tree: ProjectionTree) -> BSONValue? {
        switch value {
        case .document(let inner): return .document(project(inner, tree, isTop: false, showsID: true))
        case .array(let elements):
            return .array(elements.compactMap { nested($0, tree) })
        // Computed fields replace a value that is not a document.
        default: return isInclusion && tree.hasComputed ? .document(BSONDocument()) : kept(value)
        }
    }

    /// Computed fields follow the document's own, in the order of the specification.
    func addComputed(_ tree: ProjectionTree, to result: inout BSONDocument) throws(CommandError) {
        try WorkMeter.charge(tree.fields.count / 16)
        for (name, node) in tree.fields {
            switch node {
            case .computed(let expression):
                if let value = try expression.evaluate(scope) { try result.append(name, computed: value) }
            case .nested(let inner) where inner.hasComputed:
                let value = try addComputed(inner, into: result[metered: name])
                result = try DocumentStage.set(FieldPath(parts: [name]), to: value, in: result)
            default: continue
            }
        }
    }

    private func addComputed(_ tree: ProjectionTree, into value: BSONValue?) throws(CommandError) -> BSONValue {
        if case .array(let elements) = value {
            var changed: [BSONValue] = []
            var bytes = 0
            try WorkMeter.charge(elements.count / 4)
            for element in elements {
                let value = try addComputed(tree, into: element)
                bytes += value.memoryBytes
                try ValueLimits.check(bytes: bytes)
                changed.append(value)
            }
            return .array(changed)
        }
        var document = value?.document ?? BSONDocument()
        try addComputed(tree, to: &document)
        return .document(document)
    }
}
