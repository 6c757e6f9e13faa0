/// Something in a text that learners would not see as its author meant it.
struct ProseProblem {
    let rule: Rule
    /// The UTF-8 offset in the text.
    let offset: Int
    let message: String
    let remedy: String
}

/// What lint needs to know about a text; the reader fills it in while it parses. Offsets are those in the text.
final class ProseNotes {
    struct Label {
        let name: String
        let offset: Int
    }

    var cursor: SourceCursor
    var references: [ProseReference] = []
    var problems: [ProseProblem] = []
    /// The tags that no extension handled.
    var tags: [(tag: HTMLTag, offset: Int)] = []
    /// Where comments start.
    var comments: [Int] = []
    var footnoteDefinitions: [Label] = []
    var footnoteReferences: [(label: Label, isDefined: Bool)] = []
    /// The labels of `[text][label]` that have no definition.
    var undefinedLinks: [Label] = []

    /// Problems in copied definitions are reported for the text that defines them.
    init(_ text: LabText) {
        let end = text.markdown.utf8.count
        let bytes = Array((text.definitions.isEmpty ? text.markdown : text.markdown + "\n\n" + text.definitions).utf8)
        cursor = SourceCursor(MarkdownLines(bytes))
        if text.isInline {
            _ = InlineReader.texts(of: bytes, notes: self)
        } else {
            _ = ProseReader.blocks(of: bytes, notes: self)
        }
        references = references.filter { $0.offset < end }.sorted { $0.offset < $1.offset }
        problems.removeAll { $0.offset >= end }
        tags = tags.filter { $0.offset < end }.sorted { $0.offset < $1.offset }
        footnoteDefinitions.removeAll { $0.offset >= end }
        footnoteReferences.removeAll { $0.label.offset >= end }
        undefinedLinks.removeAll { $0.offset >= end }
    }

    func report(_ rule: Rule, at offset: Int, _ message: String, _ remedy: String) {
        problems.append(ProseProblem(rule: rule, offset: offset, message: message, remedy: remedy))
    }
}
