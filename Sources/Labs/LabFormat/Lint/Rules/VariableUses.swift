import Wording

/// Visits every text of a lab in which variables are replaced. Reports unknown ones, and secret ones that a text shows.
struct VariableUses {
    private var linted: LintedLab
    private var declared: Set<String>
    private(set) var used: Set<String> = []
    /// The variables that the text being read must not contain.
    private var secrets: Set<String>

    init(_ linted: LintedLab) {
        self.linted = linted
        declared = Set(linted.lab.variables.map(\.name)).union(linted.lab.unreadVariables)
        secrets = linted.lab.secretNames
    }

    mutating func read() {
        let source = linted.source
        let lab = linted.lab
        plain(source.frontMatterRange)
        nodes(lab.intro, fillsCode: false)
        for block in lab.setup { hidden { $0.setup(block) } }
        for step in lab.steps { read(step) }
        for text in linted.texts where text.kind != .value {
            guard let index = lab.steps.firstIndex(where: { $0.closingTexts.contains { $0.line == text.line } }) else {
                prose(text)
                continue
            }
            // The closing text of a step may reveal the secrets that the step, or an earlier one, has used.
            let early: Set<String> = secrets.filter { name in
                lab.steps.firstIndex { $0.mentions(name) }.map { $0 > index } ?? false
            }
            hidden(except: early) { $0.prose(text) }
        }
        // Code that learners see can only read a secret by its bare name.
        used.formUnion(
            secrets.filter { name in
                lab.steps.contains { $0.mentions(name) } || lab.setup.contains { $0.fragment.filled.hasName(name) }
            })
    }

    /// Reads texts that learners do not see until they have solved the step or asked for the solution.
    private mutating func hidden(except kept: Set<String> = [], _ read: (inout VariableUses) -> Void) {
        let all: Set<String> = secrets
        secrets = kept
        read(&self)
        secrets = all
    }

    private mutating func read(_ step: Step) {
        nodes(step.nodes, fillsCode: true)
        let texts = step.parts + step.revealed + [step.caption].compactMap(\.self)
        for line in Set(texts.map(\.position.line)).sorted() { plain(linted.source.line(line)) }
        for block in step.given { plain(linted.source.line(block.line)) }
        for block in step.given { setup(block) }
        for block in step.files { file(block) }
        hidden { $0.hiddenParts(of: step) }
    }

    /// An unknown `${name}` in a template's text belongs to the file's own language.
    private mutating func file(_ block: FileBlock) {
        let start = linted.source.line(block.line).lowerBound
        plain(linted.source.line(block.line))
        for part in block.template ?? [] {
            if let source = part.expression {
                hidden { $0.shell(MappedText(source, in: $0.linted.source)) }
                for name in secrets.sorted() where source.text.hasName(name) { reportShown(name, at: source.offset) }
            }
            switch part {
            case .text(let text), .need(_, let text):
                used.formUnion(VariableSyntax.occurrences(in: Array(text.utf8)).map(\.name))
                reportSecrets(in: text, from: start)
            default: break
            }
        }
    }

    /// Reads commands, or the text of an exercise's file.
    private mutating func answer(_ fragment: Fragment, isFile: Bool) {
        guard isFile else { return shell(fragment) }
        let excerpt = fragment.excerpt
        plain(excerpt.offset..<(excerpt.offset + excerpt.text.utf8.count))
    }

