/// Reads a section of a lab into a step.
struct StepReader {
    private let document: Document
    private let section: Section
    private var blocks: BlockReader
    private var step: Step
    private var hasMetadata = false
    /// The block directly above, to which an `output`, a `quantity` or a `show` belongs.
    private var previous: BlockKind?

    private var findings: Findings { document.findings }

    static func read(_ section: Section, of document: Document, labModes: [Mode]) -> Step {
        var reader = StepReader(document: document, section: section, labModes: labModes)
        let items = document.items(of: section.blocks, from: section.firstLine, to: section.lastLine)
        reader.reportHeading(items)
        reader.blocks.answersAreFiles = items.contains {
            if case .fence(let fence) = $0 { fence.editsFile } else { false }
        }
        for (index, item) in items.enumerated() { reader.read(item, isFirst: index == 0) }
        if reader.step.isReading { reader.finishReading() }
        reader.step.completeWrongAnswers()
        PointShares.share(&reader.step, findings: document.findings)
        return reader.step
    }

    /// Skips the content, unless it is needed to count the points.
    static func outline(_ section: Section, of document: Document, labModes: [Mode]) -> Step {
        var reader = StepReader(document: document, section: section, labModes: labModes)
        if let first = section.blocks.first, first.kind == .fence {
            reader.read(.fence(Fence(first, in: document.source)), isFirst: true)
        }
        guard let points = reader.step.declaredPoints else { return read(section, of: document, labModes: labModes) }
        reader.step.points = points
        return reader.step
    }

    private init(document: Document, section: Section, labModes: [Mode]) {
        self.document = document
        self.section = section
        blocks = BlockReader(findings: document.findings)
        let heading = StepHeading(section, in: document.source)
        step = Step(id: Slug.of(heading.title), title: heading.title, line: section.line)
        step.heading = heading.markdown
        step.isReading = heading.isReading
        step.minutes = heading.isReading ? 0 : Step.defaultMinutes
        step.subheadings = section.blocks.headings
        step.modes = labModes
    }

    private mutating func reportHeading(_ items: [Item]) {
        if step.title.trimmed.isEmpty {
            findings.report(.emptyText, atLine: section.line, "This heading is empty", "Add the step's title")
        }
        let hasStep = items.contains { item in
            if case .fence(let fence) = item { BlockKind(fence.info) == .step } else { false }
        }
        let isUnderlined = !document.source.text(document.source.line(section.line)).trimmed.hasPrefix("#")
        guard isUnderlined, !hasStep, !step.isReading else { return }
        step.isIncomplete = true
        findings.report(
            .missingKey, atLine: section.line,
            "The `---` below this text makes it the heading of a step, which has no `step` block",
            "To start a new card, put a blank line before the `---`")
    }

    private mutating func finishReading() {
        step.declaredPoints = step.declaredPoints ?? 0
        guard let scored = step.nodes.lazy.compactMap(\.scored).first else { return }
        step.isIncomplete = true
        findings.report(
            .points, atLine: scored.line, "A `{.reading}` step cannot have a check, quiz, fill or goal",
            "Remove `{.reading}` from the heading")
    }

    private mutating func read(_ item: Item, isFirst: Bool) {
        switch item {
        case .prose(let prose):
            previous = nil
            step.nodes.append(.prose(prose))
        case .fence(let fence):
            if !fence.isClosed || fence.swallowedLine != nil { step.isIncomplete = true }
            guard let kind = BlockKind(fence.info) else {
                previous = nil
                return step.nodes.append(.code(blocks.code(fence)))
            }
            let info = BlockInfo(fence, kind: kind, findings: findings)
            if kind == .output {
                readOutput(fence)
            } else {
                read(fence, info, isFirst: isFirst)
            }
            previous = kind
        }
    }

    private mutating func readOutput(_ fence: Fence) {
        guard previous == .shell, case .shell(var shell)? = step.nodes.last else {
            findings.report(
                .outputPlace, at: fence.offset, "This `output` block does not follow a `shell` block",
                "Move it directly after the commands that print it")
            return
        }
        guard !blocks.isEmpty(fence, .output) else { return }
        let content = fence.content.offset..<(fence.content.offset + fence.content.text.utf8.count)
        shell.output = OutputBlock(text: document.source.text(content, without: fence.indent), line: fence.firstLine)
        step.nodes[step.nodes.count - 1] = .shell(shell)
    }

