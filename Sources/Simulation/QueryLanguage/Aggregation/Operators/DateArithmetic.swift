import BSON

/// A date's year, month, day and time, in UTC or at an offset from it.
package struct DateParts: Sendable, Hashable {
    package var year: Int64 = 1970
    package var month: Int64 = 1
    package var day: Int64 = 1
    package var hour: Int64 = 0
    package var minute: Int64 = 0
    package var second: Int64 = 0
    package var millisecond: Int64 = 0

    init() {}

    package init(_ ms: Int64, offset: Int64 = 0) {
        let local = ms.addingReportingOverflow(offset).partialValue
        let dayNumber = DateArithmetic.floorDivide(local, DateArithmetic.dayMs)
        let rest = local &- dayNumber &* DateArithmetic.dayMs
        (year, month, day) = CalendarTime.date(fromDay: dayNumber)
        hour = rest / 3_600_000
        minute = rest / 60_000 % 60
        second = rest / 1_000 % 60
        millisecond = rest % 1_000
    }

    /// The midnight of a day in an ISO 8601 week; weeks and days may exceed their usual ranges.
    init(isoWeekYear year: Int64, week: Int64, day: Int64) {
        let fourth = CalendarTime.day(year: year, month: 1, day: 4)
        // 4 January is always in week 1; day 0 was a Thursday.
        let monday = fourth - DateArithmetic.floorModulo(fourth + 3, 7)
        self.init((monday + (week - 1) * 7 + day - 1) * DateArithmetic.dayMs)
    }

    /// Days since 1970-01-01.
    var dayNumber: Int64 { CalendarTime.day(year: year, month: month, day: day) }

    /// `$dateFromParts` accepts any 64-bit number of seconds and milliseconds, so the sum needs more bits.
    var timeOfDayMs: Int128 {
        Int128(hour * 3_600_000 + minute * 60_000) + Int128(second) * 1_000 + Int128(millisecond)
    }

    /// Parts may exceed their usual ranges: month 14 is February of the next year.
    func milliseconds() -> Int64 {
        let months = year * 12 + month - 1
        let first = CalendarTime.day(
            year: DateArithmetic.floorDivide(months, 12), month: DateArithmetic.floorModulo(months, 12) + 1, day: 1)
        let days = first + day - 1
        return days &* DateArithmetic.dayMs &+ Int64(truncatingIfNeeded: timeOfDayMs)
    }

    /// 1 is Monday, 7 is Sunday.
    package var isoDayOfWeek: Int64 { DateArithmetic.floorModulo(dayNumber + 3, 7) + 1 }

    var dayOfYear: Int64 { dayNumber - CalendarTime.day(year: year, month: 1, day: 1) + 1 }

    /// ISO 8601's year and week: week 1 holds the year's first Thursday.
    var isoWeek: (year: Int64, week: Int64) {
        let thursday = CalendarTime.date(fromDay: dayNumber - isoDayOfWeek + 4)
        let first = CalendarTime.day(year: thursday.year, month: 1, day: 1)
        return (thursday.year, (dayNumber - isoDayOfWeek + 4 - first) / 7 + 1)
    }
}

enum DateArithmetic {
    static let dayMs: Int64 = 86_400_000

    static func floorDivide(_ a: Int64, _ b: Int64) -> Int64 {
        let quotient = a / b
        return a % b != 0 && (a < 0) != (b < 0) ? quotient - 1 : quotient
    }

    static func floorModulo(_ a: Int64, _ b: Int64) -> Int64 { a &- floorDivide(a, b) &* b }

    static func shifted(_ date: Int64, byMilliseconds amount: BSONValue) throws(CommandError) -> Int64 {
        let whole = amount.int64 ?? amount.double.flatMap { Int64(exactly: $0.rounded()) }
        guard let whole else { throw .overflow("date overflow") }
        let (result, overflow) = date.addingReportingOverflow(whole)
        guard !overflow else { throw .overflow("date overflow") }
        return result
    }

    /// A unit's length; nil for months and longer units, whose length varies.
    static func milliseconds(ofUnit unit: String) -> Int64? {
        switch unit {
        case "millisecond": 1
        case "second": 1_000
        case "minute": 60_000
        case "hour": 3_600_000
        case "day": dayMs
        case "week": 7 * dayMs
        default: nil
        }
    }

