import LabEngine
import LabFormat
import LabViews
import Testing

@testable import LabTerminal

@Suite("Prose at the terminal")
struct ProseViewTests {
    private static let markdown = """
        > [!WARNING]
        > Press <kbd>Tab</kbd>, ~~not Enter~~.[^a]

        - [x] One
        - [ ] Two

        <details><summary>Why</summary>

        ![A ring](images/ring.svg)

        </details>

        [^a]: It runs the line.
        """

    private func text(_ surface: Surface) -> String {
        ProseView(surface: surface, links: LinkHints(file: "ops/a")).lines(Self.markdown).joined(separator: "\n")
    }

    @Test func withoutColour() {
        #expect(
            text(Surface(width: 30, glyphs: .ascii)) == """
                > Warning
                > Press [Tab], ~~not
                > Enter~~.[^1]

                [x] One
                [ ] Two

                + Why
                  [Image: A ring
                  (ops/images/ring.svg)]

                [^1] It runs the line.
                """)
    }

    @Test func forScreenReaders() {
        #expect(
            text(.plain) == """
                Warning:
                  Press Tab, (deleted: not Enter). (footnote 1)

                Done: One
                Not done: Two

                Why
                  [Image: A ring (ops/images/ring.svg)]

                Footnote 1: It runs the line.
                """)
    }

    @Test("Colours end with each line")
    func colours() {
        let lines = ProseView(surface: Surface(hasColour: true, glyphs: .ascii)).code("`a\nb`", language: "js")
        #expect(lines == ["`a", "b`"].map { "\u{1B}[2m  |\u{1B}[0m \u{1B}[32m\($0)\u{1B}[0m" })
    }

    @Test(
        "A link says how to reach its target",
        arguments: [
            ("[a](#first)", "a (step 1, :text 1)"), ("[Step 1](#first)", "Step 1 (:text 1)"),
            ("[step 3](#last)", "step 3 (step 2)"), ("[a](#guided)", "a"), ("[a](#nowhere)", "a"),
            ("[a](a.md)", "a (:text intro)"), ("[a](enhancements.md#opsmore)", "a (:text ops.more)"),
            ("[a](../x/b.md#add-one)", "a (shardlab run x/b, at \"add one\")"),
            ("[a](../courses/c.md)", "a (shardlab show c)"), ("[a](mailto:b@example.org)", "a (b@example.org)"),
            ("[a](https://example.org)", "a (https://example.org)"), ("www.example.org", "www.example.org"),
            ("[a](javascript:b)", "a"),
        ])
    func links(markdown: String, expected: String) throws {
        let steps = [("First", ""), ("Guided", "modes: [lab]\n"), ("Last", "")].map {
            "## \($0)\n\n```step\nminutes: 1\n\($1)```\n\nText.\n\n"
        }
        let text = "---\ntitle: A\ndifficulty: beginner\nminutes: 3\nmodes: [lab, challenge]\n---\n\n" + steps.joined()
        let lab = try #require(parseLab(text: text, path: "labs/ops/a.md").lab)
        let more = parseEnhancements(
            bytes: Array("---\ntitle: B\n---\n\n## ops.more\n\nText.\n".utf8), path: "labs/ops/enhancements.md")
        let session = try Session(
            lab, enhancements: more.file?.enhancements ?? [], identity: SessionIdentity(lab: lab.id, learner: "ann"),
            mode: .challenge)
        #expect(ProseView(session.plan, currentStep: 2, surface: .plain).inline(markdown) == expected)
    }
}
