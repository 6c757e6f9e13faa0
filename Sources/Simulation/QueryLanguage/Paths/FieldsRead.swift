import BSON

extension Expression {
    /// The top-level fields that determine the value; nil if it is random or can depend on any field.
    package var fieldsRead: Set<String>? { isRandom ? nil : pathsRead.map { Set($0.map { $0.parts[0] }) } }

    /// The paths that it reads; nil if it can read any.
    var pathsRead: [FieldPath]? {
        switch self {
        case .field(let path): [path]
        case .variable: readsDocument ? nil : []
        default: allPaths(parts.map(\.pathsRead))
        }
    }
}

extension MatchNode {
    /// The paths that it reads; nil if it can read any.
    var pathsRead: [FieldPath]? {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): allPaths(nodes.map(\.pathsRead))
        case .always, .never: []
        case .field(let path, _): [path]
        case .expression(let expression): expression.pathsRead
        case .schema: nil
        }
    }

    /// The operands of its `$expr` conditions.
    var expressions: [Expression] {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): nodes.flatMap(\.expressions)
        case .expression(let expression): [expression]
        case .always, .never, .field, .schema: []
        }
    }
}

/// Nil if one of the lists is.
func allPaths(_ lists: [[FieldPath]?]) -> [FieldPath]? {
    lists.contains { $0 == nil } ? nil : lists.flatMap { $0 ?? [] }
}

extension GroupStage {
    /// The fields that the stage reads, if it needs only the first document with each combination of their values, and
    /// the number of such documents.
    package var countedFields: Set<String>? {
        for accumulator in accumulators {
            switch (accumulator.kind, accumulator.input) {
            case (.count, _), (.minimum, _), (.maximum, _), (.first, _), (.addToSet, _): continue
            // The sum of a computed fraction depends on the order of the documents.
            case (.sum, .field), (.average, .field), (.sum, .constant(.int32?)), (.sum, .constant(.int64?)): continue
            case (.sum, .constant(.double(1)?)): continue
            default: return nil
            }
        }
        return Expression.array([id] + accumulators.map(\.input)).fieldsRead
    }
}
