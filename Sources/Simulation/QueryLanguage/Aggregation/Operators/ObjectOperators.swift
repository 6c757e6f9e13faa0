import BSON
import SimKernel

extension ExpressionOperator {
    static let objects: [ExpressionOperator] = [
        ExpressionOperator("$mergeObjects", atLeast: 0) { operands throws(CommandError) in
            var result = MergedFields()
            let inputs = operands.count == 1 ? operands[0]?.array?.map(Optional.some) ?? operands : operands
            for operand in inputs { try result.merge(operand) }
            return .document(result.document)
        },
        ExpressionOperator("$objectToArray", 1) { operands throws(CommandError) in
            guard let input = operands[0], !input.isNullish else { return .null }
            guard let document = input.document else {
                throw .location(40390, "$objectToArray requires a document input, found: \(input.typeName)")
            }
            try WorkMeter.charge(document.count / 8)
            return .array(document.map { .document(["k": .string($0.key), "v": $0.value]) })
        },
        ExpressionOperator("$arrayToObject", 1) { operands throws(CommandError) in try arrayToObject(operands[0]) },
        ExpressionOperator("$getField", 2) { operands throws(CommandError) in
            guard let field = operands[0]?.string else {
                throw .location(
                    3_041_704,
                    "$getField requires 'field' to evaluate to type String, but got \(operands[0].typeName)")
            }
            guard let input = operands[1] else { return nil }
            return input.isNullish ? .null : input.document?[field]
        },
        ExpressionOperator("$setField", 3) { operands throws(CommandError) in try setField(operands, operands[2]) },
        ExpressionOperator("$unsetField", 2) { operands throws(CommandError) in try setField(operands, nil) },
    ]

    /// The operands begin with the field's name, which is a constant, and the document.
    private static func setField(
        _ operands: [BSONValue?], _ value: BSONValue?
    ) throws(CommandError) -> BSONValue? {
        guard let input = operands[1], !input.isNullish else { return .null }
        guard let field = operands[0]?.string, let document = input.document else {
            throw .location(4_161_105, "$setField requires 'input' to evaluate to type Object")
        }
        return .document(document.setting(field, value))
    }

    private static func arrayToObject(_ operand: BSONValue?) throws(CommandError) -> BSONValue? {
        guard let input = operand, !input.isNullish else { return .null }
        guard let elements = input.array else {
            throw .location(40386, "$arrayToObject requires an array input, found: \(input.typeName)")
        }
        var result = MergedFields()
        for element in elements {
            guard element.type == elements[0].type else {
                let isArray = elements[0].array != nil
                throw .location(
                    isArray ? 40396 : 40391,
                    "$arrayToObject requires a consistent input format. Elements must all be arrays or all be objects. "
                        + "\(isArray ? "Array" : "Object") was detected, now found: \(element.typeName)")
            }
            switch element {
            case .document(let pair):
                guard pair.count == 2 else {
                    throw .location(
                        40392,
                        "$arrayToObject requires an object keys of 'k' and 'v'. Found incorrect number of keys:\(pair.count)"
                    )
                }
                guard let key = pair["k"], let value = pair["v"] else {
                    throw .location(
                        40393,
                        "$arrayToObject requires an object with keys 'k' and 'v'. Missing either or both keys from: "
                            + element.valueText)
                }
                guard let name = key.string else {
                    throw .location(
                        40394,
                        "$arrayToObject requires an object with keys 'k' and 'v', where the value of 'k' must be of type string. Found type: \(key.typeName)"
                    )
                }
                result.set(name, value)
            case .array(let pair):
                guard pair.count == 2 else {
                    throw .location(
                        40397, "$arrayToObject requires an array of size 2 arrays,found array of size: \(pair.count)")
                }
                guard let name = pair[0].string else {
                    throw .location(
                        40395,
                        "$arrayToObject requires an array of key-value pairs, where the key must be of type string. Found key type: \(pair[0].typeName)"
                    )
                }
                result.set(name, pair[1])
            default:
                throw .location(40398, "Unrecognised input type format for $arrayToObject: \(element.typeName)")
            }
        }
        return .document(result.document)
    }
}

/// Fields that are set one after another. Each keeps the position at which it was first set; setting one takes constant
/// time.
struct MergedFields: Sendable {
    private var fields: [(String, BSONValue)] = []
    private var places: [[UInt8]: Int] = [:]

    /// An estimate of the memory of all fields.
    private(set) var bytes = 0

    var document: BSONDocument { BSONDocument(fields) }

    mutating func merge(_ input: BSONValue?) throws(CommandError) {
        guard let input, !input.isNullish else { return }
        guard let document = input.document else {
            throw .location(
                40400, "$mergeObjects requires object inputs, but input \(input.valueText) is of type \(input.typeName)"
            )
        }
        if document.bytes.count > 1_024 { try WorkMeter.charge(document.count / 4) }
        for (name, value) in document { set(name, value) }
    }

    mutating func set(_ name: String, _ value: BSONValue) {
        let key = Array(name.utf8)
        if let place = places[key] {
            bytes += value.memoryBytes - fields[place].1.memoryBytes
            fields[place].1 = value
        } else {
            bytes += StepBudget.entryBytes + 2 * key.count + value.memoryBytes
            places[key] = fields.count
            fields.append((name, value))
        }
    }
}
