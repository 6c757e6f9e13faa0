/// A Markdown text that learners read.
struct LabText {
    enum Kind {
        /// Text between the blocks of a file, a step's heading, a tip or a troubleshooting entry.
        case prose
        /// A `hint` or `passed` block.
        case help
        /// A YAML value, or the title or comment of a block.
        case value
    }

    let markdown: String
    let kind: Kind
    /// Whether it is a short text, in which no block can start.
    let isInline: Bool
    /// The text starts on this line or, if it is a value, below it.
    let line: Int
    /// The link and footnote definitions that the text needs from the rest of its file.
    private(set) var definitions = ""

    /// Whether the definitions of its file apply to it.
    var takesDefinitions: Bool { kind != .value && !isInline }

    init(_ prose: Prose, _ kind: Kind) {
        self.init(prose.text, kind, isInline: false, line: prose.line)
        definitions = prose.definitions
    }

    init(_ markdown: String, _ kind: Kind = .value, isInline: Bool = true, line: Int) {
        self.markdown = markdown
        self.kind = kind
        self.isInline = isInline
        self.line = line
    }
}

/// A link or an image in a text.
struct ProseReference {
    let isImage: Bool
    let destination: String
    /// The link's text or the image's description, without markup.
    let text: String
    /// The UTF-8 offset of its first character in the text; `TextOffsetMap` maps it to the file.
    let offset: Int
}

extension LabText {
    /// The images in text order. Those in a footnote belong to the text that defines it.
    var images: [ProseReference] {
        guard ["![", "<i", "<I"].contains(where: markdown.containsBytes) else { return [] }
        return ProseNotes(self).references.filter(\.isImage)
    }
}
