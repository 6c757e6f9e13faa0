import BSON

extension BSONValue {
    /// The form in errors about a value that an expression computed: `{a: 1, b: [2]}`, numbers with six digits, dates as
    /// ISO 8601. Errors about a part of the request have `serverText`.
    var valueText: String {
        switch self {
        case .double(let number): Self.sixDigits(number)
        case .document(let document):
            "{" + document.map { "\($0.key): \($0.value.valueText)" }.joined(separator: ", ") + "}"
        case .array(let elements): "[" + elements.map(\.valueText).joined(separator: ", ") + "]"
        case .binary(let binary):
            "BinData(\(binary.subtype), \"\(Hexadecimal.text(binary.bytes).uppercased())\")"
        case .objectID(let id): id.hex
        case .date(let milliseconds): DateFormat.iso(milliseconds)
        case .javascript(let code): "Code(\"\(code)\")"
        default: serverText
        }
    }

    /// As C's `%g`: 2017.5, 1.23457e+06, 1e-07.
    private static func sixDigits(_ number: Double) -> String {
        guard number.isFinite, number != 0,
            let (coefficient, exponent) = DecimalArithmetic.decimal(number, digits: 6).finite
        else { return number == 0 ? (number.sign == .minus ? "-0" : "0") : BSONValue.double(number).serverText }
        return NumberText.general(
            isNegative: number < 0, digits: String(coefficient), exponent: exponent, maxWholeDigits: 6)
    }
}

extension Optional where Wrapped == BSONValue {
    var valueText: String { self?.valueText ?? "MISSING" }
}

enum NumberText {
    /// Digits times a power of ten without trailing zeros, plain from 0.0001 up to `maxWholeDigits` digits before the point,
    /// else as 1.5e+20.
    static func general(isNegative: Bool, digits given: String, exponent: Int, maxWholeDigits: Int) -> String {
        var digits = given
        let power = exponent + digits.utf8.count - 1
        while digits.utf8.count > 1, digits.utf8.last == UInt8(ascii: "0") { digits.removeLast() }
        let sign = isNegative ? "-" : ""
        if power < -4 || power >= maxWholeDigits {
            let tail = digits.utf8.count > 1 ? "." + digits.dropFirst() : ""
            let magnitude = String(Swift.abs(power))
            return
                "\(sign)\(digits.prefix(1))\(tail)e\(power < 0 ? "-" : "+")\(magnitude.utf8.count < 2 ? "0" : "")\(magnitude)"
        }
        if power < 0 { return sign + "0." + String(repeating: "0", count: -power - 1) + digits }
        if digits.utf8.count <= power { digits += String(repeating: "0", count: power + 1 - digits.utf8.count) }
        let whole = digits.prefix(power + 1)
        return sign + whole + (whole.utf8.count < digits.utf8.count ? "." + digits.dropFirst(power + 1) : "")
    }
}
