/// Prose contains no `{{...}}`, where learners would read the answer.
enum BlankPlaces: LabRule {
    static func check(_ linted: LintedLab) {
        let lab = linted.lab
        nodes(lab.intro, linted)
        for step in lab.steps {
            report(in: linted.source.line(step.line), linted)
            nodes(step.nodes, linted)
            for hint in step.hints { prose(hint, linted) }
            if let passed = step.passed { prose(passed, linted, mayHoldValues: true) }
        }
    }

    private static func nodes(_ nodes: [LabNode], _ linted: LintedLab) {
        for node in nodes {
            switch node {
            case .prose(let block): prose(block, linted)
            case .quiz(let block): report(in: linted.source.block(at: block.line), linted)
            case .view(let block): report(in: linted.source.block(at: block.line), linted)
            case .check(let block):
                report(in: linted.source.line(block.line), linted)
                if let quantity = block.quantity { report(in: linted.source.block(at: quantity.line), linted) }
            case .given(let block): report(in: linted.source.line(block.line), linted)
            case .shell, .goal, .fill, .code: break
            }
        }
    }

    /// Code blocks inside lists and quotations may hold any braces.
    private static func prose(_ block: Prose, _ linted: LintedLab, mayHoldValues: Bool = false) {
        guard block.markdown.containsBytes(of: "{{") else { return }
        var isCode = false
        for number in block.line...(block.line + block.markdown.utf8.dropLast().count { $0 == Byte.newline }) {
            let line = linted.source.line(number)
            let text = linted.source.bytes[line].drop { [Byte.space, Byte.tab, UInt8(ascii: ">")].contains($0) }
            if text.starts(with: "```".utf8) || text.starts(with: "~~~".utf8) {
                isCode.toggle()
            } else if !isCode {
                report(in: line, linted, mayHoldValues: mayHoldValues)
            }
        }
    }

    private static func report(in range: Range<Int>, _ linted: LintedLab, mayHoldValues: Bool = false) {
        guard linted.source.contains("{{", in: range) else { return }
        let bytes = linted.source.bytes
        var at = range.lowerBound
        var isCode = false
        while at + 1 < range.upperBound {
            if bytes[at] == Byte.backtick { isCode.toggle() }
            let isOpening = bytes[at] == Byte.openBrace && bytes[at + 1] == Byte.openBrace
            let isEscaped = at > range.lowerBound && bytes[at - 1] == Byte.backslash
            guard isOpening, !isEscaped, let end = BlankSyntax.end(of: at + 2..<range.upperBound, in: bytes) else {
                at += isOpening ? 2 : 1
                continue
            }
            let content = at + 2..<end
            if mayHoldValues, linted.source.bytes[content].first == UInt8(ascii: "=") {
                at = end + 2
                continue
            }
            if BlankSyntax(content, in: linted.source).hasSeparator {
                linted.findings.report(
                    .blank, at: at, "Blanks are not allowed in prose, where learners would see the answer",
                    "Move the blank to a `shell` or `fill` block")
            } else if !isCode {
                linted.findings.report(
                    .blank, at: at, "`{{\(linted.source.text(content))}}` has no effect in prose",
                    "Remove it, or write \\{{ for two braces")
            }
            at = end + 2
        }
    }
}
