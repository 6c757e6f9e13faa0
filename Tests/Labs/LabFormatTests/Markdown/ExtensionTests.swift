import TestSupport
import Testing

@testable import LabFormat

/// What GitHub adds after its parser, and cmark-gfm therefore cannot confirm.
struct ExtensionTests {
    @Test(arguments: [
        ("> [!WARNING]\n> Wait *now*.", "<warning><p>Wait <em>now</em>.</p></warning>"),
        ("> [!tip]  \n>\n> - a", "<tip><ul><li>a</li></ul></tip>"),
        ("> [!NOTE]\n> |a|\n> |-|", "<note><table><tr><th>a</th></tr></table></note>"),
        ("> \\[!NOTE]\n> a", "<blockquote><p>[!NOTE]\na</p></blockquote>"),
        ("> [&#33;NOTE]\n> a", "<blockquote><p>[!NOTE]\na</p></blockquote>"),
        ("> [!NOTE] a", "<blockquote><p>[!NOTE] a</p></blockquote>"),
        ("1. [x] a\n   - [ ] b", "<ol><li>☑a<ul><li>☐b</li></ul></li></ol>"),
    ])
    func alertsAndTasks(_ markdown: String, _ expected: String) {
        #expect(ProseHTML.of(markdown) == expected)
    }

    @Test(arguments: [
        ("<!-- a\n\n```js\nb\n```\n-->\nc", "<p>c</p>"), ("a <!-- use --force\nor - -->", "<p>a</p>"),
        ("<!-- a --> **b**", "<p><strong>b</strong></p>"),
        ("`<!-- a -- b -->`", "<p><code>&lt;!-- a -- b --&gt;</code></p>"),
        ("<kbd><KBD>Ctrl</KBD>+<kbd>C</kbd></kbd>", "<p><kbd><kbd>Ctrl</kbd>+<kbd>C</kbd></kbd></p>"),
        ("a<br/>\nb\n\n<br>\n*c*", "<p>a<br>b</p><p><br><em>c</em></p>"),
        ("\\<kbd>a &lt;br>", "<p>&lt;kbd&gt;a &lt;br&gt;</p>"),
        (
            "<p align=center>\n    <img alt='A &amp; *b*' width=\"300px\"\n src=a.png>\n</p>",
            "<p><img src=\"a.png\" alt=\"A &amp; *b*\" width=300></p>"
        ),
        (
            "<details open>\n<summary>The `key`</summary>\n\n```js\n<details>\n```\n\n</details>\n\nb",
            "<details open><summary>The <code>key</code></summary><pre><code>&lt;details&gt;\n</code></pre></details><p>b</p>"
        ),
        (
            "<details>\n    <summary>\n        A\n    </summary>\n    b\n    c\n</details>",
            "<details><summary>A</summary><p>b\nc</p></details>"
        ),
        (
            "- <details><summary>A</summary>b<details>c</details></details>",
            "<ul><li><details><summary>A</summary><p>b</p><details><summary>Details</summary><p>c</p></details></details></li></ul>"
        ),
        ("```\n<div>\n\t<b>\n[^a]:  b\n```", "<pre><code>&lt;div&gt;\n\t&lt;b&gt;\n[^a]:  b\n</code></pre>"),
    ])
    func commentsAndHTML(_ markdown: String, _ expected: String) {
        #expect(ProseHTML.of(markdown) == expected)
    }

    @Test(arguments: [
        ("${x}, \\${x}, `${x}`, `\\${x}`", "<p>a.org, ${x}, <code>a.org</code>, <code>${x}</code></p>"),
        ("[a](https://${x}/b)", "<p><a href=\"https://a.org/b\">a</a></p>"),
        ("https://${x}/b.", "<p><a href=\"https://a.org/b\">https://a.org/b</a>.</p>"),
        ("- ```sh\n  ${x} \\${x}\n  ```", "<ul><li><pre><code>${x} \\${x}\n</code></pre></li></ul>"),
    ])
    func variables(_ markdown: String, _ expected: String) {
        #expect(ProseHTML.html(Substitution(["x": "a.org"]).blocks(of: markdown)) == expected)
    }

    @Test func shortTextsHaveNoBlocks() {
        #expect(
            ProseHTML.html(ProseText.texts(of: "# ~~a~~\n- <kbd>b</kbd> <!-- c -->")) == "# <del>a</del> - <kbd>b</kbd>"
        )
    }

    @Test func randomSyntaxNeverTraps() {
        let head = SampleLab.frontMatter
        for seed in 1...400 {
            var generator = MarkdownGenerator(seed: seed)
            let text = generator.noise(withHTML: true)
            let tree = ProseHTML.of(text) + ProseHTML.html(ProseText.texts(of: text))
            #expect(
                text.contains("⸁") || text.contains("⸀") || !(tree.contains("⸁") || tree.contains("⸀")), "seed \(seed)")
            let found = Linter().lab(bytes: Array((head + "## A {.reading}\n" + text).utf8), path: "t/a.md")
            #expect(found.allSatisfy { $0.line >= 1 && $0.column >= 1 }, "seed \(seed)")
        }
    }
}
