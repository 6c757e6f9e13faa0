package import LabFormat

extension [ProseBlock] {
    /// The text for a reader who has no picture: without the sentences of its paragraphs that are about the scene.
    package var withoutSceneSentences: [ProseBlock] {
        compactMap { block in
            if case .list(let start, let isTight, let items) = block {
                let kept = items.map(\.withoutSceneSentences)
                return .list(
                    start: start, isTight: isTight, items: zip(kept, items).filter { $0.isEmpty == $1.isEmpty }.map(\.0)
                )
            }
            guard case .paragraph(let texts) = block else { return block }
            let kept: [ProseText] = texts.sentences.filter { !$0.isAboutScene }.flatMap(\.self)
            return kept.plainText.allSatisfy(\.isWhitespace) && kept.count < texts.count ? nil : .paragraph(kept)
        }
    }

    fileprivate var sceneNames: [String] {
        flatMap { block -> [String] in
            switch block {
            case .paragraph(let texts), .heading(_, let texts): texts.sceneLinks.flatMap(\.self)
            case .quote(let inner), .alert(_, let inner), .details(_, _, let inner): inner.sceneNames
            case .list(_, _, let items): items.flatMap(\.sceneNames)
            case .code, .table, .footnotes, .rule: []
            }
        }
    }
}

extension Card {
    /// The parts of the scene that its text links to.
    var sceneNames: [String] {
        pieces.flatMap { piece -> [String] in if case .prose(let blocks) = piece { blocks.sceneNames } else { [] } }
    }

    /// Whether its text tells the reader to watch what happens.
    package var saysToWatch: Bool {
        for case .prose(let blocks) in pieces {
            for case .paragraph(let texts) in blocks {
                let words = texts.plainText.lowercased().split { !$0.isLetter }
                if words.contains("watch") || texts.isAboutScene { return true }
            }
        }
        return false
    }
}

extension [ProseText] {
    /// Whether the text has a `watch:` link.
    fileprivate var isAboutScene: Bool { linkTargets.contains { $0.lowercased().hasPrefix(LinkTarget.watchScheme) } }

    /// The parts that each `scene:` link names.
    fileprivate var sceneLinks: [[String]] {
        linkTargets.compactMap { if case .scene(let parts) = LinkTarget($0, in: "") { parts } else { nil } }
    }

    private var linkTargets: [String] {
        flatMap { text -> [String] in
            switch text {
            case .link(_, let target): [target]
            case .emphasis(let inner), .strong(let inner): inner.linkTargets
            default: []
            }
        }
    }

    /// Each sentence includes the space after it.
    fileprivate var sentences: [[ProseText]] {
        var sentences: [[ProseText]] = [[]]
        func add(_ text: ProseText, isSpace: Bool) {
            let before: String = sentences[sentences.count - 1].plainText
            sentences[sentences.count - 1].append(text)
            let hasEnded: Bool =
                before.last.map(".?!".contains) == true && !["e.g.", "i.e."].contains(before.suffix(4))
            if isSpace, hasEnded { sentences.append([]) }
        }
        for text in self {
            guard case .text(let literal) = text else {
                add(text, isSpace: text == .softBreak || text == .lineBreak)
                continue
            }
            for (index, word) in literal.split(separator: " ", omittingEmptySubsequences: false).enumerated() {
                if index > 0 { add(.text(" "), isSpace: true) }
                if !word.isEmpty { add(.text(String(word)), isSpace: false) }
            }
        }
        return sentences
    }
}
