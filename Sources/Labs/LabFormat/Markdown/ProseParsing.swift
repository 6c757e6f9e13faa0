extension ProseBlock {
    /// Parses Markdown as GitHub does; every text is valid. Unsupported HTML is shown as typed.
    package static func blocks(of markdown: String) -> [ProseBlock] {
        ProseReader.blocks(of: Array(markdown.utf8), notes: nil)
    }
}

extension ProseText {
    /// Parses a short text, such as a title or an option, in which no block can start.
    package static func texts(of markdown: String) -> [ProseText] {
        InlineReader.texts(of: Array(markdown.utf8), notes: nil)
    }
}