    static func months(ofUnit unit: String) -> Int64? {
        switch unit {
        case "month": 1
        case "quarter": 3
        case "year": 12
        default: nil
        }
    }

    /// `$dateAdd`. Adding months keeps the day, or takes the last one of a shorter month.
    static func add(_ ms: Int64, _ amount: Int64, _ unit: String, zone: DateZone) throws(CommandError) -> Int64 {
        if let length = milliseconds(ofUnit: unit) {
            let (span, overflow) = amount.multipliedReportingOverflow(by: length)
            // Days and weeks are added in local time, so they follow daylight saving changes.
            let local = length < dayMs ? ms : ms.addingReportingOverflow(zone.offset(at: ms)).partialValue
            let (result, beyond) = local.addingReportingOverflow(span)
            guard !overflow, !beyond else { throw invalidAmount(amount, unit) }
            return length < dayMs ? result : zone.milliseconds(fromLocal: result, preferred: zone.offset(at: ms))
        }
        guard let step = months(ofUnit: unit), amount.magnitude < 4_000_000_000 else {
            throw invalidAmount(amount, unit)
        }
        var parts = DateParts(ms, offset: zone.offset(at: ms))
        let months = parts.year * 12 + parts.month - 1 + amount * step
        parts.year = floorDivide(months, 12)
        parts.month = floorModulo(months, 12) + 1
        parts.day = min(parts.day, daysIn(month: parts.month, year: parts.year))
        return zone.milliseconds(fromLocal: parts.milliseconds(), preferred: zone.offset(at: ms))
    }

    private static func invalidAmount(_ amount: Int64, _ unit: String) -> CommandError {
        .location(5_976_500, "invalid dateAdd 'amount' parameter value: \(amount) \(unit)")
    }

    /// The greatest `binSize` of `$dateTrunc`, which keeps the interval's length within 64 bits.
    static func maxBinSize(_ unit: String) -> Int64 {
        milliseconds(ofUnit: unit).map { .max / 2 / $0 } ?? .max / 2 / DateArithmetic.dayMs / 400
    }

    static func daysIn(month: Int64, year: Int64) -> Int64 {
        let next = month == 12 ? (year + 1, Int64(1)) : (year, month + 1)
        return CalendarTime.day(year: next.0, month: next.1, day: 1)
            - CalendarTime.day(year: year, month: month, day: 1)
    }

    /// The number of the interval that contains a date. Intervals are `size` units long and start at 2000-01-01.
    static func bin(_ ms: Int64, _ unit: String, size: Int64, startOfWeek: Int64, zone: DateZone) -> Int64 {
        if let step = months(ofUnit: unit) {
            let parts = DateParts(ms, offset: zone.offset(at: ms))
            return floorDivide((parts.year - 2000) * 12 + parts.month - 1, step * size)
        }
        let length = milliseconds(ofUnit: unit) ?? 1
        let start = reference(unit, startOfWeek)
        // Hours and shorter units ignore daylight saving changes.
        let offset = zone.offset(at: length < dayMs ? start : ms)
        return floorDivide(ms.addingReportingOverflow(offset).partialValue &- start, length * size)
    }

    /// The interval's start.
    static func binStart(_ bin: Int64, _ unit: String, size: Int64, startOfWeek: Int64, zone: DateZone) -> Int64 {
        if let step = months(ofUnit: unit) {
            var parts = DateParts()
            parts.year = 2000
            parts.month = 1 + bin * step * size
            return zone.milliseconds(fromLocal: parts.milliseconds())
        }
        let length = milliseconds(ofUnit: unit) ?? 1
        let start = reference(unit, startOfWeek)
        let local = start &+ bin &* length &* size
        return length < dayMs ? local &- zone.offset(at: start) : zone.milliseconds(fromLocal: local)
    }

    /// 2000-01-01, a Saturday. For weeks, the first start of a week from that day on.
    private static func reference(_ unit: String, _ startOfWeek: Int64) -> Int64 {
        let start = CalendarTime.day(year: 2000, month: 1, day: 1)
        guard unit == "week" else { return start * dayMs }
        return (start + floorModulo(startOfWeek - 6, 7)) * dayMs
    }
}
