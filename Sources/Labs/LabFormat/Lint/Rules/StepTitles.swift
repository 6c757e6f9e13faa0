/// Reports duplicate titles among a step's checks and goals, its solutions, and its wrong answers. Blocks of different
/// cases may have the same title.
enum StepTitles: LabRule {
    private struct Title: CasePart {
        let text: String
        let position: SourcePosition
        var cases: [LabReference] = []
    }

    static func check(_ linted: LintedLab) {
        for step in linted.lab.steps {
            let column = SourcePosition.init
            let goals = step.goals.map { Title(text: $0.title, position: column($0.line, 1)) }
            let checks = step.checks.map { Title(text: $0.title, position: $0.titlePosition) }
            report((checks + goals).sorted { $0.position.line < $1.position.line }, "check or goal", linted.findings)
            report(
                step.exercises.map { Title(text: $0.title, position: column($0.line, 1)) }, "exercise", linted.findings)
            let wrongs = step.wrongs.map { Title(text: $0.name, position: column($0.line, 1), cases: $0.cases) }
            report(wrongs, "wrong answer", linted.findings)
            let solutions = step.solutions.map {
                Title(text: $0.name ?? "", position: column($0.line, 1), cases: $0.cases)
            }
            report(solutions, "solution", linted.findings)
        }
    }

    private static func report(_ titles: [Title], _ what: String, _ findings: Findings) {
        var earlier: [String: [Title]] = [:]
        for title in titles where !title.text.isEmpty {
            if let first = earlier[title.text]?.first(where: title.sharesCase) {
                findings.report(
                    .duplicateTitle, at: title.position,
                    "The \(what) on line \(findings.source.testFile?.line(first.position.line) ?? first.position.line) has the same title",
                    "Rename one of them")
            }
            earlier[title.text, default: []].append(title)
        }
    }
}
