/// The encoding in which Excel saves "CSV" in Western Europe and the Americas.
enum Windows1252 {
    /// The characters of the bytes 0x80 to 0x9F; unassigned ones are control characters, as in Latin-1.
    private static let specials = Array("€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8D}Ž\u{8F}\u{90}‘’“”•–—˜™š›œ\u{9D}žŸ".unicodeScalars)

    static func utf8(of bytes: [UInt8]) -> [UInt8] {
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count + bytes.count / 8)
        for byte in bytes {
            if byte < 0x80 {
                text.append(byte)
            } else {
                text += (byte < 0xA0 ? specials[Int(byte - 0x80)] : Unicode.Scalar(byte)).utf8
            }
        }
        return text
    }

    /// The offset of the first byte which suggests another encoding; nil if the text is plausible.
    static func firstImplausibleByte(in bytes: [UInt8]) -> Int? {
        var run = 0
        for (offset, byte) in bytes.enumerated() {
            // Cyrillic, Greek and East Asian words have no ASCII letters.
            run = byte < 0x80 ? 0 : run + 1
            guard run > 0 else { continue }
            if run >= 5 { return offset }
            let previous = offset > 0 ? bytes[offset - 1] : 0
            switch byte {
            case 0x81, 0x8D, 0x8F, 0x90, 0x9D: return offset
            // Capital letters that are the ä, é and ü of Mac OS Roman.
            case 0x8A, 0x8E, 0x9F: if (0x61...0x7A).contains(previous) { return offset }
            default: break
            }
            // An accented letter in UTF-8: only a part of the file has another encoding.
            if previous == 0xC3, byte < 0xC0 { return offset }
        }
        return nil
    }
}
