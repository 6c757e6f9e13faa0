/// The units that may follow a number in an answer. Unless the question declares one, they come from its words.
///
/// "How many MB does the shard hold after 5 minutes?" accepts `MB` and `megabytes`, but neither `GB` nor `minutes`.
struct QuestionUnits {
    private let declared: String?
    private let question: String
    private let words: Set<String>
    /// The measures that follow "how many" or "in".
    private let asked: Set<String>
    /// "At 80 % load, how many servers are needed?" only mentions one.
    let asksForPercentage: Bool

    /// The symbol for each spelling of a measure.
    private static let symbols: [String: String] = {
        let measures = [
            "% percent percentage", "ms msec millisecond", "s sec second", "min minute", "h hr hour", "d day", "week",
            "month", "year", "b byte", "kb kilobyte", "mb megabyte", "gb gigabyte", "tb terabyte", "kib", "mib", "gib",
            "$ usd dollar", "€ eur euro", "cent", "k thousand", "million", "billion",
        ]
        var symbols: [String: String] = [:]
        for spellings in measures.map({ $0.split(separator: " ").map(String.init) }) {
            for spelling in spellings { symbols[spelling] = spellings[0] }
        }
        return symbols
    }()

    private static let abbreviations = ["req": "request", "op": "operation", "doc": "document"]

    init(question: String, declared: String? = nil) {
        self.declared = declared
        self.question = question.lowercased()
        let all = Self.words(in: self.question.replacing("many of 100 ", with: "many % "))
        words = Set(all)
        asked = Set(zip(all, all.dropFirst()).filter { ["many", "in"].contains($0.0) }.map(\.1))
            .filter { Self.symbols[$0] != nil }
        let isNamed: Bool = zip([""] + all, all).contains { $1 == "%" && $0.last?.isNumber != true }
        let isAsked = isNamed && (asked.isEmpty || asked.contains("%"))
        asksForPercentage = declared.map { Self.parts(of: $0) == ["%"] } ?? isAsked
    }

    func contains(_ unit: String) -> Bool {
        let parts = Self.parts(of: unit)
        if let declared { return parts.isEmpty ? Answers.same(unit, declared) : parts == Self.parts(of: declared) }
        guard let first = parts.first else { return false }
        if Self.symbols[first] != nil, !asked.isEmpty, !asked.contains(first) { return false }
        // Chinese and Japanese have no spaces between words.
        return parts.allSatisfy { words.contains($0) || !$0.allSatisfy(\.isASCII) && question.contains($0) }
    }

    private static func parts(of unit: String) -> [String] { words(in: unit.lowercased()).filter { $0 != "per" } }

    /// Splits a text into singular words, with measures replaced by their symbols.
    private static func words(in text: String) -> [String] {
        let spaced = text.map { character -> String in
            if character == "%" || character.isCurrencySymbol { return " \(character) " }
            return character.isLetter || character.isNumber ? String(character) : " "
        }
        return spaced.joined().split(separator: " ").map { word in
            let singular = String(word.hasSuffix("s") ? word.dropLast() : word)
            return symbols[String(word)] ?? symbols[singular] ?? abbreviations[singular] ?? singular
        }
    }
}
