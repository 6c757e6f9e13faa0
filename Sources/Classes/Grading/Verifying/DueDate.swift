package import Classroom
import Foundation
package import SystemIO

/// The time until which points count.
package struct DueDate: Sendable, Hashable, Codable {
    /// Seconds since 1970.
    package let seconds: Int64
    /// The time as it was understood, for the instructor to check.
    package let text: String

    /// Reads `2026-10-01 18:00`, `2026-10-01 11:59 PM` and ISO 8601, each with an optional time zone. A date alone is the
    /// end of that day.
    package init(_ text: String, local: ZoneRules? = .local) throws(PlainError) {
        let invalid = { (cause: String) in
            PlainError("\"\(text)\" \(cause). Use \"2026-10-01 18:00\" or \"2026-10-01 18:00 +02:00\".")
        }
        // Platforms put a narrow no-break space before PM.
        let spaced = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard let date = spaced.prefixMatch(of: #/(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d),?/#) else {
            throw invalid("is not a date that starts with the year")
        }
        var rest = spaced[date.range.upperBound...]
        guard let time = Self.time(removingFrom: &rest) else { throw invalid("has an invalid time") }
        let zoneName = rest.trimmingCharacters(in: .whitespaces)
        guard let zone = zoneName.isEmpty ? local : Self.zone(zoneName) else {
            if zoneName.isEmpty {
                throw PlainError("\"\(text)\" needs a time zone, because the variable TZ is not valid.")
            }
            let isTime =
                zoneName.first?.isNumber == true || zoneName.first?.isPunctuation == true && zoneName.first != "-"
            throw invalid(isTime ? "has an invalid time" : "has an unknown time zone")
        }
        guard let midnight = LocalTime.midnight(year: Int(date.1), month: Int(date.2), day: Int(date.3)) else {
            throw invalid("is not a valid date")
        }
        let wall: Int64 = midnight + Int64(time.hour * 3_600 + time.minute * 60 + time.second)
        // Some zones skip or repeat the hour before or after midnight.
        let next: Int64 = midnight + LocalTime.day
        let dayEnd: Int64? =
            zone.instants(atLocalTime: next - 1).last.map { $0 + 1 } ?? zone.instants(atLocalTime: next).first
        let nearDayEnd: Int64? = dayEnd.map { $0 + wall - next }
        guard let instant = wall >= next - 1 ? nearDayEnd : zone.instants(atLocalTime: wall).first else {
            throw invalid("does not exist in \(zone.name), where the clocks go forward then")
        }
        seconds = instant
        let understood = zoneName.isEmpty ? "local time zone \(zone.name)" : "time zone \(zoneName)"
        self.text = "\(DateFormatting.wall(seconds)) (\(understood))"
    }

    /// The end of the day if the text does not start with a time; nil if the time is invalid.
    private static func time(removingFrom text: inout Substring) -> (hour: Int, minute: Int, second: Int)? {
        let form = #/(?i)[T ]+(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?)?(?: ?([ap])\.?m\.?(?![a-z]))?/#
        guard let match = text.prefixMatch(of: form) else { return (23, 59, 59) }
        text = text[match.range.upperBound...]
        guard let hour = Int(match.1), let minute = Int(match.2 ?? "0"), let second = Int(match.3 ?? "0"), minute < 60,
            second < 60
        else { return nil }
        if let half = match.4?.lowercased() {
            return (1...12).contains(hour) ? (hour % 12 + (half == "p" ? 12 : 0), minute, second) : nil
        }
        return match.2 != nil && (hour < 24 || (hour, minute, second) == (24, 0, 0)) ? (hour, minute, second) : nil
    }

    /// `Z`, `UTC`, `+02:00`, `+0200`, `+02`, `Europe/Berlin` or `CEST`.
    private static func zone(_ text: String) -> ZoneRules? {
        text.contains("/") ? ZoneRules(named: text) : zone(abbreviation: text).map { ZoneRules($0) }
    }

    private static func zone(abbreviation text: String) -> TimeZone? {
        if ["Z", "UTC", "GMT"].contains(text.uppercased()) { return TimeZone(secondsFromGMT: 0) }
        if let offset = text.wholeMatch(of: #/(?i:UTC|GMT)?([+-])(\d\d?):?(\d\d)?/#) {
            let (hours, minutes) = (Int(offset.2) ?? 0, offset.3.flatMap { Int($0) } ?? 0)
            guard hours <= 14, minutes < 60 else { return nil }
            return TimeZone(secondsFromGMT: (offset.1 == "-" ? -1 : 1) * (hours * 3_600 + minutes * 60))
        }
        return TimeZone(abbreviation: text.uppercased())
    }
}
