/// Decides from a text's bytes whether it needs further parsing; most texts do not.
enum ProseTriggers {
    /// Whether an extension may apply to a run of plain text.
    static func mayHaveExtension(_ bytes: [UInt8]) -> Bool {
        bytes.indices.contains { at in
            switch bytes[at] {
            case Byte.tilde, Byte.openBracket, Byte.closeBracket, UInt8(ascii: "@"): true
            case Byte.slash: at > 0 && bytes[at - 1] == Byte.colon
            case Byte.period: bytes[..<at].suffix(3).elementsEqual("www".utf8)
            default: false
            }
        }
    }

    /// Whether a text may have a link, an image, or anything that lint reports.
    static func mayNeedLint(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        for at in bytes.indices where isCandidate[Int(bytes[at])] {
            if mayStartFinding(bytes, at: at) { return true }
        }
        return bytes.containsBytes(of: "import ")
    }

    private static let isCandidate: [Bool] = (0...255).map { "[]<&|!:$`~*_?={".utf8.contains($0) }

    private static func mayStartFinding(_ bytes: UnsafeBufferPointer<UInt8>, at: Int) -> Bool {
        let byte = bytes[at]
        let next = at + 1 < bytes.count ? bytes[at + 1] : Byte.space
        let isTriple = next == byte && at + 2 < bytes.count && bytes[at + 2] == byte
        switch byte {
        case Byte.openBracket: return next == Byte.caret || next == Byte.exclamation
        case Byte.closeBracket: return next == Byte.openParenthesis || next == Byte.openBracket || next == Byte.colon
        case Byte.lessThan: return next > Byte.space && next != Byte.equals
        case Byte.ampersand: return next == Byte.hash || Byte.isLetter(next)
        case Byte.bar: return true
        case Byte.openBrace: return SiteMarkup.startsAttributes(bytes, at: at)
        case Byte.star, Byte.underscore: return next >= 0x80 || (at > 0 && bytes[at - 1] >= 0x80)
        case Byte.colon: return isTriple || Emoji.shortcode(in: bytes, at: at) != nil
        case Byte.dollar: return next != Byte.openBrace && !Byte.isAlphanumeric(next)
        default: return isTriple
        }
    }
}

extension LabText {
    var mayNeedLint: Bool {
        var text = markdown
        return !definitions.isEmpty || text.withUTF8(ProseTriggers.mayNeedLint)
    }
}
