import BSON
import ShellSyntax

/// Reads a value as the shell prints it, or as Extended JSON. The text is only parsed, never evaluated.
enum AnswerLiteral {
    /// Nil for anything but a literal, such as `1 + 1` or `db.items.findOne()`.
    static func value(of text: String) -> BSONValue? {
        for text in [text, withPlainPunctuation(text)] {
            if let value = try? ExtendedJSON.parse(text) { return value }
            if case .success(let expression) = Parser.expression(text) { return value(of: expression) }
        }
        return nil
    }

    /// Replaces the typographic characters that phones and word processors insert.
    static func withPlainPunctuation(_ text: String) -> String { String(text.map { plainCharacters[$0] ?? $0 }) }

    private static let plainCharacters: [Character: Character] = [
        "‘": "'", "’": "'", "ʼ": "'", "´": "'", "“": "\"", "”": "\"", "„": "\"", "−": "-", "–": "-",
    ]

    private static func value(of expression: Expression) -> BSONValue? {
        switch expression.withoutParentheses.kind {
        case .number(let number): return .double(number)
        case .string(let text): return .string(text)
        case .template(let strings, let values) where values.isEmpty: return .string(strings.joined())
        case .boolean(let flag): return .bool(flag)
        case .null: return BSONValue.null
        case .regularExpression(let pattern, let flags) where !pattern.utf8.contains(0):
            return .regex(BSONRegex(pattern: pattern, options: flags))
        case .identifier(let name): return constants[name]
        case .unary(.minus, let operand): return value(of: operand)?.double.map { BSONValue.double(-$0) }
        case .array(let elements): return values(of: elements).map(BSONValue.array)
        case .object(let properties): return document(of: properties).map(BSONValue.document)
        case .call(let callee, let arguments, _), .new(let callee, let arguments):
            guard case .identifier(let name) = callee.kind, let arguments = values(of: arguments) else { return nil }
            return value(ofType: name, arguments)
        default: return nil
        }
    }

    private static let constants: [String: BSONValue] = [
        "Infinity": .double(.infinity), "undefined": .undefined, "MinKey": .minKey, "MaxKey": .maxKey,
    ]

    private static func values(of elements: [Expression.Element]) -> [BSONValue]? {
        var values: [BSONValue] = []
        for element in elements {
            guard case .value(let expression) = element, let value = value(of: expression) else { return nil }
            values.append(value)
        }
        return values
    }

    private static func document(of properties: [Expression.Property]) -> BSONDocument? {
        var fields: [(String, BSONValue)] = []
        for property in properties {
            guard case .keyed(.name(let name), let expression) = property, !name.utf8.contains(0),
                let value = value(of: expression)
            else { return nil }
            fields.append((name, value))
        }
        return BSONDocument(fields)
    }

    private static func value(ofType name: String, _ arguments: [BSONValue]) -> BSONValue? {
        guard let first = arguments.first else { return constants[name] }
        let text = first.string ?? ""
        switch name {
        case "Int32", "NumberInt", "Long", "NumberLong", "Double", "Decimal128", "NumberDecimal":
            return (first.double ?? Double(text)).map(BSONValue.double)
        case "ISODate", "Date": return CalendarTime.milliseconds(text).map(BSONValue.date)
        case "ObjectId": return ObjectID(hex: text).map(BSONValue.objectID)
        case "UUID": return BSONBinary(uuid: text).map(BSONValue.binary)
        case "Timestamp":
            let parts: [BSONValue] = first.document.map { stamp in ["t", "i"].compactMap { stamp[$0] } } ?? arguments
            let numbers = parts.compactMap(\.double).compactMap { UInt32(exactly: $0) }
            guard numbers.count == 2 else { return nil }
            return .timestamp(BSONTimestamp(seconds: numbers[0], increment: numbers[1]))
        default: return nil
        }
    }

    /// Reads a date or an id without its constructor, such as `2026-10-15`.
    static func bareValue(of text: String) -> BSONValue? {
        ["ISODate", "ObjectId", "UUID"].compactMap { value(ofType: $0, [.string(text)]) }.first
    }
}
