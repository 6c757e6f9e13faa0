import Wording

/// Checks that each `fails=` names a check, and that each `check keep` and `check constraint` has a
/// wrong answer that breaks it.
enum WrongAnswers: LabRule {
    static func check(_ linted: LintedLab) {
        for step in linted.lab.steps {
            let named = Set(step.wrongs.flatMap(\.fails).map(\.name))
            let constraints = linted.lab.builtInConstraints(of: step).filter { !$0.isHarm || named.contains($0.id) }
            let goals = step.goals.map(\.title).filter(named.contains)
            let titles = step.checks.map(\.title) + constraints.map(\.id) + goals
            for wrong in step.wrongs { check(wrong, titles, linted.findings) }
            for check in step.checks where check.holdsFromStart && !named.contains(check.title) {
                let kind = check.isConstraint ? "constraint" : "`check keep`"
                linted.findings.report(
                    .keepUnproven, atLine: check.line, "No wrong answer breaks this \(kind)",
                    "Add a `shell wrong` block with `fails=\"\(check.title)\"`")
            }
        }
    }

    private static func check(_ wrong: WrongBlock, _ titles: [String], _ findings: Findings) {
        if titles.isEmpty {
            return findings.report(
                .wrongFails, atLine: wrong.line, "This step has no check that a `shell wrong` block could fail",
                "For an exercise, put an `exercise wrong \"advice\"` block below it in the lab")
        }
        var seen: Set<String> = []
        for title in wrong.fails {
            if !titles.contains(title.name) {
                let remedy =
                    didYouMean(title.name, in: titles) ?? "The step's checks are \(listed(titles.map { "`\($0)`" }))"
                findings.report(.wrongFails, at: title.position, "This step has no check `\(title.name)`", remedy)
            } else if !seen.insert(title.name).inserted {
                findings.report(.wrongFails, at: title.position, "This check is listed twice", "Remove one of them")
            }
        }
    }
}
