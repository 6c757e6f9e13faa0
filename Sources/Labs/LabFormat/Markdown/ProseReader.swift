/// Converts libcmark's blocks into prose, and applies the extensions that work on blocks.
struct ProseReader {
    /// Deeper nesting is dropped, so that no text can exhaust the stack.
    private static let maxDepth = 32

    private let reader: InlineReader
    /// The tables by the first line of their paragraph, with the paragraphs that their cells were parsed as.
    private var tables: [Int: ParsedTable] = [:]

    private var masked: MaskedMarkdown { reader.masked }
    private var notes: ProseNotes? { reader.notes }

    static func blocks(of markdown: [UInt8], notes: ProseNotes?) -> [ProseBlock] {
        let masked = MaskedMarkdown(markdown)
        let numbering = Numbering(in: markdown)
        let lines = MarkdownLines(masked.bytes)
        var blocks: [ProseBlock] = []
        CommonMark.parse(masked.bytes) { document in
            let footnotes = Footnotes(in: document, masked: masked, numbers: numbering.footnotes)
            ParsedTable.parse(in: document, of: lines) { tables in
                let inline = InlineReader(masked: masked, footnotes: footnotes, notes: notes)
                let reader = ProseReader(reader: inline, tables: tables)
                blocks = reader.blocks(in: document, depth: 0)
                // Lint has read each footnote where it is defined.
                if notes == nil, let block = footnotes.block({ reader.blocks(in: $0, depth: 1) }) {
                    blocks.append(block)
                }
            }
        }
        if let start = numbering.listStart, case .list(_?, let isTight, let items)? = blocks.first {
            blocks[0] = .list(start: start, isTight: isTight, items: items)
        }
        return blocks
    }

    /// `opening` may take a marker from the first paragraph.
    private func blocks(
        in parent: CommonMarkNode, depth: Int, opening: (inout [Inline]) -> Void = { _ in }
    ) -> [ProseBlock] {
        guard depth < Self.maxDepth else { return [] }
        var details = Details(notes: notes)
        for (index, node) in parent.children.enumerated() {
            notes?.cursor.move(toLine: node.startLine - 1)
            if let notes, node.kind == .paragraph || node.kind == .heading { ProseScanner.scan(node, into: notes) }
            if node.kind == .paragraph, let table = tables[node.startLine] {
                if let lead = table.lead {
                    var inlines = reader.inlines(inPrefixed: lead)
                    if index == 0 { opening(&inlines) }
                    details.append(paragraph: inlines, reader)
                }
                details.append([.table(table.table(reader))])
            } else if node.kind == .paragraph || isMaskedLine(node) {
                var inlines = reader.inlines(in: node)
                if index == 0 { opening(&inlines) }
                details.append(paragraph: inlines, reader)
            } else {
                details.append(blocks(for: node, depth: depth + 1))
            }
        }
        return details.finish()
    }

    private func isMaskedLine(_ node: CommonMarkNode) -> Bool {
        node.kind == .heading && masked.mask(starting: node)?.marker.contains(Byte.hash) == true
    }

    private func blocks(for node: CommonMarkNode, depth: Int) -> [ProseBlock] {
        switch node.kind {
        case .heading:
            return [.heading(level: node.headingLevel, reader.texts(of: reader.inlines(in: node)).trimmed)]
        case .codeBlock:
            let info = masked.restored(node.info)
            if let notes,
                let problem = ProseScanner.problem(ofLanguage: info, at: notes.cursor.lines.textStart(of: node))
            {
                notes.problems.append(problem)
            }
            return [.code(language: info, text: masked.restored(node.literal))]
        case .htmlBlock: return html(masked.restored(node.literal))
        case .quote: return [quote(node, depth: depth)]
        case .rule: return [.rule]
        case .list: return list(node, depth: depth)
        default: return []
        }
    }

    private func html(_ html: String) -> [ProseBlock] {
        let start = notes?.cursor.pass(Byte.lessThan) ?? 0
        let bytes = Array(html.utf8.drop(while: Byte.isSpaceOrTab))
        guard bytes.starts(with: Comments.opening) else {
            notes?.tags.append((HTMLTag(String(decoding: bytes, as: UTF8.self)), start))
            return [.code(language: "html", text: html)]
        }
        notes?.comments.append(start)
        guard let end = Comments.end(ofCommentAt: 0, in: bytes), end + 1 < bytes.count else { return [] }
        notes?.cursor.pass(bytes[1..<end])
        // The line on which a comment ends belongs to its block.
        let rest = InlineReader(
            masked: MaskedMarkdown(Array(bytes[end...]), isInline: true), footnotes: reader.footnotes, notes: notes)
        var texts: [ProseText] = []
        InlineReader.parse([Array(rest.masked.bytes.dropLast())], before: []) { paragraphs in
            texts = paragraphs.flatMap { rest.texts(of: rest.inlines(inPrefixed: $0)) }.trimmed
        }
        return texts.isEmpty ? [] : [.paragraph(texts)]
    }

    private func quote(_ node: CommonMarkNode, depth: Int) -> ProseBlock {
        var alert: ProseAlert?
        let hasMore = node.firstChild.map { $0.next != nil || tables[$0.startLine] != nil } ?? false
        let inner = blocks(in: node, depth: depth) { alert = Alerts.take(from: &$0, hasMore: hasMore, notes: notes) }
        return alert.map { .alert($0, inner) } ?? .quote(inner)
    }

    /// The definitions of footnotes are masked as items, and end the list around them.
    private func list(_ node: CommonMarkNode, depth: Int) -> [ProseBlock] {
        var lists: [[[ProseBlock]]] = [[]]
        for item in node.children {
            guard let label = Footnotes.label(of: item, in: masked) else {
                lists[lists.count - 1].append(blocks(in: item, depth: depth, opening: TaskLists.apply))
                continue
            }
            lists.append([])
            guard let notes else { continue }
            notes.footnoteDefinitions.append(.init(name: label, offset: notes.cursor.lines.textStart(of: item)))
            _ = blocks(in: item, depth: depth)
        }
        return lists.filter { !$0.isEmpty }.map { .list(start: node.listStart, isTight: node.isTight, items: $0) }
    }
}

/// `- [ ] open` and `- [x] done`.
enum TaskLists {
    /// Replaces the marker at the start of an item's first paragraph.
    static func apply(to inlines: inout [Inline]) {
        guard inlines.count > 3, inlines[0].syntax == Byte.openBracket, inlines[2].syntax == Byte.closeBracket,
            let mark = inlines[1].syntax, " xX".utf8.contains(mark)
        else { return }
        let spaces = inlines[3...].prefix { $0.syntax.map(Byte.isSpaceOrTab) ?? false }
        guard !spaces.isEmpty else { return }
        let box = Inline(.node(.checkbox(isChecked: mark != Byte.space)), at: inlines[0].offset)
        inlines.replaceSubrange(..<spaces.endIndex, with: [box])
    }
}