    private mutating func readQuantity(_ fence: Fence) {
        let quantity = blocks.quantity(fence)
        guard previous == .check, case .check(var check)? = step.nodes.last else {
            findings.report(
                .blockPlace, at: fence.offset, "This `quantity` block does not follow a `check` block",
                "Move it directly after its check, and use only one per check")
            return
        }
        check.quantity = quantity
        step.nodes[step.nodes.count - 1] = .check(check)
    }

    private mutating func readShow(_ fence: Fence, _ info: BlockInfo) {
        guard [.check, .quantity, .show].contains(previous), case .check(var check)? = step.nodes.last,
            check.kind != .keep
        else {
            findings.report(
                .blockPlace, at: fence.offset, "This `show` block does not follow a `check` block without `keep`",
                "Move it directly after its check, or after that check's `quantity`")
            return
        }
        if let show = blocks.show(fence, info, of: check) { check.shows.append(show) }
        step.nodes[step.nodes.count - 1] = .check(check)
    }

    private mutating func read(_ fence: Fence, _ info: BlockInfo, isFirst: Bool) {
        switch info.kind {
        case .step: readMetadata(fence, isFirst: isFirst)
        case .shell:
            var shell = blocks.shell(fence, .shell)
            shell.isGuide = info.flags.contains("guide")
            step.nodes.append(.shell(shell))
        case .setup: step.setup.append(blocks.setup(fence, info))
        case .given: step.nodes.append(.given(blocks.setup(fence, info)))
        case .solution: step.solutions.append(blocks.solution(fence, info))
        case .wrong: step.wrongs.append(blocks.wrong(fence, info))
        case .check: step.nodes.append(.check(blocks.check(fence, info)))
        case .quantity: readQuantity(fence)
        case .show: readShow(fence, info)
        case .claim: step.claims.append(blocks.claim(fence, info))
        case .goal: append(blocks.goal(fence, info).map(LabNode.goal))
        case .quiz: readQuiz(fence, info)
        case .fill: append(blocks.fill(fence, info).map(LabNode.fill))
        case .hint: if let hint = help(fence, info) { step.hints.append(hint) }
        case .controls: readControls(fence)
        case .exercise: step.nodes.append(.exercise(blocks.exercise(fence, info)))
        case .exerciseAnswer, .exerciseWrong, .exerciseVariant: blocks.addExercisePart(fence, info, to: &step.nodes)
        case .pin: append(help(fence, info).map { .pin(title: info.title?.text ?? "", $0) })
        case .guide: append(help(fence, info).map(LabNode.prose))
        case .file: readFile(fence, info)
        case .passed: readPassed(fence, info)
        case .alert: readAlert(fence, info)
        case .chart, .topology, .replication, .timeline, .table:
            append(blocks.view(fence, info.kind).map(LabNode.view))
        case .enhancement, .output:
            findings.report(
                .blockPlace, at: fence.offset, "An `enhancement` block is not allowed in a lab",
                "Move it to the topic's enhancements.md, and refer to it with `enhancement:` in the step")
        }
    }

    private mutating func append(_ node: LabNode?) {
        if let node { step.nodes.append(node) } else { step.isIncomplete = true }
    }

    private mutating func readQuiz(_ fence: Fence, _ info: BlockInfo) {
        var node = blocks.quiz(fence, info)
        if case .quiz(var quiz)? = node, !quiz.cases.isEmpty, case .quiz? = step.nodes.last {
            quiz.isFurtherVersion = step.questions.last?.contains(where: quiz.sharesCase) == false
            node = .quiz(quiz)
        }
        append(node)
        guard case .written? = node, info.points == nil else { return }
        findings.report(
            .points, at: fence.offset, "A written answer gets no share of its step's points",
            "Add `points=`, or `points=0` if it is not graded")
    }

    private mutating func readControls(_ fence: Fence) {
        let block = blocks.controls(fence)
        guard let first = step.controls, block?.isForm != true else { return append(block.map(LabNode.controls)) }
        findings.report(
            .blockPlace, at: fence.offset, "This step already has a `controls` block on line \(first.line)",
            "Merge the two blocks")
    }

