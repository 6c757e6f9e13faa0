/// An option that a method takes in a document, such as `replicas` in `databases.create({ name: "orders", replicas: 2 })`.
///
/// This declaration is the only one: reading the option, refusing a wrong value, help, completion, lint and the reference
/// all use it.
package struct MethodOption: Sendable {
    package let name: String
    package let kind: Kind
    /// One line of help.
    package let summary: String
    /// The default value, as a learner would type it; empty if there is none or it varies.
    package let standard: String
    /// Nil if it changes the same as its method.
    package let change: ChangeKind?
    /// Whether only archived labs use it, so that help, completion and messages leave it out.
    package let isHidden: Bool

    package indirect enum Kind: Sendable {
        case text
        case choice([String])
        case integer(ClosedRange<Int64>)
        case number(ClosedRange<Double>)
        case flag
        /// A span of time such as "15m"; the bounds are microseconds.
        case span(ClosedRange<Int64>)
        /// True, false or a span of time. The string says when each applies.
        case flagOrSpan(String)
        case date
        case texts
        case document([MethodOption])
        case documents([MethodOption])
        /// A document whose fields the learner names, such as tags; the string describes its contents.
        case names(String)
        /// One of several forms. The string describes them, and the options apply to those that are documents.
        case other(String, [MethodOption] = [])
    }

    package init(
        _ name: String, _ kind: Kind, _ summary: String, default standard: String = "", change: ChangeKind? = nil,
        isHidden: Bool = false
    ) {
        self.isHidden = isHidden
        self.change = change
        self.name = name
        self.kind = kind
        self.summary = summary
        self.standard = standard
    }

    /// The nested options, if this option takes a document or a list of documents.
    package var inner: [MethodOption] {
        switch kind {
        case .document(let options), .documents(let options), .other(_, let options): options
        default: []
        }
    }
}

extension MethodOption.Kind {
    /// Type and range in a few words: "a whole number from 1 to 3", "a span from 100 ms to 10 min".
    package var inWords: String {
        switch self {
        case .text: "a string"
        case .choice(let words):
            (words.count > 1 ? "one of " : "") + words.map { "\"\($0)\"" }.joined(separator: ", ")
        case .integer(let range): "a whole number" + Self.bounds(range, unbounded: .max) { String($0) }
        case .number(let range):
            "a number" + Self.bounds(range, unbounded: .greatestFiniteMagnitude) { Self.text($0) }
        case .flag: "true or false"
        case .span(let range): "a span of time" + Self.bounds(range, unbounded: .max) { Self.span($0) }
        case .date: "a Date"
        case .texts: "an array of strings"
        case .document: "a document"
        case .documents: "an array of documents"
        case .names(let words), .flagOrSpan(let words), .other(let words, _): words
        }
    }

    private static func bounds<Value: Comparable>(
        _ range: ClosedRange<Value>, unbounded: Value, _ text: (Value) -> String
    ) -> String {
        guard range.upperBound == unbounded else {
            return " from \(text(range.lowerBound)) to \(text(range.upperBound))"
        }
        return text(range.lowerBound) == "0" ? "" : ", at least \(text(range.lowerBound))"
    }

    private static func text(_ value: Double) -> String {
        Int64(exactly: value).map(String.init) ?? value.description
    }

    /// Formats a duration in the largest unit that gives a whole number.
    private static func span(_ micros: Int64) -> String {
        let units: [(Int64, String)] = [
            (86_400_000_000, "d"), (3_600_000_000, "h"), (60_000_000, "min"), (1_000_000, "s"), (1_000, "ms"),
        ]
        for (length, name) in units where micros >= length && micros % length == 0 {
            return "\(micros / length) \(name)"
        }
        return micros == 0 ? "0" : "\(micros) µs"
    }
}
