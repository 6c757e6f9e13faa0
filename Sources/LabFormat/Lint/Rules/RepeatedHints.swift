/// No hint repeats another one of the lab.
enum RepeatedHints: LabRule {
    static func check(_ linted: LintedLab) {
        var lines: [String: Int] = [:]
        for hint in linted.lab.steps.flatMap(\.hints) {
            // Case, white space and punctuation are ignored.
            let words = hint.markdown.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ")
            if let first = lines[words] {
                linted.findings.report(
                    .repeatedHint, atLine: hint.line - 1, "This hint repeats the one on line \(first)",
                    "Make it specific to this step, or remove it")
            }
            lines[words, default: hint.line - 1] += 0
        }
    }
}
