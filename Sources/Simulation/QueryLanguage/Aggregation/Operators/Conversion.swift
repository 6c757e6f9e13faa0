import BSON

/// `$convert`, which fails with error 241.
enum Conversion {
    /// ConversionFailure, the errors that `onError` replaces.

    /// The type's alias that `to` gives by name, by number or as `{type: ...}`; nil for null.
    static func target(_ to: BSONValue?) throws(CommandError) -> String? {
        switch to {
        case nil, .null, .undefined: return nil
        case .document(let document)?: return try target(document["type"])
        case .string(let name)?:
            guard name.isASCII, TypeSet.codes.contains(where: { $0.name == name }) else {
                throw .badValue("Unknown type name: \(name)")
            }
            return name
        case let number? where number.isNumber:
            guard let code = number.int64 else {
                throw .failedToParse("In $convert, numeric 'to' argument is not an integer")
            }
            guard let name = TypeSet.codes.first(where: { $0.code == code })?.name else {
                throw .failedToParse("In $convert, numeric value for 'to' does not correspond to a BSON type: \(code)")
            }
            return name
        default:
            throw .failedToParse("$convert's 'to' argument must be a string or number, but is \(to.typeName)")
        }
    }

    static func failed(_ message: String) -> CommandError {
        CommandError(.conversionFailure, message)
    }

    /// `value` must not be null.
    static func convert(_ value: BSONValue, toTypeNamed name: String) throws(CommandError) -> BSONValue {
        let types: [BSONType] = [.double, .string, .objectID, .bool, .date, .int32, .int64, .decimal128]
        guard let type = types.first(where: { $0.alias == name }) else {
            throw failed("Unsupported conversion from \(value.typeName) to \(name) in $convert with no onError value")
        }
        return try convert(value, to: type)
    }

    /// `value` must not be null.
    static func convert(_ value: BSONValue, to type: BSONType) throws(CommandError) -> BSONValue {
        switch type {
        case .binary: return .binary(try uuid(value))
        case _ where value.type == type: return value
        case .string: return .string(try string(value))
        case .bool: return .bool(value.truthy)
        case .int32:
            let whole = try whole(value, to: type)
            guard let small = Int32(exactly: whole) else {
                throw value.string.map { unreadable($0, "Overflow") } ?? overflow(value)
            }
            return .int32(small)
        case .int64: return .int64(try whole(value, to: type))
        case .double: return try double(value)
        case .decimal128: return try decimal(value)
        case .date: return try date(value)
        case .objectID:
            guard let text = value.string else { throw unsupported(value, type) }
            guard let id = ObjectID(hex: text) else {
                throw failed(
                    "Failed to parse objectId '\(text)' in $convert with no onError value: \(identifierProblem(text))")
            }
            return .objectID(id)
        default: throw unsupported(value, type)
        }
    }

    /// `$toUUID` only changes the subtype of other binary data.
    private static func uuid(_ value: BSONValue) throws(CommandError) -> BSONBinary {
        switch value {
        case .binary(let binary): return BSONBinary(subtype: 4, bytes: binary.bytes)
        case .string(let text):
            guard text.utf8.count == 36, let uuid = BSONBinary(uuid: text) else {
                throw failed(
                    "Failed to parse BinData '\(text)' in $convert with no onError value: Invalid UUID string: \(text)")
            }
            return uuid
        default: throw unsupported(value, .binary)
        }
    }

    private static func unsupported(_ value: BSONValue, _ type: BSONType) -> CommandError {
        failed("Unsupported conversion from \(value.typeName) to \(type.alias) in $convert with no onError value")
    }

    private static func overflow(_ value: BSONValue) -> CommandError {
        failed("Conversion would overflow target type in $convert with no onError value: \(value.valueText)")
    }

    static func string(_ value: BSONValue) throws(CommandError) -> String {
        switch value {
        case .string(let text), .javascript(let text): return text
        case .bool(let flag): return flag ? "true" : "false"
        case .int32(let number): return String(number)
        case .int64(let number): return String(number)
        case .double(let number): return doubleText(number)
        case .decimal128(let number): return number.description
        case .objectID(let id): return id.hex
        case .date(let ms): return DateFormat.iso(ms)
        case .binary(let binary):
            guard let uuid = binary.uuidText else { throw unsupported(value, .string) }
            return uuid
        default: throw unsupported(value, .string)
        }
    }

    /// 2.5 is "2.5", 3.0 is "3", 1e20 is "1e+20".
    private static func doubleText(_ number: Double) -> String {
        if number.isNaN { return "NaN" }
        if number.isInfinite { return number < 0 ? "-Infinity" : "Infinity" }
        if number == 0 { return number.sign == .minus ? "-0" : "0" }
        let digits = (try? Decimal128(parsing: Swift.abs(number).description))?.finite ?? (0, 0)
        return NumberText.general(
            isNegative: number < 0, digits: String(digits.coefficient), exponent: digits.exponent, maxWholeDigits: 16)
    }

