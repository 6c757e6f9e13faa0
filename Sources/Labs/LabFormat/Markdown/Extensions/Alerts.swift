import Wording

/// Note boxes: a block quote whose first line is `[!NOTE]`.
enum Alerts {
    private static let markers = ProseAlert.allCases.map { $0.rawValue.uppercased() }

    /// Removes the marker from the quote's first paragraph. `hasMore` tells whether other blocks follow it.
    static func take(from inlines: inout [Inline], hasMore: Bool, notes: ProseNotes?) -> ProseAlert? {
        guard inlines.starts(withSyntax: "[!") else { return nil }
        let word = inlines.dropFirst(2).prefix { $0.syntax.map(Byte.isLetter) ?? false }
        guard !word.isEmpty, inlines[word.endIndex...].starts(withSyntax: "]") else { return nil }
        let name = word.string.uppercased()
        let rest = inlines[(word.endIndex + 1)...]
        let offset = inlines[0].offset
        guard let index = markers.firstIndex(of: name) else {
            let remedy =
                nearest(name, in: markers).map { "Did you mean `[!\($0)]`?" }
                ?? "Use \(listed(markers.map { "`[!\($0)]`" }, "or"))"
            notes?.report(.markdownExtension, at: offset, "Unknown alert `[!\(word.string)]`", remedy)
            return nil
        }
        guard rest.first?.isBreak ?? hasMore else {
            notes?.report(
                .markdownExtension, at: offset, "`[!\(word.string)]` is shown as typed",
                "Put it alone on the first line of the quote, and the text on the next: `> ...`")
            return nil
        }
        inlines = Array(rest.dropFirst())
        return ProseAlert.allCases[index]
    }
}
