import Wording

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
        for block in blocks {
            if case .heading(level: 1, _) = block.kind {
                findings.report(
                    .heading, atLine: block.firstLine, "Level 1 headings are not allowed",
                    "Put the title in the front matter, and start sections with ##")
            }
            if block.kind == .other { reportMistakenLines(of: block) }
            guard block.kind == .fence else { continue }
            let fence = Fence(block, in: source)
            report(fence)
            guard block.isTopLevel else { continue }
            if let prose = prose(from: next, to: block.firstLine - 1) { items.append(.prose(prose)) }
            items.append(.fence(fence))
            next = block.lastLine + 1
        }
        if let prose = prose(from: next, to: lastLine) { items.append(.prose(prose)) }
        return items
    }

    /// The Markdown of lines without leading and trailing empty lines; nil if nothing is left.
    func prose(from firstLine: Int, to lastLine: Int) -> Prose? {
        var first = firstLine
        var last = min(lastLine, source.lineCount)
        while first <= last, source.isBlank(first) { first += 1 }
        while last >= first, source.isBlank(last) { last -= 1 }
        guard first <= last else { return nil }
        return Prose(markdown: source.text(source.lines(first, last)), line: first)
    }

    private func report(_ fence: Fence) {
        let kind = BlockKind(fence.info)
        if fence.isTopLevel, !fence.isClosed {
            findings.report(
                .openFence, at: fence.offset, "This block is not closed",
                "Add a closing fence on its own line")
        } else if let line = fence.swallowedLine {
            findings.report(
                .openFence, at: fence.offset, "This block is not closed before line \(line), where another one starts",
                "Add a closing fence on its own line")
        }
        if let kind, !fence.isTopLevel {
            findings.report(
                .fencePlace, at: fence.offset, "\(capitalised(kind.phrase)) is not allowed in a list or block quote",
                "Move it to the top level, without indentation")
        } else if let kind, fence.isIndented, let offset = source.invisible(in: beginning(of: fence)) {
            findings.report(
                .fencePlace, at: offset, "\(source.invisibleName(at: offset)) is not allowed before \(kind.phrase)",
                "Remove it: a block starts in the first column")
        } else if let kind, fence.isIndented {
            findings.report(
                .fencePlace, at: fence.offset, "\(capitalised(kind.phrase)) is indented",
                "Remove the indentation")
        }
        if kind != nil, let backtick = fence.backtick {
            findings.report(
                .infoString, at: backtick,
                "The info string contains a backtick, so Markdown does not read this as a block",
                "Remove the backticks from the title, or use ~~~ fences")
        }
        if kind == nil { reportMistaken(fence.info) }
    }

    /// The text before a fence on its line.
    private func beginning(of fence: Fence) -> Range<Int> { source.line(fence.firstLine).lowerBound..<fence.offset }
}
