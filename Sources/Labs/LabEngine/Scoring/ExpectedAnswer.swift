package import BSON
import LabFormat

/// The right answer to a question without options. Typed answers are compared with it by value.
package enum ExpectedAnswer {
    case value(BSONValue, within: Double?)
    case spellings([String])

    package enum Judgement: Equatable {
        case right, wrong
        /// The message depends only on the type of the right answer, so a free try reveals nothing about its value.
        case unreadable(String)

        fileprivate init(_ isRight: Bool) { self = isRight ? .right : .wrong }

        var problem: String? { if case .unreadable(let message) = self { message } else { nil } }
    }

    /// - Parameter question: its words are the units that a number may have, unless a unit is declared.
    func judge(_ text: String, question: String = "", unit declared: String? = nil, style: NumberStyle = .point)
        -> Judgement
    {
        let text = text.trimmed
        switch self {
        case .spellings(let spellings):
            let judgements = spellings.map { Self.judge(text, spelling: $0) }
            return [.right, .wrong].first(where: judgements.contains) ?? judgements.first ?? .wrong
        case .value(.string(let spelling), _): return Self.judge(text, spelling: spelling)
        case .value(let value, let within):
            guard let expected = value.double else { return Self.judge(text, value: value, within: within) }
            let (numbers, unit) = Self.numbers(in: text, style: style)
            guard !numbers.isEmpty else { return .unreadable("Enter a number, such as 12 or \(style.text(3.5)).") }
            guard unit.isEmpty || QuestionUnits(question: question, declared: declared).contains(unit) else {
                return .unreadable("Enter only the number, in \(declared ?? "the unit that the question asks for").")
            }
            return Judgement(numbers.contains { Self.isClose($0, to: expected, within: within) })
        }
    }

    /// Whether a text is a bare number between 0 and 1.
    static func isFraction(_ text: String, style: NumberStyle) -> Bool {
        let (numbers, unit) = numbers(in: text.trimmed, style: style)
        return unit.isEmpty && numbers.contains { $0 > 0 && $0 < 1 }
    }

    private static func judge(_ text: String, spelling: String) -> Judgement {
        if words(text) == words(spelling) || AnswerLiteral.value(of: text)?.string.map(words) == words(spelling) {
            return .right
        }
        // A spelling such as 1.10 or 007 is not a number.
        if let value = AnswerLiteral.value(of: spelling), value.document != nil || value.array != nil {
            return judge(text, value: value, within: nil)
        }
        return words(text).isEmpty ? .unreadable("Enter an answer.") : .wrong
    }

    private static func judge(_ text: String, value: BSONValue, within: Double?) -> Judgement {
        if Answers.same(text, value.answerText) { return .right }
        let bare = unquoted(text)
        let readings: [BSONValue?] = [
            AnswerLiteral.value(of: text), AnswerLiteral.bareValue(of: bare), booleans[bare.lowercased()],
        ]
        guard let given = readings.compactMap(\.self).first(where: { $0.type == value.type }) else {
            return .unreadable("Enter \(notation(of: value)).")
        }
        return Judgement(isEqual(given, to: value, within: within))
    }

    private static let booleans: [String: BSONValue] = ["true": true, "yes": true, "false": false, "no": false]

    private static func notation(of value: BSONValue) -> String {
        switch value {
        case .document: "a document, such as { name: \"text\", count: 2 }"
        case .array: "an array, such as [\"text\", 2]"
        case .bool: "true or false"
        case .date: "a date, such as 2025-03-14T16:30:00Z"
        default: "the value as the shell prints it"
        }
    }

    /// The possible readings of the number in `22 MB` or `$22`, and the text around it.
    private static func numbers(in text: String, style: NumberStyle) -> (numbers: [Double], unit: String) {
        let bare = unquoted(text)
        let end = bare.lastIndex(where: \.isWholeNumber).map(bare.index(after:)) ?? bare.endIndex
        let currency = bare[..<end].prefix(while: \.isCurrencySymbol)
        let readings = style.readings(of: String(bare[currency.endIndex..<end]))
        let unit = bare[end...] == "." ? "" : String(bare[end...])
        if !readings.isEmpty { return (readings, String(currency) + unit) }
        return (AnswerLiteral.value(of: text)?.double.map { [$0] } ?? [], "")
    }

    /// The order of fields counts, as it does in a shard key.
    private static func isEqual(_ given: BSONValue, to expected: BSONValue, within: Double?) -> Bool {
        if let a = given.double, let b = expected.double { return isClose(a, to: b, within: within) }
        switch (given, expected) {
        case (.string(let a), .string(let b)): return words(a) == words(b)
        case (.array(let a), .array(let b)): return a.elementsEqual(b) { isEqual($0, to: $1, within: within) }
        case (.document(let a), .document(let b)):
            return a.elementsEqual(b) {
                Answers.same($0.key, $1.key) && isEqual($0.value, to: $1.value, within: within)
            }
        default: return given == expected
        }
    }

    /// Allows for floating-point error, and for a fraction that is cut off after eight significant digits.
    package static func isClose(_ given: Double, to expected: Double, within: Double?) -> Bool {
        guard expected.isFinite else { return given == expected }
        let margin = within ?? 0
        // The upper bound keeps large counts and amounts of money exact.
        let error: Double = min(max(expected.magnitude, margin) * 1e-7 + 1e-15, 1e-4)
        return (given - expected).magnitude <= margin + error
    }

    private static func words(_ text: String) -> [Substring] {
        unquoted(text).lowercased().split(whereSeparator: \.isWhitespace)
    }

    private static func unquoted(_ text: String) -> String {
        var rest = AnswerLiteral.withPlainPunctuation(text.trimmed)[...]
        let isQuote = { (character: Character) in "'\"`".contains(character) }
        if rest.first.map(isQuote) == true { rest.removeFirst() }
        if rest.last.map(isQuote) == true { rest.removeLast() }
        return String(rest)
    }
}
