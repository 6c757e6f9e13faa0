/// Reads dates as milliseconds since 1970. A time without a zone is in UTC.
struct DateParser {
    static let maxBytes = 200

    var rest: ArraySlice<UInt8>
    var year = 0, month = 1, day = 1
    var hour = 0, minute = 0, second = 0, millisecond = 0
    var offsetMinutes = 0

    init(_ text: String) { rest = Array(text.utf8)[...] }

    /// As mongosh's `ISODate`: ISO 8601 with or without separators, such as `20210203T0405Z`.
    static func isoDate(_ text: String) -> Double? {
        var parser = DateParser(text)
        return parser.readCompact() ? parser.result : nil
    }

    /// As `new Date` in Node.js.
    static func javaScript(_ text: String) -> Double? {
        var parser = DateParser(text.lowercased())
        var informal = parser
        if parser.readStandard(), let result = parser.result { return result }
        return informal.readInformal() ? informal.result : nil
    }

    /// As in Node.js, every month accepts 31 days: February 29 of 2021 is March 1.
    private var result: Double? {
        let isMidnight: Bool = hour == 24 && minute + second + millisecond == 0
        guard rest.isEmpty, (1...12).contains(month), (1...31).contains(day), hour < 24 || isMidnight, minute < 60,
            second < 60
        else { return nil }
        let fields: [Int] = [year, month - 1, day, hour, minute - offsetMinutes, second, millisecond]
        return Machine.milliseconds(fields.map { Double($0) })
    }

    private mutating func readCompact() -> Bool {
        guard let year = digits(4), let month = field(after: "-") ?? digits(2), let day = field(after: "-") ?? digits(2)
        else { return false }
        (self.year, self.month, self.day) = (year, month, day)
        guard let hour = field(after: "T") ?? field(after: " ") else { return true }
        self.hour = hour
        if let minute = field(after: ":") ?? digits(2) {
            self.minute = minute
            if let second = field(after: ":") ?? digits(2) { readFraction(of: second) }
        }
        guard !take("Z"), let sign = sign() else { return true }
        guard let hours = digits(2) else { return false }
        let minutes: Int = field(after: ":") ?? digits(2) ?? 0
        return setOffset(sign, hours, minutes)
    }

    /// ECMAScript's format, in which the month and the day are optional and a year with a sign has six digits.
    private mutating func readStandard() -> Bool {
        let era: Int? = sign()
        guard let year = digits(era == nil ? 4 : 6) else { return false }
        self.year = year * (era ?? 1)
        month = field(after: "-") ?? 1
        day = field(after: "-") ?? 1
        guard let hour = field(after: "t") else { return true }
        guard let minute = field(after: ":") else { return false }
        (self.hour, self.minute) = (hour, minute)
        if let second = field(after: ":") { readFraction(of: second) }
        guard !take("z"), let sign = sign() else { return true }
        guard let hours = digits(2), let minutes = field(after: ":") ?? digits(2) else { return false }
        return setOffset(sign, hours, minutes)
    }

    mutating func setOffset(_ sign: Int, _ hours: Int, _ minutes: Int) -> Bool {
        offsetMinutes = sign * (hours * 60 + minutes)
        return hours < 24 && minutes < 60
    }

    mutating func readFraction(of second: Int) {
        self.second = second
        let decimals = rest.dropFirst().prefix(while: Self.isDigit)
        guard !decimals.isEmpty, take(".") else { return }
        rest.removeFirst(decimals.count)
        for (digit, weight) in zip(decimals, [100, 10, 1]) { millisecond += Int(digit - UInt8(ascii: "0")) * weight }
    }

    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard rest.first == UInt8(ascii: character) else { return false }
        rest.removeFirst()
        return true
    }

    mutating func sign() -> Int? { take("+") ? 1 : take("-") ? -1 : nil }

    var digitCount: Int { rest.prefix(while: Self.isDigit).count }

    /// Reads exactly `count` digits; nil if there are fewer, or if `count` is more than a date can have.
    mutating func digits(_ count: Int) -> Int? {
        guard (1...9).contains(count), digitCount >= count else { return nil }
        defer { rest.removeFirst(count) }
        return Int(String(decoding: rest.prefix(count), as: UTF8.self))
    }

    /// Reads a separator and two digits. Consumes nothing and returns nil if they are missing.
    private mutating func field(after separator: Unicode.Scalar) -> Int? {
        var ahead = self
        guard ahead.take(separator), let number = ahead.digits(2) else { return nil }
        self = ahead
        return number
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9") }
}
