/// Finds the parts of a text in which variables and blanks mean nothing.
enum ProseSource {
    /// The lines of fenced and indented code blocks, as UTF-8 offsets in text order.
    static func codeBlocks(in markdown: String) -> [Range<Int>] {
        let markers: [StaticString] = ["```", "~~~", "    ", "\t"]
        guard markers.contains(where: markdown.containsBytes) else { return [] }
        let lines = MarkdownLines(markdown)
        var ranges: [Range<Int>] = []
        CommonMark.parse(MaskedMarkdown(lines.bytes).bytes) { document in
            document.walk { node in
                guard node.kind == .codeBlock else { return }
                // libcmark ends a fence that its list closes one line too late.
                let last = min(node.endLine, node.startLine + node.literalBytes.count { $0 == Byte.newline })
                ranges.append(lines.start(of: node.startLine - 1)..<lines.start(of: max(last, node.startLine)))
            }
        }
        return ranges
    }
}

extension LabText {
    /// The text with spaces in place of its code blocks.
    var bytesWithoutCodeBlocks: [UInt8] {
        var bytes = Array(markdown.utf8)
        for offset in (isInline ? [] : ProseSource.codeBlocks(in: markdown)).joined()
        where bytes[offset] != Byte.newline {
            bytes[offset] = Byte.space
        }
        return bytes
    }
}
