import Foundation

/// Converts between dates and local times. A local time is in seconds since 1970, counted as if it were UTC.
package enum LocalTime {
    package static let day: Int64 = 24 * 60 * 60

    private static let calendar: Calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()

    /// The start of a day; nil if the calendar has no such day.
    package static func midnight(year: Int?, month: Int?, day: Int?) -> Int64? {
        guard let year, let month, let day, DateComponents(year: year, month: month, day: day).isValidDate(in: calendar)
        else { return nil }
        return seconds(year: year, month: month, day: day)
    }

    /// The month after December is January of the next year.
    static func seconds(year: Int, month: Int, day: Int) -> Int64 {
        Int64(calendar.date(from: DateComponents(year: year, month: month, day: day))?.timeIntervalSince1970 ?? 0)
    }

    static func components(_ seconds: Int64, offset: Int64 = 0) -> DateComponents {
        calendar.dateComponents(
            [.year, .month, .day, .weekday, .hour, .minute, .second],
            from: Date(timeIntervalSince1970: Double(seconds) + Double(offset)))
    }
}
