/// Follows libcmark's inline nodes through their source, because libcmark 0.30's own positions for them are wrong.
///
/// A node's bytes occur in the source in order, with markup between them.
struct SourceCursor {
    /// How much markup may lie between two bytes; it bounds the search for a byte that is not in the source.
    private static let maxGap = 256

    let lines: MarkdownLines
    private(set) var offset = 0

    init(_ lines: MarkdownLines) {
        self.lines = lines
    }

    /// Lines count from 0.
    mutating func move(toLine number: Int) {
        offset = lines.start(of: number)
    }

    /// Moves past the next occurrence of a byte, and returns its offset.
    @discardableResult
    mutating func pass(_ byte: UInt8) -> Int {
        pass { $0 == byte }
    }

    /// Moves past a text, and returns the offset of its first byte.
    @discardableResult
    mutating func pass(_ text: some Collection<UInt8>) -> Int {
        let start = text.first.map { pass($0) } ?? offset
        // A line end in a code span has become a space.
        for byte in text.dropFirst() where byte != Byte.space { pass(byte) }
        return start
    }

    mutating func passEscape() -> Int {
        let start = pass { $0 == Byte.backslash || $0 == Byte.ampersand }
        if start + 1 < lines.bytes.count, lines.bytes[start] == Byte.backslash { offset = start + 2 }
        return start
    }

    /// Moves past `[` or `![`, or the `<` of an autolink; returns whether it was a bracket.
    mutating func passLinkStart() -> (offset: Int, isBracket: Bool) {
        let start = pass { $0 == Byte.openBracket || $0 == Byte.lessThan }
        return (start, start < lines.bytes.count && lines.bytes[start] == Byte.openBracket)
    }

    /// Moves past `]` and the `(destination)` or `[label]` that follows it.
    mutating func passLinkEnd() {
        pass(Byte.closeBracket)
        let rest = lines.bytes[offset...]
        if rest.first == Byte.openBracket, let end = rest.prefix(Self.maxGap).firstIndex(of: Byte.closeBracket) {
            offset = end + 1
        }
        guard rest.first == Byte.openParenthesis else { return }
        var depth = 0
        let end = rest.prefix(8 * Self.maxGap).firstIndex { byte in
            depth += byte == Byte.openParenthesis ? 1 : byte == Byte.closeParenthesis ? -1 : 0
            return depth == 0
        }
        if let end { offset = end + 1 }
    }

    private mutating func pass(where matches: (UInt8) -> Bool) -> Int {
        var at = offset
        let end = min(offset + Self.maxGap, lines.bytes.count)
        while at < end, !matches(lines.bytes[at]) { at += 1 }
        guard at < end else { return offset }
        offset = at + 1
        return at
    }
}
