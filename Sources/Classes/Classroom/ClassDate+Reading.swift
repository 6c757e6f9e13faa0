import Foundation

extension ClassDate {
    /// Why the value of a field is not a time.
    package enum Problem: Error, Equatable {
        case invalid
        /// The clocks skip it when daylight saving time begins.
        case skipped
    }

    /// Other years are typing mistakes.
    package static let years = 2000...2099

    /// Reads the value of a `datetime-local` field. Of a time that occurs twice, it takes the later one.
    package func seconds(fieldValue text: String) throws -> Int64 {
        guard let match = text.wholeMatch(of: #/([0-9]{4})-([0-9]{2})-([0-9]{2})[T ]([0-9]{2}):([0-9]{2})(?::00)?/#),
            let year = Int(match.1), Self.years.contains(year)
        else { throw Problem.invalid }
        var utc = Calendar(identifier: .gregorian)
        utc.timeZone = .gmt
        let parts = DateComponents(
            year: year, month: Int(match.2), day: Int(match.3), hour: Int(match.4), minute: Int(match.5))
        guard parts.isValidDate(in: utc), let wall = utc.date(from: parts) else { throw Problem.invalid }
        guard let seconds = instant(atWallClock: Int64(wall.timeIntervalSince1970)) else { throw Problem.skipped }
        return seconds
    }

    /// The same time of day, some days later. If the clocks skip it, the time is as much later as they jump.
    package func adding(days: Int, to seconds: Int64) -> Int64 {
        let wall = seconds + offset(at: seconds) + Int64(days) * Self.day
        return instant(atWallClock: wall) ?? wall - offset(at: wall - Self.day)
    }

    private static let day: Int64 = 24 * 60 * 60

    /// - Parameter wall: The local time, counted as if it were UTC.
    private func instant(atWallClock wall: Int64) -> Int64? {
        let candidates: [Int64] = [wall - offset(at: wall - Self.day), wall - offset(at: wall + Self.day)]
        return candidates.filter { $0 + offset(at: $0) == wall }.max()
    }

    private func offset(at seconds: Int64) -> Int64 {
        Int64(calendar.timeZone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds))))
    }
}
