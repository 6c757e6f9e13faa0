/// The text after an opening fence: a language, then words, `key=value` pairs and titles in quotation marks.
struct InfoString: Sendable, Hashable {
    struct Word: Sendable, Hashable {
        let text: String
        /// UTF-8 offset in the file.
        let offset: Int
    }

    struct Attribute: Sendable, Hashable {
        let key: Word
        let value: Word
    }

    fileprivate(set) var language = Word(text: "", offset: 0)
    fileprivate(set) var words: [Word] = []
    fileprivate(set) var attributes: [Attribute] = []
    fileprivate(set) var titles: [Word] = []
    /// The offset of the first title or value in marks other than `"`.
    fileprivate(set) var otherQuote: Int?
    /// The offset of an unclosed quotation mark.
    fileprivate(set) var openQuote: Int?
    /// The offset of a backslash, which CommonMark would remove.
    fileprivate(set) var backslash: Int?

    /// Reads the info string in `range` of a file: everything after the fence, white space included.
    init(_ source: LabSource, _ range: Range<Int>) {
        var scanner = InfoStringScanner(source: source, at: range.lowerBound, end: range.upperBound)
        backslash = range.first { source.bytes[$0] == Byte.backslash }
        _ = scanner.skipWhitespace()
        language = scanner.word(endingAt: [Byte.quote])
        while scanner.skipWhitespace() { scanner.token(into: &self) }
    }
}

private struct InfoStringScanner {
    let source: LabSource
    var at: Int
    let end: Int

    /// Moves to the next word; false at the end.
    mutating func skipWhitespace() -> Bool {
        at = source.skippingWhitespace(at..<end)
        return at < end
    }

    /// The text up to white space or one of the marks.
    mutating func word(endingAt marks: [UInt8] = []) -> InfoString.Word {
        let start = at
        while at < end, !marks.contains(source.bytes[at]), source.whitespaceWidth(at: at) == 0 { at += 1 }
        return InfoString.Word(text: source.text(start..<at), offset: start)
    }

    private var isAtQuote: Bool { at < end && (source.bytes[at] == Byte.quote || otherClosing != nil) }

    /// The characters that may close a text that starts here with an apostrophe or a typographic quotation mark.
    private var otherClosing: [Unicode.Scalar]? {
        guard at < end else { return nil }
        if source.bytes[at] == Byte.apostrophe { return ["'"] }
        return source.bytes[at] < 0x80 ? nil : TypographicQuotes.closing(Unicode.Scalar(decoding: source.bytes, at: at))
    }

    /// Reads a text in apostrophes or typographic quotes, up to a closing mark at the end of a word, or to the end of
    /// the line.
    private mutating func otherQuoted(_ closing: [Unicode.Scalar], into info: inout InfoString) -> InfoString.Word {
        info.otherQuote = info.otherQuote ?? at
        at += UTF8.width(Unicode.Scalar(decoding: source.bytes, at: at))
        let start = at
        while at < end {
            let scalar = Unicode.Scalar(decoding: source.bytes, at: at)
            let next = at + UTF8.width(scalar)
            if closing.contains(scalar), next >= end || source.whitespaceWidth(at: next) > 0 {
                defer { at = next }
                return InfoString.Word(text: source.text(start..<at), offset: start)
            }
            at = next
        }
        return InfoString.Word(text: source.text(start..<end), offset: start)
    }

    /// The text between the quotation mark here and the next; nil if there is no next.
    private mutating func quoted(into info: inout InfoString) -> InfoString.Word? {
        if let closing = otherClosing { return otherQuoted(closing, into: &info) }
        let start = at + 1
        guard let closing = source.bytes[start..<end].firstIndex(of: Byte.quote) else {
            info.openQuote = at
            at = end
            return nil
        }
        at = closing + 1
        return InfoString.Word(text: source.text(start..<closing), offset: start)
    }

    mutating func token(into info: inout InfoString) {
        if isAtQuote {
            if let title = quoted(into: &info) { info.titles.append(title) }
            return
        }
        let key = word(endingAt: [Byte.equals, Byte.quote])
        guard at < end, source.bytes[at] == Byte.equals else {
            info.words.append(key)
            return
        }
        at += 1
        if isAtQuote {
            if let value = quoted(into: &info) { info.attributes.append(.init(key: key, value: value)) }
        } else {
            info.attributes.append(.init(key: key, value: word()))
        }
    }
}
