import LabFormat
import Testing

/// Text that would not reach learners as written gets a warning, and the lab stays playable.
struct GarbledTextTests {
    private static let head = """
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

        ```quiz points=1
        ask: How many?
        answer: 1
        ```


        """

    /// Lines count from the start of `text`.
    private static func lint(_ text: String) -> [String] {
        Linter(vocabulary: .stub).lab(bytes: Array((head + text).utf8), path: "lab.md").map {
            "\($0.line - 19):\($0.column) \($0.severity) \($0.rule)"
        }
    }

    private static func quiz(_ yaml: String) -> String { "```quiz points=1\n\(yaml)\n```\n" }

    private static func option(_ yaml: String) -> String {
        quiz("ask: Which?\noptions:\n  - { text: a, right: true }\n  - \(yaml)")
    }

    @Test(arguments: [
        ("> [!WARN]\n> Wait.", "1:3 warning markdown-extension"),
        ("!!! tip\n\n    ```js\n    a()\n    ```\n\nText.", "1:1 warning markdown-extension"),
        (":::note\nWait.\n:::", "1:1 warning markdown-extension"),
        ("Größe[^1].", "1:6 warning footnote"), ("Text.\n\n[^1]: https://example.org", "3:1 warning footnote"),
        ("`$a$` and $5*3$ too", "1:11 warning markdown-extension"), ("$$\nx^2\n$$", "1:1 warning markdown-extension"),
        ("```hint\nNot :tada:\n```", "2:5 warning markdown-extension"),
        ("```mermaid\ngraph\n```", "1:1 warning markdown-extension"),
        ("- ```math\n  x\n  ```", "1:3 warning markdown-extension"), ("See [the manual][m].", "1:5 warning link"),
        ("```hint\nNot <b>so</b>.\n```", "2:5 warning html"), ("```hint\n<!-- a\n```", "2:1 warning html"),
        (quiz("ask: Is it $x$?\nanswer: 1"), "2:12 warning markdown-extension"),
        ("| a | b |\n|---|\n| 1 | 2 |", "2:1 warning table"),
        ("| a |\n|---|\n| `x | y` |", "3:1 warning table"),
        (quiz("ask: >\n  | a |\n  |---|\nanswer: 1"), "4:4 warning table"),
        ("Red &#27;[31m", "1:5 warning escaped-control"),
        ("### A &#x202E;", "1:7 warning escaped-control"),
        ("A &rlm; b", "1:3 warning escaped-control"),
        (quiz("ask: \"Which name matches `/\\bnorth\\b/`?\"\nanswer: 1"), "2:6 warning escaped-control"),
        (option("text: Shard #1\n    why: No."), "5:17 warning yaml-comment"),
        (option("text: b\n    why: It goes\n      to shard #2, not to all."), "7:16 warning yaml-comment"),
        (option("text: b\n    why: It goes to shard\n      #2, not to all."), "7:7 warning yaml-comment"),
        (quiz("ask: Which?\ntext: C #"), "3:9 warning yaml-comment"),
        (quiz("ask: When?\nanswer: 2026-10-15"), "3:9 warning plain-answer"),
        (quiz("ask: When?\nanswer: 15/10/2026"), "3:9 warning plain-answer"),
        (quiz("ask: Which?\nanswer: 3 - 5"), "3:9 warning plain-answer"),
        (quiz("ask: Which?\nanswer: 1,5"), "3:9 warning plain-answer"),
        ("```fill a points=1\n{{= 3-5 | a range}}\n```", "2:5 warning plain-answer"),
    ])
    func isReported(_ text: String, _ expected: String) {
        #expect(Self.lint(text) == [expected])
        #expect(parseLab(text: Self.head + text, path: "lab.md").isPlayable)
    }

    @Test(arguments: [
        "| a | b |\n|---|--:|\n| `x \\| y` | --- |", "`[^a]`, ``a ` ~~b~~``, \\[^1], `&#27;` and \\&#27;",
        "$5 and $10, $5-$10, US$ 5 or 6 US$", "$match, $$ROOT and $$NOW; $set on a.$ or a.$[]", "\\$x$ and `$x$`",
        "At 10:30:15, a:x:b, type :hint: or `:x:`", "rows[i][j], [0][1] and [^,]", "```hint\nUse <host>.\n```",
        "About ~5 or ~~ 6 ~~, R&D; &amp; &#233;", "- ```\n  > [!NOTE]\n  ```", "Stop!!! Now", "[![x]",
        "Text:\n\n    ~~~~~~\n\nText.", "Text:\n\n    ```js\n    a()\n    ```\n\nText.", "```\n    ```\n```",
        option("text: b\n    right: true # both\n    # a note\n    why: 'It matches /\\bb/, see #2'"),
        quiz("ask: \"Two\\nlines\\t\\\"quoted\\\"?\"\nanswer: 10 - 3"), quiz("ask: Which?\nanswer: 1/2 # half"),
        quiz("ask: Which?\nanswer: -5"), quiz("ask: When?\ntext: 2026-10-15"),
    ])
    func isAccepted(_ text: String) {
        #expect(Self.lint(text) == [])
    }

    @Test func indentedCodeStaysInTheProse() throws {
        let lab = try #require(parseLab(text: Self.head + "A:\n\n    ~~~\n\nB.\n", path: "lab.md").lab)
        let prose = lab.steps[0].nodes.compactMap { if case .prose(let prose) = $0 { prose.markdown } else { nil } }
        #expect(prose == ["A:\n\n    ~~~\n\nB.\n"])
    }

    @Test func enhancementsAndCoursesAreCheckedToo() {
        let tips = "---\ntitle: x\n---\n\n## t.one\n\n### Tips\n\n- One,\n  $two$\n"
        let course = "---\ntitle: x\nlabs: [t/a]\nmodes: [lab]\n---\n\n:::tip\n"
        let library = Library([
            .init(path: "courses/c.md", bytes: Array(course.utf8)),
            .init(path: "t/enhancements.md", bytes: Array(tips.utf8)),
        ])
        #expect(
            library.lint().map { "\($0.path):\($0.line):\($0.column)" } == [
                "courses/c.md:7:1", "t/enhancements.md:10:3",
            ])
    }
}
