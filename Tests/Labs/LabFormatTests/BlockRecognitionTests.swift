import LabFormat
import Testing

/// An intended block is either recognised or reported by lint, so learners never see its source.
struct BlockRecognitionTests {
    private static func text(_ blocks: String) -> String {
        """
        ---
        title: x
        difficulty: beginner
        minutes: 1
        modes: [lab]
        sandbox: { shards: 2 }
        ---

        ## A

        ```step
        minutes: 1
        ```

        ```shell
        load.start({})
        ```

        \(blocks)

        """
    }

    private static func lint(_ blocks: String) -> [String] {
        Linter(vocabulary: .stub).lab(bytes: Array(text(blocks).utf8), path: "lab.md").map(\.rendered)
    }

    private static let check = "check points=2 \"It runs\"\nload.running\n"

    /// The step's checks, and the number of other parts that it shows.
    private static func read(_ blocks: String) throws -> [String] {
        let step = try #require(parseLab(text: text(blocks), path: "lab.md").lab?.steps.first)
        return step.checks.map { "\($0.title), \($0.points): \($0.source.text)" } + ["\(step.nodes.count)"]
    }

    @Test(arguments: ["```", "``` ", "```\t", "```\u{A0}", "```  \u{A0} ", "~~~", "~~~ ", "`````"])
    func whiteSpaceAndKindOfFenceDoNotMatter(_ fence: String) throws {
        let closing = fence.filter { "`~".contains($0) }
        #expect(try Self.read(fence + Self.check + closing) == ["It runs, 2: load.running\n", "2"])
        #expect(Self.lint(fence + Self.check + closing) == [])
    }

    @Test(arguments: [
        "check\u{A0}points=2\u{A0}\"It runs\"", "check\"It runs\" points=2", "check\tpoints=2\t\"It runs\"",
    ])
    func wordsAreSeparatedByWhitespaceOrATitle(_ info: String) throws {
        #expect(try Self.read("```\(info)\nload.running\n```") == ["It runs, 2: load.running\n", "2"])
    }

    @Test func everyKindIsReadAfterASpace() throws {
        let blocks = """
            ``` \(Self.check)```

            ``` shell wrong "idle" fails="It runs"
            wait("1m")
            ```

            ``` hint
            Start it.
            ```
            """
        let step = try #require(parseLab(text: Self.text(blocks), path: "lab.md").lab?.steps.first)
        #expect(step.checks.map(\.title) == ["It runs"])
        #expect(step.wrongs.map(\.name) == ["idle"])
        #expect(step.hints.map(\.markdown) == ["Start it.\n"])
        #expect(Self.lint(blocks) == [])
    }

    /// Each case has the start of the block's source, and a part of the expected diagnostic.
    @Test(arguments: [
        ("```CHECK points=2 \"x\"", "Did you mean `check`?"),
        ("```{check} points=2 \"x\"", "Did you mean `check`?"),
        ("```check:points=2 \"x\"", "Did you mean `check`?"),
        ("```shell-wrong \"x\"", "Did you mean `shell wrong`?"),
        ("```solution", "Did you mean `shell solution`?"),
        ("```js check points=2 \"x\"", "The word `check` comes after `js`"),
        ("```my hint", "The word `hint` comes after `my`"),
        ("```keep points=2 \"x\"", "Unknown block type `keep` with the attribute `points=`"),
        ("``check points=2 \"x\"", "A `check` block starts with only two backticks"),
        ("```check points=2 \"`n` is 2\"", "The info string contains a backtick"),
        ("\u{A0}```check points=2 \"x\"", "A no-break space is not allowed before a `check` block"),
        ("    ```check points=2 \"x\"", "A `check` block is indented"),
        ("       ```check points=2 \"x\"", "A `check` block is indented"),
        ("Words.\n       ```check points=2 \"x\"", "A `check` block is indented"),
        ("\t```check points=2 \"x\"", "A `check` block is indented"),
        ("- ```check points=2 \"x\"", "A `check` block is not allowed in a list or block quote"),
        ("> ```check points=2 \"x\"", "A `check` block is not allowed in a list or block quote"),
    ])
    func reportsMalformedBlocks(_ opening: String, _ message: String) {
        let found = Self.lint(opening + "\nload.running\n```")
        #expect(found.contains { $0.contains(message) }, "\(found)")
    }

    @Test(arguments: [
        "```json output\n{}\n```", "```js\nload\n```", "``` js\nload\n```", "```shell-session\n$ ls\n```",
        "```table.csv\na,b\n```", "```text\nhint\n```", "``check`` looks at the outcome.", "```check``` too.",
        "``check this`` first.", "~~check this", "    # A lab\n    ```check \"x\"", "    ~/bin/load",
        "```text\n``` is a fence.\n~~~ check\n```",
    ])
    func ignoresTextAndCodeInOtherLanguages(_ text: String) {
        #expect(Self.lint(text + "\n\n```\(Self.check)```") == [])
    }
}
