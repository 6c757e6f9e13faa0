import BSON

/// A date with an optional time, such as `2024-03-05T10:00:00Z`, `05.03.2024`, `3/5/2024 4:30 PM` or `5 Mar 2024`.
struct DateText {
    private enum Form {
        /// The year comes first, or the month has a name.
        case fixed
        /// The day comes first unless the lab says otherwise.
        case dotted
        /// With slashes or dashes, either may come first.
        case open
    }

    private var form = Form.fixed
    private var year: Int64 = 0
    /// For an open form, the first and the second number.
    private var day: Int64 = 0
    private var month: Int64 = 0
    private var timeMs: Int64 = 0
    /// Whether it is only numbers of at most two digits.
    private(set) var hasShortYear = false
    /// Whether it could also be year, month and day, as `25/02/24` could, but neither `1/2/21` nor `12/28/21`.
    private(set) var mayStartWithYear = false

    private static let months: [[UInt8]] = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ].map { Array($0.utf8) }

    /// Nil unless it is a date in at least one order.
    init?(_ bytes: ValueBytes) {
        guard (6...40).contains(bytes.count) else { return nil }
        var cursor = ByteCursor(bytes)
        guard ASCII.isDigit(cursor.next) ? readFromNumber(&cursor) : readFromMonth(&cursor),
            cursor.isAtEnd || readTime(&cursor), cursor.isAtEnd,
            milliseconds(nil) != nil || milliseconds(.monthFirst) != nil
        else { return nil }
    }

    var dependsOnOrder: Bool { form == .open && day != month }

    /// Milliseconds since 1970; nil if there is no such day. The default order is day first, and the default time zone
    /// UTC.
    func milliseconds(_ order: DataOptions.DateOrder?) -> Int64? {
        let (day, month) = form != .fixed && order == .monthFirst ? (month, day) : (day, month)
        guard (1...12).contains(month), (1...31).contains(day) else { return nil }
        let days = CalendarTime.day(year: year, month: month, day: day)
        guard day <= 28 || CalendarTime.date(fromDay: days).day == day else { return nil }
        return days * 86_400_000 + timeMs
    }

    private mutating func readFromNumber(_ cursor: inout ByteCursor) -> Bool {
        guard let first = cursor.takeDigits() else { return false }
        let separator = cursor.next
        guard cursor.take("-") || cursor.take("/") || cursor.take(".") || cursor.take(" ") else { return false }
        if separator == ASCII.point { _ = cursor.take(" ") }
        if first.count <= 2, ASCII.isLetter(cursor.next) {
            day = first.value
            guard readMonthName(&cursor), cursor.take(separator) || cursor.take(" ") else { return false }
            return readYear(&cursor) != nil
        }
        guard separator != ASCII.space, let second = cursor.takeDigits(), second.count <= 2, cursor.take(separator)
        else { return false }
        month = second.value
        if first.count == 4 {
            guard let third = cursor.takeDigits(), third.count <= 2 else { return false }
            (year, day) = (first.value, third.value)
            // 2024.1.2 is a version.
            return year >= 1_000 && (separator != ASCII.point || second.count + third.count == 4)
        }
        guard first.count <= 2, let yearDigits = readYear(&cursor) else { return false }
        (form, day, hasShortYear) = (separator == ASCII.point ? .dotted : .open, first.value, yearDigits == 2)
        mayStartWithYear = hasShortYear && first.count == 2 && month <= 12 && (1...31).contains(year % 100)
        // 1.2.24 is a version too.
        return !hasShortYear || separator == UInt8(ascii: "/") || first.count + second.count == 4
    }

    private mutating func readFromMonth(_ cursor: inout ByteCursor) -> Bool {
        guard readMonthName(&cursor), cursor.take(" "), let number = cursor.takeDigits() else { return false }
        day = number.value
        _ = cursor.take(",")
        return cursor.take(" ") && readYear(&cursor) == 4
    }

    /// An English name, or its first three or more letters.
    private mutating func readMonthName(_ cursor: inout ByteCursor) -> Bool {
        let word = cursor.bytes[cursor.position...].prefix(while: ASCII.isLetter)
        let isPrefix = { (name: [UInt8]) -> Bool in name.starts(with: word) { $0 == $1 | 0x20 } }
        guard (3...9).contains(word.count), let index = Self.months.firstIndex(where: isPrefix) else { return false }
        month = Int64(index + 1)
        cursor.position += word.count
        _ = cursor.take(".")
        return true
    }

    /// Returns the number of digits. Two digits are a year from 1930 to 2029, as in Excel.
    private mutating func readYear(_ cursor: inout ByteCursor) -> Int? {
        guard let (value, count) = cursor.takeDigits(), count == 2 || (count == 4 && value >= 1_000) else { return nil }
        year = count == 4 ? value : value + (value < 30 ? 2_000 : 1_900)
        return count
    }

    private mutating func readTime(_ cursor: inout ByteCursor) -> Bool {
        guard cursor.take("t") || cursor.take(", ") || cursor.take(" "), var hour = cursor.takeDigits()?.value,
            cursor.take(":"), let minute = Self.readMinutesOrSeconds(&cursor)
        else { return false }
        if cursor.take(":") {
            guard let second = Self.readMinutesOrSeconds(&cursor) else { return false }
            timeMs = second * 1_000
            if cursor.take(".") || cursor.take(",") {
                guard let fraction = cursor.takeDigits() else { return false }
                timeMs += (0..<fraction.count).reduce(fraction.value * 1_000) { value, _ in value / 10 }
            }
        }
        _ = cursor.takeSpace()
        let isAfternoon = cursor.take("pm")
        if isAfternoon || cursor.take("am") {
            guard (1...12).contains(hour) else { return false }
            hour = hour % 12 + (isAfternoon ? 12 : 0)
            _ = cursor.takeSpace()
        }
        guard hour < 24, let zone = Self.zoneMinutes(&cursor) else { return false }
        timeMs += (hour * 60 + minute - zone) * 60_000
        return true
    }

    private static func readMinutesOrSeconds(_ cursor: inout ByteCursor) -> Int64? {
        cursor.takeDigits().flatMap { $0.count == 2 && $0.value < 60 ? $0.value : nil }
    }

    /// Reads the time zone's offset, in minutes east of UTC.
    private static func zoneMinutes(_ cursor: inout ByteCursor) -> Int64? {
        _ = cursor.take("z") || cursor.take("utc") || cursor.take("gmt")
        if cursor.isAtEnd { return 0 }
        let isWest = cursor.take("-")
        guard isWest || cursor.take("+"), let (value, count) = cursor.takeDigits(), count == 2 || count == 4 else {
            return nil
        }
        let hours = count == 4 ? value / 100 : value
        let minutes: Int64? = count == 4 ? value % 100 : cursor.take(":") ? readMinutesOrSeconds(&cursor) : 0
        guard let minutes, hours < 24, minutes < 60 else { return nil }
        return (hours * 60 + minutes) * (isWest ? -1 : 1)
    }
}
