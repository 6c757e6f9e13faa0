/// A fenced block: info string and content.
struct Fence: Sendable {
    let info: InfoString
    let content: Excerpt
    let firstLine: Int
    let lastLine: Int
    /// UTF-8 offset of the opening fence.
    let offset: Int
    let isTopLevel: Bool
    /// The offset of a backtick after a fence of backticks.
    let backtick: Int?
    /// Whether the opening fence is indented.
    let isIndented: Bool
    /// The columns before the opening fence, which the lines of its content do not keep.
    let indent: Int
    let isClosed: Bool
    /// The line inside the block that looks like the opening fence of another one; the content ends before it.
    let swallowedLine: Int?

    init(_ block: MarkdownBlock, in source: LabSource) {
        let opening = source.line(block.firstLine)
        let bytes = source.bytes
        // A nested fence follows the markers of its list or quotation.
        var at = opening.lowerBound
        while at < opening.upperBound, bytes[at] != Byte.backtick, bytes[at] != Byte.tilde { at += 1 }
        offset = at
        let mark = at < opening.upperBound ? bytes[at] : Byte.backtick
        while at < opening.upperBound, bytes[at] == mark { at += 1 }
        let width = at - offset
        info = InfoString(source, at..<opening.upperBound)
        backtick = mark == Byte.backtick ? bytes[at..<opening.upperBound].firstIndex(of: Byte.backtick) : nil
        firstLine = block.firstLine
        lastLine = block.lastLine
        isTopLevel = block.isTopLevel
        isIndented = offset > opening.lowerBound
        indent = bytes[opening.lowerBound..<offset].reduce(0) { $0 + ($1 == Byte.tab ? 4 - $0 % 4 : 1) }

        let closing = source.line(block.lastLine)
        isClosed =
            block.lastLine > block.firstLine
            && Self.isClosing(closing, in: source, mark: mark, width: width, isTopLevel: block.isTopLevel)
        let lastContent = isClosed ? block.lastLine - 1 : block.lastLine
        let isEmpty = block.firstLine + 1 > lastContent
        swallowedLine =
            isEmpty || !block.isTopLevel
            ? nil
            : (block.firstLine + 1...lastContent).first {
                Self.isOpening(source.line($0), in: source, mark: mark, width: width)
            }
        content = source.excerpt(source.lines(block.firstLine + 1, swallowedLine.map { $0 - 1 } ?? lastContent))
    }

    /// A run of the mark, possibly surrounded by white space; in a container its markers may precede it.
    private static func isClosing(
        _ line: Range<Int>, in source: LabSource, mark: UInt8, width: Int, isTopLevel: Bool
    ) -> Bool {
        guard let first = source.bytes[line].firstIndex(of: mark) else { return false }
        let run = source.bytes[first..<line.upperBound].prefix { $0 == mark }.count
        let rest = (first + run)..<line.upperBound
        return run >= width && source.skippingWhitespace(rest) == rest.upperBound
            && (!isTopLevel || source.skippingWhitespace(line) == first)
    }

    /// A run of the mark at the line's start, followed directly by a word, or by a space and a block's name.
    private static func isOpening(_ line: Range<Int>, in source: LabSource, mark: UInt8, width: Int) -> Bool {
        let run = source.bytes[line].prefix { $0 == mark }.count
        guard run >= width else { return false }
        let info = line.lowerBound + run..<line.upperBound
        guard let next = source.bytes[info].first else { return false }
        if (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(next) { return true }
        return BlockKind.languages.contains(InfoString(source, info).language.text.lowercased())
    }
}
