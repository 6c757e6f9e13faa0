/// A line of a paragraph or heading, without the markers of the lists and block quotes around it.
struct MarkdownLine {
    /// From 0.
    let number: Int
    /// The indices are offsets in the whole text.
    let bytes: ArraySlice<UInt8>

    var text: String { String(decoding: bytes, as: UTF8.self) }
}

/// A Markdown text, for looking up the source of libcmark's blocks.
struct MarkdownLines {
    let bytes: [UInt8]
    private let lines: [ArraySlice<UInt8>]

    init(_ markdown: String) {
        self.init(Array(markdown.utf8))
    }

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        lines = bytes.split(separator: Byte.newline, omittingEmptySubsequences: false)
    }

    /// The offset of a line, counted from 0; beyond the text, its end.
    func start(of line: Int) -> Int { lines.indices.contains(line) ? lines[line].startIndex : bytes.count }

    func textStart(of block: CommonMarkNode) -> Int {
        min(start(of: block.startLine - 1) + max(block.startColumn - 1, 0), bytes.count)
    }

    func lines(of block: CommonMarkNode) -> [MarkdownLine] {
        let first = block.startLine - 1
        return (first..<max(block.endLine, first + 1)).clamped(to: lines.indices).map { number in
            let content =
                number == first
                ? lines[number].dropFirst(max(block.startColumn - 1, 0))
                : lines[number].drop { Byte.isSpaceOrTab($0) || $0 == UInt8(ascii: ">") }
            return MarkdownLine(number: number, bytes: content)
        }
    }
}
