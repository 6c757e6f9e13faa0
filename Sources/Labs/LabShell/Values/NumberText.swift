import Foundation

/// Numbers as JavaScript prints them.
enum NumberText {
    static func text(_ number: Double) -> String {
        if number.isNaN { return "NaN" }
        if number.isInfinite { return number < 0 ? "-Infinity" : "Infinity" }
        if number == 0 { return "0" }
        if number.magnitude < 1e15, let whole = Int64(exactly: number) { return String(whole) }
        let (digits, exponent) = shortest(number.magnitude)
        return (number < 0 ? "-" : "") + text(digits, exponent)
    }

    /// ECMAScript's Number::toString for 0.digits times 10 to the exponent.
    private static func text(_ digits: String, _ point: Int) -> String {
        let count = digits.utf8.count
        if point > 0, point <= 21 {
            if point >= count { return digits + String(repeating: "0", count: point - count) }
            return digits.prefix(point) + "." + digits.dropFirst(point)
        }
        if point <= 0, point > -6 { return "0." + String(repeating: "0", count: -point) + digits }
        return scientific(digits, point - 1)
    }

    /// The fewest digits that identify the number, and the position of the decimal point in them.
    private static func shortest(_ number: Double) -> (digits: String, point: Int) {
        var mantissa = number.description[...]
        var exponent = 0
        if let e = mantissa.firstIndex(of: "e") {
            exponent = Int(mantissa[mantissa.index(after: e)...]) ?? 0
            mantissa = mantissa[..<e]
        }
        var digits = ""
        var point = 0
        var seenPoint = false
        for character in mantissa {
            if character == "." {
                seenPoint = true
            } else {
                digits.append(character)
                if !seenPoint { point += 1 }
            }
        }
        let zeros = digits.prefix { $0 == "0" }.count
        digits.removeFirst(zeros)
        while digits.last == "0" { digits.removeLast() }
        return (digits, point - zeros + exponent)
    }

    /// `toFixed`: rounds the number's exact value, ties away from zero.
    static func fixed(_ number: Double, _ places: Int) -> String {
        guard number.magnitude < 1e21 else { return text(number) }
        // A fraction with n binary digits has exactly n decimal places.
        let exactPlaces = number == 0 ? 0 : number.significandWidth - number.exponent
        let exact = String(format: "%.\(max(exactPlaces, places + 1))f", number.magnitude)
        let parts = exact.split(separator: ".", omittingEmptySubsequences: false)
        var digits = Array((parts[0] + parts[1].prefix(places)).utf8)
        if let next = parts[1].utf8.dropFirst(places).first, next >= 0x35 { carry(&digits) }
        let cut = digits.count - places
        let whole = String(decoding: digits[..<cut], as: UTF8.self)
        let fraction = places > 0 ? "." + String(decoding: digits[cut...], as: UTF8.self) : ""
        return (number < 0 ? "-" : "") + whole + fraction
    }

    /// `toExponential`: one digit before the point and `places` after it, or as many as needed if `places` is nil.
    static func exponential(_ number: Double, _ places: Int?) -> String {
        let (digits, exponent) = significant(number.magnitude, places.map { $0 + 1 })
        return (number < 0 ? "-" : "") + scientific(digits, exponent)
    }

    /// `toPrecision`.
    static func precise(_ number: Double, _ count: Int) -> String {
        let (digits, exponent) = significant(number.magnitude, count)
        let sign = number < 0 ? "-" : ""
        if exponent < -6 || exponent >= count { return sign + scientific(digits, exponent) }
        if exponent < 0 { return sign + "0." + String(repeating: "0", count: -exponent - 1) + digits }
        let whole = digits.prefix(exponent + 1)
        return sign + whole + (whole.count < digits.count ? "." + digits.dropFirst(whole.count) : "")
    }

    /// The first digits, rounded from the exact value with ties away from zero, and the exponent of the first of them.
    private static func significant(_ number: Double, _ count: Int?) -> (String, Int) {
        guard number > 0 else { return (String(repeating: "0", count: count ?? 1), 0) }
        let (shortest, point) = shortest(number)
        guard let count else { return (shortest, point - 1) }
        let exact = String(format: "%.1080e", number).split(separator: "e")
        let exponent = Int(exact[1]) ?? 0
        let all = exact[0].utf8.filter { $0 != UInt8(ascii: ".") }
        var digits = Array(all.prefix(count))
        if let next = all.dropFirst(count).first, next >= 0x35 { carry(&digits) }
        let isLonger = digits.count > count
        return (String(decoding: digits.prefix(count), as: UTF8.self), isLonger ? exponent + 1 : exponent)
    }

    private static func scientific(_ digits: String, _ exponent: Int) -> String {
        let tail = digits.utf8.count > 1 ? "." + digits.dropFirst() : ""
        return digits.prefix(1) + tail + "e" + (exponent < 0 ? "-" : "+") + String(abs(exponent))
    }

    private static func carry(_ digits: inout [UInt8]) {
        var index = digits.count - 1
        while index >= 0 {
            if digits[index] < 0x39 {
                digits[index] += 1
                return
            }
            digits[index] = 0x30
            index -= 1
        }
        digits.insert(0x31, at: 0)
    }

    /// `toLocaleString` for en-US: thousands in groups, at most three decimals.
    static func grouped(_ number: Double) -> String {
        guard number.isFinite, number.magnitude < 1e21 else { return text(number) }
        let parts = fixed(number, 3).split(separator: ".")
        var whole = Substring(parts[0])
        let sign = whole.first == "-" ? "-" : ""
        if !sign.isEmpty { whole = whole.dropFirst() }
        var groups: [Substring] = []
        while whole.utf8.count > 3 {
            groups.insert(whole.suffix(3), at: 0)
            whole = whole.dropLast(3)
        }
        groups.insert(whole, at: 0)
        var fraction = parts.count > 1 ? parts[1] : ""
        while fraction.last == "0" { fraction = fraction.dropLast() }
        return sign + groups.joined(separator: ",") + (fraction.isEmpty ? "" : "." + fraction)
    }

    /// JavaScript's `Number(text)`; NaN if the text is not a number.
    static func parse(_ text: String) -> Double {
        let trimmed = text.trimmed(start: true, end: true)
        if trimmed.isEmpty { return 0 }
        for (prefix, radix) in [("0x", 16), ("0X", 16), ("0b", 2), ("0B", 2), ("0o", 8), ("0O", 8)]
        where trimmed.hasPrefix(prefix) {
            return UInt64(trimmed.dropFirst(2), radix: radix).map { Double($0) } ?? .nan
        }
        switch trimmed {
        case "Infinity", "+Infinity": return .infinity
        case "-Infinity": return -.infinity
        default: break
        }
        let allowed = trimmed.utf8.allSatisfy { byte in
            (byte >= 0x30 && byte <= 0x39) || "+-.eE".utf8.contains(byte)
        }
        guard allowed else { return .nan }
        var spelled = trimmed
        if spelled.hasSuffix(".") { spelled += "0" }
        if spelled.utf8.contains(where: { $0 | 0x20 == 0x65 }) {
            spelled = spelled.replacingOccurrences(of: ".e", with: ".0e").replacingOccurrences(of: ".E", with: ".0e")
        }
        if spelled.hasPrefix(".") { spelled = "0" + spelled }
        if spelled.hasPrefix("+.") || spelled.hasPrefix("-.") {
            spelled.insert("0", at: spelled.index(after: spelled.startIndex))
        }
        return Double(spelled) ?? .nan
    }
}
