/// The footnotes of a text: `[^name]` refers to the one that a line defines with `[^name]: text`.
final class Footnotes {
    private static let maxLabelBytes = 100

    private(set) var definitions: [String: CommonMarkNode] = [:]
    private var numbers: [String: Int]
    private var nextNumber: Int
    /// The labels in the order of their first reference.
    private var used: [String] = []
    private var isUsed: Set<String> = []

    /// Creates an empty set, for a text without definitions.
    init() {
        numbers = [:]
        nextNumber = 1
    }

    /// `numbers` are those that footnotes have in their file; others are numbered after them.
    init(in document: CommonMarkNode, masked: MaskedMarkdown, numbers: [String: Int] = [:]) {
        self.numbers = numbers
        nextNumber = (numbers.values.max() ?? 0) + 1
        guard masked.hasMasks else { return }
        document.walk { node in
            guard node.kind == .item, let label = Self.label(of: node, in: masked) else { return }
            if definitions[label] == nil { definitions[label] = node }
        }
    }

    /// The `[^name]: ` with which a line starts.
    static func definition(at line: ArraySlice<UInt8>) -> (marker: ArraySlice<UInt8>, label: String)? {
        guard line.starts(with: "[^".utf8) else { return nil }
        let name = line.dropFirst(2).prefix(maxLabelBytes).prefix(while: isLabelByte)
        guard !name.isEmpty, line[name.endIndex...].starts(with: "]:".utf8) else { return nil }
        let text = line[(name.endIndex + 2)...].drop(while: Byte.isSpaceOrTab)
        return (line[..<text.startIndex], String(decoding: name, as: UTF8.self).lowercased())
    }

    /// The label of the definition that is masked as this list item.
    static func label(of item: CommonMarkNode, in masked: MaskedMarkdown) -> String? {
        if case .footnote(let label)? = item.firstChild.flatMap(masked.mask(starting:))?.role { label } else { nil }
    }

    private static func isLabelByte(_ byte: UInt8) -> Bool {
        byte > Byte.space && byte != Byte.openBracket && byte != Byte.closeBracket
    }

    /// Replaces the references that have a definition.
    func apply(to inlines: [Inline], notes: ProseNotes?) -> [Inline] {
        guard !definitions.isEmpty || notes != nil else { return inlines }
        var result: [Inline] = []
        var done = 0
        for at in inlines.indices where inlines[at].syntax == Byte.openBracket {
            guard inlines[at...].starts(withSyntax: "[^") else { continue }
            let name = inlines[(at + 2)...].prefix(Self.maxLabelBytes).prefix { $0.byte.map(Self.isLabelByte) ?? false }
            guard !name.isEmpty, inlines[name.endIndex...].starts(withSyntax: "]") else { continue }
            let label = name.string.lowercased()
            let isDefined = definitions[label] != nil
            notes?.footnoteReferences.append((.init(name: label, offset: inlines[at].offset), isDefined))
            guard isDefined else { continue }
            result += inlines[done..<at]
            result.append(Inline(.node(.footnote(number: number(of: label))), at: inlines[at].offset))
            done = name.endIndex + 1
        }
        return done == 0 ? inlines : result + inlines[done...]
    }

    private func number(of label: String) -> Int {
        if isUsed.insert(label).inserted { used.append(label) }
        if let number = numbers[label] { return number }
        numbers[label] = nextNumber
        nextNumber += 1
        return nextNumber - 1
    }

    /// The footnotes that were referred to; reading one may refer to more.
    func block(_ read: (CommonMarkNode) -> [ProseBlock]) -> ProseBlock? {
        var notes: [ProseFootnote] = []
        while notes.count < used.count {
            let label = used[notes.count]
            notes.append(ProseFootnote(number: number(of: label), blocks: definitions[label].map(read) ?? []))
        }
        return notes.isEmpty ? nil : .footnotes(notes.sorted { $0.number < $1.number })
    }
}
