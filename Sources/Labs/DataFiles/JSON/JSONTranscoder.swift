import BSON

/// Writes the BSON of a JSON document without building its values first, which is several times faster.
///
/// It gives the same bytes as `ExtendedJSON.parse`, and leaves rare values and error messages to that parser.
struct JSONTranscoder {
    private var cursor: ByteCursor
    private var output: [UInt8] = []
    private let readsDeprecatedTypes: Bool
    private(set) var hasDeprecatedTypes: Bool = false

    /// `text` must be valid UTF-8 without NUL.
    init(_ text: ValueBytes, readsDeprecatedTypes: Bool = false) {
        cursor = ByteCursor(text)
        self.readsDeprecatedTypes = readsDeprecatedTypes
    }

    /// Whether the last document was abandoned because of its size.
    var isTooLarge: Bool { output.count > BSONLimits.documentBytes }

    /// The document that starts at an offset, and the offset after it; nil if it is invalid.
    mutating func document(at start: Int) -> (document: BSONDocument, end: Int)? {
        cursor.position = start
        output.removeAll(keepingCapacity: true)
        guard value(depth: 0) == .document else { return nil }
        return (BSONDocument(uncheckedBytes: output.withUnsafeBufferPointer { Array($0) }), cursor.position)
    }

    private mutating func value(depth: Int) -> BSONType? {
        guard depth < BSONLimits.depth, !isTooLarge else { return nil }
        skipSpace()
        let start = cursor.position
        switch cursor.next {
        case UInt8(ascii: "{"):
            cursor.position += 1
            skipSpace()
            if cursor.take("\"$") { return wrapper(from: start) ?? append(deprecatedValue(from: start)) }
            return elements(isArray: false, depth: depth) ? .document : nil
        case UInt8(ascii: "["):
            cursor.position += 1
            return elements(isArray: true, depth: depth) ? .array : nil
        case ASCII.quote:
            guard let text = plainString() else { return parsed(from: start) }
            append(Int32(truncatingIfNeeded: text.count + 1))
            output.append(contentsOf: text)
            output.append(0)
            return .string
        default: return scalar()
        }
    }

    private mutating func elements(isArray: Bool, depth: Int) -> Bool {
        let (start, closing) = (output.count, isArray ? UInt8(ascii: "]") : UInt8(ascii: "}"))
        append(Int32(0))
        var count = 0
        while !take(closing) {
            guard count == 0 || take(ASCII.comma) else { return false }
            let typeOffset = output.count
            output.append(0)
            if isArray {
                output.append(contentsOf: String(count).utf8)
            } else {
                guard name(isFirst: count == 0), take(UInt8(ascii: ":")) else { return false }
            }
            output.append(0)
            guard let type = value(depth: depth + 1) else { return false }
            output[typeOffset] = type.rawValue
            count += 1
        }
        output.append(0)
        let length = Int32(truncatingIfNeeded: output.count - start).littleEndian
        output.withUnsafeMutableBytes { $0.storeBytes(of: length, toByteOffset: start, as: Int32.self) }
        return true
    }

    private mutating func name(isFirst: Bool) -> Bool {
        skipSpace()
        let start = cursor.position
        if let name = plainString() {
            output.append(contentsOf: name)
            return true
        }
        guard let name = parsedValue(from: start)?.string, !name.utf8.contains(0),
            !isFirst || name.utf8.first != UInt8(ascii: "$")
        else { return false }
        output.append(contentsOf: name.utf8)
        return true
    }

    /// The content of a string without escapes.
    private mutating func plainString() -> ValueBytes? {
        guard cursor.take(ASCII.quote) else { return nil }
        let start = cursor.position
        while cursor.next >= ASCII.space, cursor.next != ASCII.quote, cursor.next != ASCII.backslash {
            cursor.position += 1
        }
        let text = ValueBytes(rebasing: cursor.bytes[start..<cursor.position])
        return cursor.take(ASCII.quote) ? text : nil
    }

    private mutating func scalar() -> BSONType? {
        let start = cursor.position
        while ASCII.isDigit(cursor.next) || ASCII.isLetter(cursor.next) || cursor.next == ASCII.point
            || cursor.next == UInt8(ascii: "-") || cursor.next == UInt8(ascii: "+")
        {
            cursor.position += 1
        }
        let text = ValueBytes(rebasing: cursor.bytes[start..<cursor.position])
        if text.elementsEqual("true".utf8) || text.elementsEqual("false".utf8) { return append(.bool(text.count == 4)) }
        if text.elementsEqual("null".utf8) { return .null }
        return append(Self.number(text) ?? (try? ExtendedJSON.parse(text.text)))
    }