    private static func whole(_ value: BSONValue, to type: BSONType) throws(CommandError) -> Int64 {
        switch value {
        case .bool(let flag): return flag ? 1 : 0
        case .int32, .int64: return value.int64 ?? 0
        case .double, .decimal128:
            guard let number = value.double, !number.isNaN else {
                throw failed("Attempt to convert NaN value to integer type in $convert with no onError value")
            }
            guard !number.isInfinite else {
                throw failed("Attempt to convert infinity value to integer type in $convert with no onError value")
            }
            guard let whole = MatchParser.truncated(value) else { throw overflow(value) }
            return whole
        case .date(let ms) where type == .int64: return ms
        case .string(let text):
            try checkHexadecimal(text)
            guard let number = Int64(text) else { throw unreadable(text, integerParseError(text)) }
            return number
        default: throw unsupported(value, type)
        }
    }

    private static func unreadable(_ text: String, _ problem: String) -> CommandError {
        failed("Failed to parse number '\(text)' in $convert with no onError value: \(problem)")
    }

    private static func checkHexadecimal(_ text: String) throws(CommandError) {
        guard text.utf8.starts(with: "0x".utf8) || text.utf8.starts(with: "0X".utf8) else { return }
        throw failed("Illegal hexadecimal input in $convert with no onError value: \(text)")
    }

    /// The server's reason why a text is not a whole number.
    private static func integerParseError(_ text: String) -> String {
        let digits = text.hasPrefix("-") || text.hasPrefix("+") ? text.dropFirst() : text[...]
        guard !digits.isEmpty else { return "No digits" }
        return digits.utf8.allSatisfy { (0x30...0x39).contains($0) } ? "Overflow" : "Did not consume whole string."
    }

    private static func identifierProblem(_ text: String) -> String {
        let invalid = text.unicodeScalars.first { !$0.properties.isASCIIHexDigit }
        guard text.utf8.count == 24, let invalid else {
            return "Invalid string length for parsing to OID, expected 24 but found \(text.utf8.count)"
        }
        return "Invalid character found in hex string: \(invalid)"
    }

    private static func numberProblem(_ text: String) -> String {
        guard !text.isEmpty else { return "Empty string" }
        let first = text.utf8.first ?? 0
        return (0x30...0x39).contains(first) || first == UInt8(ascii: "-")
            ? "Did not consume whole string." : "Did not consume any digits"
    }

    private static func double(_ value: BSONValue) throws(CommandError) -> BSONValue {
        switch value {
        case .bool(let flag): return .double(flag ? 1 : 0)
        case .date(let ms): return .double(Double(ms))
        case .string(let text):
            try checkHexadecimal(text)
            guard !text.utf8.contains(where: { $0 == 0x20 || $0 | 0x20 == UInt8(ascii: "p") }),
                let number = Double(text)
            else {
                throw unreadable(text, numberProblem(text))
            }
            let isWritten = !number.isInfinite || text.utf8.contains { $0 | 0x20 == UInt8(ascii: "i") }
            guard isWritten else { throw unreadable(text, "Out of range") }
            return .double(number)
        default:
            guard value.isNumber, let number = value.double else { throw unsupported(value, .double) }
            guard number.isFinite || MatchComparison.isNaN(value) || !isFiniteDecimal(value) else {
                throw overflow(value)
            }
            return .double(number)
        }
    }

    private static func isFiniteDecimal(_ value: BSONValue) -> Bool {
        if case .decimal128(let number) = value { number.finite != nil } else { false }
    }

    private static func decimal(_ value: BSONValue) throws(CommandError) -> BSONValue {
        switch value {
        case .bool(let flag): return .decimal128(Decimal128(flag ? 1 : 0))
        case .date(let ms): return .decimal128(Decimal128(ms))
        case .string(let text):
            try checkHexadecimal(text)
            guard let number = try? Decimal128(parsing: text) else {
                throw unreadable(text, text.isEmpty ? "Empty string" : "Failed to parse string to decimal")
            }
            return .decimal128(number)
        default:
            guard value.isNumber else { throw unsupported(value, .decimal128) }
            return .decimal128(DecimalArithmetic.decimal(value))
        }
    }

    private static func date(_ value: BSONValue) throws(CommandError) -> BSONValue {
        switch value {
        case .int64(let ms): return .date(ms)
        case .double, .decimal128:
            guard let ms = MatchParser.truncated(value) else { throw overflow(value) }
            return .date(ms)
        case .objectID(let id): return .date(Int64(id.timestamp) * 1_000)
        case .timestamp(let time): return .date(Int64(time.seconds) * 1_000)
        case .string(let text):
            return .date(try DateText.milliseconds(text))
        default: throw unsupported(value, .date)
        }
    }
}
