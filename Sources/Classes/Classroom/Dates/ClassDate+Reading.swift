import Foundation

/// Reads the deadlines of forms and of the command line.
extension ClassDate {
    /// Why a text is not a time.
    package enum Problem: Error, Equatable {
        case notADate
        case invalidDate
        case invalidTime
        case unknownZone
        /// The text names no zone, and there is no default.
        case missingZone
        /// The clocks skip it when daylight saving time begins.
        case skipped(zone: String)
    }

    package struct Reading {
        package let seconds: Int64
        /// Nil if the text names none.
        package let zoneName: String?
    }

    /// Forms reject other years as typos.
    package static let years = 2000...2099
    /// The start of the last day of `years`, in UTC.
    package static let lastDeadline: Int64 = LocalTime.seconds(year: years.upperBound, month: 12, day: 31)

    /// Parses the value of a `datetime-local` field.
    package func seconds(fieldValue text: String) throws(Problem) -> Int64 {
        let seconds = try Self.read(text, in: zone).seconds
        guard hasValidYear(seconds) else { throw .invalidDate }
        return seconds
    }

    /// Reads `2026-10-01 18:00`, `2026-10-01 11:59 PM` and ISO 8601, each with an optional time zone. A date alone is the
    /// end of that day, and a time that occurs twice is the later one.
    package static func read(_ text: String, in local: ZoneRules?) throws(Problem) -> Reading {
        // Platforms put a narrow no-break space before PM.
        let spaced = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard let date = spaced.prefixMatch(of: #/(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d),?/#) else { throw .notADate }
        var rest = spaced[date.range.upperBound...]
        guard let time = timeOfDay(removingFrom: &rest) else { throw .invalidTime }
        let zoneName = rest.trimmingCharacters(in: .whitespaces)
        guard let zone = zoneName.isEmpty ? local : zone(named: zoneName) else {
            guard let first = zoneName.first else { throw .missingZone }
            throw first.isNumber || first.isPunctuation && first != "-" ? .invalidTime : .unknownZone
        }
        guard let midnight = LocalTime.midnight(year: Int(date.1), month: Int(date.2), day: Int(date.3)) else {
            throw .invalidDate
        }
        guard let seconds = instant(at: time, after: midnight, in: zone) else { throw .skipped(zone: zone.name) }
        return Reading(seconds: seconds, zoneName: zoneName.isEmpty ? nil : zoneName)
    }

    private static func instant(at time: Int64, after midnight: Int64, in zone: ZoneRules) -> Int64? {
        guard time >= LocalTime.day - 1 else { return zone.instants(atLocalTime: midnight + time).last }
        // Some zones skip or repeat the hour before or after midnight.
        let next = midnight + LocalTime.day
        let end = zone.instants(atLocalTime: next - 1).last.map { $0 + 1 } ?? zone.instants(atLocalTime: next).first
        return end.map { $0 + time - LocalTime.day }
    }

    /// In seconds since midnight. The end of the day if the text does not start with a time; nil if the time is invalid.
    private static func timeOfDay(removingFrom text: inout Substring) -> Int64? {
        let form = #/(?i)[T ]+(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?)?(?: ?([ap])\.?m\.?(?![a-z]))?/#
        guard let match = text.prefixMatch(of: form) else { return LocalTime.day - 1 }
        text = text[match.range.upperBound...]
        guard var hour = Int64(match.1), let minute = Int64(match.2 ?? "0"), let second = Int64(match.3 ?? "0"),
            minute < 60, second < 60
        else { return nil }
        if let half = match.4?.lowercased() {
            guard (1...12).contains(hour) else { return nil }
            hour = hour % 12 + (half == "p" ? 12 : 0)
        } else if match.2 == nil {
            return nil
        }
        let time = hour * 3_600 + minute * 60 + second
        return time <= LocalTime.day ? time : nil
    }

    /// `Z`, `UTC`, `+02:00`, `+0200`, `+02` or `Europe/Berlin`. Abbreviations such as `CST` and `IST` are ambiguous.
    private static func zone(named text: String) -> ZoneRules? {
        if text.contains("/") { return ZoneRules(named: text) }
        if ["Z", "UTC", "GMT"].contains(text.uppercased()) { return ZoneRules(.gmt) }
        guard let offset = text.wholeMatch(of: #/(?i:UTC|GMT)?([+-])(\d\d?):?(\d\d)?/#), let hours = Int(offset.2),
            let minutes = Int(offset.3 ?? "0"), hours <= 14, minutes < 60
        else { return nil }
        let sign = offset.1 == "-" ? -1 : 1
        return TimeZone(secondsFromGMT: sign * (hours * 3_600 + minutes * 60)).map { ZoneRules($0) }
    }
}
