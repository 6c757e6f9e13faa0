import Wording

/// Reports fences and headings that are not where the lab format needs them.
extension Document {
    func reportMistakes(in block: MarkdownBlock) {
        switch block.kind {
        case .heading(level: 1, _):
            findings.report(
                .heading, atLine: block.firstLine, "Level 1 headings are not allowed",
                "Put the title in the front matter, and start sections with ##")
        case .other: reportMistakenLines(of: block)
        case .html: reportSwallowedLine(of: block)
        default: break
        }
    }

    func report(_ fence: Fence, in block: MarkdownBlock) {
        let kind = BlockKind(fence.info)
        if fence.isTopLevel || block.isItem(kind), !fence.isClosed {
            findings.report(
                .openFence, at: fence.offset, "This block is not closed", "Add a closing fence on its own line")
        } else if let line = fence.swallowedLine {
            findings.report(
                .openFence, at: fence.offset, "This block is not closed before line \(line), where another one starts",
                "Add a closing fence on its own line")
        }
        guard let kind else { return reportMistaken(fence.info) }
        reportPlace(of: fence, kind, in: block)
        if let backtick = fence.backtick {
            findings.report(
                .infoString, at: backtick,
                "The info string contains a backtick, so Markdown does not read this as a block",
                "Remove the backticks from the title, or use ~~~ fences")
        }
    }

    /// The text before a fence on its line.
    func beginning(of fence: Fence) -> Range<Int> { source.line(fence.firstLine).lowerBound..<fence.offset }

    private func reportPlace(of fence: Fence, _ kind: BlockKind, in block: MarkdownBlock) {
        let name = capitalised(kind.phrase)
        if let line = block.detailsLine {
            findings.report(
                .fencePlace, at: fence.offset, "\(name) is not allowed in the `<details>` that starts on line \(line)",
                "Move it below `</details>`. For help that learners ask for, use a `hint` block")
        } else if !block.isItem(kind) {
            let isCommands = kind == .shell || kind == .output
            findings.report(
                .fencePlace, at: fence.offset,
                "\(name) is not allowed in a \(isCommands ? "nested " : "")list or block quote",
                "Move it to the top level, without indentation")
        } else if fence.isIndented, let offset = source.invisible(in: beginning(of: fence)) {
            findings.report(
                .fencePlace, at: offset, "\(source.invisibleName(at: offset)) is not allowed before \(kind.phrase)",
                "Remove it: a block starts in the first column")
        } else if fence.isIndented, fence.isTopLevel {
            findings.report(.fencePlace, at: fence.offset, "\(name) is indented", "Remove the indentation")
        }
    }

    /// HTML at the start of a line extends to the next blank line, on GitHub too.
    private func reportSwallowedLine(of block: MarkdownBlock) {
        for number in (block.firstLine...max(block.firstLine, block.lastLine)).dropFirst() {
            let start = source.skippingWhitespace(source.line(number))
            guard ["```", "~~~", "## "].contains(where: { source.hasText($0, at: start) }) else { continue }
            return findings.report(
                .html, at: start, "This line is read as part of the HTML that starts on line \(block.firstLine)",
                "Add a blank line above it")
        }
    }
}
