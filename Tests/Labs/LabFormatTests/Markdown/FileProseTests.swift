import TestSupport
import Testing

@testable import LabFormat

/// A file is cut into texts at its blocks, and each text must still read as it does in the whole file.
struct FileProseTests {
    private static let head = SampleLab.frontMatter
    private static let step = "## A\n\n```step\nminutes: 1\npoints: 0\n```\n\n"

    /// The lab must have no diagnostics.
    private func lab(_ body: String) throws -> Lab {
        let parsed = parseLab(text: Self.head + body, path: "t/a.md")
        #expect(Linter().diagnostics(of: parsed).map(\.rendered) == [])
        return try #require(parsed.lab)
    }

    private func shown(_ nodes: [LabNode]) -> [String] {
        nodes.map { node in
            switch node {
            case .prose(let prose): ProseHTML.of(prose.markdown)
            case .shell(let block): "$ " + block.fragment.filled + (block.output?.text ?? "")
            default: "other"
            }
        }
    }

    @Test func definitionsHoldForTheWholeFile() throws {
        let lab = try lab(
            Self.step + """
                See [it][The  Manual].[^z]

                ```text
                [the manual]: https://example.org/code
                ```

                Then[^a] again[^z].

                ```hint
                [the manual][^a]
                ```

                ```passed
                [here]

                [here]: #a
                ```

                ## B {.reading}

                [here]

                [the manual]: <https://example.org/a b?c&amp;d>
                [^a]: Second, see [here].
                [^z]: First.
                """)
        let (first, second) = ("<li><p>First.</p></li>", "<li><p>Second, see <a href=\"#a\">here</a>.</p></li>")
        #expect(
            shown(lab.steps[0].nodes) == [
                "<p>See <a href=\"https://example.org/a b?c&amp;d\">it</a>.<sup>1</sup></p><notes>\(first)</notes>",
                "other",
                "<p>Then<sup>2</sup> again<sup>1</sup>.</p><notes>\(first)\(second)</notes>",
            ])
        #expect(ProseHTML.of(lab.steps[0].hints[0].markdown).hasSuffix("<sup>2</sup></p><notes>\(second)</notes>"))
        #expect(shown(lab.steps[1].nodes) == ["<p><a href=\"#a\">here</a></p>"])
    }

    @Test func commandsInterruptANumberedList() throws {
        let lab = try lab(
            Self.step + """
                1. One:

                   ```shell
                   print([
                     {{1 | a number}}])
                   ```
                   ```output
                   [ 1 ]
                   ```

                   More of one.
                1. Two.
                1. ```shell
                   print(3)
                   ```
                1. Four.

                After.
                """)
        #expect(
            shown(lab.steps[0].nodes) == [
                "<ol><li>One:</li></ol>", "$ print([\n  1])\n[ 1 ]\n", "<p>More of one.</p>",
                "<ol start=\"2\"><li><p>Two.</p></li><li></li></ol>", "$ print(3)\n",
                "<ol start=\"4\"><li>Four.</li></ol><p>After.</p>",
            ])
        #expect(lab.steps[0].shells[0].fragment.blanks.map(\.position) == [SourcePosition(line: 19, column: 6)])
    }

    @Test func commentsHideBlocksButDoNotSeparateThem() throws {
        let lab = try lab(
            """
            ## Run `a` <!-- not --yet ${x} -->
            <!-- why -->
            ```step
            minutes: 1
            points: 0
            ```
            ```shell
            print(1)
            ```
            <!--
            ```check "old"

            ## Old
            ```
            -->
            ```output
            1
            ```
            Text <!-- secret ${x} {{a | b}} -->

            <details><summary>More</summary>

            ```sh
            echo ${x} {{a}}
            ```

            </details>
            """)
        #expect(lab.steps.map { [$0.id, $0.title, $0.heading] } == [["run-a", "Run a", "Run `a`"]])
        #expect(
            shown(lab.steps[0].nodes) == [
                "$ print(1)\n1\n",
                "<p>Text</p><details><summary>More</summary><pre><code>echo ${x} {{a}}\n</code></pre></details>",
            ])
        #expect(!lab.texts.contains { $0.markdown.contains("secret") })
    }

    @Test func anchorsLeadToStepsAndHeadings() throws {
        let lab = try lab("### Goal\n" + Self.step + "### Goal\n\n## Read `db.x`, then stop {.reading}\n")
        #expect(lab.steps.map(\.title) == ["A", "Read db.x, then stop"])
        let reading = LinkPlace(step: "read-db-x-then-stop", heading: nil)
        #expect(
            ["goal", "Goal-1", "read-db-x-then-stop", "read-dbx-then-stop-reading", "b"].map(lab.place) == [
                LinkPlace(step: nil, heading: "goal"), LinkPlace(step: "a", heading: "goal"), reading, reading, nil,
            ])
    }

    @Test func enhancementsMayEndWithFootnotes() throws {
        let text =
            "---\ntitle: x\n---\n## t.a\n\n### Tips\n\n<!-- a -->\n- One[^n]\n  ```js\n  a\n  ```\n\n[^n]: Two words.\n"
        let parsed = parseEnhancements(bytes: Array(text.utf8), path: "t/enhancements.md")
        #expect(Linter().diagnostics(of: parsed).map(\.rendered) == [])
        let tip = try #require(parsed.file?.enhancements.first(withAnchor: "ta")?.tips.first)
        #expect(ProseHTML.of(tip.markdown).hasSuffix("<notes><li><p>Two words.</p></li></notes>"))
    }

    @Test func copiesOfFootnotesAreLimited() {
        let uses = String(repeating: "[^a]\n```\n```\n", count: 80)
        let text = Self.head + Self.step + uses + "[^a]: " + String(repeating: "word ", count: 3_000)
        #expect(parseLab(text: text, path: "t/a.md").diagnostics.map(\.rule) == ["footnote"])
    }
}
