/// The `##` heading of a step.
struct StepHeading {
    private static let readingMark = "{.reading}"

    /// As plain text.
    private(set) var title: String
    private(set) var markdown: String
    let isReading: Bool

    init(_ section: Section, in source: LabSource) {
        title = section.title
        markdown = section.heading.map { Self.markdown(of: $0, in: source) } ?? ""
        if markdown.containsBytes(of: "<!--") || markdown.containsBytes(of: "\\${") {
            let comments = Comments.find(in: LabText(markdown, line: section.line)).closed
            markdown = Comments.removing(comments, from: markdown).trimmed
            // Variables are replaced in the title later, which needs the backslash.
            title = ProseText.texts(of: markdown.replacing("\\${", with: "\\\\${")).plainText
        }
        isReading = markdown.hasSuffix(Self.readingMark) && title.hasSuffix(Self.readingMark)
        guard isReading else { return }
        title = title.dropLast(Self.readingMark.count).trimmed
        markdown = markdown.dropLast(Self.readingMark.count).trimmed
    }

    /// Without the `#` at both ends, or the line of dashes below.
    private static func markdown(of heading: MarkdownBlock, in source: LabSource) -> String {
        let line = source.line(heading.firstLine)
        var text = source.bytes[source.skippingWhitespace(line)..<line.upperBound]
        guard text.starts(with: "##".utf8) else {
            let lines = (heading.firstLine...max(heading.firstLine, heading.lastLine)).map {
                source.text(source.line($0)).trimmed
            }
            return lines.prefix { !$0.allSatisfy { $0 == "-" } }.joined(separator: " ")
        }
        text.removeFirst(2)
        while text.last.map(Byte.isSpaceOrTab) == true { text.removeLast() }
        if let end = text.lastIndex(where: { $0 != Byte.hash }), Byte.isSpaceOrTab(text[end]) { text = text[..<end] }
        return String(decoding: text, as: UTF8.self).trimmed
    }
}
