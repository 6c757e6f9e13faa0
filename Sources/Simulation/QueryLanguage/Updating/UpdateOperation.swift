import BSON

/// One field of an update operator: its path and the change.
struct UpdateOperation: Sendable {
    let path: FieldPath
    let modifier: UpdateModifier
}

/// A change of one value.
enum UpdateModifier: Sendable {
    case set(BSONValue)
    case setOnInsert(BSONValue)
    case unset
    case increment(BSONValue)
    case multiply(BSONValue)
    case minimum(BSONValue)
    case maximum(BSONValue)
    case rename(to: FieldPath)
    case currentDate(asTimestamp: Bool)
    case push(PushModifier)
    case addToSet([BSONValue])
    case pop(first: Bool)
    case pull(PullCondition)
    case pullAll([BSONValue])
    case bit([(name: String, operand: BSONValue)])

    /// Whether it creates missing fields on its path.
    var createsPath: Bool {
        switch self {
        case .unset, .rename, .pop, .pull, .pullAll: false
        default: true
        }
    }

    /// Whether a value that its path cannot traverse is an error, rather than treated as a missing field.
    var needsPath: Bool {
        switch self {
        case .pop, .pull, .pullAll: true
        default: false
        }
    }
}

/// Which elements `$pull` removes.
enum PullCondition: Sendable {
    case equal(BSONValue)
    /// Operators on the element itself.
    case predicates([MatchPredicate])
    /// A filter for elements that are documents.
    case filter(MatchNode)
}

/// `$push` with its modifiers.
struct PushModifier: Sendable {
    var values: [BSONValue]
    var position: Int64?
    var slice: Int64?
    var order: ElementOrder?

    /// Whether it only adds values at the end.
    var isPlain: Bool { position == nil && slice == nil && order == nil }

    func apply(to elements: [BSONValue], _ collation: Collation) -> [BSONValue] {
        var result = elements
        let place: Int
        if let position {
            let distance = Int(min(position.magnitude, UInt64(elements.count)))
            place = position < 0 ? elements.count - distance : distance
        } else {
            place = elements.count
        }
        result.insert(contentsOf: values, at: place)
        if let order { result = order.sorted(result, collation) }
        return slice.map { ArraySlicing.slice(result, count: $0) } ?? result
    }
}