    private func help(_ fence: Fence, _ info: BlockInfo) -> Prose? {
        var prose: Prose? = blocks.prose(fence, info.kind).map(document.help)
        prose?.cases = info.cases
        prose?.isGuide = info.kind == .guide
        return prose
    }

    private mutating func readPassed(_ fence: Fence, _ info: BlockInfo) {
        let names = Set<String>(info.cases.map(\.name))
        let earlier: Prose? = step.closingTexts.last { text in
            names.isEmpty ? text.cases.isEmpty : text.cases.contains { names.contains($0.name) }
        }
        if let passed = earlier {
            findings.report(
                .blockPlace, at: fence.offset,
                "This step already has a `passed` block on line \(passed.line - 1)",
                "Merge the two blocks")
        }
        if let text = help(fence, info) { step.closingTexts.append(text) }
    }

    private mutating func readFile(_ fence: Fence, _ info: BlockInfo) {
        let block = blocks.file(fence, info)
        if let first = step.files.first(where: { $0.name == block.name }) {
            findings.report(
                .blockPlace, at: fence.offset, "This step already has the file `\(block.name)` on line \(first.line)",
                "Rename one of them")
        }
        step.files.append(block)
    }

    private mutating func readAlert(_ fence: Fence, _ info: BlockInfo) {
        if let first = step.alert {
            findings.report(
                .blockPlace, at: fence.offset, "This step already has an `alert` block on line \(first.line - 1)",
                "Merge the two blocks")
        }
        step.alert = help(fence, info)
    }

    private mutating func readMetadata(_ fence: Fence, isFirst: Bool) {
        if hasMetadata {
            findings.report(
                .blockPlace, at: fence.offset, "This step already has a `step` block", "Merge the two blocks")
            return
        }
        hasMetadata = true
        if !isFirst {
            findings.report(
                .blockPlace, at: fence.offset, "This `step` block must come directly after its heading",
                "Move it above the text and the other blocks")
        }
        guard let fields = blocks.fields(fence, of: .step) else {
            step.isIncomplete = true
            return
        }
        step.read(fields, findings)
    }
}

/// The `##` heading of a step.
struct StepHeading {
    private static let readingMark = "{.reading}"

    /// As plain text.
    private(set) var title: String
    private(set) var markdown: String
    let isReading: Bool

    init(_ section: Section, in source: LabSource) {
        title = section.title
        markdown = section.heading.map { Self.markdown(of: $0, in: source) } ?? ""
        if markdown.containsBytes(of: "<!--") || markdown.containsBytes(of: "\\${") {
            let comments = Comments.find(in: LabText(markdown, line: section.line)).closed
            markdown = Comments.removing(comments, from: markdown).trimmed
            // Variables are replaced in the title later, which needs the backslash.
            title = ProseText.texts(of: markdown.replacing("\\${", with: "\\\\${")).plainText
        }
        isReading = markdown.hasSuffix(Self.readingMark) && title.hasSuffix(Self.readingMark)
        guard isReading else { return }
        title = title.dropLast(Self.readingMark.count).trimmed
        markdown = markdown.dropLast(Self.readingMark.count).trimmed
    }

    /// Without the `#` at both ends, or the line of dashes below.
    private static func markdown(of heading: MarkdownBlock, in source: LabSource) -> String {
        let line = source.line(heading.firstLine)
        var text = source.bytes[source.skippingWhitespace(line)..<line.upperBound]
        guard text.starts(with: "##".utf8) else {
            let lines = (heading.firstLine...max(heading.firstLine, heading.lastLine)).map {
                source.text(source.line($0)).trimmed
            }
            return lines.prefix { !$0.allSatisfy { $0 == "-" } }.joined(separator: " ")
        }
        text.removeFirst(2)
        while text.last.map(Byte.isSpaceOrTab) == true { text.removeLast() }
        if let end = text.lastIndex(where: { $0 != Byte.hash }), Byte.isSpaceOrTab(text[end]) { text = text[..<end] }
        return String(decoding: text, as: UTF8.self).trimmed
    }
}