    private mutating func hiddenParts(of step: Step) {
        for entry in step.data { note(entry.into, at: linted.source.line(entry.position.line).lowerBound) }
        for line in Set((step.allowed + step.fixed).map(\.position.line)).sorted() { plain(linted.source.line(line)) }
        for block in step.setup { setup(block) }
        for block in step.solutions { answer(block.fragment, isFile: step.editsFile) }
        for block in step.claims {
            plain(linted.source.line(block.line))
            shell(MappedText(block.source, in: linted.source))
        }
        for block in step.wrongs {
            plain(linted.source.line(block.line))
            answer(block.fragment, isFile: step.editsFile)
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

    private mutating func nodes(_ nodes: [LabNode], fillsCode: Bool) {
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
                let code = MappedText(block.source, in: linted.source)
                hidden { $0.shell(code) }
                reportSecrets(inAdviceOf: block)
                if let quantity = block.quantity { self.block(quantity.line) }
                for show in block.shows { self.block(show.line) }
            case .goal(let block): self.block(block.line)
            case .quiz(let block):
                var shown: [String] =
                    [block.ask, block.experiment.after ?? "", block.unit ?? ""] + block.feedback.texts
                if case .options(let options) = block.response { shown += options.filter { !$0.right }.map(\.why) }
                question(at: block.line, showing: shown)
            case .written(let block): question(at: block.line, showing: [block.ask])
            case .fill(let block): fill(block)
            case .controls(let block): controls(block)
            case .exercise(let block):
                for line in [block.line] + block.parts.map(\.line) { plain(linted.source.line(line)) }
                answer(block.starter, isFile: block.file != nil)
                for part in block.parts { hidden { $0.shell(part.fragment) } }
            case .pin(_, let text):
                plain(linted.source.line(text.line - 1))
                // Its code blocks may also have names that belong to their own language.
                used.formUnion(VariableSyntax.occurrences(in: Array(text.markdown.utf8)).map(\.name))
            case .view(let block): self.block(block.line)
            case .code(let block): code(linted.source.block(at: block.line), isFilled: fillsCode)
            // The rest of the prose is read with the lab's texts.
            case .prose(let prose) where prose.markdown.containsBytes(of: "${"):
                let start = linted.source.line(prose.line).lowerBound
                for range in ProseSource.codeBlocks(in: prose.text) {
                    code(
                        (start + range.lowerBound..<start + range.upperBound).clamped(to: linted.source.bytes.indices),
                        isFilled: fillsCode)
                }
            // The code of `given` is read with the step's set-up.
            case .given, .prose: break
            }
        }
    }

    /// Other names belong to the block's own language.
    private mutating func code(_ range: Range<Int>, isFilled: Bool) {
        guard linted.source.contains("${", in: range) else { return }
        for occurrence in VariableSyntax.occurrences(in: Array(linted.source.bytes[range]))
        where declared.contains(occurrence.name) {
            let offset = range.lowerBound + occurrence.range.lowerBound
            if isFilled {
                use(occurrence.name, at: offset)
                continue
            }
            linted.findings.report(
                .variableInCode, at: offset,
                "Variables are not replaced in this block, so learners see `${\(occurrence.name)}`",
                "Move it into a step, or use inline code. If it is not meant as the lab's variable, rename one of them")
        }
    }

    private mutating func prose(_ text: LabText) {
        guard text.markdown.containsBytes(of: "${") else { return }
        var places: TextOffsetMap?
        for occurrence in VariableSyntax.occurrences(in: text.bytesWithoutCodeBlocks) {
            if !declared.contains(occurrence.name) || secrets.contains(occurrence.name) {
                places = places ?? TextOffsetMap(text, in: linted.source)
            }
            use(occurrence.name, at: places?[occurrence.range.lowerBound] ?? 0)
        }
    }

    /// Reads a whole block as plain text, from its opening fence to the closing one.
    private mutating func block(_ line: Int) { plain(linted.source.block(at: line)) }

    private mutating func question(at line: Int, showing texts: [String]) {
        hidden { $0.block(line) }
        for text in texts where !secrets.isEmpty { reportSecrets(in: text, from: linted.source.line(line).lowerBound) }
    }

    private func reportSecrets(inAdviceOf block: CheckBlock) {
        guard !secrets.isEmpty else { return }
        var start: Int = block.source.offset
        for line in block.source.text.split(separator: "\n", omittingEmptySubsequences: false) {
            if let comment = line.firstRange(of: "//") {
                let advice = String(line[comment.upperBound...])
                reportSecrets(in: advice, from: start + line[..<comment.upperBound].utf8.count)
            }
            start += line.utf8.count + 1
        }
    }

