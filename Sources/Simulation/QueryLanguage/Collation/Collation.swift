package import BSON
import SimKernel

/// How strings are compared: byte by byte, or by the rules of English.
package struct Collation: Sendable, Hashable {
    enum Locale: String, Sendable {
        case simple
        case english = "en"
        case americanEnglish = "en_US"
    }

    enum CaseFirst: String, Sendable { case off, upper, lower }

    /// `shifted` ignores the characters up to `maxVariable`.
    enum Alternate: String, Sendable {
        case nonIgnorable = "non-ignorable"
        case shifted
    }

    enum MaxVariable: String, Sendable { case punct, space }

    var locale = Locale.simple
    /// 1 compares base characters, 2 also accents, 3 also case.
    var strength: UInt8 = 3
    /// Whether case counts at strengths 1 and 2.
    var caseLevel = false
    var caseFirst = CaseFirst.off
    /// Whether runs of digits are compared as numbers.
    var numericOrdering = false
    var alternate = Alternate.nonIgnorable
    var maxVariable = MaxVariable.punct
    /// Whether accents are compared from the end of the string.
    var backwards = false

    /// The version of ICU in MongoDB 8.0.
    static let version = "57.1"

    package static var simple: Collation { Collation() }

    package static var english: Collation { Collation(locale: .english) }

    package var isSimple: Bool { locale == .simple }

    /// The value with each string replaced by its sort key. Keys compare byte by byte as the values do under this collation.
    package func key(_ value: BSONValue) -> BSONValue { isSimple ? value : replacingStrings(value) }

    package func keys(_ values: [BSONValue]) -> [BSONValue] { isSimple ? values : values.map(replacingStrings) }

    /// As `BSONValue.compare`.
    package func compare(_ a: BSONValue, _ b: BSONValue) -> Int {
        isSimple ? BSONValue.compare(a, b) : BSONValue.compare(replacingStrings(a), replacingStrings(b))
    }

    /// Whether comparisons with a value can depend on the collation.
    package static func affects(_ value: BSONValue) -> Bool {
        switch value {
        case .string, .document, .array: true
        default: false
        }
    }

    /// The form that `listIndexes` and `listCollections` show, with all options; nil for the simple collation.
    package var document: BSONDocument? {
        guard !isSimple else { return nil }
        return [
            "locale": .string(locale.rawValue), "caseLevel": .bool(caseLevel), "caseFirst": .string(caseFirst.rawValue),
            "strength": .int32(Int32(strength)), "numericOrdering": .bool(numericOrdering),
            "alternate": .string(alternate.rawValue), "maxVariable": .string(maxVariable.rawValue),
            "normalization": false, "backwards": .bool(backwards), "version": .string(Self.version),
        ]
    }

    /// The value of a command's `collation` option.
    package var option: BSONDocument { document ?? ["locale": .string(locale.rawValue)] }

    /// As in the server's messages: `{}` for the simple collation.
    package var serverText: String { (document ?? [:]).serverText }

    var lastIgnoredPrimary: UInt32 {
        guard alternate == .shifted else { return 0 }
        return maxVariable == .space ? CollationElement.lastSpace : CollationElement.lastPunctuation
    }

    private func replacingStrings(_ value: BSONValue) -> BSONValue {
        switch value {
        case .string(let text):
            WorkMeter.spend(1 + text.utf8.count / 16)
            return .string(CollationKey(text, self).text)
        case .array(let elements): return .array(elements.map(replacingStrings))
        case .document(let document):
            return .document(BSONDocument(document.map { ($0.key, replacingStrings($0.value)) }))
        default: return value
        }
    }
}
