/// A table in GitHub's syntax. libcmark reads one as a paragraph, so it is found in the paragraph's lines.
struct PipeTable {
    /// Short rows are padded, so without a limit a small file could have a billion cells.
    static let maxColumns = 32

    /// The lines of the paragraph above the header row.
    let lead: [MarkdownLine]
    /// The header row, then the rows of the body.
    let rows: [MarkdownLine]
    let alignments: [ProseTable.Alignment]
    /// From the header row to the last one, counted from 0.
    let lineNumbers: ClosedRange<Int>

    /// Nil unless a line is followed by a delimiter row with the same number of cells.
    init?(in paragraph: [MarkdownLine]) {
        for index in paragraph.indices.dropFirst() {
            guard let alignments = Self.alignments(of: paragraph[index]), alignments.count <= Self.maxColumns,
                Self.cells(of: paragraph[index - 1]).count == alignments.count
            else { continue }
            self.alignments = alignments
            lead = Array(paragraph[..<(index - 1)])
            rows = [paragraph[index - 1]] + paragraph[(index + 1)...]
            lineNumbers = paragraph[index - 1].number...paragraph[paragraph.count - 1].number
            return
        }
        return nil
    }

    /// The tables of a parsed text, in order, each with the first line of its paragraph.
    static func all(in document: CommonMarkNode, of lines: MarkdownLines) -> [(startLine: Int, table: PipeTable)] {
        var tables: [(startLine: Int, table: PipeTable)] = []
        document.walk { node in
            guard node.kind == .paragraph, let table = PipeTable(in: lines.lines(of: node)) else { return }
            tables.append((node.startLine, table))
        }
        return tables
    }

    /// The numbers of all lines of a text that belong to a table, counted from 0.
    static func lineNumbers(in markdown: String) -> Set<Int> {
        guard markdown.utf8.contains(Byte.bar) else { return [] }
        let lines = MarkdownLines(markdown)
        var numbers: Set<Int> = []
        CommonMark.parse(lines.bytes) { numbers = Set(all(in: $0, of: lines).flatMap(\.table.lineNumbers)) }
        return numbers
    }

    /// The Markdown of each cell. `\|` is a pipe within a cell, also in a code span.
    static func cells(of row: MarkdownLine) -> [String] {
        var cells: [[UInt8]] = [[]]
        for byte in row.bytes.dropFirst(row.bytes.first == Byte.bar ? 1 : 0) {
            if byte == Byte.bar {
                guard cells[cells.count - 1].last == Byte.backslash else {
                    cells.append([])
                    continue
                }
                cells[cells.count - 1].removeLast()
            }
            cells[cells.count - 1].append(byte)
        }
        if cells[cells.count - 1].allSatisfy(Byte.isSpaceOrTab) { cells.removeLast() }
        return cells.map { String(decoding: $0, as: UTF8.self).trimmed }
    }

    /// Reads a delimiter row such as `|:--|--:|`; nil for any other line.
    static func alignments(of row: MarkdownLine) -> [ProseTable.Alignment]? {
        guard row.bytes.allSatisfy({ "|-: \t".utf8.contains($0) }), row.bytes.contains(Byte.bar) else { return nil }
        var alignments: [ProseTable.Alignment] = []
        for cell in cells(of: row) {
            let (isLeft, isRight) = (cell.hasPrefix(":"), cell.hasSuffix(":"))
            let dashes = cell.dropFirst(isLeft ? 1 : 0).dropLast(isRight ? 1 : 0)
            guard !dashes.isEmpty, dashes.allSatisfy({ $0 == "-" }) else { return nil }
            alignments.append(isRight ? (isLeft ? .center : .right) : .left)
        }
        return alignments.isEmpty ? nil : alignments
    }
}
