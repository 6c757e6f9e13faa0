import Foundation
import TestSupport
import Testing

@testable import LabFormat

/// Runs the good and bad examples in the manual and in `Examples/`, and checks the table of rules.
///
/// SHARDLAB_RECORD=1 rewrites the diagnostics below the bad examples. Review them before you commit.
struct SpecificationTests {
    private static let pages: [Specification] = Specification.pages.map { page in
        do {
            if Golden.isRecording { try Specification(page).record() }
            return try Specification(page)
        } catch {
            preconditionFailure("Cannot read \(page): \(error)")
        }
    }

    private static let examples = pages.flatMap(\.examples)

    @Test(arguments: examples)
    func exampleGivesExactlyItsDiagnostics(_ example: SpecificationExample) {
        if !example.isGood { #expect(!example.expected.isEmpty) }
        #expect(example.diagnostics() == example.expected)
    }

    @Test func theRuleTableMatchesTheLintRules() {
        #expect(Self.pages.first { $0.page == Specification.rulesPage }?.ruleRows == Specification.wantedRuleRows)
        #expect(Set(Rule.all.map(\.name)).count == Rule.all.count)
    }

    /// These rules need bytes or sizes that a page cannot contain, and have their own tests.
    private static let shownElsewhere: Set<String> = ["file-size", "file-encoding", "control-character"]

    @Test func everyRuleHasABadExample() {
        let shown = Self.examples.flatMap(\.expected).compactMap { line in
            line.split(separator: "[").last.map { String($0.dropLast()) }
        }
        let missing = Rule.all.map(\.name).filter { !shown.contains($0) && !Self.shownElsewhere.contains($0) }
        #expect(missing == [])
    }

    @Test func everyBlockHasAnExampleInTheManual() {
        let examples = Self.examples.filter { Specification.formatPages.contains($0.page) }
        let shown = examples.flatMap { example -> [BlockKind] in
            let source = LabSource(path: example.page, bytes: Array(example.text.utf8))
            let fences = MarkdownParser.parse(source, from: 1).filter { $0.kind == .fence }
            return fences.compactMap { BlockKind(Fence($0, in: source).info) }
        }
        #expect(BlockKind.allCases.filter { !shown.contains($0) } == [])
    }

    @Test func parsesTheCompleteExampleLab() throws {
        let example = try #require(Self.examples.first)
        let lab = try #require(parseLab(text: example.text, path: "labs/sharding/joins.md").lab)
        #expect(lab.id == "sharding/joins")
        #expect(lab.points == 10)
        let step = try #require(lab.steps.first)
        #expect(step.id == "add-a-shard-under-load")
        #expect(step.checks.map(\.points) == [10])
        let title = step.checks[0].title
        #expect(step.wrongs.map { $0.fails.map(\.name) } == [[title], [title, "balancer-off"]])
        #expect(
            step.referenceSolutions.map(\.source) == [
                """
                sh.addShard("${newShard}")
                wait("35m")

                """
            ])
    }
}