    /// Fast path for numbers. Also returns nil for valid numbers in unusual forms.
    private static func number(_ text: ValueBytes) -> BSONValue? {
        let first = text.first == UInt8(ascii: "-") ? 1 : 0
        guard first < text.count, ASCII.isDigit(text[first]), ASCII.isDigit(text[text.count - 1]),
            let number = NumberText(text, mark: ASCII.point), !number.isCode
        else { return nil }
        return number.isInteger
            ? number.int64.map { .integer($0) } : number.double(of: text, mark: ASCII.point).map(BSONValue.double)
    }

    /// An object whose first name starts with `$`; the cursor is after that sign.
    private mutating func wrapper(from start: Int) -> BSONType? {
        cursor.position -= 2
        guard let name = plainString(), take(UInt8(ascii: ":")) else { return parsed(from: start) }
        skipSpace()
        guard let text = plainString(), take(UInt8(ascii: "}")) else { return parsed(from: start) }
        var value: BSONValue?
        switch name.text {
        case "$oid": value = ObjectID(hex: text.text).map(BSONValue.objectID)
        case "$date": value = CalendarTime.milliseconds(text.text).map(BSONValue.date)
        case "$numberInt": value = Int32(text.text).map(BSONValue.int32)
        case "$numberLong": value = Int64(text.text).map(BSONValue.int64)
        default: break
        }
        return append(value) ?? parsed(from: start)
    }

    /// The closest value to the object before the cursor, which the general parser has refused.
    private mutating func deprecatedValue(from start: Int) -> BSONValue? {
        guard readsDeprecatedTypes else { return nil }
        // Without its first dollar sign, it is an ordinary document.
        let rest = cursor.bytes[start..<cursor.position].drop { $0 != UInt8(ascii: "$") }.dropFirst()
        guard let fields = try? ExtendedJSON.parse("{\"" + String(decoding: rest, as: UTF8.self)).document,
            let value = fields.firstValue
        else { return nil }
        if fields.keys == ["binary", "$type"] {
            let modern: BSONValue = ["$binary": ["base64": value, "subType": fields.values[1]]]
            return try? ExtendedJSON.parse(ExtendedJSON.relaxed(modern))
        }
        hasDeprecatedTypes = true
        switch fields.keys {
        case ["code", "$scope"]: return value.string.map(BSONValue.javascript)
        case ["symbol"]: return value
        case ["dbPointer"]: return value.document?["$id"]
        default: return nil
        }
    }

    private mutating func parsed(from start: Int) -> BSONType? { append(parsedValue(from: start)) }

    /// Parses the string or object that starts at an offset with the general parser.
    private mutating func parsedValue(from start: Int) -> BSONValue? {
        cursor.position = start
        cursor.skipJSONValue()
        return try? ExtendedJSON.parse(String(decoding: cursor.bytes[start..<cursor.position], as: UTF8.self))
    }

    private mutating func append(_ value: BSONValue?) -> BSONType? {
        guard let value else { return nil }
        switch value {
        case .bool(let flag): output.append(flag ? 1 : 0)
        case .int32(let number): append(number)
        case .int64(let number), .date(let number): append(number)
        case .double(let number): append(number.bitPattern)
        // Without the document's length and terminator, and the field's type and empty name.
        default: output.append(contentsOf: BSONDocument([("", value)]).bytes.dropFirst(6).dropLast())
        }
        return value.type
    }

    private mutating func append(_ number: some FixedWidthInteger) {
        withUnsafeBytes(of: number.littleEndian) { output.append(contentsOf: $0) }
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        skipSpace()
        return cursor.take(byte)
    }

    private mutating func skipSpace() {
        while ASCII.isSpace(cursor.next) { cursor.position += 1 }
    }
}

extension ByteCursor {
    /// Moves past the string or object that starts here, or to the end if it is not closed.
    mutating func skipJSONValue() {
        var (depth, isInString) = (0, false)
        while !isAtEnd {
            switch next {
            case ASCII.quote: isInString.toggle()
            case ASCII.backslash where isInString: position = min(position + 1, bytes.count - 1)
            case UInt8(ascii: "{") where !isInString: depth += 1
            case UInt8(ascii: "}") where !isInString: depth -= 1
            default: break
            }
            position += 1
            if depth <= 0, !isInString { return }
        }
    }
}
