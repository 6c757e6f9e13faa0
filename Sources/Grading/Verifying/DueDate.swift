package import Foundation

/// The time until which points count.
package struct DueDate {
    package let date: Date
    /// The time as it is taken, for the instructor to check.
    package let text: String

    package var seconds: Int64 { Int64(date.timeIntervalSince1970) }

    /// Reads `2026-10-01 18:00`, perhaps with seconds and a time zone; a date alone is the end of that day.
    package init(_ text: String, local: TimeZone = .current) throws(GradingError) {
        let form = #/(\d{4})-(\d\d?)-(\d\d?)(?:[T ]+(\d\d?):(\d\d)(?::(\d\d))?)?\s*(\S*)/#
        guard let match = text.trimmingCharacters(in: .whitespaces).wholeMatch(of: form) else {
            throw Self.invalid(text, "is not a valid date")
        }
        let parts = match.output
        guard let zone = parts.7.isEmpty ? local : Self.zone(String(parts.7)) else {
            throw Self.invalid(text, "has an unknown time zone")
        }
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = zone
        let number = { (part: Substring?, missing: Int) in part.flatMap { Int($0) } ?? missing }
        let hasTime = parts.4 != nil
        let components = DateComponents(
            calendar: calendar, timeZone: zone, year: number(parts.1, 0), month: number(parts.2, 0),
            day: number(parts.3, 0), hour: number(parts.4, 23), minute: number(parts.5, 59),
            second: number(parts.6, hasTime ? 0 : 59))
        guard components.isValidDate(in: calendar), let date = calendar.date(from: components) else {
            throw Self.invalid(text, "is not a valid date")
        }
        self.date = date
        let taken = parts.7.isEmpty ? "local time zone \(zone.identifier)" : "time zone \(parts.7)"
        self.text = "Deadline: \(DateFormatting.wall(Int64(date.timeIntervalSince1970))) (\(taken))."
    }

    private static func invalid(_ text: String, _ what: String) -> GradingError {
        GradingError("--due \"\(text)\" \(what). Use \"2026-10-01 18:00\" or \"2026-10-01 18:00 +02:00\".")
    }

    /// `Z`, `UTC`, `+02:00`, `+0200`, `+02`, `Europe/Berlin` or `CEST`.
    private static func zone(_ text: String) -> TimeZone? {
        if ["Z", "UTC", "GMT"].contains(text.uppercased()) { return TimeZone(secondsFromGMT: 0) }
        if let offset = text.wholeMatch(of: #/([+-])(\d\d):?(\d\d)?/#) {
            let (hours, minutes) = (Int(offset.2) ?? 0, offset.3.flatMap { Int($0) } ?? 0)
            guard hours <= 14, minutes < 60 else { return nil }
            return TimeZone(secondsFromGMT: (offset.1 == "-" ? -1 : 1) * (hours * 3_600 + minutes * 60))
        }
        return text.contains("/") ? TimeZone(identifier: text) : TimeZone(abbreviation: text.uppercased())
    }
}
