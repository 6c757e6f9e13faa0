import LabFormat

/// What an attempt stores about a mistake.
package struct MadeMistake: Sendable, Hashable, Codable {
    package let step: Int
    /// A key of `Lab.mistakes`.
    package let key: UInt32
    /// The values in its advice, reduced to the lab's own words. Nil if none has a word.
    package var values: [String]?

    package init(step: Int, key: UInt32, values: [String]? = nil) {
        self.step = step
        self.key = key
        self.values = values
    }
}

/// Removes what differs between learners from a computed piece of advice: figures, variables and what they typed.
struct AdviceMask {
    static let gap: String = "…"
    private static let maxBytes: Int = 300
    private static let punctuation: String = ".,:;!?()`\""

    private let vocabulary: Set<[UInt8]>
    private let variables: [String]

    /// - Parameter sources: The code in which the lab's words are.
    init(sources: [String], variables: [String]) {
        let words = sources.flatMap { $0.utf8.split { !Self.isLetter($0) }.map { Array($0) } }
        // Single letters could spell anything.
        vocabulary = Set(words.filter { $0.count > 1 || "aAs".utf8.contains($0[0]) })
        self.variables = variables
    }

    /// "cfg-2 or cfg-3 needs --keyFile." becomes "… needs --keyFile."
    func masked(_ value: String) -> String {
        var words: [String] = []
        for token in String(decoding: value.utf8.prefix(Self.maxBytes), as: UTF8.self).split(separator: " ") {
            let start = token.prefix { Self.punctuation.contains($0) }
            let rest = token.dropFirst(start.count)
            let end = rest.suffix(rest.reversed().prefix { Self.punctuation.contains($0) }.count)
            if isOwn(rest.dropLast(end.count)) {
                words.append(String(token))
                continue
            }
            // A list is one gap, however long it is.
            if words.suffix(2) == [Self.gap, "or"] || words.suffix(2) == [Self.gap, "and"] { words.removeLast() }
            if words.last == Self.gap || words.last == Self.gap + "," { words.removeLast() }
            words.append("\(start)\(Self.gap)\(end)")
        }
        return words.joined(separator: " ")
    }

    private func isOwn(_ word: Substring) -> Bool {
        let parts = word.utf8.split { "-_.$'".utf8.contains($0) }
        guard !parts.isEmpty, parts.joined().allSatisfy(Self.isLetter), !variables.contains(String(word)) else {
            return false
        }
        return parts.allSatisfy { vocabulary.contains(Array($0)) }
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        byte >= 0x80 || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
    }
}

extension Mistake {
    /// The mistake with the stored values in its text, and gaps for those that are not known.
    package func filled(with values: [String]?) -> Mistake {
        var values = (values ?? [])[...]
        let pieces = TextValues.pieces(text).map { piece -> String in
            if case .text(let text) = piece { return text }
            guard let value = values.popFirst(), value != AdviceMask.gap else { return AdviceMask.gap }
            return value.split(separator: "`", omittingEmptySubsequences: false)
                .map { ProseLiteral.quoted(String($0)) }.joined(separator: "`")
        }
        let isBlank = pieces.allSatisfy { $0 == AdviceMask.gap || $0 == " " }
        return Mistake(task: task, text: isBlank ? Self.failedCheck : pieces.joined(), isGuess: isGuess)
    }
}
