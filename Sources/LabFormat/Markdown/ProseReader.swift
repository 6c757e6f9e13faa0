/// Converts libcmark's tree into prose.
struct ProseReader {
    /// Deeper nesting is dropped, so that no text can exhaust the stack.
    private static let maxBlockDepth = 32
    private static let maxInlineDepth = 64

    /// The blocks that replace a paragraph with a table, by the paragraph's first line.
    private var tables: [Int: [ProseBlock]] = [:]

    init(_ document: CommonMarkNode, markdown: String) {
        guard markdown.utf8.contains(Byte.bar) else { return }
        let found = PipeTable.all(in: document, of: MarkdownLines(markdown))
        guard !found.isEmpty else { return }
        let sources = found.map { _, table in
            [[table.lead.map(\.text).joined(separator: "\n")]] + table.rows.map(PipeTable.cells)
        }
        var parsed = Self.inlines(sources.flatMap { $0.joined() }, in: markdown).makeIterator()
        for ((startLine, table), source) in zip(found, sources) {
            let texts = source.map { row in row.map { _ in parsed.next() ?? [] } }
            let rows = texts.dropFirst().map { row in table.alignments.indices.map { $0 < row.count ? row[$0] : [] } }
            tables[startLine] =
                (table.lead.isEmpty ? [] : [.paragraph(texts[0][0])])
                + [.table(ProseTable(alignments: table.alignments, header: rows[0], rows: Array(rows.dropFirst())))]
        }
    }

    /// Parses each source as a paragraph of its own, so that emphasis and code cannot span cells.
    ///
    /// A prefix keeps `# x` or `- x` from starting a block. The whole text follows for its link definitions.
    static func inlines(_ sources: [String], in markdown: String) -> [[ProseText]] {
        let prefix = "| "
        var parsed: [[ProseText]] = []
        CommonMark.parse(Array((sources.map { "\(prefix)\($0)\n\n" }.joined() + markdown).utf8)) { document in
            parsed = document.children.prefix(sources.count).map { paragraph in
                let texts = texts(in: paragraph, depth: 0)
                guard case .text(let first)? = texts.first else { return texts }
                let rest = String(first.unicodeScalars.dropFirst(prefix.count))
                return (rest.isEmpty ? [] : [.text(rest)]) + texts.dropFirst()
            }
        }
        return parsed
    }

    func blocks(in parent: CommonMarkNode, depth: Int) -> [ProseBlock] {
        guard depth < Self.maxBlockDepth else { return [] }
        return parent.children.flatMap { blocks(for: $0, depth: depth + 1) }
    }

    private func blocks(for node: CommonMarkNode, depth: Int) -> [ProseBlock] {
        switch node.kind {
        case .paragraph: return tables[node.startLine] ?? [.paragraph(Self.texts(in: node, depth: depth))]
        case .heading: return [.heading(level: node.headingLevel, Self.texts(in: node, depth: depth))]
        case .codeBlock: return [.code(language: node.info, text: node.literal)]
        case .htmlBlock: return [.code(language: "html", text: node.literal)]
        case .quote: return [.quote(blocks(in: node, depth: depth))]
        case .rule: return [.rule]
        case .list:
            let items = node.children.map { blocks(in: $0, depth: depth) }
            return [.list(start: node.listStart, isTight: node.isTight, items: items)]
        default: return []
        }
    }

    private static func texts(in parent: CommonMarkNode, depth: Int) -> [ProseText] {
        guard depth < maxInlineDepth else { return [] }
        return parent.children.compactMap { text($0, depth: depth + 1) }
    }

    private static func text(_ node: CommonMarkNode, depth: Int) -> ProseText? {
        switch node.kind {
        case .text, .htmlInline: .text(node.literal)
        case .code: .code(node.literal)
        case .softBreak: .softBreak
        case .lineBreak: .lineBreak
        case .emphasis: .emphasis(texts(in: node, depth: depth))
        case .strong: .strong(texts(in: node, depth: depth))
        case .link: .link(texts(in: node, depth: depth), destination: node.destination)
        case .image: .image(texts(in: node, depth: depth), destination: node.destination)
        default: nil
        }
    }
}
