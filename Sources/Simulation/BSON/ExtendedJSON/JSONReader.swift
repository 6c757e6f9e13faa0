/// Parses JSON, including Extended JSON's wrappers.
///
/// It writes BSON as it reads, which is several times faster than building each document from its values.
package struct JSONReader {
    package private(set) var position = 0
    /// Whether a value of a deprecated type was replaced.
    package private(set) var hasDeprecatedTypes = false
    private let bytes: UnsafeBufferPointer<UInt8>
    private let maxBytes: Int
    private let readsDeprecatedTypes: Bool
    private var output: [UInt8] = []

    /// - Parameters:
    ///   - bytes: Valid UTF-8.
    ///   - maxBytes: The size as BSON above which a value is abandoned.
    ///   - readsDeprecatedTypes: Whether to read what old tools export as the closest value of today.
    package init(_ bytes: UnsafeBufferPointer<UInt8>, maxBytes: Int = .max, readsDeprecatedTypes: Bool = false) {
        self.bytes = bytes
        self.maxBytes = maxBytes
        self.readsDeprecatedTypes = readsDeprecatedTypes
    }

    /// Whether the last value exceeded `maxBytes`.
    package var isTooLarge: Bool { output.count > maxBytes }

    package mutating func readAll() throws(BSONError) -> BSONValue {
        let value = try read(at: 0)
        skipSpace()
        guard position == bytes.count else { throw fault("unexpected text after the value") }
        return value
    }

    /// Reads the value that starts at an offset, and leaves `position` after it.
    package mutating func read(at start: Int) throws(BSONError) -> BSONValue {
        position = start
        output.removeAll(keepingCapacity: true)
        let type = try readValue(depth: 0)
        // This gives an address even to a value without bytes, such as null.
        output.append(0)
        return output.withUnsafeBytes { BSONLayout.value(of: type, base: $0.baseAddress!, at: 0, end: $0.count - 1) }
    }

    private mutating func readValue(depth: Int) throws(BSONError) -> BSONType {
        guard depth <= BSONLimits.depth else { throw BSONError(.tooDeep, at: position) }
        guard !isTooLarge else { throw BSONError(.outOfRange("the value is too large"), at: position) }
        skipSpace()
        guard let next = peek else { throw missing("a value") }
        switch next {
        case UInt8(ascii: "{"): return try readObject(depth: depth)
        case UInt8(ascii: "["): return try readArray(depth: depth)
        case UInt8(ascii: "\""):
            let start = reserveLength()
            try readString()
            terminate(lengthAt: start, countingFrom: start + 4)
            return .string
        case UInt8(ascii: "t"): return write(try word("true", .bool(true)))
        case UInt8(ascii: "f"): return write(try word("false", .bool(false)))
        case UInt8(ascii: "n"): return write(try word("null", .null))
        default: return write(try readNumber())
        }
    }

    private mutating func readObject(depth: Int) throws(BSONError) -> BSONType {
        let opening = position
        let start = reserveLength()
        position += 1
        skipSpace()
        if !take("}") {
            repeat {
                let element = reserveType()
                try readName()
                let type = try readValue(depth: depth + 1)
                output[element] = type.rawValue
                skipSpace()
            } while take(",")
            guard take("}") else { throw missing("a comma or a closing brace") }
        }
        terminate(lengthAt: start, countingFrom: start)
        // The first name follows the length and a type.
        guard output.count > start + 5, output[start + 5] == UInt8(ascii: "$"),
            let value = try unwrapped(BSONDocument(uncheckedBytes: Array(output[start...])), at: opening)
        else { return .document }
        output.removeLast(output.count - start)
        return write(value)
    }

    private mutating func unwrapped(_ fields: BSONDocument, at opening: Int) throws(BSONError) -> BSONValue? {
        do {
            return try ExtendedJSONWrapper.value(of: fields, at: opening)
        } catch {
            guard readsDeprecatedTypes else { throw error }
            if let binary = ExtendedJSONWrapper.legacyBinary(fields) { return .binary(binary) }
            guard let value = ExtendedJSONWrapper.closestValue(toDeprecated: fields) else { throw error }
            hasDeprecatedTypes = true
            return value
        }
    }

    private mutating func readName() throws(BSONError) {
        skipSpace()
        guard peek == UInt8(ascii: "\"") else { throw fault("expected a quoted field name") }
        let hasNull = try readString()
        if hasNull { throw fault("a field name contains a null byte") }
        output.append(0)
        skipSpace()
        guard take(":") else { throw fault("expected a colon after the field name") }
    }

    private mutating func readArray(depth: Int) throws(BSONError) -> BSONType {
        let start = reserveLength()
        position += 1
        skipSpace()
        if !take("]") {
            var index = 0
            repeat {
                let element = reserveType()
                output.append(contentsOf: String(index).utf8)
                output.append(0)
                let type = try readValue(depth: depth + 1)
                output[element] = type.rawValue
                index += 1
                skipSpace()
            } while take(",")
            guard take("]") else { throw missing("a comma or a closing bracket") }
        }
        terminate(lengthAt: start, countingFrom: start)
        return .array
    }

    private mutating func readNumber() throws(BSONError) -> BSONValue {
        let start = position
        var isWhole = true
        _ = take("-")
        guard takeDigits() else { throw fault("expected a value") }
        let first = bytes[start] == UInt8(ascii: "-") ? start + 1 : start
        if bytes[first] == UInt8(ascii: "0"), position > first + 1 { throw fault("a number begins with a zero") }
        if take(".") {
            isWhole = false
            guard takeDigits() else { throw fault("expected digits after the decimal point") }
        }
        if take("e") || take("E") {
            isWhole = false
            _ = take("+") || take("-")
            guard takeDigits() else { throw fault("an exponent has no digits") }
        }
        // Most numbers are short integers, which need no string.
        if isWhole, position - first <= 18 {
            let magnitude: Int64 = bytes[first..<position].reduce(0) { $0 * 10 + Int64($1 - UInt8(ascii: "0")) }
            return .integer(first == start ? magnitude : -magnitude)
        }
        let text = String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<position]), as: UTF8.self)
        if isWhole, let number = Int64(text) { return .integer(number) }
        guard let number = Double(text) else { throw fault("invalid number") }
        return .double(number)
    }

    /// Writes the content of a string, and returns whether it has a null byte.
    @discardableResult
    private mutating func readString() throws(BSONError) -> Bool {
        var hasNull = false
        position += 1
        while true {
            let start = position
            while let byte = peek, byte >= 0x20, byte != UInt8(ascii: "\""), byte != UInt8(ascii: "\\") {
                position += 1
            }
            output.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start..<position]))
            if take("\"") { return hasNull }
            guard take("\\") else { throw fault(peek == nil ? "unterminated string" : "control character in a string") }
            let scalar = try readEscape()
            if scalar.value == 0 { hasNull = true }
            output.append(contentsOf: scalar.utf8)
        }
    }

    private mutating func readEscape() throws(BSONError) -> Unicode.Scalar {
        guard let letter = peek else { throw fault("unterminated string") }
        position += 1
        switch letter {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(letter)
        case UInt8(ascii: "b"): return "\u{8}"
        case UInt8(ascii: "f"): return "\u{C}"
        case UInt8(ascii: "n"): return "\n"
        case UInt8(ascii: "r"): return "\r"
        case UInt8(ascii: "t"): return "\t"
        case UInt8(ascii: "u"): return try readUnicodeEscape()
        default: throw fault("invalid escape sequence")
        }
    }

    private mutating func readUnicodeEscape() throws(BSONError) -> Unicode.Scalar {
        let unit = try readHexadecimalUnit()
        if let scalar = Unicode.Scalar(unit) { return scalar }
        guard unit < 0xDC00, take("\\"), take("u") else { throw missing("half of a surrogate pair") }
        let low = try readHexadecimalUnit()
        guard (0xDC00..<0xE000).contains(low),
            let scalar = Unicode.Scalar(0x10000 + (unit - 0xD800) << 10 + (low - 0xDC00))
        else { throw missing("half of a surrogate pair") }
        return scalar
    }

    private mutating func readHexadecimalUnit() throws(BSONError) -> UInt32 {
        var unit: UInt32 = 0
        for _ in 0..<4 {
            guard let digit = peek.flatMap(Hexadecimal.value(of:)) else { throw fault("an escape needs four digits") }
            unit = unit << 4 | UInt32(digit)
            position += 1
        }
        return unit
    }

    private mutating func word(_ text: StaticString, _ value: BSONValue) throws(BSONError) -> BSONValue {
        let expected = UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount)
        guard bytes[position...].starts(with: expected) else { throw fault("expected a value") }
        position += expected.count
        return value
    }

    private mutating func takeDigits() -> Bool {
        let start = position
        while let byte = peek, (0x30...0x39).contains(byte) { position += 1 }
        return position > start
    }

    private mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard peek == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    private mutating func skipSpace() {
        while let byte = peek, byte == 0x20 || (0x09...0x0D).contains(byte) { position += 1 }
    }

    private var peek: UInt8? { position < bytes.count ? bytes[position] : nil }

    private mutating func write(_ value: BSONValue) -> BSONType {
        let size = BSONEncoding.size(of: value)
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: size) { buffer in
            guard let start = buffer.baseAddress else { return }
            var writer = BSONWriter(start)
            writer.value(value)
            output.append(contentsOf: UnsafeBufferPointer(start: start, count: size))
        }
        return value.type
    }

    /// Returns the offset of the reserved byte.
    private mutating func reserveType() -> Int {
        output.append(0)
        return output.count - 1
    }

    /// Returns the offset of the reserved bytes.
    private mutating func reserveLength() -> Int {
        for _ in 0..<4 { output.append(0) }
        return output.count - 4
    }

    /// Ends a string, a document or an array, and fills in its length.
    private mutating func terminate(lengthAt offset: Int, countingFrom start: Int) {
        output.append(0)
        let length = Int32(truncatingIfNeeded: output.count - start).littleEndian
        output.withUnsafeMutableBytes { $0.storeBytes(of: length, toByteOffset: offset, as: Int32.self) }
    }

    private func missing(_ what: String) -> BSONError { BSONError(.missing(what), at: position) }

    private func fault(_ what: String) -> BSONError { BSONError(.syntax(what), at: position) }
}
