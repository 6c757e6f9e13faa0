/// Formats numbers for display.
package enum Figure {
    /// At most `places` decimals, without trailing zeros: 4.20 is `4.2`.
    package static func decimal(_ value: Double, places: Int = 2) -> String {
        guard value.isFinite else { return value.isNaN ? "-" : (value < 0 ? "-inf" : "inf") }
        guard abs(value) < 1e15 else { return "\(value)" }
        let power = (0..<min(max(places, 0), 6)).reduce(1.0) { power, _ in power * 10 }
        let scaled = Int64((abs(value) * power + 0.5))
        var unit = Int64(power)
        var text = value < 0 && scaled != 0 ? "-" + String(scaled / unit) : String(scaled / unit)
        var fraction = scaled % unit
        if fraction > 0 { text += "." }
        while fraction > 0 {
            unit /= 10
            text.unicodeScalars.append(Unicode.Scalar(UInt8(ascii: "0") + UInt8(fraction / unit)))
            fraction %= unit
        }
        return text
    }

    /// Three significant digits with an SI prefix: `812`, `40.9 M`, `1.27 G`.
    package static func compact(_ value: Double) -> String {
        scaled(value, by: 1_000, units: ["", "k", "M", "G", "T", "P"])
    }

    /// Like `compact`, but with enough digits for an axis that covers `span`: among years, 2021 is `2021`.
    package static func compact(_ value: Double, span: Double) -> String {
        let isEnough = span == 0 ? value == 0 || abs(value) >= 0.1 : max(abs(value), 1) / 100 <= span / 20
        return isEnough ? compact(value) : decimal(value, span: span)
    }

    /// At least two significant digits, and enough decimals to tell apart values that cover `span`.
    package static func decimal(_ value: Double, span: Double) -> String {
        let needed = span > 0 ? min(span / 20, abs(value) / 10) : abs(value) / 10
        var step = 0.01
        for places in 2...6 {
            if step <= needed || value == 0 { return decimal(value, places: places) }
            step /= 10
        }
        return abs(value) < span * 1e-9 ? "0" : "\(Float(value))"
    }

    package static func count(_ value: Int) -> String { compact(Double(value)) }

    /// A megabyte is 2^20 bytes, as in MongoDB's chunk size: 134,217,728 is `128 MB`.
    package static func bytes(_ value: Int64) -> String {
        scaled(Double(value), by: 1_024, units: ["B", "kB", "MB", "GB", "TB", "PB"])
    }

    /// Reads a size such as "500GB" or "1.5 TiB"; nil if it has no unit, or is not between a byte and an exabyte.
    ///
    /// - Parameter kilobyte: The bytes in a kB, which is also the factor between the larger units.
    package static func bytes(parsing text: String, kilobyte: Double = 1_024) -> Int64? {
        var units: [String: Double] = ["kib": 0x1p10, "mib": 0x1p20, "gib": 0x1p30, "tib": 0x1p40]
        var bytes = 1.0
        for name in ["b", "kb", "mb", "gb", "tb", "pb"] {
            units[name] = bytes
            bytes *= kilobyte
        }
        let digits = text.prefix { $0.isNumber || $0 == "." }
        let name = text.dropFirst(digits.count).drop { $0 == " " }.lowercased()
        guard let number = Double(digits), let unit = units[name] ?? units[name + "b"], !name.isEmpty,
            (1...1e18).contains(number * unit)
        else { return nil }
        return Int64(number * unit)
    }

    /// Cents are shown below $100, unless there are none: `$2`, `$0.50`, `$0.096`, `$1,460`, `$17.5 k`.
    package static func dollars(_ amount: Double) -> String {
        switch abs(amount) {
        case 10_000...: "$" + compact(amount)
        case 100...: "$" + grouped(amount.rounded())
        case 0.1...: dollars(digits: decimal(amount))
        default: dollars(digits: decimal(amount, places: 3))
        }
    }

    /// For an amount that is already rounded: "12.5" is `$12.50`.
    package static func dollars(digits: String) -> String {
        "$" + digits + (digits.dropLast().last == "." ? "0" : "")
    }

    /// With leading zeros: 7 is `07`.
    package static func padded(_ number: Int64, to width: Int = 2) -> String {
        padded(digits: String(number), to: width)
    }

    package static func padded(digits: String, to width: Int) -> String {
        String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
    }

    private static func scaled(_ value: Double, by factor: Double, units: [String]) -> String {
        var rest = abs(value)
        var unit = 0
        while rest >= 999.5, unit < units.count - 1 {
            rest /= factor
            unit += 1
        }
        let places = rest >= 99.95 || unit == 0 && rest == rest.rounded() ? 0 : rest >= 9.995 ? 1 : 2
        let figure = decimal(value < 0 ? -rest : rest, places: places)
        return units[unit].isEmpty ? figure : "\(figure) \(units[unit])"
    }

    /// Hours, minutes and seconds of a span in seconds: `0:35:01`.
    package static func clock(seconds: Int64) -> String {
        let span = Swift.max(seconds, 0)
        return "\(span / 3_600):\(padded(span / 60 % 60)):\(padded(span % 60))"
    }

    /// Like `clock`, but after the first day with the day's number: `day 3, 14:00:00`.
    package static func timeOfDay(seconds: Int64) -> String {
        seconds < 86_400 ? clock(seconds: seconds) : "day \(seconds / 86_400 + 1), \(clock(seconds: seconds % 86_400))"
    }

    /// A span in the unit that fits: `250 ms`, `4.2 s`, `15 min`, `2 h 5 min`.
    package static func span(seconds: Double) -> String {
        switch abs(seconds) {
        case ..<0.001: "\(decimal(seconds * 1_000, places: 2)) ms"
        case ..<0.01: "\(decimal(seconds * 1_000, places: 1)) ms"
        case ..<1: "\(decimal(seconds * 1_000, places: 0)) ms"
        case ..<120: "\(decimal(seconds, places: 1)) s"
        case ..<7_200: "\(decimal(seconds / 60, places: 1)) min"
        default: span(minutes: Int64(seconds / 60 + 0.5))
        }
    }

    package static func span(ms: Double) -> String { span(seconds: ms / 1_000) }

    /// Whole minutes, and hours from two hours on: `90 min`, `2 h`, `2 h 5 min`.
    package static func span(minutes: Int64) -> String {
        guard abs(minutes) >= 120 else { return "\(minutes) min" }
        return minutes % 60 == 0 ? "\(minutes / 60) h" : "\(minutes / 60) h \(minutes % 60) min"
    }

    package static func percent(_ share: Double) -> String { "\(decimal(share * 100, places: 0)) %" }

    /// Thousands are separated: `18,541,092`, `4.71`.
    package static func grouped(_ value: Double) -> String {
        let text = decimal(value, places: abs(value) < 1_000 ? 2 : 0)
        let digits = text.drop { $0 == "-" }
        guard digits.count > 3, digits.allSatisfy(\.isNumber) else { return text }
        var grouped = ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index).isMultiple(of: 3) { grouped.append(",") }
            grouped.append(digit)
        }
        return (text.hasPrefix("-") ? "-" : "") + grouped
    }
}
