import ShellSyntax

/// Checks that commands, checks and expressions parse and use only names that the shell knows.
enum ShellText: LabRule {
    static func check(_ linted: LintedLab) {
        var reader = ShellReader(linted)
        for block in linted.lab.setup { reader.setup(block) }
        for case .view(let block) in linted.lab.intro { reader.rows(of: block) }
        for (index, step) in linted.lab.steps.enumerated() {
            reader.read(step)
            if index == 0 { reader.observations() }
        }
    }
}

/// Reads a lab's shell code in the order in which a session runs it, so that it knows which names are declared.
private struct ShellReader {
    private var linted: LintedLab
    private var samples: [String: String]
    /// Names declared by the lab's set-ups and `shell given` blocks, which checks may use.
    private var prepared: Set<String>
    /// Names declared by the set-ups and by learners' commands.
    private var declared: Set<String>
    private var actions = CheckActions()

    init(_ linted: LintedLab) {
        self.linted = linted
        samples = Dictionary(linted.lab.variables.map { ($0.name, $0.value(at: 0) ?? $0.name) }) { first, _ in first }
        prepared = Set(samples.keys).union(linted.lab.unreadVariables)
        if linted.lab.steps.flatMap(\.exercises).contains(where: { $0.test != nil }) {
            prepared.insert(Program.testResultName)
        }
        declared = prepared
    }

    private var hasHosts: Bool { linted.lab.hostsParameter != nil }

    mutating func setup(_ block: ShellBlock) {
        var (reader, names) = (self, Set<String>())
        linted.withSource(of: block) { source in
            reader.linted = source
            names = reader.program(MappedText(block.fragment), declared: reader.declared)
        }
        prepare(names, of: block)
    }

    private mutating func prepare(_ names: Set<String>, of block: ShellBlock) {
        prepared.formUnion(names)
        declared.formUnion(names)
        guard !names.isEmpty else { return }
        let source = substituted(MappedText(block.fragment)).text
        if case .success(let program) = Parser.parseBlock(source) { actions.noteFunctions(in: program, source: source) }
    }

    mutating func read(_ step: Step) {
        // The setup can use the given code of the introduction.
        for block in step.given where block.line < step.line {
            guard case .success(let program) = Parser.parseBlock(substituted(MappedText(block.fragment)).text) else {
                continue
            }
            declared.formUnion(program.globalNames)
        }
        for block in step.setup + step.given { setup(block) }
        let before = declared
        for block in step.shells { declared.formUnion(program(MappedText(block.fragment), declared: declared)) }
        for case .controls(let block) in step.nodes { controls(block) }
        var solved = declared
        // Solutions and wrong answers run as a learner's code.
        let known: Set<String> = before.subtracting(linted.lab.namesOutsideShell)
        if !step.editsFile {
            for block in step.solutions { solved.formUnion(program(MappedText(block.fragment), declared: known)) }
            for block in step.wrongs { _ = program(MappedText(block.fragment), declared: known) }
        }
        for block in step.exercises {
            // Starter code may be incomplete, so it is not checked.
            for part in block.parts { _ = program(MappedText(part.fragment), declared: declared) }
            if let test = block.test { _ = program(MappedText(test, in: linted.source), declared: solved) }
        }
        for block in step.checks { check(block) }
        for block in step.claims { _ = script(block.source, of: .claim, atLine: block.line) }
        for block in step.goals { expression(block.value, declared: prepared.union([ViewBlock.actionsName])) }
        for block in step.quizzes {
            if let when = block.experiment.when { expression(when, declared: prepared) }
            for case .expression(let answer, _) in [block.response] + block.feedback.mistakes.map(\.response) {
                expression(
                    answer, declared: solved, plainRemedy: "For a plain-text answer, use `text:` instead of `answer:`")
            }
        }
        for block in step.fills { fill(block, declared: solved) }
        for text in step.textsWithValues { values(in: text) }
        for block in step.views { rows(of: block, declared: before) }
        for block in step.files { template(block.template ?? []) }
        declared = solved
    }

    private func template(_ parts: [TemplatePart]) {
        var known = prepared
        for part in parts {
            known.formUnion(part.declaredNames)
            if let source = part.expression { expression(source, declared: known) }
        }
    }

    func observations() {
        for observation in linted.lab.cases.compactMap(\.observation) { expression(observation, declared: prepared) }
    }

    private func controls(_ block: ControlsBlock) {
        let defaults: [Control.Option] = block.controls.map(\.initial)
        var combinations: [[Control.Option]] = [defaults]
        for (index, control) in block.controls.enumerated() {
            for option in control.options where option.code != nil && option != control.initial {
                combinations.append(defaults.indices.map { $0 == index ? option : defaults[$0] })
            }
        }
        let known: Int = linted.findings.diagnostics.count
        // A mistake in `run` itself is reported once.
        for chosen in combinations where linted.findings.diagnostics.count == known {
            var reader: ShellReader = self
            for (name, code) in Substitution(block.controls, chosen: chosen).values {
                reader.samples[name] = Substitution(samples).text(code)
            }
            _ = reader.program(MappedText(block.run, in: linted.source), declared: declared)
            if let when = block.when { reader.expression(when, declared: prepared) }
        }
    }

