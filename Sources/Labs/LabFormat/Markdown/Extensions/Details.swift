/// Collects the blocks of a container, and folds those between `<details>` and `</details>`.
///
/// `<p align>` and `<div align>`, which READMEs put around images, only separate paragraphs.
struct Details {
    static let tags: Set<String> = ["details", "summary", "p", "div"]
    private static let maxDepth = 4

    private struct Section {
        let tag: HTMLTag
        let offset: Int
        var summary: [ProseText]?
        /// The `<summary>` that is not closed yet, and the number of blocks before it.
        var openSummary: (tag: HTMLTag, offset: Int, start: Int)?
        var blocks: [ProseBlock] = []
    }

    private let notes: ProseNotes?
    private var blocks: [ProseBlock] = []
    private var sections: [Section] = []
    private var openWrappers = 0

    init(notes: ProseNotes?) {
        self.notes = notes
    }

    mutating func append(_ new: [ProseBlock]) {
        if sections.isEmpty { blocks += new } else { sections[sections.count - 1].blocks += new }
    }

    /// Splits a paragraph at the tags.
    mutating func append(paragraph inlines: [Inline], _ reader: InlineReader) {
        var start = 0
        func flush(to end: Int) {
            let texts = reader.texts(of: Array(inlines[start..<end])).trimmed
            if !texts.isEmpty { append([.paragraph(texts)]) }
            start = end + 1
        }
        for (index, inline) in inlines.enumerated() {
            guard case .tag(let tag) = inline.content, accepts(tag) else { continue }
            flush(to: index)
            if tag.isClosing { close(tag) } else { open(tag, at: inline.offset) }
        }
        flush(to: inlines.count)
    }

    /// Closes any sections that are still open.
    mutating func finish() -> [ProseBlock] {
        while let section = sections.last {
            notes?.tags.append((section.tag, section.offset))
            closeSection()
        }
        return blocks
    }

    private func accepts(_ tag: HTMLTag) -> Bool {
        switch (tag.name, tag.isClosing) {
        case ("details", false): sections.count < Self.maxDepth
        case ("details", true): !sections.isEmpty
        case ("summary", false): sections.last.map { $0.summary == nil && $0.openSummary == nil } ?? false
        case ("summary", true): sections.last?.openSummary != nil
        case ("p", false), ("div", false): tag["align"] != nil
        case ("p", true), ("div", true): openWrappers > 0
        default: false
        }
    }

    private mutating func open(_ tag: HTMLTag, at offset: Int) {
        let last = sections.count - 1
        switch tag.name {
        case "details": sections.append(Section(tag: tag, offset: offset))
        case "summary": sections[last].openSummary = (tag, offset, sections[last].blocks.count)
        default: openWrappers += 1
        }
    }

    private mutating func close(_ tag: HTMLTag) {
        switch tag.name {
        case "details": closeSection()
        case "summary": closeSummary()
        default: openWrappers -= 1
        }
    }

    /// The summary is one line; non-text blocks stay in the section.
    private mutating func closeSummary() {
        var section = sections.removeLast()
        let start = section.openSummary?.start ?? 0
        var lines: [[ProseText]] = []
        let others = section.blocks[start...].filter { block in
            switch block {
            case .paragraph(let texts), .heading(_, let texts):
                lines.append(texts)
                return false
            default: return true
            }
        }
        section.blocks.replaceSubrange(start..., with: others)
        section.summary = Array(lines.joined(separator: [.softBreak]))
        section.openSummary = nil
        sections.append(section)
    }

    private mutating func closeSection() {
        let section = sections.removeLast()
        if let summary = section.openSummary { notes?.tags.append((summary.tag, summary.offset)) }
        let summary = section.summary ?? []
        let isOpen = section.tag["open"] != nil
        append([.details(summary: summary.isEmpty ? [.text("Details")] : summary, isOpen: isOpen, section.blocks)])
    }
}