    /// Finds `${name}`, and the bare name in `{{= ...}}`, in a text that lies at or after an offset in the file.
    private func reportSecrets(in text: String, from start: Int) {
        let inserted: [String] = VariableSyntax.occurrences(in: Array(text.utf8)).map(\.name)
        let values: [String] = TextValues.pieces(text).compactMap {
            if case .value(let code) = $0 { code } else { nil }
        }
        for name in secrets.sorted() where inserted.contains(name) || values.contains(where: { $0.hasName(name) }) {
            let spelling: String = inserted.contains(name) ? "${\(name)}" : name
            let from = linted.source.bytes.offset(of: Array(text.utf8), from: start) ?? start
            reportShown(name, at: linted.source.bytes.offset(of: Array(spelling.utf8), from: from) ?? start)
        }
    }

    private func reportShown(_ name: String, at offset: Int) {
        // In the shell, the value of every variable is a string.
        let isNumber = linted.lab.variables.contains { $0.name == name && $0.domain.isIntegers }
        let code = isNumber ? "Number(\(name))" : name
        linted.findings.report(
            .secretShown, at: offset, "Learners would see the secret variable `\(name)` here",
            "Show it only in the `passed` text of its step. In commands, write `\(code)` without ${} and quotes")
    }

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
                let answer: Range<Int> = offset..<(offset + blank.answer.utf8.count)
                hidden(except: blank.level == .plain ? [] : secrets) { $0.plain(answer) }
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
        // Only a plain blank is open in every mode in which learners solve the step.
        var answers: [Range<Int>] = []
        for case (.blank(let blank), let offset) in zip(fragment.pieces, fragment.offsets) where blank.level == .plain {
            answers.append(offset..<(offset + blank.answer.utf8.count))
        }
        shell(MappedText(fragment), hiding: answers)
        for (piece, offset) in zip(fragment.pieces, fragment.offsets) {
            if case .blank(let blank) = piece { note(blank.hint, at: offset) }
        }
    }

    private mutating func shell(_ text: MappedText, hiding ranges: [Range<Int>] = []) {
        for occurrence in ShellVariables.occurrences(in: text.bytes) {
            // In a template literal, `${...}` belongs to JavaScript and may name anything that the shell knows.
            if occurrence.inTemplate {
                used.insert(occurrence.name)
            } else {
                let offset: Int = text.offset(at: occurrence.range.lowerBound)
                hidden(except: ranges.contains { $0.contains(offset) } ? [] : secrets) {
                    $0.use(occurrence.name, at: offset)
                }
            }
        }
    }

    private mutating func use(_ name: String, at offset: Int) {
        used.insert(name)
        if secrets.contains(name) { reportShown(name, at: offset) }
        guard !declared.contains(name), !linted.lab.isFrontMatterUnread, !linted.findings.isFull else { return }
        let remedy =
            nearest(name, in: declared.sorted()).map { "Did you mean ${\($0)}?" }
            ?? "Declare it in the front matter's `variables`, or write \\${\(name)} to keep it literally"
        linted.findings.report(.variableUndeclared, at: offset, "Unknown variable `\(name)`", remedy)
    }
}

extension Step {
    /// Whether the step's commands, checks or answers use a variable.
    fileprivate func mentions(_ name: String) -> Bool {
        var texts: [String] = code + checks.map(\.source.text) + fills.map(\.fragment.filled) + goals.map(\.value.text)
        for quiz in quizzes {
            switch quiz.response {
            case .expression(let answer, _): texts.append(answer.text)
            case .text(let spellings): texts += spellings
            case .options(let options): texts += options.map(\.text)
            }
        }
        return texts.contains { $0.hasName(name) }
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
