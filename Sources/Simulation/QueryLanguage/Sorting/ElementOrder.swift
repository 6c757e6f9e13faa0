import BSON
import SimKernel

/// The order of `$sortArray` and of `$push` with `$sort`: whole elements, or fields of those that are documents.
///
/// Unlike a query's sort it compares arrays as a whole.
enum ElementOrder: Sendable {
    case elements(isDescending: Bool)
    case fields([SortPattern.Field])

    /// - Throws: BadValue (2).
    init(_ value: BSONValue) throws(CommandError) {
        guard let keys = value.document else {
            guard value.isNumber else {
                throw .badValue(
                    "The $sort is invalid: use 1/-1 to sort the whole element, or {field:1/-1} to sort embedded fields")
            }
            guard let sign = value.double, Swift.abs(sign) == 1 else {
                throw .badValue("The $sort element value must be either 1 or -1")
            }
            self = .elements(isDescending: sign < 0)
            return
        }
        guard !keys.isEmpty else { throw .badValue("The sort pattern is empty when it should be a set of fields.") }
        var fields: [SortPattern.Field] = []
        for (key, value) in keys {
            guard let sign = value.double, Swift.abs(sign) == 1 else {
                throw .badValue("The sort element value must be either 1 or -1")
            }
            guard !key.isEmpty else { throw .badValue("The sort field cannot be empty") }
            let path = FieldPath(key)
            guard !path.parts.contains("") else {
                throw .badValue("The sort field is a dotted field but has an empty part: \(key)")
            }
            fields.append(SortPattern.Field(path: path, isDescending: sign < 0))
        }
        self = .fields(fields)
    }

    /// Parses the order of `$sortArray`, which has its own error codes.
    init(sorting value: BSONValue) throws(CommandError) {
        do throws(CommandError) { try self.init(value) } catch {
            if value.document != nil { throw .location(2_942_505, "BadValue: \(error.message)") }
            throw .location(value.isNumber ? 2_942_506 : 2_942_507, error.message)
        }
    }

    func sorted(_ elements: [BSONValue], _ collation: Collation) -> [BSONValue] {
        switch self {
        case .elements(let isDescending):
            return StableSort.sorted(elements) {
                isDescending ? collation.compare($1, $0) : collation.compare($0, $1)
            }
        case .fields(let fields):
            if fields.count > 4 {
                WorkMeter.spend(2 * elements.count * fields.count)
                if WorkMeter.isExhausted { return elements }
            }
            let keyed = elements.map { element in
                (element: element, key: fields.map { element.document?.value(at: $0.path.parts) ?? BSONValue.null })
            }
            return StableSort.sorted(keyed) { left, right in
                for (place, field) in fields.enumerated() {
                    let order = collation.compare(left.key[place], right.key[place])
                    if order != 0 { return field.isDescending ? -order : order }
                }
                return 0
            }.map(\.element)
        }
    }
}
