/// Escapes text for elements and quoted attributes of HTML and XML.
package enum MarkupText {
    /// The entity that a character needs; nil for one that may stay.
    package static func entity(_ scalar: Unicode.Scalar) -> String? {
        switch scalar {
        case "&": "&amp;"
        case "<": "&lt;"
        case ">": "&gt;"
        case "\"": "&quot;"
        default: nil
        }
    }

    /// Control and bidirectional characters become visible escapes. Line feeds stay.
    static func append(_ text: String, to utf8: inout [UInt8], escapingApostrophes: Bool) {
        var text = TerminalText.isPlainASCII(text) ? text : withoutNoncharacters(TerminalText.clean(text))
        text.withUTF8 { bytes in
            var start = 0
            for index in bytes.indices where bytes[index] <= UInt8(ascii: ">") {
                let scalar = Unicode.Scalar(bytes[index])
                guard let entity = scalar == "'" && escapingApostrophes ? "&#39;" : entity(scalar) else { continue }
                utf8 += UnsafeBufferPointer(rebasing: bytes[start..<index])
                utf8 += entity.utf8
                start = index + 1
            }
            utf8 += UnsafeBufferPointer(rebasing: bytes[start...])
        }
    }

    /// XML forbids U+FFFE and U+FFFF. Both begin with the byte 0xEF.
    private static func withoutNoncharacters(_ text: String) -> String {
        guard text.utf8.contains(0xEF) else { return text }
        let scalars = text.unicodeScalars.map { $0 == "\u{FFFE}" || $0 == "\u{FFFF}" ? "\u{FFFD}" : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}