    /// Mistakes in `rows` are warnings, because they affect no verdict.
    func rows(of block: ViewBlock, declared: Set<String>? = nil) {
        guard let rows = block.settings.first(where: { $0.key == "rows" }) else { return }
        let offset = rows.offset + (linted.source.hasText(rows.value, at: rows.offset + 1) ? 1 : 0)
        let names = (declared ?? prepared).union([ViewBlock.actionsName])
        expression(Excerpt(text: rows.value, offset: offset, line: block.line), declared: names, warns: true)
    }

    private func substituted(_ text: MappedText) -> MappedText {
        let occurrences = ShellVariables.occurrences(in: text.bytes).filter { !$0.inTemplate }
        return text.replacing(occurrences) { samples[$0] ?? $0 }
    }

    /// Checks commands; returns the names that they declare.
    private func program(_ raw: MappedText, declared: Set<String>) -> Set<String> {
        let text = substituted(raw)
        switch hasHosts
            ? Parser.parseWithCommandLines(text.text, isVariable: declared.contains) : Parser.parse(text.text)
        {
        case .failure(let problem):
            report(.shellSyntax, [problem], inCommands: text, declared)
            return []
        case .success(let program):
            report(.shellName, self.names(in: program, declared), inCommands: text, declared)
            return program.globalNames
        }
    }

    /// `plainRemedy` says how to write plain text here, if plain text is allowed.
    private func expression(_ excerpt: Excerpt, declared: Set<String>, plainRemedy: String? = nil, warns: Bool = false)
    {
        let text = substituted(MappedText(excerpt, in: linted.source))
        func report(_ rule: Rule, _ problem: SyntaxDiagnostic) {
            let remedy = PlainAnswer.looksLikeText(excerpt.text) ? plainRemedy : nil
            linted.findings.report(
                problem.isUnknownOption ? .shellOption : warns ? rule.asWarning : rule,
                at: text.offset(at: problem.span.start), problem.message,
                PlainAnswer.numberRemedy(for: excerpt.text) ?? remedy ?? problem.remedy)
        }
        switch Parser.expression(text.text) {
        case .failure(let problem): report(.shellSyntax, problem)
        case .success(let expression):
            let problems = names(in: expression, declared)
            for problem in problems { report(.shellName, problem) }
            if problems.isEmpty, let plainRemedy,
                let message = PlainAnswer.misreading(of: excerpt.text, parsed: expression)
            {
                let number: String? = PlainAnswer.numberRemedy(for: excerpt.text)
                let rule: Rule = number == nil ? .plainAnswer : Rule.plainAnswer.asError
                linted.findings.report(rule, at: excerpt.offset, message, number ?? plainRemedy)
            }
        }
    }

    private func check(_ block: CheckBlock) {
        guard let assertions = script(block.source, of: .check, atLine: block.line) else { return }
        advice(of: block, assertions)
        for moment in block.shows.compactMap({ $0.when ?? $0.peak }) {
            expression(moment, declared: prepared.union([ShowBlock.elapsedName]))
        }
        guard let quantity = block.quantity else { return }
        let known = linted.findings.diagnostics.count
        expression(quantity.value, declared: assertions.declared)
        if let limit = quantity.limit { expression(limit.expression, declared: assertions.declared) }
        guard linted.findings.diagnostics[known...].allSatisfy({ $0.severity == .warning }) else { return }
        QuantityLimit.check(quantity, of: assertions.script, values: Substitution(samples), linted.findings)
    }

    /// Checks the lines of a check or a claim; nil if they do not parse.
    private func script(_ source: Excerpt, of kind: BlockKind, atLine line: Int) -> Assertions? {
        let text = substituted(MappedText(source, in: linted.source))
        switch CheckScript.parse(text.text) {
        case .failure(let problem):
            report(.shellSyntax, problem, text)
            return nil
        case .success(let script):
            if script.assertions.isEmpty, !source.text.allSatisfy(\.isWhitespace) {
                linted.findings.report(
                    .checkEmpty, atLine: line, "This \(kind.rawValue) asserts nothing",
                    "Add an assertion that is true \(kind == .claim ? "if its title is" : "once the step is done")")
            }
            for problem in names(in: script.program, prepared) { report(.shellName, problem, text) }
            let assertions = Assertions(
                script: script, vocabulary: linted.vocabulary, declared: prepared.union(script.program.declaredNames),
                truth: AssertionTruth { text.isVerbatim($0.start..<$0.end, in: linted.source) })
            for problem in assertions.problems { report(.checkConstant, problem, text) }
            for problem in actions.problems(in: script, source: text.text) { report(.checkAction, problem, text) }
            return assertions
        }
    }

