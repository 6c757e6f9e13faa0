/// Reports `{{...}}` in prose, where learners would read the answer.
enum BlanksInProse: LabRule {
    static func check(_ linted: LintedLab) {
        let lab = linted.lab
        nodes(lab.intro, linted)
        for step in lab.steps { nodes(step.nodes, linted) }
        let linesWithValues = Set(lab.steps.flatMap(\.textsWithValues).map(\.line))
        for text in linted.texts where text.kind != .value && text.markdown.containsBytes(of: "{{") {
            prose(text, linted, mayHoldValues: linesWithValues.contains(text.line))
        }
    }

    private static func nodes(_ nodes: [LabNode], _ linted: LintedLab) {
        for node in nodes {
            switch node {
            case .quiz(let block):
                let values: Int = block.experiment.texts.reduce(0) { $0 + $1.ranges(of: "{{=").count }
                let range: Range<Int> = linted.source.block(at: block.line)
                // Only `result` and `explain` may hold values.
                let areAllowed = values > 0 && linted.source.text(range).ranges(of: "{{=").count == values
                report(in: range, linted, mayHoldValues: areAllowed)
                for why in block.feedback.texts where why.containsBytes(of: "{{=") {
                    prose(LabText(why, isInline: false, line: block.line), linted, mayHoldValues: false)
                }
            case .written(let block): report(in: linted.source.block(at: block.line), linted)
            case .controls(let block): report(in: linted.source.block(at: block.line), linted)
            case .view(let block): report(in: linted.source.block(at: block.line), linted)
            case .check(let block):
                report(in: linted.source.line(block.line), linted)
                if let quantity = block.quantity { report(in: linted.source.block(at: quantity.line), linted) }
            case .given(let block): report(in: linted.source.line(block.line), linted)
            case .exercise(let block): report(in: linted.source.line(block.line), linted)
            case .prose, .shell, .goal, .fill, .code, .pin: break
            }
        }
    }

    /// Code blocks may hold any braces.
    private static func prose(_ text: LabText, _ linted: LintedLab, mayHoldValues: Bool) {
        let visible = LabSource(path: "", bytes: text.bytesWithoutCodeBlocks)
        var places: TextOffsetMap?
        for number in 1...visible.lineCount {
            find(in: visible.line(number), of: visible, mayHoldValues: mayHoldValues) { offset, message, remedy in
                places = places ?? TextOffsetMap(text, in: linted.source)
                linted.findings.report(.blank, at: places?[offset] ?? 0, message, remedy)
            }
        }
    }

    private static func report(in range: Range<Int>, _ linted: LintedLab, mayHoldValues: Bool = false) {
        find(in: range, of: linted.source, mayHoldValues: mayHoldValues) {
            linted.findings.report(.blank, at: $0, $1, $2)
        }
    }

    private static func find(
        in range: Range<Int>, of source: LabSource, mayHoldValues: Bool,
        report: (_ offset: Int, _ message: String, _ remedy: String) -> Void
    ) {
        guard source.contains("{{", in: range) else { return }
        let bytes = source.bytes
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
            if mayHoldValues, source.bytes[content].first == UInt8(ascii: "=") {
                at = end + 2
                continue
            }
            if BlankSyntax(content, in: source).hasSeparator {
                report(
                    at, "Blanks are not allowed in prose, where learners would see the answer",
                    "Move the blank to a `shell` or `fill` block")
            } else if !isCode {
                report(
                    at, "`{{\(source.text(content))}}` has no effect in prose",
                    "Remove it, or write \\{{ for two braces")
            }
            at = end + 2
        }
    }
}
