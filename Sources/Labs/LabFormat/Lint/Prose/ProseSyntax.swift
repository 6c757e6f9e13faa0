/// Reports Markdown that would not reach learners as its author meant it. Each text is parsed at most once.
enum ProseSyntax: LabRule {
    static func check(_ linted: LintedLab) {
        let lab = linted.lab
        let links = LinkLint(file: lab.id, anchors: FileAnchors(lab), index: linted.index)
        check(linted.texts, nodes: lab.intro + lab.steps.flatMap(\.nodes), links: links, linted.findings)
    }

    static func check(_ file: EnhancementFile, index: LibraryIndex?, _ findings: Findings) {
        let links = LinkLint(file: LabPath.id(of: file.path), anchors: FileAnchors(file.enhancements), index: index)
        check(file.texts, nodes: file.enhancements.flatMap(\.nodes), links: links, findings)
    }

    static func check(_ course: Course, index: LibraryIndex?, _ findings: Findings) {
        var links = LinkLint(file: "courses/\(course.id)", anchors: FileAnchors(course), index: index)
        check(course.texts, nodes: course.nodes, links: links, findings)
        for url in course.resources.map(\.url) where !findings.isFull {
            let isWeb = url.hasPrefix("https://") || url.hasPrefix("http://")
            let notWeb = (message: "A resource's `url` must be an http or https URL", remedy: "Start it with https://")
            guard let mistake = links.mistake(in: url) ?? (isWeb ? nil : notWeb) else { continue }
            let offset = TextOffsetMap(LabText(url, line: 1), in: findings.source)[0]
            findings.report(.link, at: offset, mistake.message, mistake.remedy)
        }
    }

    private static func check(_ texts: [LabText], nodes: [LabNode], links: LinkLint, _ findings: Findings) {
        var links = links
        var footnotes = FootnoteLint()
        for text in texts where text.mayNeedLint && !findings.isFull {
            let notes = ProseNotes(text)
            var places: TextOffsetMap?
            func place(_ offset: Int) -> Int {
                let known = places ?? TextOffsetMap(text, in: findings.source)
                places = known
                return known[offset]
            }
            footnotes.add(notes, of: text, place: place)
            let problems =
                notes.problems + HTMLLint.problems(of: notes.tags, in: text) + linkProblems(notes, in: text, &links)
            for problem in problems.sorted(by: { $0.offset < $1.offset }) {
                findings.report(problem.rule, at: place(problem.offset), problem.message, problem.remedy)
            }
        }
        footnotes.report(to: findings)
        for case .code(let block) in nodes {
            guard let problem = ProseScanner.problem(ofLanguage: block.language, at: 0) else { continue }
            findings.report(problem.rule, atLine: block.line, problem.message, problem.remedy)
        }
    }

    private static func linkProblems(_ notes: ProseNotes, in text: LabText, _ links: inout LinkLint) -> [ProseProblem] {
        var problems = notes.undefinedLinks.map { label in
            ProseProblem(
                rule: .link, offset: label.offset, message: "The link `[\(label.name)]` is not defined",
                remedy: text.takesDefinitions
                    ? "Add a line `[\(label.name)]: https://...` after a blank line"
                    : "Write `[text](URL)`: definitions only apply in prose, hints and `passed` blocks")
        }
        for link in notes.references where !link.isImage && problems.count < Findings.maximum {
            guard let mistake = links.mistake(in: link.destination) else { continue }
            problems.append(
                ProseProblem(rule: .link, offset: link.offset, message: mistake.message, remedy: mistake.remedy))
        }
        return problems
    }
}
