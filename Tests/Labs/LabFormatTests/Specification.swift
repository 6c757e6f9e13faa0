import Foundation
import TestSupport

@testable import LabFormat

/// A page of the manual or a fixture with its examples, found by the same parser that reads labs.
struct Specification {
    /// Starts with a whole lab.
    static let formatPage = "Docs/reference/LabFormat.md"
    static let formatPages: [String] = [
        formatPage, "Docs/format/Data.md", "Docs/format/Checks.md", "Docs/format/Exercises.md",
        "Docs/format/Questions.md", "Docs/format/Controls.md", "Docs/format/Constraints.md", "Docs/format/Diagnosis.md",
        "Docs/format/Pictures.md", "Docs/format/Text.md",
    ]
    /// Ends with the table of rules.
    static let rulesPage = "Docs/reference/Lint.md"
    static let manualPages = formatPages + ["Docs/write/Courses.md", rulesPage]
    static let fixtures = ["Format", "Markdown", "Images", "DataFiles", "Courses"].map {
        "Tests/Labs/LabFormatTests/Examples/\($0).md"
    }
    static let pages = manualPages + fixtures

    let page: String
    let lines: [String]
    let examples: [SpecificationExample]

    init(_ page: String) throws {
        self.page = page
        let text = try String(contentsOf: Checkout.root.appending(path: page), encoding: .utf8)
        lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let source = LabSource(path: page, bytes: Array(text.utf8))
        let fences = MarkdownParser.parse(source, from: 1).filter { $0.kind == .fence }.map {
            Fence($0, in: source)
        }
        var examples: [SpecificationExample] = []
        for (index, fence) in fences.enumerated() {
            let words = fence.info.words.map(\.text)
            guard fence.info.language.text == "markdown", let first = words.first else { continue }
            let scope = words.dropFirst().first.flatMap(SpecificationExample.Scope.init) ?? .file
            let next = index + 1 < fences.count ? fences[index + 1] : nil
            let under = first == "bad" && next?.info.language.text == "text" ? next : nil
            let expected = under.map { $0.content.text.split(separator: "\n").map(String.init) } ?? []
            examples.append(
                SpecificationExample(
                    isGood: first == "good", scope: scope, text: fence.content.text, page: page, line: fence.firstLine,
                    expected: expected, expectedLines: under.map { $0.firstLine..<($0.lastLine - 1) } ?? 0..<0))
        }
        self.examples = examples
    }

    /// The rows of the table of rules at the end.
    var ruleRows: [String] {
        Array(lines.suffix(from: (lines.lastIndex { $0.hasPrefix("|---") } ?? 0) + 1).filter { $0.hasPrefix("|") })
    }

    static let wantedRuleRows = Rule.all.map { rule in
        "| `\(rule.name)`\(rule.severity == .warning ? " (warning)" : "") | \(rule.place) | \(rule.summary) |"
    }

    /// Rewrites the diagnostics below each bad example, and the table of rules.
    func record() throws {
        var lines = self.lines
        if page == Self.rulesPage {
            let head = (lines.lastIndex { $0.hasPrefix("|---") } ?? 0) + 1
            lines.replaceSubrange(head..<lines.count, with: Self.wantedRuleRows + [""])
        }
        for example in examples.reversed() where !example.isGood {
            lines.replaceSubrange(example.expectedLines, with: example.diagnostics())
        }
        try lines.joined(separator: "\n").write(
            to: Checkout.root.appending(path: page), atomically: true, encoding: .utf8)
    }
}
