import BSON

/// Daylight saving time by the same rule every year, from a TZ string such as `CET-1CEST,M3.5.0,M10.5.0/3`.
struct DaylightRule: Sendable {
    /// A weekday of a month, and the local time on it.
    private struct Change: Sendable {
        let month: Int64
        /// The week of the month; 5 means the last.
        let week: Int64
        /// 0 is Sunday.
        let weekday: Int64
        let timeMs: Int64

        init?(_ text: Substring) {
            let parts = text.dropFirst().split(separator: "/")
            let numbers = parts[0].split(separator: ".").compactMap { Int64($0) }
            guard numbers.count == 3 else { return nil }
            month = numbers[0]
            week = numbers[1]
            weekday = numbers[2]
            timeMs = DaylightRule.milliseconds(parts.count > 1 ? parts[1] : "2")
        }

        func localTime(in year: Int64) -> Int64 {
            let first = CalendarTime.day(year: year, month: month, day: 1)
            // Day 3 of the epoch (1970-01-04) was a Sunday.
            var day = DateArithmetic.floorModulo(3 + weekday - first, 7) + (week - 1) * 7
            if day >= DateArithmetic.daysIn(month: month, year: year) { day -= 7 }
            return (first + day) &* DateArithmetic.dayMs &+ timeMs
        }
    }

    private let standardOffset: Int64
    private let daylightOffset: Int64
    private let start: Change
    private let end: Change

    /// Nil for a zone without daylight saving time.
    init?(_ text: Substring) {
        let parts = text.split(separator: ",")
        guard parts.count == 3, let start = Change(parts[1]), let end = Change(parts[2]) else { return nil }
        // An abbreviation consists of letters, or is in angle brackets.
        var isQuoted = false
        let offsets = parts[0].split { character in
            if character == "<" || character == ">" {
                isQuoted.toggle()
                return true
            }
            return isQuoted || character.isLetter
        }
        // Offsets in a TZ string are positive west of UTC.
        standardOffset = -Self.milliseconds(offsets[0])
        daylightOffset = offsets.count > 1 ? -Self.milliseconds(offsets[1]) : standardOffset + 3_600_000
        self.start = start
        self.end = end
    }

    func offset(at ms: Int64) -> Int64 {
        let year = DateParts(ms, offset: standardOffset).year
        let begins = start.localTime(in: year) &- standardOffset
        let ends = end.localTime(in: year) &- daylightOffset
        let isDaylight = begins < ends ? ms >= begins && ms < ends : ms >= begins || ms < ends
        return isDaylight ? daylightOffset : standardOffset
    }

    /// Reads `2`, `-1` or `3:45`.
    private static func milliseconds(_ text: Substring) -> Int64 {
        let parts = text.split(separator: ":").compactMap { Int64($0) }
        let total = zip(parts, [3_600_000, 60_000, 1_000]).reduce(0) { $0 + abs($1.0) * $1.1 }
        return text.first == "-" ? -total : total
    }
}
