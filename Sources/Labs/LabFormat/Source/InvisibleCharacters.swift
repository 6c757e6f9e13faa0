/// Characters that a reader cannot see, or cannot tell from a space.
enum InvisibleCharacter {
    /// "A no-break space"; nil for a visible character, and for the space, tab and line feed of a keyboard.
    static func name(of scalar: Unicode.Scalar) -> String? {
        switch scalar {
        case " ", "\t", "\n": nil
        case "\u{A0}": "A no-break space"
        case "\u{AD}": "A soft hyphen"
        case "\u{61C}", "\u{200E}", "\u{200F}": "A text direction mark"
        case "\u{200B}": "A zero-width space"
        case "\u{200C}", "\u{200D}": "A zero-width joiner"
        case "\u{202F}": "A narrow no-break space"
        case "\u{2060}": "A word joiner"
        case "\u{3000}": "An ideographic space"
        case "\u{FEFF}": "A byte order mark"
        default: scalar.properties.isWhitespace ? "A typographic space" : nil
        }
    }

    /// Whether the character is never intended. Zero-width joiners do not count, because emoji and some scripts need
    /// them, nor do no-break spaces, which French uses.
    static func isAlwaysAccidental(_ scalar: Unicode.Scalar) -> Bool {
        ["\u{61C}", "\u{200B}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}"].contains(scalar)
    }
}

extension LabSource {
    /// The offset of the first character in a range that is invisible or only looks like a space.
    func invisible(in range: Range<Int>) -> Int? {
        var at = range.lowerBound
        while at < range.upperBound {
            if bytes[at] < 0x80 {
                at += 1
                continue
            }
            let scalar = Unicode.Scalar(decoding: bytes, at: at)
            if InvisibleCharacter.name(of: scalar) != nil { return at }
            at += UTF8.width(scalar)
        }
        return nil
    }

    /// "A no-break space", for the character at an offset.
    func invisibleName(at offset: Int) -> String {
        InvisibleCharacter.name(of: Unicode.Scalar(decoding: bytes, at: offset)) ?? "An invisible character"
    }
}
