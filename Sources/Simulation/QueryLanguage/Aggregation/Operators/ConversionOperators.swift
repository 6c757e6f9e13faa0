import BSON

extension ExpressionOperator {
    static let conversions: [ExpressionOperator] = [
        converting("$toString", .string), converting("$toInt", .int32), converting("$toLong", .int64),
        converting("$toDouble", .double), converting("$toDecimal", .decimal128), converting("$toBool", .bool),
        converting("$toDate", .date), converting("$toObjectId", .objectID), converting("$toUUID", .binary),
        ExpressionOperator("$convert", .named(["input", "to", "format", "byteOrder"])) {
            operands throws(CommandError) in
            let type = try Conversion.target(operands[1])
            guard let value = operands[0], !value.isNullish, let type else { return .null }
            return try Conversion.convert(value, toTypeNamed: type)
        },
        ExpressionOperator("$type", 1) { .string($0[0].typeName) },
        ExpressionOperator("$isNumber", 1) { .bool($0[0]?.isNumber ?? false) },
        ExpressionOperator("$bsonSize", 1) { operands throws(CommandError) in
            guard let value = operands[0], !value.isNullish else { return .null }
            guard let document = value.document else {
                throw .location(31393, "$bsonSize requires a document input, found: \(value.typeName)")
            }
            return .int32(Int32(clamping: document.bytes.count))
        },
        ExpressionOperator("$binarySize", 1) { operands throws(CommandError) in
            switch operands[0] {
            case nil, .null, .undefined: return .null
            case .string(let text): return .int32(Int32(clamping: text.utf8.count))
            case .binary(let binary): return .int32(Int32(clamping: binary.bytes.count))
            default:
                throw .location(
                    51276, "$binarySize requires a string or BinData argument, found: \(operands[0].typeName)")
            }
        },
        ExpressionOperator("$toHashedIndexKey", .single) { .int64(HashedKey.hash($0[0] ?? .null)) },
    ]

    private static func converting(_ name: String, _ type: BSONType) -> ExpressionOperator {
        ExpressionOperator(name, 1) { operands throws(CommandError) in
            guard let value = operands[0], !value.isNullish else { return .null }
            return try Conversion.convert(value, to: type)
        }
    }
}
