/// A lint rule.
package struct Rule: Sendable, Hashable {
    package let name: String
    /// What a diagnostic of the rule points at.
    package let place: String
    /// What the rule finds.
    package let summary: String
    package let severity: Diagnostic.Severity

    init(_ name: String, at place: String, _ summary: String, severity: Diagnostic.Severity = .error) {
        self.name = name
        self.place = place
        self.summary = summary
        self.severity = severity
    }

    /// The same rule as a warning, for a case that may be intended.
    var asWarning: Rule { Rule(name, at: place, summary, severity: .warning) }

    /// The same rule as an error, for a case that is certainly a mistake.
    var asError: Rule { Rule(name, at: place, summary) }

    /// Every rule, in the order of Docs/reference/Lint.md.
    package static let all: [Rule] =
        fileRules + yamlRules + markdownRules + imageRules + blockRules + stepRules + shellRules + variableRules
        + libraryRules
        + dataRules
}
