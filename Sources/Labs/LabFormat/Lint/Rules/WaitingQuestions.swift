/// Checks that a question has one to wait for, and that its versions do not reveal the case while it waits.
enum WaitingQuestions: LabRule {
    static func check(_ linted: LintedLab) {
        let ids = linted.lab.cases.map(\.id)
        for step in linted.lab.steps where !step.isIncomplete {
            let questions = step.questions
            for (index, versions) in questions.enumerated() where versions[0].waits {
                func report(_ rule: Rule, _ message: String, _ remedy: String) {
                    linted.findings.report(rule, atLine: versions[0].line, message, remedy)
                }
                let earlier = questions[..<index].map { $0[0] }
                let awaited = earlier.dropFirst(earlier.lastIndex { !$0.waits } ?? 0)
                let named = versions.flatMap(\.cases).map(\.name)
                if earlier.last?.predict != false || versions.contains(where: \.predict) {
                    report(
                        .blockPlace, "This quiz cannot wait for the one before it",
                        "Put it after another quiz of its step. Neither can be a prediction")
                } else if named.isEmpty || !named.allSatisfy(ids.contains) {
                    continue
                } else if !awaited.contains(where: \.asksForCause) {
                    report(.caseParts, "This quiz reveals the case", "Put it directly after the quiz with `rightIn`")
                } else if let id = ids.first(where: { !named.contains($0) }) {
                    report(
                        .caseParts, "This question has no version for the case `\(id)`",
                        "Add a `quiz case=\(id)` block directly after it")
                } else if Set(versions.map(\.declaredPoints)).count > 1 {
                    report(.caseParts, "The points of this question reveal the case", "Give all its versions the same")
                }
            }
        }
    }
}
