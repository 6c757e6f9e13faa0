extension ProseBlock {
    /// Parses CommonMark with GitHub's tables; every text is valid. HTML becomes plain text.
    package static func blocks(of markdown: String) -> [ProseBlock] {
        var blocks: [ProseBlock] = []
        CommonMark.parse(Array(markdown.utf8)) { blocks = ProseReader($0, markdown: markdown).blocks(in: $0, depth: 0) }
        return blocks
    }
}

extension ProseText {
    /// Parses a short text, such as a title or an option, in which no block can start.
    package static func texts(of markdown: String) -> [ProseText] {
        let line = markdown.split(whereSeparator: \.isNewline).joined(separator: " ")
        return ProseReader.inlines([line], in: "").first ?? []
    }
}
