/// A mistake in a lab, an enhancement file or a course: what, where, and how to correct it.
package struct Diagnostic: Sendable, Hashable {
    /// With an error, the lab may not run as its author intends.
    package enum Severity: String, Sendable, Hashable {
        case error
        case warning
    }

    package let path: String
    /// The line in the file, from 1.
    package let line: Int
    /// The column in characters, from 1.
    package let column: Int
    /// One sentence without its full stop.
    package let message: String
    /// How to correct it: one or more sentences without the last full stop.
    package let remedy: String
    /// The name of the rule, as listed in `Rule.all`.
    package let rule: String
    package var severity: Severity
    /// The Markdown file whose check found it: `path`, or the lab that uses this data file or script.
    package internal(set) var origin: String

    package init(
        path: String, line: Int, column: Int, message: String, remedy: String, rule: String,
        severity: Severity = .error
    ) {
        self.path = path
        origin = path
        self.line = line
        self.column = column
        self.message = message
        self.remedy = remedy
        self.rule = rule
        self.severity = severity
    }

    /// The line that lint prints: `FILE:LINE:COLUMN: what is wrong. What to do. [rule]`.
    package var rendered: String {
        "\(path):\(line):\(column): " + [sentences, "[\(rule)]"].filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// What is wrong and what to do, each with its full stop.
    package var sentences: String {
        [Self.sentence(message), Self.sentence(remedy)].filter { !$0.isEmpty }.joined(separator: " ")
    }

    private static func sentence(_ text: String) -> String {
        guard let last = text.last, !".?!".contains(last) else { return text }
        return text + "."
    }
}

extension Diagnostic: Comparable {
    /// File order: path, line, column, then rule and message, so that two runs print the same list.
    package static func < (a: Diagnostic, b: Diagnostic) -> Bool {
        (a.path, a.line, a.column, a.rule, a.message) < (b.path, b.line, b.column, b.rule, b.message)
    }
}
