extension ClassDate {
    /// Why the value of a field is not a time.
    package enum Problem: Error, Equatable {
        case invalid
        /// The clocks skip it when daylight saving time begins.
        case skipped
    }

    /// Years outside this range are rejected as typos.
    package static let years = 2000...2099

    /// Parses the value of a `datetime-local` field. If that local time occurs twice, returns the later one.
    package func seconds(fieldValue text: String) throws -> Int64 {
        guard let match = text.wholeMatch(of: #/([0-9]{4})-([0-9]{2})-([0-9]{2})[T ]([0-9]{2}):([0-9]{2})(?::00)?/#),
            let year = Int(match.1), Self.years.contains(year),
            let midnight = LocalTime.midnight(year: year, month: Int(match.2), day: Int(match.3)),
            let hour = Int64(match.4), hour < 24, let minute = Int64(match.5), minute < 60
        else { throw Problem.invalid }
        guard let seconds = zone.instants(atLocalTime: midnight + hour * 3_600 + minute * 60).last else {
            throw Problem.skipped
        }
        return seconds
    }

    /// The same time of day, `days` later. If a clock change skips that time, it moves forward by the size of the gap.
    package func adding(days: Int, to seconds: Int64) -> Int64 {
        let wall = seconds + zone.offset(at: seconds) + Int64(days) * LocalTime.day
        return zone.instants(atLocalTime: wall).last ?? wall - zone.offset(at: wall - LocalTime.day)
    }
}