    private func fill(_ block: FillBlock, declared: Set<String>) {
        for (piece, offset) in zip(block.fragment.pieces, block.fragment.offsets) {
            guard case .blank(let blank) = piece, blank.kind == .expression else { continue }
            expression(
                Excerpt(text: blank.answer, offset: offset, line: blank.position.line), declared: declared,
                plainRemedy: "For a plain-text answer, remove the =")
        }
    }

    /// Mistakes in advice are warnings, because they affect no verdict.
    private func advice(of block: CheckBlock, _ assertions: Assertions) {
        let text = substituted(MappedText(block.source, in: linted.source))
        let declared = assertions.declared.union(linted.lab.cases.isEmpty ? [] : [Advice.causeKnown])
        for problem in assertions.script.adviceProblems { report(.advice, problem, text) }
        for condition in assertions.script.assertions.flatMap(\.advice).compactMap(\.condition) {
            for var problem in names(in: condition.expression, declared) {
                problem.span = problem.span.shifted(by: condition.offset)
                report(Rule.shellName.asWarning, problem, text)
            }
        }
        guard block.source.text.containsBytes(of: "{{=") else { return }
        for value in values(in: block.source.text, from: block.source.offset) {
            expression(value, declared: declared, warns: true)
        }
    }

    /// Checks the expressions of a `passed` text, which are evaluated like those of checks.
    private func values(in text: Prose) {
        for value in values(in: text.markdown, from: linted.source.line(text.line).lowerBound) {
            let readable = ShellVariables.occurrences(in: Array(value.text.utf8)).isEmpty ? value.text : "null"
            guard case .failure(let problem) = Parser.expression(readable) else { continue }
            linted.findings.report(.shellSyntax, at: value.offset, problem.message, problem.remedy)
        }
    }

    /// Each `{{= expression}}` of a text that starts at an offset in the file.
    private func values(in text: String, from start: Int) -> [Excerpt] {
        var cursor = start
        return TextValues.pieces(text).compactMap { piece in
            guard case .value(let source) = piece else { return nil }
            let opening = linted.source.bytes.offset(of: Array("{{=".utf8), from: cursor) ?? cursor
            cursor = linted.source.bytes.offset(of: Array(source.utf8), from: opening + 3) ?? opening + 3
            return Excerpt(text: source, offset: cursor, line: linted.source.lineNumber(at: cursor))
        }
    }

    /// Names and members that the shell does not know.
    private func names(in program: Program, _ declared: Set<String>) -> [SyntaxDiagnostic] {
        let misspelled = linted.spelling?.problems(
            in: program.statements.flatMap(\.parts), declared: declared.union(program.declaredNames),
            source: linted.source)
        return (linted.vocabulary?.problems(in: program, declared: declared) ?? []) + (misspelled ?? [])
    }

    private func names(in expression: Expression, _ declared: Set<String>) -> [SyntaxDiagnostic] {
        (linted.vocabulary?.problems(in: expression, declared: declared) ?? [])
            + (linted.spelling?.problems(in: [expression], declared: declared, source: linted.source) ?? [])
    }

    /// Reports problems in commands. A line that is not a database shell command gets only one diagnostic, which says
    /// so.
    private func report(
        _ rule: Rule, _ problems: [SyntaxDiagnostic], inCommands text: MappedText, _ declared: Set<String>
    ) {
        let foreign = ForeignCommands(text: text.bytes, hasHosts: hasHosts) { name in
            declared.contains(name) || linted.vocabulary?.globals[name] != nil
        }
        var lines: Set<Int> = []
        for problem in problems {
            if let finding = foreign.finding(at: problem.span.start) {
                guard lines.insert(finding.offset).inserted else { continue }
                linted.findings.report(rule, at: text.offset(at: finding.offset), finding.message, finding.remedy)
            } else {
                report(rule, problem, text)
            }
        }
    }

    private func report(_ rule: Rule, _ problem: SyntaxDiagnostic, _ text: MappedText) {
        let rule = problem.isUnknownOption ? .shellOption : rule
        let name = String(
            decoding: text.bytes.dropFirst(problem.span.start).prefix(max(0, problem.span.end - problem.span.start)),
            as: UTF8.self)
        let hidden = linted.lab.isPuzzle ? "a puzzle's" : "secret"
        let remedy: String =
            rule == .shellName && linted.lab.namesOutsideShell.contains(name)
            ? "The learner's shell does not know \(hidden) variables. Write \"${\(name)}\"" : problem.remedy
        linted.findings.report(rule, at: text.offset(at: problem.span.start), problem.message, remedy)
    }
}
