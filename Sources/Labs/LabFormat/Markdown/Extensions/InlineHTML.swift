/// The HTML that works within a paragraph: `<kbd>`, `<br>` and `<img>`.
enum InlineHTML {
    static let tags: Set<String> = ["kbd", "br", "img"]
    /// `<kbd><kbd>Ctrl</kbd>+<kbd>C</kbd></kbd>` is the deepest use.
    private static let maxKeyDepth = 2

    static func apply(to inlines: [Inline], notes: ProseNotes?) -> [Inline] {
        var result: [Inline] = []
        result.reserveCapacity(inlines.count)
        var openKeys: [(index: Int, tag: HTMLTag)] = []
        for inline in inlines {
            guard case .tag(let tag) = inline.content else {
                result.append(inline)
                continue
            }
            if tag.name == "br" {
                result.append(Inline(.node(.lineBreak), at: inline.offset))
            } else if tag.name == "img", let image = image(tag, at: inline.offset, notes: notes) {
                result.append(Inline(.node(image), at: inline.offset))
            } else if tag.name == "kbd", !tag.isClosing, openKeys.count < maxKeyDepth {
                openKeys.append((result.count, tag))
                result.append(inline)
            } else if tag.name == "kbd", tag.isClosing, let start = openKeys.popLast()?.index {
                let inner = Strikethrough.apply(to: Array(result[(start + 1)...])).texts
                result.replaceSubrange(start..., with: [Inline(.node(.keyboard(inner)), at: result[start].offset)])
            } else {
                notes?.tags.append((tag, inline.offset))
                result.append(inline)
            }
        }
        for key in openKeys { notes?.tags.append((key.tag, result[key.index].offset)) }
        return result
    }

    private static func image(_ tag: HTMLTag, at offset: Int, notes: ProseNotes?) -> ProseText? {
        guard let source = tag["src"] else { return nil }
        let description = tag["alt"] ?? ""
        let width = tag["width"].flatMap { Int($0.hasSuffix("px") ? String($0.dropLast(2)) : $0) }
        notes?.references.append(ProseReference(isImage: true, destination: source, text: description, offset: offset))
        return .image(
            description.isEmpty ? [] : [.text(description)], destination: source,
            width: width.flatMap { (1...10_000).contains($0) ? $0 : nil })
    }
}
