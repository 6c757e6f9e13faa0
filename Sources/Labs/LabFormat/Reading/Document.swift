/// A file split into front matter and sections; their content is not parsed yet.
struct Document {
    let findings: Findings
    /// The YAML between the two `---` lines.
    let frontMatter: Excerpt
    /// Everything before the first heading of level 2.
    let intro: Section
    let sections: [Section]
    let definitions: Definitions

    var source: LabSource { findings.source }

    /// Nil if there is no front matter, which has been reported.
    init?(_ source: LabSource, findings: Findings) {
        self.findings = findings
        ControlCharacters.find(in: source, into: findings)
        guard let body = Self.frontMatter(source, findings) else { return nil }
        frontMatter = body.yaml
        let blocks = MarkdownParser.parse(source, from: body.firstLine)
        definitions = Definitions(body: source.bytes[source.lines(body.firstLine, source.lineCount)]) {
            blocks.filter { $0.kind == .fence }.map { Fence($0, in: source) }
                .filter { [.hint, .passed, .alert].contains(BlockKind($0.info)) }.map {
                    Array($0.content.text.utf8)[...]
                }
        }
        let (intro, sections) = Section.split(blocks, in: source, from: body.firstLine)
        self.intro = intro
        self.sections = sections
    }

    private static func frontMatter(_ source: LabSource, _ findings: Findings) -> (yaml: Excerpt, firstLine: Int)? {
        if source.bytes.allSatisfy({ $0 == Byte.space || $0 == Byte.tab || $0 == Byte.newline }) {
            findings.report(
                .frontMatter, atLine: 1, "The file is empty", "Start with front matter between two `---` lines")
            return nil
        }
        if let lab = TestFile.lab(of: source.path, bytes: source.bytes) {
            findings.report(
                .frontMatter, atLine: 1, "This is a test file, not a lab",
                "Its lab must be `\(LabPath.name(of: lab)).md` in the same folder")
            return nil
        }
        guard source.isRule(1) else {
            findings.report(
                .frontMatter, atLine: 1, "The file does not start with front matter",
                "Put the keys between two `---` lines, or convert the file with `shardlab new topic/name --from FILE`")
            return nil
        }
        guard let end = source.frontMatterEnd else {
            findings.report(
                .frontMatter, atLine: 1, "The front matter is not closed",
                "Add a `---` line after the last key")
            return nil
        }
        return (source.excerpt(source.lines(2, end - 1)), end + 1)
    }
}

/// A heading of level 2 and the blocks under it.
struct Section {
    /// Nil for the introduction.
    let heading: MarkdownBlock?
    let title: String
    var blocks: [MarkdownBlock] = []
    let firstLine: Int
    var lastLine: Int

    /// The heading's line; the first line of an introduction.
    var line: Int { heading?.firstLine ?? firstLine }

    static func split(
        _ blocks: [MarkdownBlock], in source: LabSource, from firstLine: Int
    ) -> (intro: Section, sections: [Section]) {
        var all = [Section(heading: nil, title: "", firstLine: firstLine, lastLine: source.lineCount)]
        for block in blocks {
            if case .heading(level: 2, let text) = block.kind {
                all[all.count - 1].lastLine = block.firstLine - 1
                all.append(
                    Section(heading: block, title: text, firstLine: block.lastLine + 1, lastLine: source.lineCount))
            } else {
                all[all.count - 1].blocks.append(block)
            }
        }
        return (all[0], Array(all.dropFirst()))
    }
}
