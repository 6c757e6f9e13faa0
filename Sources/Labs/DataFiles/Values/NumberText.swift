/// A number as spreadsheets write it, such as `-1,234.5`, `1.234,5`, `1 234` or `1.5E+10`.
struct NumberText {
    private var isNegative = false
    /// All digits as one number; only valid for up to 19 significant digits.
    private var digits: UInt64 = 0
    private var significantDigits = 0
    /// The power of ten by which `digits` is multiplied.
    private var exponent = 0
    /// Whether it has neither a decimal mark nor an exponent.
    private(set) var isInteger = true
    /// Whether it has a point or comma, so that its value depends on the decimal mark.
    private(set) var hasPunctuation = false
    /// Whether it counts as a number only among other numbers: `555 123` may be a telephone number, and `(1)` a label.
    private(set) var needsContext = false
    /// Whether it may be an identifier that a conversion would damage: `007`, `+4930123`, `12E3` or many digits.
    private(set) var isCode = false

    /// Spreadsheets and JavaScript keep 15 digits of any number.
    private static let maxSafeDigits = 15
    /// Programs print a double with up to 17 digits.
    private static let maxDoubleDigits = 17
    private static let maxBytes = 400
    /// The powers that a double holds exactly.
    private static let powersOfTen: [Double] = Array(sequence(first: 1.0) { $0 * 10 }.prefix(23))

    /// Nil if it is not a number with this decimal mark.
    init?(_ bytes: ValueBytes, mark: UInt8) {
        guard bytes.count <= Self.maxBytes else { return nil }
        var cursor = ByteCursor(bytes)
        // Accounting formats write (15) or 15-.
        if bytes.last == UInt8(ascii: "-") || (bytes.last == UInt8(ascii: ")") && cursor.take(UInt8(ascii: "("))) {
            cursor = ByteCursor(ValueBytes(rebasing: bytes[cursor.position..<bytes.count - 1]))
            (isNegative, needsContext) = (true, true)
        } else {
            isNegative = cursor.take(UInt8(ascii: "-")) || (cursor.next >= 0x80 && cursor.take("\u{2212}"))
        }
        let hasPlus = !isNegative && cursor.take(UInt8(ascii: "+"))
        let startsWithZero = cursor.next == ASCII.zero
        let leading = readDigits(&cursor)
        isCode = startsWithZero && leading > 1
        if (1...3).contains(leading), !startsWithZero, !cursor.isAtEnd, !readGroups(&cursor, mark: mark) { return nil }
        isCode = isCode || significantDigits > Self.maxSafeDigits
        if cursor.take(mark) {
            exponent = -readDigits(&cursor)
            guard exponent < 0 else { return nil }
            (isInteger, hasPunctuation) = (false, true)
        } else if leading == 0 {
            return nil
        }
        isCode = isCode || (hasPlus && isInteger) || significantDigits > Self.maxDoubleDigits
        guard cursor.isAtEnd || readExponent(&cursor) else { return nil }
    }

    private mutating func readDigits(_ cursor: inout ByteCursor) -> Int {
        let start = cursor.position
        while ASCII.isDigit(cursor.next) {
            if significantDigits > 0 || cursor.next != ASCII.zero { significantDigits += 1 }
            digits = digits &* 10 &+ UInt64(cursor.next - ASCII.zero)
            cursor.position += 1
        }
        return cursor.position - start
    }

    /// Groups have three digits; with commas, all but the last may have two, as in India.
    private mutating func readGroups(_ cursor: inout ByteCursor, mark: UInt8) -> Bool {
        let punctuation = mark == ASCII.point ? ASCII.comma : ASCII.point
        let separator = cursor.next
        var (groups, size) = (0, 3)
        var fitsAddress = separator == ASCII.point && digits <= 255
        while cursor.next == separator,
            cursor.take(punctuation) || cursor.takeSpace() || cursor.take("'") || cursor.take("\u{2019}")
        {
            size = readDigits(&cursor)
            guard size == 3 || (size == 2 && separator == ASCII.comma) else { return false }
            fitsAddress = fitsAddress && digits % 1_000 <= 255
            groups += 1
        }
        hasPunctuation = groups > 0 && separator == punctuation
        needsContext = needsContext || (groups > 0 && separator == ASCII.space && cursor.isAtEnd)
        // An IP address such as 192.168.100.200.
        isCode = isCode || (groups == 3 && fitsAddress && cursor.isAtEnd)
        return size == 3
    }

    private mutating func readExponent(_ cursor: inout ByteCursor) -> Bool {
        guard cursor.take("e") else { return false }
        let isBelowOne = cursor.take("-")
        let hasSign = isBelowOne || cursor.take("+")
        guard let power = cursor.takeDigits(), cursor.isAtEnd else { return false }
        isCode = isCode || (isInteger && !hasSign) || power.value > 290
        exponent += Int(isBelowOne ? -power.value : power.value)
        isInteger = false
        return true
    }

    /// Nil if it has a fraction or is out of range.
    var int64: Int64? {
        guard significantDigits <= 19 else { return nil }
        var (magnitude, power) = (digits, digits == 0 ? 0 : exponent)
        while power < 0, magnitude % 10 == 0 { (magnitude, power) = (magnitude / 10, power + 1) }
        while power > 0, magnitude <= .max / 10 { (magnitude, power) = (magnitude * 10, power - 1) }
        guard power == 0 else { return nil }
        return Int64(exactly: isNegative ? -Int128(magnitude) : Int128(magnitude))
    }

    /// The nearest double; nil if it is out of range. The arguments must be those passed to `init`.
    func double(of bytes: ValueBytes, mark: UInt8) -> Double? {
        guard significantDigits <= Self.maxSafeDigits, abs(exponent) < Self.powersOfTen.count else {
            return Double(plainText(of: bytes, mark: mark)).flatMap { $0.isFinite ? $0 : nil }
        }
        // Both operands are exact, so the result is correctly rounded.
        let power = Self.powersOfTen[abs(exponent)]
        let magnitude = exponent < 0 ? Double(digits) / power : Double(digits) * power
        return isNegative ? -magnitude : magnitude
    }

    /// The number with a decimal point and without thousands separators.
    func plainText(of bytes: ValueBytes, mark: UInt8) -> String {
        let unsigned = bytes.dropLast(bytes.last.map(ASCII.isDigit) == true ? 0 : 1).drop {
            !ASCII.isDigit($0) && $0 != mark
        }
        let kept: [UInt8] = unsigned.filter { $0 == mark || ASCII.isDigit($0) || "eE+-".utf8.contains($0) }
        return (isNegative ? "-" : "") + String(decoding: kept.map { $0 == mark ? ASCII.point : $0 }, as: UTF8.self)
    }
}
