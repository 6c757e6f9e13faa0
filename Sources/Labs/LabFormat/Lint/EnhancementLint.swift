extension Linter {
    /// All diagnostics of an enhancement file: those of reading it, ids that repeat, variables, and answers that do not
    /// parse.
    package func diagnostics(of parsed: ParsedEnhancements) -> [Diagnostic] {
        guard let file = parsed.file, let source = parsed.source else { return parsed.diagnostics }
        let findings = Findings(source: source)
        var lines: [String: Int] = [:]
        for enhancement in file.enhancements {
            if let first = lines[enhancement.id] {
                findings.report(
                    .duplicateID, atLine: enhancement.line,
                    "The id `\(enhancement.id)` is already used by the enhancement on line \(first)",
                    "Rename one of them")
            }
            lines[enhancement.id, default: enhancement.line] += 0
            let inFile = file.enhancements.count { $0.id == enhancement.id }
            let inFolder = index?.enhancements.count { $0 == enhancement.id } ?? 0
            if lines[enhancement.id] == enhancement.line, inFolder > inFile {
                findings.report(
                    .duplicateID, atLine: enhancement.line,
                    "The enhancement `\(enhancement.id)` is also defined in another file",
                    "Rename one of them")
            }
        }
        // Variables of the lab that shows an enhancement are not known here, nor what its learner declared.
        let linted = LintedLab(
            lab: Lab(file), findings: findings, vocabulary: nil, spelling: nil, index: nil, texts: file.texts)
        VariableUse.check(linted)
        ShellText.check(linted)
        BlanksInProse.check(linted)
        Cases.check(linted)
        Images.check(file.texts, in: parsed.files, findings)
        ProseSyntax.check(file, index: index, findings)
        InvisibleMarks.check(source, beside: parsed.diagnostics, findings)
        return (parsed.diagnostics + findings.diagnostics).sorted()
    }
}

extension Lab {
    /// The enhancements as steps of a lab without variables, so that the lab's rules can check them.
    fileprivate init(_ file: EnhancementFile) {
        self.init(id: "", path: file.path)
        steps = file.enhancements.map { enhancement in
            var step = Step(id: enhancement.id, title: enhancement.id, line: enhancement.line)
            step.nodes = enhancement.nodes
            return step
        }
    }
}
