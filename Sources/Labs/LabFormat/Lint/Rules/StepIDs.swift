/// Checks that step ids are unique.
enum StepIDs: LabRule {
    static func check(_ linted: LintedLab) {
        var lines: [String: Int] = [:]
        for step in linted.lab.steps {
            if step.id.isEmpty, !step.title.trimmed.isEmpty {
                linted.findings.report(
                    .duplicateID, atLine: step.line, "Cannot derive an id from a heading without letters or digits",
                    "Add `id:` to the step")
            } else if let first = lines[step.id], !step.id.isEmpty {
                linted.findings.report(
                    .duplicateID, atLine: step.line, "The id `\(step.id)` is already used by the step on line \(first)",
                    "Change the heading, or set a different `id:` in the step")
            }
            lines[step.id, default: step.line] += 0
        }
    }
}
