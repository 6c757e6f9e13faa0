/// Reports unsupported HTML, which is shown as typed, and suggests the equivalent Markdown.
enum HTMLLint {
    private static let markdown: [(tags: [String], remedy: String)] = [
        (["b", "strong"], "Write `**bold**`"), (["i", "em"], "Write `*emphasis*`"),
        (["s", "del", "strike"], "Write `~~old~~`"), (["code", "tt", "samp"], "Put the text in backticks"),
        (["pre"], "Use a fenced block"), (["a"], "Write `[text](URL)`; headings have anchors already"),
        (["img", "picture", "source", "figure"], "Write `![description](file)`"),
        (["ul", "ol", "li"], "Start each item with `- ` or `1. `"), (["hr"], "Write `---` after a blank line"),
        (["table", "tr", "td", "th"], "Write a table with pipes: `| a | b |`"),
        (["h1", "h2", "h3", "h4", "h5", "h6"], "Write `### Heading`"), (["blockquote"], "Start each line with `> `"),
        (["sub", "sup"], "Use characters such as ² and ₂, or a footnote"),
        (["video", "audio", "iframe"], "Link to it: `[text](URL)`"),
        (["p", "div", "span", "center", "font", "u", "small", "mark", "script", "style"], "Remove the tag"),
    ]

    /// In prose this is an error. Elsewhere it is a warning, and a placeholder such as `<host>` is fine.
    static func problems(of tags: [(tag: HTMLTag, offset: Int)], in text: LabText) -> [ProseProblem] {
        var opened: Set<String> = []
        return tags.compactMap { tag, offset in
            if tag.isClosing, opened.contains(tag.name) { return nil }
            opened.insert(tag.name)
            let known = markdown.first { $0.tags.contains(tag.name) }?.remedy
            let misplaced = misplaced(tag, in: text)
            guard text.kind == .prose || known != nil || misplaced != nil else { return nil }
            return ProseProblem(
                rule: text.kind == .prose ? .html : Rule.html.asWarning, offset: offset,
                message: misplaced?.message ?? "This HTML is not supported: \(short(tag.source))",
                remedy: misplaced?.remedy ?? known ?? "Use Markdown, or put it in backticks to show it as code")
        }
    }

    /// A supported tag without its matching tag.
    private static func misplaced(_ tag: HTMLTag, in text: LabText) -> (message: String, remedy: String)? {
        guard ["kbd", "details", "summary"].contains(tag.name) else { return nil }
        let (opening, closing) = ("`<\(tag.name)>`", "`</\(tag.name)>`")
        if tag.name != "kbd", text.isInline { return ("\(opening) does not work in a short text", "Remove it") }
        if tag.isClosing { return ("\(closing) has no \(opening)", "Remove it, or indent both tags equally") }
        switch tag.name {
        case "kbd": return ("\(opening) is not closed", "Add \(closing) after the key")
        case "summary": return ("\(opening) is misplaced or not closed", "Write `<details><summary>Title</summary>`")
        default: return ("\(opening) is not closed", "Add \(closing) on its own line, indented like \(opening)")
        }
    }

    private static func short(_ text: String) -> String {
        let line = text.prefix { $0 != "\n" }
        return line.count > 40 ? line.prefix(40) + "..." : String(line)
    }
}
