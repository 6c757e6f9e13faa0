/// `- [ ] open` and `- [x] done`.
enum TaskLists {
    /// Replaces the marker at the start of an item's first paragraph.
    static func apply(to inlines: inout [Inline]) {
        guard inlines.count > 3, inlines[0].syntax == Byte.openBracket, inlines[2].syntax == Byte.closeBracket,
            let mark = inlines[1].syntax, " xX".utf8.contains(mark)
        else { return }
        let spaces = inlines[3...].prefix { $0.syntax.map(Byte.isSpaceOrTab) ?? false }
        guard !spaces.isEmpty else { return }
        let box = Inline(.node(.checkbox(isChecked: mark != Byte.space)), at: inlines[0].offset)
        inlines.replaceSubrange(..<spaces.endIndex, with: [box])
    }
}
