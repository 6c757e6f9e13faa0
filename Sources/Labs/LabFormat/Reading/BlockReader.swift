/// Parses the blocks that labs and enhancements have in common.
struct BlockReader {
    let findings: Findings
    /// Whether the step's exercise edits a file, so that its solutions and wrong answers are texts of that file.
    var answersAreFiles: Bool = false

    /// A block's YAML; nil if the block cannot be parsed or is empty and must not be, which is reported.
    func fields(_ fence: Fence, of kind: BlockKind) -> Fields? {
        guard let keys = kind.keys else { return nil }
        if keys.mayBeEmpty, fence.content.text.allSatisfy(\.isWhitespace) {
            return Fields([], keys, at: fence.offset, findings: findings)
        }
        guard !isEmpty(fence, kind) else { return nil }
        let expressions = keys.keys.filter(\.kind.isExpression).map(\.name)
        return YAMLReader.mapping(fence.content, of: keys.what, expressions: expressions, findings: findings)
            .map { Fields($0, keys, at: fence.offset, findings: findings) }
    }

    /// Reports a block without content; returns whether it is empty.
    func isEmpty(_ fence: Fence, _ kind: BlockKind) -> Bool {
        guard fence.content.text.allSatisfy(\.isWhitespace) else { return false }
        findings.report(
            .emptyText, at: fence.offset, "This `\(kind.rawValue)` block is empty",
            kind == .output
                ? "Fix any other errors, and fill it with `shardlab test --update`" : "Add content, or remove the block"
        )
        return true
    }

    func prose(_ fence: Fence, _ kind: BlockKind) -> Prose? {
        isEmpty(fence, kind) ? nil : Prose(markdown: fence.content.text, line: fence.content.line)
    }

    func code(_ fence: Fence) -> CodeBlock {
        CodeBlock(language: fence.info.language.text, text: fence.content.text, line: fence.firstLine)
    }

    func shell(_ fence: Fence, _ kind: BlockKind) -> ShellBlock {
        _ = isEmpty(fence, kind)
        let (fragment, notes) = FragmentReader.read(
            fence.content, blanks: kind == .shell, notes: true, indent: fence.isTopLevel ? 0 : fence.indent,
            findings: findings)
        return ShellBlock(fragment: fragment, notes: notes, output: nil, line: fence.firstLine)
    }

    /// Reads a `shell setup` or a `shell given` block.
    func setup(_ fence: Fence, _ info: BlockInfo) -> ShellBlock {
        var block = ShellBlock(
            fragment: Fragment(pieces: [], offsets: [], line: fence.firstLine), notes: [], line: fence.firstLine)
        if let file = fence.info.attributes.first(where: { $0.key.text == "file" })?.value {
            if !fence.content.text.allSatisfy(\.isWhitespace) {
                findings.report(
                    .blockPlace, at: fence.content.offset, "A block with `file=` must be empty",
                    "Move these commands to the file, or to another `\(info.kind.rawValue)` block")
            }
            if !file.text.isEmpty {
                block.script = SetupScript(
                    file: AttachedFile(named: file.text), position: findings.position(of: file.offset))
            }
        } else {
            block = shell(fence, info.kind)
        }
        block.runsBeforeData = info.flags.contains("before-data")
        block.cases = info.cases
        block.summary = info.title?.text
        return block
    }

    private func answer(_ fence: Fence, _ kind: BlockKind) -> ShellBlock {
        guard answersAreFiles else { return shell(fence, kind) }
        _ = isEmpty(fence, kind)
        return ShellBlock(fragment: fileText(fence), notes: [], output: nil, line: fence.firstLine)
    }

    func solution(_ fence: Fence, _ info: BlockInfo) -> SolutionBlock {
        let block = answer(fence, .solution)
        return SolutionBlock(
            name: info.title?.text, fragment: block.fragment, notes: block.notes, line: fence.firstLine,
            cases: info.cases)
    }

    func wrong(_ fence: Fence, _ info: BlockInfo) -> WrongBlock {
        let block = answer(fence, .wrong)
        return WrongBlock(
            name: info.title?.text ?? "", fails: info.fails, namesFailures: !info.fails.isEmpty, says: info.says,
            fragment: block.fragment,
            notes: block.notes, line: fence.firstLine, cases: info.cases)
    }

    func check(_ fence: Fence, _ info: BlockInfo) -> CheckBlock {
        _ = isEmpty(fence, .check)
        let kind: CheckBlock.Kind =
            info.flags.contains("keep") ? .keep : info.flags.contains("each") ? .each : .all
        // Only to report blanks, which a check cannot have.
        _ = FragmentReader.read(fence.content, blanks: false, notes: false, findings: findings)
        let isConstraint = info.flags.contains("constraint")
        if isConstraint, let points = fence.info.attributes.first(where: { $0.key.text == "points" }) {
            findings.report(
                .points, at: points.key.offset, "A constraint has no points",
                "Remove `points=`, and give these points to a task")
        }
        return CheckBlock(
            kind: kind, isConstraint: isConstraint, title: info.title?.text ?? "",
            titlePosition: findings.position(of: info.title?.offset ?? fence.offset), points: info.points ?? 0,
            declaredPoints: info.points, source: fence.content, line: fence.firstLine)
    }

    func claim(_ fence: Fence, _ info: BlockInfo) -> ClaimBlock {
        _ = isEmpty(fence, .claim)
        return ClaimBlock(
            title: info.title?.text ?? "", source: fence.content, line: fence.firstLine, cases: info.cases)
    }

    func fill(_ fence: Fence, _ info: BlockInfo) -> FillBlock? {
        let (fragment, _) = FragmentReader.read(fence.content, blanks: true, notes: false, findings: findings)
        if !isEmpty(fence, .fill), fragment.blanks.isEmpty {
            findings.report(
                .blank, at: fence.offset, "This `fill` block has no blank",
                "Add {{answer | hint}} for the learner to fill in")
        }
        guard let file = info.file else { return nil }
        return FillBlock(
            file: file.text, fragment: fragment, points: info.points ?? 0, declaredPoints: info.points,
            line: fence.firstLine)
    }
}
