/// The link and footnote definitions of a file, which apply to all of its texts.
final class Definitions {
    /// Each text gets a copy of what it uses, so without a limit a small file could fill the memory.
    static let maxCopiedBytes = 1 << 20

    /// The Markdown of each definition by its label; that of a footnote starts with `^`.
    private var sources: [String: String] = [:]
    /// Footnotes are numbered across the file, in the order of their first reference.
    private var numbers: [String: Int] = [:]
    private var copiedBytes = 0

    var isExhausted: Bool { copiedBytes > Self.maxCopiedBytes }

    /// `body` is the file's Markdown, and `blocks` the content of the blocks in it that are Markdown too.
    init(body: ArraySlice<UInt8>, blocks: () -> [ArraySlice<UInt8>]) {
        guard body.withUnsafeBufferPointer({ $0.containsBytes(of: "]:") }) else { return }
        let labels = Self.labels(in: Array(body))
        guard labels.contains(where: \.isDefinition) else { return }
        for text in [body] + blocks() { read(Array(text)) }
        for label in labels where !label.isDefinition && label.name.hasPrefix("^") && sources[label.name] != nil {
            if numbers[label.name] == nil { numbers[label.name] = numbers.count + 1 }
        }
    }

    /// The definitions and numbering that a text needs in order to be parsed on its own.
    func markdown(for text: String, listStart: Int? = nil) -> String {
        var numbering = Numbering(listStart: listStart)
        var copies: [String] = []
        var pending = sources.isEmpty ? [] : Self.labels(in: Array(text.utf8))
        let own = Set(pending.filter(\.isDefinition).map(\.name))
        var seen: Set<String> = []
        while let label = pending.popLast(), !isExhausted {
            guard !label.isDefinition, let source = sources[label.name], seen.insert(label.name).inserted else {
                continue
            }
            if let number = numbers[label.name] { numbering.footnotes[String(label.name.dropFirst())] = number }
            guard !own.contains(label.name) else { continue }
            copies.append(source)
            copiedBytes += source.utf8.count
            pending += Self.labels(in: Array(source.utf8))
        }
        return (numbering.comments + copies).map { $0 + "\n" }.joined(separator: "\n")
    }

    /// libcmark does not list its definitions, so it is asked to resolve each label that looks like one.
    private func read(_ text: [UInt8]) {
        let labels = Self.labels(in: text).filter { $0.isDefinition && sources[$0.name] == nil }.map(\.name)
        guard !labels.isEmpty else { return }
        let masked = MaskedMarkdown(text)
        let links = labels.filter { !$0.hasPrefix("^") }
        if links.count < labels.count { readFootnotes(MarkdownLines(text), masked) }
        guard !links.isEmpty else { return }
        let probes = links.map { MaskedMarkdown(Array("[\($0)]".utf8), isInline: true).bytes }
        InlineReader.parse(probes, before: masked.bytes) { paragraphs in
            for (label, paragraph) in zip(links, paragraphs) where sources[label] == nil {
                guard let link = paragraph.firstChild?.next, link.kind == .link else { continue }
                let escaped = masked.restored(link.destination).utf8.flatMap { byte -> [UInt8] in
                    "<>&\\".utf8.contains(byte) ? [Byte.backslash, byte] : [max(byte, Byte.space)]
                }
                sources[label] = "[\(label)]: <\(String(decoding: escaped, as: UTF8.self))>"
            }
        }
    }

    private func readFootnotes(_ lines: MarkdownLines, _ masked: MaskedMarkdown) {
        CommonMark.parse(masked.bytes) { document in
            for (label, item) in Footnotes(in: document, masked: masked).definitions where sources["^" + label] == nil {
                let end = lines.start(of: max(item.endLine, item.startLine))
                let text = String(decoding: lines.bytes[lines.start(of: item.startLine - 1)..<end], as: UTF8.self)
                    .trimmed
                let comments = Comments.find(in: LabText(text, isInline: false, line: 1)).closed
                sources["^" + label] = Comments.emptying(comments, in: text)
            }
        }
    }

    /// Everything in brackets, in lower case and with single spaces. A definition starts its line and has a colon.
    private static func labels(in text: [UInt8]) -> [(name: String, isDefinition: Bool)] {
        var labels: [(name: String, isDefinition: Bool)] = []
        var opening: (offset: Int, startsLine: Bool)?
        var startsLine = true
        for (offset, byte) in text.enumerated() {
            if byte == Byte.openBracket {
                opening = (offset, startsLine)
            } else if byte == Byte.closeBracket, let start = opening {
                opening = nil
                let words = text[(start.offset + 1)..<offset].split { $0 <= Byte.space }
                let name = String(decoding: Array(words.joined(separator: [Byte.space])), as: UTF8.self).lowercased()
                labels.append((name, start.startsLine && text[offset...].starts(with: "]:".utf8)))
            }
            startsLine = byte == Byte.newline || (startsLine && (byte <= Byte.space || byte == Byte.greaterThan))
        }
        return labels
    }
}
