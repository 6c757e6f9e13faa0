import BSON

/// A time zone: a fixed distance from UTC, or a named zone with summer time by today's rules.
struct DateZone: Sendable, Hashable {
    /// When clocks are an hour ahead.
    enum SummerTime: Sendable, Hashable {
        case never
        /// From the last Sunday in March to the last one in October, at 01:00 UTC.
        case european
        /// From the second Sunday in March to the first one in November, until 2006 from the first one in April to the last
        /// one in October, at 02:00 local time.
        case american
    }

    /// Milliseconds east of UTC, without summer time.
    private let standard: Int64
    private let summer: SummerTime
    /// Whether it is UTC itself, and not another zone with the same time.
    let isUTC: Bool

    static let utc = DateZone(minutes: 0, .never, isUTC: true)

    private init(minutes: Int64, _ summer: SummerTime, isUTC: Bool = false) {
        standard = minutes * 60_000
        self.summer = summer
        self.isUTC = isUTC
    }

    /// "UTC", "+02", "+0530", "-04:45" or a name such as "Europe/Berlin"; nil for others.
    init?(_ text: String) {
        if text == "UTC" {
            self = .utc
            return
        }
        if let named = Self.named(text) {
            self = named
            return
        }
        var digits = text.utf8.dropFirst().map { Int64($0) - 0x30 }
        if digits.count == 5, digits[2] == 0x3A - 0x30 { digits.remove(at: 2) }
        guard let sign = text.utf8.first, sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-"),
            digits.count == 2 || digits.count == 4, digits.allSatisfy({ (0...9).contains($0) })
        else { return nil }
        let minutes = (digits[0] * 10 + digits[1]) * 60 + (digits.count == 4 ? digits[2] * 10 + digits[3] : 0)
        self.init(minutes: sign == UInt8(ascii: "-") ? -minutes : minutes, .never, isUTC: minutes == 0)
    }

    /// Milliseconds east of UTC at a point in time.
    func offset(at ms: Int64) -> Int64 { standard + (isSummer(ms) ? 3_600_000 : 0) }

    /// The point in time when clocks show a local time. Of two, the one in summer time only if so preferred; for one that
    /// is left out, the time after the gap.
    func milliseconds(fromLocal local: Int64, preferringSummer: Bool = false) -> Int64 {
        let late = local &- standard
        let early = late &- 3_600_000
        return isSummer(early) && (preferringSummer || isSummer(late)) ? early : late
    }

    func isSummer(_ ms: Int64) -> Bool {
        guard summer != .never else { return false }
        let year = DateParts(ms, offset: standard).year
        func sunday(_ number: Int64, month: Int64) -> Int64 {
            let first = CalendarTime.day(year: year, month: month, day: 1)
            // Day 3 was a Sunday.
            return (first + DateArithmetic.floorModulo(3 - first, 7) + (number - 1) * 7) * DateArithmetic.dayMs
        }
        func lastSunday(month: Int64) -> Int64 {
            let fifth = sunday(5, month: month)
            return DateParts(fifth).month == month ? fifth : sunday(4, month: month)
        }
        switch summer {
        case .never: return false
        case .european:
            return (lastSunday(month: 3) + 3_600_000..<lastSunday(month: 10) + 3_600_000).contains(ms)
        case .american:
            let (begin, end) =
                year >= 2007
                ? (sunday(2, month: 3), sunday(1, month: 11)) : (sunday(1, month: 4), lastSunday(month: 10))
            return (begin + 7_200_000 - standard..<end + 3_600_000 - standard).contains(ms)
        }
    }
}

extension DateZone {
    private static func named(_ name: String) -> DateZone? {
        for (minutes, summer, names) in zones where names.contains(name) { return DateZone(minutes: minutes, summer) }
        return nil
    }

    /// Zones of the IANA database whose rules have not changed for long.
    private static let zones: [(minutes: Int64, summer: SummerTime, names: [String])] = [
        (0, .never, ["GMT", "Etc/UTC", "Etc/GMT", "Africa/Accra"]),
        (0, .european, ["Europe/London", "Europe/Dublin", "Europe/Lisbon"]),
        (60, .never, ["Africa/Lagos"]),
        (
            60, .european,
            [
                "CET", "Europe/Amsterdam", "Europe/Berlin", "Europe/Brussels", "Europe/Budapest", "Europe/Copenhagen",
                "Europe/Madrid", "Europe/Oslo", "Europe/Paris", "Europe/Prague", "Europe/Rome", "Europe/Stockholm",
                "Europe/Vienna", "Europe/Warsaw", "Europe/Zurich",
            ]
        ),
        (120, .never, ["Africa/Johannesburg"]),
        (
            120, .european,
            ["EET", "Europe/Athens", "Europe/Bucharest", "Europe/Helsinki", "Europe/Kiev", "Europe/Sofia"]
        ),
        (180, .never, ["Africa/Nairobi", "Asia/Riyadh"]), (240, .never, ["Asia/Dubai"]),
        (330, .never, ["Asia/Kolkata", "Asia/Calcutta"]), (420, .never, ["Asia/Bangkok", "Asia/Jakarta"]),
        (480, .never, ["Asia/Hong_Kong", "Asia/Shanghai", "Asia/Singapore", "Asia/Taipei"]),
        (540, .never, ["Asia/Seoul", "Asia/Tokyo"]), (-240, .american, ["America/Halifax"]),
        (-300, .never, ["EST", "America/Bogota", "America/Lima"]),
        (-300, .american, ["EST5EDT", "America/New_York", "America/Toronto", "US/Eastern"]),
        (-360, .american, ["CST6CDT", "America/Chicago", "US/Central"]),
        (-420, .never, ["MST", "America/Phoenix"]), (-420, .american, ["MST7MDT", "America/Denver", "US/Mountain"]),
        (-480, .american, ["PST8PDT", "America/Los_Angeles", "America/Vancouver", "US/Pacific"]),
        (-540, .american, ["America/Anchorage"]), (-600, .never, ["HST", "Pacific/Honolulu"]),
    ]
}
