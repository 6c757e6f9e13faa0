/// Warns about Markdown that previews well on GitHub or in a documentation tool but would reach learners garbled.
enum ProseSyntax: LabRule {
    static func check(_ linted: LintedLab) {
        check(linted.lab.intro, linted.findings)
        for step in linted.lab.steps {
            check(linted.source.text(linted.source.line(step.line)), line: step.line, linted.findings)
            check(step.nodes, linted.findings)
            for hint in step.hints { check(hint.markdown, line: hint.line, linted.findings) }
            if let passed = step.passed { check(passed.markdown, line: passed.line, linted.findings) }
        }
    }

    static func check(_ nodes: [LabNode], _ findings: Findings) {
        for node in nodes {
            switch node {
            case .prose(let prose): check(prose.markdown, line: prose.line, findings)
            case .quiz(let quiz):
                check(quiz.ask, line: quiz.line, findings)
                guard case .options(let options) = quiz.response else { continue }
                for option in options {
                    check(option.text, line: quiz.line, findings)
                    check(option.why, line: quiz.line, findings)
                }
            default: break
            }
        }
    }

    private static func check(_ markdown: String, line: Int, _ findings: Findings) {
        let problems = ProseScanner.problems(in: markdown)
        guard !problems.isEmpty else { return }
        let source = findings.source
        let start = source.line(line).lowerBound
        let isVerbatim = source.hasText(markdown, at: start)
        // YAML values and list items lose their indentation, so their tokens are searched for in the file.
        var cursor = start
        for problem in problems where !findings.isFull {
            let offset = isVerbatim ? start + problem.token.startIndex : source.offset(of: problem.token, from: cursor)
            cursor = offset.map { $0 + 1 } ?? source.bytes.count
            findings.report(problem.rule, at: offset ?? start, problem.message, problem.remedy)
        }
    }
}
