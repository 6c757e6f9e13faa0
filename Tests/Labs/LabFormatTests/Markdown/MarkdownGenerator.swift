/// Writes GitHub-flavoured texts from a seed.
struct MarkdownGenerator {
    private var state: UInt64

    private static let words = [
        "shard", "Größe", "a_b", "5", "~5", "x.y", "(or)", "w:", "$10", "東京", "a&b", "&amp;", "\\~", "\\~~no\\~~",
        "&#126;x&#126;", "\\*", "\\[^a]", "https\\://example.org", "www\\.example.org", "`~~a~~`",
        "`www.a.org \\~ &amp;`",
        "`[^a]`", "⸀", "⸁0⸁", "&#x2E01;", "<!-- note -->", "[^a]", "[^B]", "[^none]", "[ref]", "[y]", "a@b",
    ]
    private static let addresses = [
        "https://example.org", "http://example.org/a_b?x=1&y=2#z", "www.example.org", "www.example.org/~ops/(a)",
        "https://example.org/__init__.py", "dba@example.org", "first.last+x@mail.example.org",
        "https://localhost:8137/",
        "www.a_b.org/", "xhttp://example.org", "<https://example.org/a>", "HTTP://EXAMPLE.ORG",
    ]
    /// Pieces of syntax, for texts that no author would write.
    private static let pieces = [
        "~", "~~", "*", "**", "_", "`", "[", "]", "(", ")", "[^a]", "\n[^a]: ", "\n", "\n\n", " ", " ", " ", "a",
        "word",
        "é", ".", ",", "\\", "&amp;", "|", "\n-|-\n", "\n- ", "\n> ", "[x] ", " www.a.org ", "http://a.org ", "a@b.org",
        "    ", "\n```\n", "!", ":",
    ]
    private static let tags = [
        "<!--", "-->", "<details>", "</details>", "<summary>", "</summary>", "<kbd>", "</kbd>", "<br>", "<img src=",
        "<p align=x>", "\"", ">", "\n> [!TIP]\n", "$", "⸁", "⸀", "\t", "\n1. ", "\n   ```shell\n", "\n## ",
        "{.reading}",
        "[a]: ", "](#", "${x}", "{{", "\n```hint\n", ":x:", "\n<!-- shardlab: list 3 -->",
    ]

    init(seed: Int) {
        state = UInt64(seed)
    }

    /// Well-formed blocks, with every extension that cmark-gfm has.
    mutating func document() -> String {
        // cmark-gfm also shows a footnote that only an unused one refers to.
        let blocks = (0...below(3)).map { _ in block(depth: 0) } + ["End[^a][^b]"]
        let notes = [
            "[^a]: \(line())", "[^b]: \(line())\n    \(line())\n\n    \(line())", "[ref]: https://example.org/r",
        ]
        return (blocks + notes).joined(separator: "\n\n") + "\n"
    }

    mutating func noise(withHTML: Bool = false) -> String {
        let pieces = withHTML ? Self.pieces + Self.tags : Self.pieces
        return (0...(4 + below(withHTML ? 40 : 16))).map { _ in pick(pieces) }.joined() + "\n"
    }

    private mutating func block(depth: Int) -> String {
        switch below(depth < 2 ? 8 : 4) {
        case 0: return "### " + line()
        case 1: return "```\n[^a]: \\~ \(line())\n<details>\n    <summary>&amp;\n```"
        case 2, 3: return line() + pick(["\n", "  \n"]) + line()
        case 4: return "> " + block(depth: depth + 1).replacing("\n", with: "\n> ")
        case 5: return "1. " + block(depth: depth + 1).replacing("\n", with: "\n   ") + "\n2. " + line()
        case 6 where depth == 0:
            return (0..<3).map { _ in "- " + pick(["[ ] ", "[x] ", "[X] ", "\\[x] ", "[y] ", ""]) + line() }
                .joined(separator: "\n")
        default: return "| \(line()) | b |\n|---|\(pick(["--:", ":-:"]))|\n| \(line()) | `a \\| b` |\n| \(line()) |"
        }
    }

    private mutating func line() -> String {
        "Now " + (0...below(3)).map { _ in inline(depth: 0) + pick(["", "", ".", ",", "?"]) }.joined(separator: " ")
            + " ok"
    }

    private mutating func inline(depth: Int) -> String {
        switch below(depth < 2 ? 8 : 4) {
        case 0, 1, 2: return pick(Self.words)
        case 3: return pick(Self.addresses)
        case 4: return "(\(inline(depth: depth + 1)))"
        case 5: return "[\(pick(["see", "~~a~~", "www.a.org", "*b*"]))](https://example.org/a_b_ \"t\")"
        default:
            let mark = pick(depth == 0 ? ["~~", "~", "**"] : ["*", "_"])
            // cmark-gfm treats a closing `_` as part of the host name.
            let end = mark == "_" ? " b" : pick([" b", " b", "."])
            return "\(mark)a \(inline(depth: depth + 1))\(end)\(mark)"
        }
    }

    private mutating func pick(_ options: [String]) -> String { options[below(options.count)] }

    private mutating func below(_ limit: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        state ^= state >> 29
        return Int(state >> 33) % limit
    }
}
