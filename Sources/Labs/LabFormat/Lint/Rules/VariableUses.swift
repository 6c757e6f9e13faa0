import Wording

/// Visits every text of a lab in which variables are replaced.
struct VariableUses {
    private var linted: LintedLab
    private var declared: Set<String>
    private(set) var used: Set<String> = []

    init(_ linted: LintedLab) {
        self.linted = linted
        declared = Set(linted.lab.variables.map(\.name)).union(linted.lab.unreadVariables)
    }

    mutating func read() {
        let source = linted.source
        let lab = linted.lab
        plain(source.frontMatterRange)
        nodes(lab.intro)
        for block in lab.setup { setup(block) }
        for step in lab.steps { read(step) }
        for text in linted.texts where text.kind != .value { prose(text) }
    }

    private mutating func read(_ step: Step) {
        nodes(step.nodes)
        for line in Set(step.parts.map(\.position.line)).sorted() { plain(linted.source.line(line)) }
        for block in step.given { plain(linted.source.line(block.line)) }
        for entry in step.data { note(entry.into, at: linted.source.line(entry.position.line).lowerBound) }
        for block in step.setup + step.given { setup(block) }
        for block in step.solutions { shell(block.fragment) }
        for block in step.wrongs {
            plain(linted.source.line(block.line))
            shell(block.fragment)
        }
    }

    private mutating func setup(_ block: ShellBlock) {
        let lab = linted
        lab.withSource(of: block) { source in
            linted = source
            shell(block.fragment)
        }
        linted = lab
    }

    private mutating func nodes(_ nodes: [LabNode]) {
        for node in nodes {
            switch node {
            case .shell(let block):
                shell(block.fragment)
                if let output = block.output {
                    let lines = output.text.utf8.count { $0 == Byte.newline }
                    plain(linted.source.lines(output.line + 1, output.line + lines))
                }
            case .check(let block):
                plain(linted.source.line(block.line))
                shell(MappedText(block.source, in: linted.source))
                if let quantity = block.quantity { self.block(quantity.line) }
            case .goal(let block): self.block(block.line)
            case .quiz(let block): self.block(block.line)
            case .written(let block): self.block(block.line)
            case .fill(let block): fill(block)
            case .controls(let block): controls(block)
            case .view(let block): self.block(block.line)
            // The code of `given` is read with the step's set-up, and prose with the lab's texts.
            case .given, .prose, .code: break
            }
        }
    }

    private mutating func prose(_ text: LabText) {
        guard text.markdown.containsBytes(of: "${") else { return }
        var places: TextOffsetMap?
        for occurrence in VariableSyntax.occurrences(in: text.bytesWithoutCodeBlocks) {
            if !declared.contains(occurrence.name) { places = places ?? TextOffsetMap(text, in: linted.source) }
            use(occurrence.name, at: places?[occurrence.range.lowerBound] ?? 0)
        }
    }

    /// Reads a whole block as plain text, from its opening fence to the closing one.
    private mutating func block(_ line: Int) { plain(linted.source.block(at: line)) }

    private mutating func controls(_ block: ControlsBlock) {
        let variables: Set<String> = declared
        for control in block.controls where !declared.insert(control.name).inserted {
            linted.findings.report(
                .value, atLine: block.line, "`\(control.name)` is both a control and a variable", "Rename one of them")
        }
        self.block(block.line)
        declared = variables
    }

    private mutating func fill(_ block: FillBlock) {
        for (piece, offset) in zip(block.fragment.pieces, block.fragment.offsets) {
            switch piece {
            case .literal(let text): plain(offset..<(offset + text.utf8.count))
            case .blank(let blank):
                plain(offset..<(offset + blank.answer.utf8.count))
                note(blank.hint, at: offset)
            }
        }
    }

    private mutating func note(_ text: String, at offset: Int) {
        for occurrence in VariableSyntax.occurrences(in: Array(text.utf8)) { use(occurrence.name, at: offset) }
    }

    private mutating func plain(_ range: Range<Int>) {
        guard linted.source.contains("${", in: range) else { return }
        let bytes = Array(linted.source.bytes[range])
        for occurrence in VariableSyntax.occurrences(in: bytes) {
            use(occurrence.name, at: range.lowerBound + occurrence.range.lowerBound)
        }
    }

    private mutating func shell(_ fragment: Fragment) {
        shell(MappedText(fragment))
        for (piece, offset) in zip(fragment.pieces, fragment.offsets) {
            if case .blank(let blank) = piece { note(blank.hint, at: offset) }
        }
    }

    private mutating func shell(_ text: MappedText) {
        for occurrence in ShellVariables.occurrences(in: text.bytes) {
            // In a template literal, `${...}` belongs to JavaScript and may name anything that the shell knows.
            if occurrence.inTemplate {
                used.insert(occurrence.name)
            } else {
                use(occurrence.name, at: text.offset(at: occurrence.range.lowerBound))
            }
        }
    }

    private mutating func use(_ name: String, at offset: Int) {
        used.insert(name)
        guard !declared.contains(name), !linted.lab.isFrontMatterUnread, !linted.findings.isFull else { return }
        let remedy =
            nearest(name, in: declared.sorted()).map { "Did you mean ${\($0)}?" }
            ?? "Declare it in the front matter's `variables`, or write \\${\(name)} to keep it literally"
        linted.findings.report(.variableUndeclared, at: offset, "Unknown variable `\(name)`", remedy)
    }
}

extension LabSource {
    /// The lines from a block's opening fence to the one before its closing fence.
    func block(at line: Int) -> Range<Int> {
        var last = line
        while last < lineCount, !isFence(last + 1) { last += 1 }
        return lines(line, last)
    }

    private func isFence(_ number: Int) -> Bool {
        let start = line(number).lowerBound
        return hasText("```", at: start) || hasText("~~~", at: start)
    }

    /// The lines between the file's first `---` and the next.
    fileprivate var frontMatterRange: Range<Int> { frontMatterEnd.map { lines(2, $0 - 1) } ?? 0..<0 }
}
