/// A lab has no images: it is a single file that must work in a terminal.
enum Pictures: LabRule {
    static func check(_ linted: LintedLab) {
        let lab = linted.lab
        var texts = lab.intro.compactMap(\.prose)
        for step in lab.steps {
            texts += step.nodes.compactMap(\.prose) + step.hints + [step.passed].compactMap(\.self)
        }
        for text in texts where text.markdown.containsBytes(of: "![") { check(text, linted) }
    }

    private static func check(_ text: Prose, _ linted: LintedLab) {
        let count = ProseBlock.blocks(of: text.markdown).reduce(0) { $0 + $1.images }
        var at = linted.source.lines(text.line, text.line).lowerBound
        for _ in 0..<count {
            while !linted.source.hasText("![", at: at), at < linted.source.bytes.count { at += 1 }
            linted.findings.report(
                .picture, at: at,
                "Images are not supported, because a lab is a single file that must work in a terminal",
                "Draw the diagram in a `text` block, use a `chart` or `topology` block, or link to the image")
            at += 2
        }
    }
}

extension LabNode {
    fileprivate var prose: Prose? { if case .prose(let prose) = self { prose } else { nil } }
}

extension ProseBlock {
    fileprivate var images: Int {
        switch self {
        case .paragraph(let texts), .heading(_, let texts): texts.reduce(0) { $0 + $1.images }
        case .footnotes(let notes): notes.flatMap(\.blocks).reduce(0) { $0 + $1.images }
        case .quote(let blocks), .alert(_, let blocks), .details(_, _, let blocks): blocks.reduce(0) { $0 + $1.images }
        case .list(_, _, let items): items.joined().reduce(0) { $0 + $1.images }
        case .table(let table): ([table.header] + table.rows).joined().joined().reduce(0) { $0 + $1.images }
        case .code, .rule: 0
        }
    }
}

extension ProseText {
    fileprivate var images: Int {
        switch self {
        case .image: 1
        case .emphasis(let inner), .strong(let inner), .strikethrough(let inner), .keyboard(let inner),
            .link(let inner, _):
            inner.reduce(0) { $0 + $1.images }
        case .text, .code, .softBreak, .lineBreak, .checkbox, .footnote: 0
        }
    }
}
