/// The content of a section in file order: fences, and the Markdown between them.
enum Item {
    case prose(Prose)
    case fence(Fence)
}

extension Document {
    /// Splits lines into fences and prose, given their Markdown blocks; reports misplaced and unclosed fences.
    func items(of blocks: [MarkdownBlock], from firstLine: Int, to lastLine: Int) -> [Item] {
        var items: [Item] = []
        var next = firstLine
        // The list item that the last fence interrupted.
        var interrupted: MarkdownBlock.ListItem?
        func appendProse(to last: Int, marker: String = "") {
            var listStart: Int?
            if let item = interrupted {
                let rest = prose(from: next, to: min(last, item.lastLine), indent: item.textColumn - 1)
                if let rest { items.append(.prose(rest)) }
                (next, listStart) = (max(next, item.lastLine + 1), item.nextNumber)
            }
            if let prose = prose(from: next, to: last, marker: marker, listStart: listStart) {
                items.append(.prose(prose))
            }
        }
        for block in blocks {
            reportMistakes(in: block)
            guard block.kind == .fence else { continue }
            let fence = Fence(block, in: source)
            report(fence, in: block)
            guard block.isItem(BlockKind(fence.info)) else { continue }
            appendProse(
                to: block.firstLine - 1, marker: block.item == nil ? "" : source.text(beginning(of: fence)).trimmed)
            items.append(.fence(fence))
            (next, interrupted) = (block.lastLine + 1, block.item)
        }
        appendProse(to: lastLine)
        return items
    }

    /// The Markdown of lines without leading and trailing empty lines; nil if only comments are left.
    ///
    /// - Parameter marker: The marker of a list item that starts with a fence. It is appended to the text.
    func prose(from firstLine: Int, to lastLine: Int, indent: Int = 0, marker: String = "", listStart: Int? = nil)
        -> Prose?
    {
        var first = firstLine
        var last = min(lastLine, source.lineCount)
        while first <= last, source.isBlank(first) { first += 1 }
        while last >= first, source.isBlank(last) { last -= 1 }
        guard first <= last || !marker.isEmpty else { return nil }
        let text = source.text(source.lines(first, last), without: indent) + (marker.isEmpty ? "" : "\n\(marker)\n")
        return prose(text, line: first, listStart: listStart)
    }

    /// Makes a text self-contained, and empties its comments; nil if it has nothing else.
    func prose(_ text: String, line: Int, kind: LabText.Kind = .prose, listStart: Int? = nil) -> Prose? {
        let written = LabText(text, kind, isInline: false, line: line)
        let comments = Comments.find(in: written)
        if let start = comments.unclosed {
            findings.report(
                kind == .prose ? .html : Rule.html.asWarning, at: TextOffsetMap(written, in: source)[start],
                "This comment is not closed, so it hides everything below it", "End it with `-->`")
        }
        if !comments.closed.isEmpty, Comments.removing(comments.closed, from: text).trimmed.isEmpty { return nil }
        var prose = Prose(markdown: Comments.emptying(comments.closed, in: text), line: line)
        let wasExhausted = definitions.isExhausted
        prose.definitions = definitions.markdown(for: prose.text, listStart: listStart)
        if definitions.isExhausted, !wasExhausted {
            findings.report(
                .footnote, atLine: line, "The texts of this file refer to more than 1 MiB of footnotes and links",
                "Shorten the footnotes, or refer to them less often")
        }
        return prose
    }

    /// The text of a `hint` or `passed` block. Hints are numbered, so one that is only a comment stays.
    func help(_ prose: Prose) -> Prose {
        self.prose(prose.text, line: prose.line, kind: .help) ?? Prose(markdown: "", line: prose.line)
    }
}

extension MarkdownBlock {
    /// Whether this fence becomes a separate item. Others stay in the prose of their list, quote or `<details>`.
    func isItem(_ kind: BlockKind?) -> Bool {
        detailsLine == nil && (isTopLevel || (item != nil && (kind == .shell || kind == .output)))
    }
}
