import DataFiles

/// Encodings and character references of XML.
enum XMLText {
    private static let entities: [ArraySlice<UInt8>: UInt32] = [
        ArraySlice("amp".utf8): 0x26, ArraySlice("lt".utf8): 0x3C, ArraySlice("gt".utf8): 0x3E,
        ArraySlice("quot".utf8): 0x22, ArraySlice("apos".utf8): 0x27,
    ]
    private static let maxReferenceBytes = 32

    /// A file as UTF-8 without a byte order mark; nil if it does not start like XML.
    static func utf8(of bytes: [UInt8]) throws(ImageProblem) -> [UInt8]? {
        let text = TextDecoding.text(of: bytes).map { Array($0.utf8) }
        guard (text ?? bytes).first(where: { !isSpace($0) }) == UInt8(ascii: "<") else { return nil }
        guard let text else { throw .invalidSVG(reason: "is not encoded as UTF-8", remedy: "Save it as UTF-8") }
        return text
    }

    static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x0A || byte == 0x09 || byte == 0x0D }

    /// Replaces references such as `&amp;` and `&#10;`; nil if one is not defined.
    static func decoded(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
        guard text.offset(of: Byte.ampersand) != nil else { return text }
        var (rest, result) = (text, ArraySlice<UInt8>())
        while let start = rest.offset(of: Byte.ampersand) {
            guard let end = rest[start...].prefix(maxReferenceBytes).offset(of: UInt8(ascii: ";")),
                let scalar = scalar(named: rest[(start + 1)..<end])
            else { return nil }
            result += rest[..<start]
            UTF8.encode(scalar) { result.append($0) }
            rest = rest[(end + 1)...]
        }
        return result + rest
    }

    /// Escapes text for an element's content, or for an attribute's value in double quotes.
    static func append(escaping text: ArraySlice<UInt8>, to output: inout [UInt8]) {
        var start = text.startIndex
        for index in text.indices {
            let byte = text[index]
            guard byte == 0x3C || byte == 0x3E || byte == Byte.ampersand || byte == Byte.quote else { continue }
            output += text[start..<index]
            output += [Byte.ampersand, Byte.hash, 0x30 + byte / 10, 0x30 + byte % 10, UInt8(ascii: ";")]
            start = index + 1
        }
        output += text[start...]
    }

    private static func scalar(named name: ArraySlice<UInt8>) -> Unicode.Scalar? {
        guard name.first == Byte.hash else { return entities[name].flatMap(Unicode.Scalar.init) }
        let isHex = name.dropFirst().first == UInt8(ascii: "x")
        guard
            let value = UInt32(String(decoding: name.dropFirst(isHex ? 2 : 1), as: UTF8.self), radix: isHex ? 16 : 10),
            value >= 0x20 || isSpace(UInt8(value))
        else { return nil }
        return Unicode.Scalar(value)
    }
}
