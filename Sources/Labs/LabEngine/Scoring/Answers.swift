import BSON
import LabFormat

/// Compares answers by spelling, for blanks in files. Questions use `ExpectedAnswer`.
enum Answers {
    /// Compares texts, ignoring case and leading and trailing white space.
    static func same(_ text: String, _ right: String) -> Bool {
        text.trimmed.lowercased() == right.trimmed.lowercased()
    }

    /// Compares numbers by value, and everything else as text.
    static func matches(_ text: String, _ right: BSONValue) -> Bool {
        guard let expected = right.double else { return same(text, right.answerText) }
        guard let given = Double(text.trimmed), given.isFinite else { return false }
        return given == expected
    }

    /// Turns 21,400, as the shell prints it, into 21400. Other texts are unchanged.
    static func ungrouped(_ text: String) -> String {
        guard text.contains(",") else { return text }
        return text.trimmed.wholeMatch(of: /-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?/) == nil ? text : text.filter { $0 != "," }
    }

    /// The distinct option numbers in "2", "1,3" or "1 3", in order; nil if one is not an option.
    static func options(_ text: String, of count: Int) -> [Int]? {
        let parts = text.split { $0 == "," || $0 == " " }
        let numbers = parts.compactMap { Int($0) }
        guard !numbers.isEmpty, numbers.count == parts.count else { return nil }
        guard numbers.allSatisfy({ (1...max(1, count)).contains($0) }) else { return nil }
        return Set(numbers).sorted()
    }
}

extension BSONValue {
    /// The value as a learner would write it into a blank: a string without quotation marks.
    var answerText: String {
        if let string { return string }
        if let int64 { return String(int64) }
        return ExtendedJSON.relaxed(self)
    }
}
