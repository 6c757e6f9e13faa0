import BSON

/// Converts the texts of a column to its type.
struct ValueConverter {
    let name: String
    let type: DataOptions.FieldType
    var mark = DataOptions.DecimalMark.point
    var order: DataOptions.DateOrder?
    var notation: ExportNotation?
    /// Whether the column has only numbers, but is text because some are long or have leading zeros.
    var keepsDigits: Bool = false

    /// How the column is read, for a message; nil for plain text.
    var summary: String? {
        if notation?.hasJSON == true { return type == .string ? "json" : "json or \(type.rawValue)" }
        if notation?.escapesFormulas == true { return "text without a leading apostrophe" }
        return type == .string && !keepsDigits ? nil : type.rawValue
    }

    /// Nil if the text is not a value of the type.
    func value(of text: ValueBytes) -> BSONValue? {
        if let notation {
            if notation.hasJSON, let value = ExportNotation.embeddedValue(text.trimmed) { return value }
            if notation.escapesFormulas, ExportNotation.isEscapedFormula(text) {
                return .string(String(decoding: text.dropFirst(), as: UTF8.self))
            }
        }
        if type == .string { return .string(text.text) }
        let bytes = text.trimmed
        switch type {
        case .int: return NumberText(bytes, mark: mark.byte)?.int64.flatMap(Int32.init(exactly:)).map(BSONValue.int32)
        case .long: return NumberText(bytes, mark: mark.byte)?.int64.map(BSONValue.int64)
        case .double:
            return NumberText(bytes, mark: mark.byte)?.double(of: bytes, mark: mark.byte).map(BSONValue.double)
        case .decimal:
            guard let number = NumberText(bytes, mark: mark.byte) else { return nil }
            return (try? Decimal128(parsing: number.plainText(of: bytes, mark: mark.byte))).map(BSONValue.decimal128)
        case .bool: return (Self.bool(bytes) ?? Self.answer(bytes)).map(BSONValue.bool)
        case .date: return DateText(bytes)?.milliseconds(order).map(BSONValue.date)
        case .objectId: return (Self.objectID(bytes) ?? ObjectID(hex: bytes.text)).map(BSONValue.objectID)
        case .json, .string: return try? ExtendedJSON.parse(bytes.text)
        }
    }

    /// Reads `true` or `false`, including the localized words that Excel writes.
    static func bool(_ bytes: ValueBytes) -> Bool? {
        if bytes.matches("true") { return true }
        if bytes.matches("false") { return false }
        guard (4...10).contains(bytes.count), bytes[1] < UInt8(ascii: "a") else { return nil }
        switch bytes.text {
        case "WAHR", "VRAI", "VERDADERO", "VERDADEIRO", "VERO", "WAAR": return true
        case "FALSCH", "FAUX", "FALSO", "ONWAAR": return false
        default: return nil
        }
    }

    private static func answer(_ bytes: ValueBytes) -> Bool? {
        if bytes.matches("1") || bytes.matches("yes") || bytes.matches("y") { return true }
        return bytes.matches("0") || bytes.matches("no") || bytes.matches("n") ? false : nil
    }

    /// `ObjectId(…)`, as mongoexport writes it to CSV.
    static func objectID(_ bytes: ValueBytes) -> ObjectID? {
        var cursor = ByteCursor(bytes)
        guard cursor.take("objectid("), bytes.last == UInt8(ascii: ")") else { return nil }
        let digits = bytes[cursor.position...].dropLast().filter { $0 != ASCII.quote && $0 != UInt8(ascii: "'") }
        return ObjectID(hex: String(decoding: digits, as: UTF8.self))
    }

    func problem(with text: String, line: Int) -> DataProblem {
        let fraction = mark == .point ? "1234.5" : "1234,5"
        let (kind, example): (String, String) =
            switch type {
            case .int: ("an int", "a whole number of up to nine digits")
            case .long: ("a long", "a whole number of up to 18 digits")
            case .double, .decimal: ("a number", "it like \(fraction), without a unit")
            case .bool: ("a bool", "true or false")
            case .date: (order.map { "a \($0.rawValue) date" } ?? "a date", "it like 2024-12-31 or 2024-12-31 23:59")
            case .objectId: ("an ObjectId", "24 hexadecimal digits")
            case .json, .string: ("valid JSON", "it like [1, \"two\"]")
            }
        return DataProblem(
            line: line, "\(text.quoted) in \(name.quoted) is not \(kind)",
            "Write \(example), set another type in `types`, or list the value in `missing`")
    }
}
