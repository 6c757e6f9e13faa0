/// The block structure of a file's Markdown, as libcmark sees it.
struct MarkdownParser {
    private let source: LabSource
    private let lineOffset: Int
    /// Top-level blocks and all fences, in file order.
    private var blocks: [MarkdownBlock] = []
    private var containerDepth = 0
    /// The index of the current list among the blocks, and its items.
    private var openList: Int?
    private var items: [MarkdownBlock.ListItem] = []
    private var listStart: Int?
    /// The lines of the `<details>` that are not closed yet.
    private var openDetails: [Int] = []
    /// The line of the current paragraph; inline nodes do not have their own.
    private var line = 0

    /// Parses the lines from `firstLine` to the end of the file.
    static func parse(_ source: LabSource, from firstLine: Int) -> [MarkdownBlock] {
        var parser = MarkdownParser(source: source, lineOffset: firstLine - 1)
        let body = source.lines(firstLine, source.lineCount)
        IntendedMarkdown(source, from: firstLine).bytes.withUnsafeBytes { bytes in
            CommonMark.parse(UnsafeRawBufferPointer(rebasing: bytes[body])) { document in
                document.walk(entering: { parser.enter($0) }, leaving: { parser.leave($0) })
            }
        }
        return parser.blocks
    }

    private init(source: LabSource, lineOffset: Int) {
        self.source = source
        self.lineOffset = lineOffset
    }

    private mutating func leave(_ node: CommonMarkNode) {
        switch node.kind {
        case .quote:
            containerDepth -= 1
        case .list:
            containerDepth -= 1
            if containerDepth == 0, let list = openList {
                blocks[list].kind = .list(items)
                items = []
                openList = nil
            }
        default: break
        }
    }

    private mutating func enter(_ node: CommonMarkNode) {
        switch node.kind {
        case .quote:
            append(.other, node)
            containerDepth += 1
        case .list:
            append(.list([]), node)
            if containerDepth == 0 { (openList, listStart) = (blocks.count - 1, node.listStart) }
            containerDepth += 1
        case .item:
            enterItem(node)
        case .heading:
            // A missing `</details>` must not affect later steps.
            if node.headingLevel == 2, containerDepth == 0 { openDetails = [] }
            append(.heading(level: node.headingLevel, text: Self.text(of: node)), node)
        case .paragraph:
            line = node.startLine + lineOffset
            append(.other, node)
        case .rule:
            append(.other, node)
        case .codeBlock:
            enterCode(node)
        case .htmlBlock:
            line = node.startLine + lineOffset
            append(Comments.isComment(node.literal) ? .comment : .html, node)
            countDetails(in: node.literal)
        case .htmlInline:
            countDetails(in: node.literal)
        default:
            break
        }
    }

    private mutating func append(_ kind: MarkdownBlock.Kind, _ node: CommonMarkNode) {
        guard containerDepth == 0 else { return }
        blocks.append(block(kind, node))
    }

    private func block(_ kind: MarkdownBlock.Kind, _ node: CommonMarkNode) -> MarkdownBlock {
        MarkdownBlock(
            kind: kind, firstLine: node.startLine + lineOffset,
            lastLine: node.endLine + lineOffset, isTopLevel: containerDepth == 0,
            item: containerDepth == 1 ? items.last : nil, detailsLine: openDetails.last)
    }

    private mutating func countDetails(in html: String) {
        guard !Comments.isComment(html) else { return }
        let bytes = Array(html.utf8)
        for at in bytes.indices where HTMLTag.name(at: bytes[at...]) == "details" {
            if bytes[at + 1] == Byte.slash { _ = openDetails.popLast() } else { openDetails.append(line) }
        }
    }

    private mutating func enterItem(_ node: CommonMarkNode) {
        guard containerDepth == 1 else { return }
        let content = node.firstChild?.startColumn
        items.append(
            MarkdownBlock.ListItem(
                firstLine: node.startLine + lineOffset,
                lastLine: node.endLine + lineOffset,
                textColumn: content ?? node.startColumn + 2,
                nextNumber: node.next == nil ? nil : listStart.map { $0 + items.count + 1 }))
    }

    /// An indented code block has no fence and is prose.
    private mutating func enterCode(_ node: CommonMarkNode) {
        let line = source.line(node.startLine + lineOffset)
        let opening = source.bytes[min(line.lowerBound + node.startColumn - 1, line.upperBound)..<line.upperBound]
        // libcmark reports both kinds alike, but only indented code has its first line in its content.
        let fenced =
            (opening.starts(with: "```".utf8) || opening.starts(with: "~~~".utf8))
            && (node.hasInfo || !node.literal.utf8.starts(with: opening))
        if fenced || containerDepth == 0 { blocks.append(block(fenced ? .fence : .other, node)) }
    }

    /// A heading's text without its markup.
    private static func text(of heading: CommonMarkNode) -> String {
        var text = ""
        heading.walk { node in
            switch node.kind {
            case .text, .code: text += node.literal
            case .softBreak, .lineBreak: text += " "
            default: break
            }
        }
        return text
    }
}
