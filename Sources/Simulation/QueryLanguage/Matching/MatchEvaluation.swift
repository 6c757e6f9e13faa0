package import BSON
import SimKernel

extension MatchNode {
    /// Throws only errors of `$expr`, and when the input's work budget is exhausted.
    ///
    /// - Parameter position: Receives the position of the element that met the last condition on an array.
    func matches(
        _ document: BSONDocument, constants: ExpressionConstants, position: inout Int?
    ) throws(CommandError) -> Bool {
        switch self {
        case .always: return true
        case .never: return false
        case .all(let nodes):
            for node in nodes {
                if try !node.matches(document, constants: constants, position: &position) { return false }
            }
            return true
        case .any(let nodes):
            for node in nodes {
                if try node.matches(document, constants: constants, position: &position) { return true }
            }
            return false
        case .none(let nodes):
            var ignored: Int?
            for node in nodes {
                if try node.matches(document, constants: constants, position: &ignored) { return false }
            }
            return true
        case .field(let path, let predicate):
            // Each condition decodes its field, which takes long in a large document.
            if document.bytes.count > 4_096, WorkMeter.isExhausted { throw .workLimitExceeded }
            return predicate.matches(document, at: path, position: &position)
        case .expression(let expression):
            return try expression.holds(for: document, constants)
        case .schema(let schema): return schema.accepts(.document(document))
        }
    }

    /// For filters in `$elemMatch`. The parser allows no `$expr` there, so nothing can be thrown.
    func matchesElement(_ element: BSONDocument) -> Bool {
        var ignored: Int?
        return (try? matches(element, constants: .none, position: &ignored)) ?? false
    }
}

extension MatchPredicate {
    func matches(_ document: BSONDocument, at path: FieldPath, position: inout Int?) -> Bool {
        if case .not(let predicates) = self {
            var ignored: Int?
            for predicate in predicates where !predicate.matches(document, at: path, position: &ignored) {
                return true
            }
            return false
        }
        var found: Int?
        let isFound = path.visit(document, leaf: leaf) { element in
            var offset = element.arrayOffset
            guard holds(element.value, offset: &offset) else { return false }
            found = offset
            return true
        }
        if isFound, let found { position = found }
        return isFound
    }

    /// Tests a single value. Only predicates about arrays look into arrays.
    func holds(_ value: BSONValue?, offset: inout Int?) -> Bool {
        switch self {
        case .equal(let other): return MatchComparison.equal(value, other)
        case .less(let other): return MatchComparison.holds(value, other, orEqual: false) { $0 < 0 }
        case .lessOrEqual(let other): return MatchComparison.holds(value, other, orEqual: true) { $0 <= 0 }
        case .greater(let other): return MatchComparison.holds(value, other, orEqual: false) { $0 > 0 }
        case .greaterOrEqual(let other): return MatchComparison.holds(value, other, orEqual: true) { $0 >= 0 }
        case .isIn(let values, let patterns):
            return MatchComparison.contains(values, value)
                || patterns.contains { MatchComparison.fits($0, value) }
        case .collated(let comparison): return comparison.holds(value)
        case .keys: return true
        case .exists: return value != nil
        case .type(let types): return value.map(types.contains) ?? false
        case .modulo(let divisor, let remainder):
            guard let number = value.flatMap(MatchParser.truncated) else { return false }
            return divisor == -1 ? remainder == 0 : number % divisor == remainder
        case .pattern(let pattern): return MatchComparison.fits(pattern, value)
        case .size(let size): return value?.array?.count == size
        case .bits(let test): return value.map(test.holds) ?? false
        case .elementMatches(let node):
            return firstElement(value, offset: &offset) { element in
                MatchComparison.asDocument(element).map(node.matchesElement) ?? false
            }
        case .elementSatisfies(let predicates):
            return firstElement(value, offset: &offset) { element in
                predicates.allSatisfy { $0.matchesInElemMatch(element) }
            }
        case .not(let predicates):
            return !predicates.allSatisfy { $0.matchesInElemMatch(value) }
        }
    }

    /// For operators in `$elemMatch`, which test the element itself.
    private func matchesInElemMatch(_ value: BSONValue?) -> Bool {
        var ignored: Int?
        return holds(value, offset: &ignored)
    }

    private func firstElement(
        _ value: BSONValue?, offset: inout Int?, _ fits: (BSONValue) -> Bool
    ) -> Bool {
        guard let elements = value?.array else { return false }
        if elements.count > 16 {
            WorkMeter.spend(elements.count * conditionCount / 32)
            if WorkMeter.isExhausted { return false }
        }
        guard let index = elements.firstIndex(where: fits) else { return false }
        offset = offset ?? index
        return true
    }
}

/// Comparison by the rules of filters: only within a type bracket, and null equals a missing field.
package enum MatchComparison {
    static func equal(_ value: BSONValue?, _ other: BSONValue) -> Bool {
        guard let value else { return other.isNull }
        return value.type.canonicalOrder == other.type.canonicalOrder && BSONValue.compare(value, other) == 0
    }

    /// Whether one of these values, which must be in order, is equal.
    static func contains(_ values: [BSONValue], _ value: BSONValue?) -> Bool {
        let wanted = value ?? .null
        let place = values.partitioningIndex { BSONValue.compare($0, wanted) >= 0 }
        return place < values.count && equal(value, values[place])
    }

    static func holds(_ value: BSONValue?, _ other: BSONValue, orEqual: Bool, _ test: (Int) -> Bool) -> Bool {
        switch other {
        case .minKey, .maxKey: return test(BSONValue.compare(value ?? .null, other))
        case .null: return orEqual && (value?.isNull ?? true)
        default: break
        }
        guard let value, value.type.canonicalOrder == other.type.canonicalOrder else { return false }
        if isNaN(value) || isNaN(other) { return orEqual && isNaN(value) && isNaN(other) }
        return test(BSONValue.compare(value, other))
    }

    static func fits(_ pattern: Pattern, _ value: BSONValue?) -> Bool {
        switch value {
        case .string(let text): pattern.matches(text)
        case .regex(let regex): regex == pattern.source
        default: false
        }
    }

    /// An array inside an array counts as a document whose fields are the positions.
    static func asDocument(_ value: BSONValue) -> BSONDocument? {
        switch value {
        case .document(let document): document
        case .array(let elements): BSONDocument(elements.enumerated().map { (String($0.offset), $0.element) })
        default: nil
        }
    }

    package static func isNaN(_ value: BSONValue) -> Bool {
        switch value {
        case .double(let number): number.isNaN
        case .decimal128(let number): number.isNaN
        default: false
        }
    }
}
