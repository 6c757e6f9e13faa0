extension LabSource {
    /// The size in bytes of the white-space character at an offset; 0 if the character there is visible.
    ///
    /// A no-break space (Option+Space on a Mac) and zero-width characters look like a space or like nothing, so they
    /// separate words as a space does.
    func whitespaceWidth(at offset: Int) -> Int {
        let byte = bytes[offset]
        if byte == Byte.space || byte == Byte.tab { return 1 }
        guard byte >= 0xC2 else { return 0 }
        let scalar = Unicode.Scalar(decoding: bytes, at: offset)
        return scalar.properties.isWhitespace || Self.zeroWidth.contains(scalar) ? UTF8.width(scalar) : 0
    }

    /// The first offset of a range that is not white space; its end if there is none.
    func skippingWhitespace(_ range: Range<Int>) -> Int {
        var at = range.lowerBound
        while at < range.upperBound {
            let width = whitespaceWidth(at: at)
            if width == 0 { break }
            at += width
        }
        return at
    }

    private static let zeroWidth: Set<Unicode.Scalar> = [
        "\u{200B}", "\u{200C}", "\u{200D}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}",
    ]
}
