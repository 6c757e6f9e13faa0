package import BSON

extension IndexKey {
    /// Splits the key into the encoded values of its fields. `descending` has an element for each field.
    package func fields(descending: [Bool]) -> [KeyString] {
        var reader = KeyReader(bytes: withUnsafeBytes(of: (high.bigEndian, low.bigEndian)) { Array($0) } + (tail ?? []))
        return descending.map { isDescending in
            let start = reader.position
            reader.mask = isDescending ? 0xFF : 0
            reader.skipValue()
            return KeyString(bytes: Array(reader.bytes[start..<reader.position]))
        }
    }
}

/// Finds the ends of the values that `KeyStringEncoding` has written.
private struct KeyReader {
    let bytes: [UInt8]
    var position = 0
    var mask: UInt8 = 0

    /// False for the zero that ends an array.
    @discardableResult
    mutating func skipValue() -> Bool {
        switch next() {
        case 0: return false
        case BSONType.double.canonicalOrder:
            position += 8
            // A number that no double represents continues with an exponent and a coefficient.
            if next() != KeyStringEncoding.NumberMark.exact { position += 2 + 16 }
        case BSONType.string.canonicalOrder, BSONType.javascript.canonicalOrder: skipText()
        case BSONType.regex.canonicalOrder: for _ in 0..<2 { skipText() }
        case BSONType.array.canonicalOrder: while skipValue() {}
        case BSONType.document.canonicalOrder:
            while next() != 0 {
                skipText()
                skipValue()
            }
        case BSONType.binary.canonicalOrder:
            let count = (0..<4).reduce(0) { count, _ in count << 8 | Int(next()) }
            position += 1 + count
        case BSONType.objectID.canonicalOrder: position += 12
        case BSONType.date.canonicalOrder, BSONType.timestamp.canonicalOrder: position += 8
        case BSONType.bool.canonicalOrder: position += 1
        default: break
        }
        return true
    }

    private mutating func skipText() { while next() != 0 || next() != 0 {} }

    private mutating func next() -> UInt8 {
        position += 1
        return bytes[position - 1] ^ mask
    }
}
