import LabFormat
import LabShell
import TestSupport
import Testing

struct LargeLabTests {
    private static let patterns = [
        "{{", "{{a | b}}", "${x}", "${x} é", "é\u{7}", "<b>é", "a: b\n", "- x\n", "[", "{a: ", "&a *a ", "*a ", "> ",
        "## x\n", "```check \"é\"\nx\n```\n", " fails=\"é\"", "`", "\\", "((((", "// mutant ok: x\n",
        "a|b\n-|-\n\n", "|", "[^a] ", "&#27;",
    ]

    /// Texts at the size limit on which a naive parser takes quadratic time.
    @Test(arguments: sampled(Array(patterns.prefix(1)), full: patterns))
    func parsesAFileOfOneRepeatedPattern(_ part: String) {
        let head = SampleLab.frontMatter
        let places = [
            "", "---\n", "---\nsandbox:\n  ", head, head + "## a\n\n```shell\n", head + "## a\n\n```shell wrong \"a\"",
        ]
        for place in places {
            let count = (131_072 - place.utf8.count) / part.utf8.count
            let text = place + String(repeating: part, count: count)
            let found = Linter(vocabulary: Shell.vocabulary).lab(bytes: Array(text.utf8), path: "lab.md")
            #expect(!found.isEmpty)
            #expect(found.count <= 3_000)
        }
    }
}
