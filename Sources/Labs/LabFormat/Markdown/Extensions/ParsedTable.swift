/// A table whose cells libcmark has parsed one by one, so that emphasis and code cannot span cells.
struct ParsedTable {
    /// The text above the header row.
    let lead: CommonMarkNode?
    private let source: PipeTable
    private let rows: [[CommonMarkNode]]

    /// Finds the tables by the first line of their paragraph; they are valid until `body` returns.
    static func parse(in document: CommonMarkNode, of lines: MarkdownLines, _ body: ([Int: ParsedTable]) -> Void) {
        let found = lines.bytes.contains(Byte.bar) ? PipeTable.all(in: document, of: lines) : []
        guard !found.isEmpty else { return body([:]) }
        let sources: [[[String]]] = found.map { _, table in
            // The indentation keeps a line of the lead from starting a block.
            [[table.lead.map(\.text).joined(separator: "\n    ")]] + table.rows.map(PipeTable.cells)
        }
        InlineReader.parse(sources.joined().joined().map { Array($0.utf8) }, before: lines.bytes) { paragraphs in
            var next = paragraphs.makeIterator()
            var tables: [Int: ParsedTable] = [:]
            for ((startLine, table), source) in zip(found, sources) {
                let nodes = source.map { row in row.compactMap { _ in next.next() } }
                tables[startLine] = ParsedTable(
                    lead: table.lead.isEmpty ? nil : nodes[0].first, source: table, rows: Array(nodes.dropFirst()))
            }
            body(tables)
        }
    }

    /// Short rows are padded, and long rows are cut.
    func table(_ reader: InlineReader) -> ProseTable {
        let texts = zip(source.rows, rows).map { line, cells -> [[ProseText]] in
            reader.notes?.cursor.move(toLine: line.number)
            return source.alignments.indices.map { column in
                column < cells.count ? reader.texts(of: reader.inlines(inPrefixed: cells[column])).trimmed : []
            }
        }
        return ProseTable(alignments: source.alignments, header: texts[0], rows: Array(texts.dropFirst()))
    }
}
