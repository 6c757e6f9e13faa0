import BSON

extension Expression {
    /// The top-level fields that determine the value; nil if it is random or can depend on any field.
    package var fieldsRead: Set<String>? {
        switch self {
        case .field(let path): return Set(path.parts.prefix(1))
        case .variable: return readsDocument || isRandom ? nil : []
        default:
            var fields: Set<String> = []
            for part in parts {
                guard let inner = part.fieldsRead else { return nil }
                fields.formUnion(inner)
            }
            return fields
        }
    }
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
