/// Finds `[text][label]` that libcmark left as text, because the label has no definition.
enum UndefinedLinks {
    private static let maxLength = 200

    static func find(in inlines: [Inline], notes: ProseNotes) {
        var opening: Int?
        for at in inlines.indices {
            if inlines[at].syntax == Byte.openBracket { opening = at }
            guard inlines[at].syntax == Byte.closeBracket, let start = opening else { continue }
            opening = nil
            // `rows[i][j]` and `[0][1]` are code.
            guard inlines[at...].starts(withSyntax: "]["),
                start == 0 || inlines[start - 1].isBreak || inlines[start - 1].byte == Byte.space,
                inlines[start..<at].contains(where: { $0.byte.map(Byte.isLetter) ?? true })
            else { continue }
            let label = inlines[(at + 2)...].prefix(maxLength).prefix { $0.byte != nil && $0.byte != Byte.closeBracket }
            guard inlines[label.endIndex...].starts(withSyntax: "]"), inlines[start + 1].syntax != Byte.caret,
                label.first?.syntax != Byte.caret
            else { continue }
            let name = label.isEmpty ? inlines[(start + 1)..<at].string : label.string
            notes.undefinedLinks.append(.init(name: name, offset: inlines[start].offset))
        }
    }
}
