package import LabFormat

/// Finds the end of a text's first sentence, which the period of an abbreviation or an ordinal number is not.
package enum FirstSentence {
    private static let abbreviations = Set(
        "approx aprox bspw bzgl bzw ca cf ej esp evtl ex excl ggf incl inkl nr p resp sog vgl vs zzgl".split(
            separator: " "))
    /// These end a sentence if a capital letter follows.
    private static let finalAbbreviations = Set(
        "avg env etc fig max min mind mio no sec sek std usw".split(separator: " "))
    /// After these German words, "2." is an ordinal number.
    private static let articles = Set(
        "am beim das dem den der des die ein eine einem einen einer im jede jedem jeden jeder jedes vom zum zur".split(
            separator: " "))

    /// Nil if the text is empty.
    static func of(_ text: String) -> String? {
        let words = text.split(separator: " ")
        guard !words.isEmpty else { return nil }
        let last = words.indices.dropLast().first { index in
            endsSentence(words[index], after: index > 0 ? words[index - 1] : "", before: words[index + 1])
        }
        return words[...(last ?? words.count - 1)].joined(separator: " ")
    }

    /// The first sentence and the rest. Emphasis, code or a link in which the sentence ends stays whole.
    package static func split(_ texts: [ProseText]) -> (first: [ProseText], rest: [ProseText]) {
        guard let sentence = of(texts.plainText), texts.plainText.hasPrefix(sentence) else { return (texts, []) }
        var first: [ProseText] = []
        var rest = texts[...]
        while case let missing = sentence.count - first.plainText.count, missing > 0, let text = rest.popFirst() {
            if case .text(let literal) = text, literal.count > missing {
                return (
                    first + [.text(String(literal.prefix(missing)))], [.text(String(literal.dropFirst(missing)))] + rest
                )
            }
            first.append(text)
        }
        return (first, Array(rest))
    }

    private static func endsSentence(_ word: Substring, after previous: Substring, before next: Substring) -> Bool {
        guard word.last == "." else { return word.last == "?" || word.last == "!" }
        let stem = word.lowercased().dropLast().trimmingPrefix("(")
        if abbreviations.contains(stem) { return false }
        if finalAbbreviations.contains(stem) { return next.first?.isUppercase == true }
        if Int(stem) != nil { return !articles.contains(previous.lowercased()[...]) }
        // "e.g." and "z. B." are abbreviations, but the "s." of "It took 20 s." is a unit.
        return !isInitials(word) || stem.count == 1 && !isInitials(previous) && !isInitials(next)
    }

    private static func isInitials(_ word: Substring) -> Bool {
        let parts = word.filter { !"(),".contains($0) && !$0.isWhitespace }.split(separator: ".")
        return word.contains(".") && !parts.isEmpty && parts.allSatisfy { $0.count == 1 && $0.allSatisfy(\.isLetter) }
    }
}
