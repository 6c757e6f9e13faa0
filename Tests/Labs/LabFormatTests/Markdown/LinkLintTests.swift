import LabFormat
import Testing

/// Links are checked in every text, and reported at their position.
struct LinkLintTests {
    private static let keys = "difficulty: beginner\nminutes: 1\nmodes: [lab]\nsandbox: { shards: 2 }\n"
    private static let step = "## First step\n```step\nminutes: 1\npoints: 0\n```\n"

    private func lint(_ files: [String: String]) -> [Diagnostic] {
        let others = [
            "t/zones.md": "---\ntitle: x\n\(Self.keys)---\n\(Self.step)",
            "t/enhancements.md": "---\ntitle: x\n---\n## t.ranges\n",
            "courses/ops.md": "---\ntitle: x\nlabs: [t/zones]\nmodes: [lab]\n---\n## Plan\n",
        ]
        let all = others.merging(files) { $1 }.map { Library.File(path: $0.key, bytes: Array($0.value.utf8)) }
        return Library(all, isFolder: true).lint()
    }

    @Test(arguments: [
        ("#first-step", ""), ("zones.md#First-Step", ""), ("../t/enhancements.md#tranges", ""),
        ("enhancements.md#t.ranges", ""), ("../courses/ops.md#plan", ""), ("mailto:dba@example.org", ""),
        ("#frist-step", "Did you mean `#first-step`?"), ("zone.md", "Did you mean `zones.md`?"),
        ("t/zones", "Did you mean `zones.md`?"), ("ops.md", "Did you mean `../courses/ops.md`?"),
        ("zones.md#second", "There is no heading `#second` in the lab `t/zones`"),
        ("enhancements.md#ranges", "Did you mean `#tranges`?"), ("../u/enhancements.md", "does not exist"),
        ("www.example.org", "Did you mean `https://www.example.org`?"), ("javascript:a()", "not allowed"),
        ("../../README.md", "cannot open"), ("", "no target"), ("https://", "no host"),
    ])
    func targetIsChecked(_ target: String, _ message: String) {
        let found = lint(["t/a.md": "---\ntitle: x\n\(Self.keys)---\n\(Self.step)[a](\(target))\n"]).map(\.rendered)
        #expect(message.isEmpty ? found.isEmpty : found.count == 1 && found[0].contains(message), "\(found)")
    }

    /// Each `@` stands for a broken link.
    @Test(arguments: [
        (
            "t/a.md",
            """
            ---
            title: x
            \(keys)concepts:
              - { term: a, means: "Größe \\"b\\" @" }
            ---
            `[x](#no)` &amp; \\[ [ok](#a "[") @

            | a | b |
            |---|---|
            | [ok](#a) | @ @ |

            ## A
            ```step
            minutes: 1
            ```
            > 1. <!-- [x](#no) -->
            >    **Text
            >    @**[^n]

            ```shell
            print(1)
            ```
            ```check points=1 "See @"
            db.a.find({ a: "//" }) != null // Read @
            ```
            ```quiz points=1
            ask: >
              Which one
              is @?
            options:
              - { text: "Not @", right: true }
              - { text: b, why: "Because @" }
            ```
            ```hint
            @[^n]
            ```
            ```passed
            Done: @
            ```
            [^n]: Also @
            """
        ),
        (
            "u/enhancements.md",
            "---\ntitle: x\n---\n## u.a\n@\n### Tips\n- a\n  b @\n### Troubleshooting\n- symptom: a\n  cause: b\n  remedy: See @\n"
        ),
        ("courses/c.md", "---\ntitle: x\nlabs: [t/zones]\nmodes: [lab]\nstory: A @\n---\n## B @\n"),
    ])
    func everyTextIsChecked(_ path: String, _ marked: String) {
        let link = "[z](#missing)"
        let text = marked.replacing("@", with: link)
        let expected = text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().flatMap {
            number, line in
            line.ranges(of: link).map { "\(number + 1):\(line[..<$0.lowerBound].count + 1) link" }
        }
        #expect(lint([path: text]).map { "\($0.line):\($0.column) \($0.rule)" } == expected)
    }

    @Test func resourcesOfACourseAreChecked() {
        let resource =
            "resources:\n  - { title: a, url: example.org, reason: b }\n  - { title: a, url: ops.md, reason: b }\n"
        let found = lint(["courses/c.md": "---\ntitle: x\nlabs: [t/zones]\nmodes: [lab]\n\(resource)---\n"])
        #expect(
            found.map { "\($0.line):\($0.column) \($0.remedy)" } == [
                "6:22 Did you mean `https://example.org`?", "7:22 Start it with https://",
            ])
    }
}
