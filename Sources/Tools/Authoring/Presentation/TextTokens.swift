/// A text as a list of words and numbers. The digits in "web-3", "p95" and "0:35:01" are parts of words.
struct TextTokens {
    enum Token: Equatable {
        case word(String)
        case number(Double)
    }

    let tokens: [Token]

    private static let commonWords: Set<Substring> = [
        "and", "are", "been", "for", "from", "had", "has", "have", "how", "many", "much", "not", "now", "than", "that",
        "the", "this", "was", "were", "what", "when", "which", "will", "with",
    ]

    init(_ text: String) {
        let spaced = text.lowercased().replacing("%", with: " % ")
        tokens = spaced.split { !$0.isLetter && !$0.isNumber && !"%-_.,:".contains($0) }.compactMap { piece in
            var piece = piece.drop { ".,:".contains($0) }
            while let last = piece.last, ".,:".contains(last) { piece.removeLast() }
            guard !piece.isEmpty else { return nil }
            let isNumeric = piece.allSatisfy { $0.isNumber || "-.,".contains($0) }
            if isNumeric, let number = Double(piece.filter { $0 != "," }) { return .number(number) }
            return .word(String(piece))
        }
    }

    /// The text with `#` for each number, which stays the same while the figures change.
    var pattern: String {
        tokens.map { if case .word(let word) = $0 { word } else { "#" } }.joined(separator: " ")
    }

    /// The words that carry meaning, in the singular.
    var keywords: Set<Substring> { Self.keywords(tokens[...]) }

    /// What a question asks for: "range" in "How many ranges moved to the shard?".
    var topic: Set<Substring> {
        guard let index = tokens.lastIndex(of: .word("many")) else { return keywords }
        return Self.keywords(tokens[index...].prefix(3))
    }

    /// The keywords that tell what the number at an index counts: the one before it and two after it.
    func keywords(around index: Int) -> Set<Substring> {
        Self.keywords(tokens[max(index - 1, 0)..<min(index + 3, tokens.count)])
    }

    func contains(_ other: TextTokens) -> Bool { !other.tokens.isEmpty && tokens.firstRange(of: other.tokens) != nil }

    private static func keywords(_ tokens: ArraySlice<Token>) -> Set<Substring> {
        var found: Set<Substring> = []
        for case .word(let word) in tokens where word.count > 2 && word.allSatisfy(\.isLetter) {
            if !commonWords.contains(word[...]) { found.insert(word.dropLast(word.hasSuffix("s") ? 1 : 0)) }
        }
        return found
    }
}
