/// A part of a paragraph while the extensions are applied: a byte of text, or something that is already parsed.
struct Inline {
    enum Content {
        case byte(UInt8)
        /// The first byte of a character that was written as an escape or an entity.
        case escaped(UInt8)
        case tag(HTMLTag)
        case node(ProseText)
    }

    let content: Content
    /// The UTF-8 offset in the text; only lint keeps track of it.
    let offset: Int

    init(_ content: Content, at offset: Int) {
        self.content = content
        self.offset = offset
    }

    /// The byte, if it can be part of an extension's syntax.
    ///
    /// Swift 6.3's optimiser crashes if it inlines this.
    @inline(never) var syntax: UInt8? { if case .byte(let byte) = content { byte } else { nil } }

    var byte: UInt8? {
        switch content {
        case .byte(let byte), .escaped(let byte): byte
        case .tag, .node: nil
        }
    }

    var isBreak: Bool {
        switch content {
        case .node(.softBreak), .node(.lineBreak): true
        default: false
        }
    }
}

extension Collection<Inline> {
    /// The text of the bytes.
    var string: String { String(decoding: compactMap(\.byte), as: UTF8.self) }

    func starts(withSyntax text: String) -> Bool {
        starts(with: text.utf8) { $0.syntax == $1 }
    }

    /// Joins the bytes into texts; a tag that no extension handled is shown as typed.
    var texts: [ProseText] {
        var texts: [ProseText] = []
        var run: [UInt8] = []
        func flush() {
            if !run.isEmpty { texts.append(.text(String(decoding: run, as: UTF8.self))) }
            run.removeAll(keepingCapacity: true)
        }
        for inline in self {
            switch inline.content {
            case .byte(let byte), .escaped(let byte): run.append(byte)
            case .tag(let tag): run += tag.source.utf8
            case .node(.text(let text)): run += text.utf8
            case .node(.softBreak) where run.isEmpty && texts.last == .lineBreak: break
            case .node(let node):
                flush()
                texts.append(node)
            }
        }
        flush()
        return texts
    }
}

extension [ProseText] {
    /// Without the spaces and line ends that a removed comment or tag leaves at both ends.
    var trimmed: [ProseText] {
        func isBlank(_ node: ProseText) -> Bool {
            if case .text(let text) = node { text.utf8.allSatisfy(Byte.isSpaceOrTab) } else { node == .softBreak }
        }
        var texts = drop(while: isBlank)
        while let last = texts.last, isBlank(last) { texts.removeLast() }
        if case .text(let text)? = texts.first, text.utf8.first == Byte.space {
            texts[texts.startIndex] = .text(String(text.unicodeScalars.drop { $0 == " " }))
        }
        if case .text(let text)? = texts.last, let end = text.utf8.lastIndex(where: { $0 != Byte.space }) {
            texts[texts.endIndex - 1] = .text(String(decoding: text.utf8[...end], as: UTF8.self))
        }
        return Array(texts)
    }
}
