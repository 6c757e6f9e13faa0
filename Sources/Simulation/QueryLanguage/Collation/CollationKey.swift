/// Builds the sort key of a string: the base characters, then the accents, then the case.
///
/// The key is valid UTF-8, so that it can stand for the string in any value.
struct CollationKey {
    private let collation: Collation
    private var primaries: [UInt8] = []
    private var secondaries: [UInt8] = []
    private var cases: [UInt8] = []
    private var tertiaries: [UInt8] = []
    /// The digits of the number that is being read, without leading zeros; nil outside of a number.
    private var digits: [UInt8]?
    /// Whether the last base character was ignored, and with it its accents.
    private var isSkipping = false

    /// As in ICU, a longer run of digits counts as several numbers.
    private static let maxDigits = 254
    private static let levelSeparator: UInt8 = 1

    init(_ text: String, _ collation: Collation) {
        self.collation = collation
        var previous: Unicode.Scalar = " "
        for character in text.unicodeScalars {
            defer { previous = character }
            if collation.numericOrdering, ("0"..."9").contains(character) {
                add(digit: UInt8(ascii: character))
                continue
            }
            endNumber()
            if character == "·", previous == "l" || previous == "L" {
                add(.middleDot)
            } else {
                for element in CollationElement.elements(of: character) { add(element) }
            }
        }
        endNumber()
    }

    var text: String {
        var bytes = primaries
        func append(_ level: some Sequence<UInt8>) {
            bytes.append(Self.levelSeparator)
            bytes += level
        }
        if collation.strength >= 2 { append(collation.backwards ? secondaries.reversed() : secondaries) }
        if collation.caseLevel { append(cases) }
        if collation.strength >= 3 { append(tertiaries) }
        return String(decoding: bytes, as: UTF8.self)
    }

    private mutating func add(_ element: CollationElement) {
        if element.primary != 0 { isSkipping = element.primary <= collation.lastIgnoredPrimary }
        if isSkipping { return }
        let isLate = element.isUpper != (collation.caseFirst == .upper)
        if element.primary >= CollationElement.outsideTable {
            append(primary: CollationElement.outsideTable)
            append(primary: element.primary - CollationElement.outsideTable)
        } else if element.primary != 0 {
            append(primary: element.primary)
        }
        if element.primary != 0 { cases.append(isLate ? 3 : 2) }
        secondaries.append(element.secondary)
        tertiaries.append(element.form.rawValue + (isLate && collation.caseFirst != .off ? 0x10 : 0))
    }

    /// Appends a weight as UTF-8, which preserves the order of code points.
    private mutating func append(primary: UInt32) {
        if let scalar = Unicode.Scalar(primary) { primaries += scalar.utf8 }
    }

    private mutating func add(digit: UInt8) {
        if digits?.count == Self.maxDigits { endNumber() }
        if digits == nil { digits = [] }
        if digit != UInt8(ascii: "0") || digits?.isEmpty == false { digits?.append(digit) }
    }

    /// Numbers are ordered by their length, then by their digits.
    private mutating func endNumber() {
        guard let number = digits else { return }
        add(CollationElement(primary: CollationElement.number))
        append(primary: 2 + UInt32(number.count))
        primaries += number
        digits = nil
    }
}
