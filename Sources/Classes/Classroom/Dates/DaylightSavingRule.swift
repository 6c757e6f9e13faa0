import Foundation

/// The yearly clock changes of a time zone, in the notation of the TZ variable: `CET-1CEST,M3.5.0,M10.5.0/3`.
struct DaylightSavingRule: Sendable {
    private struct Change: Sendable {
        /// `M` for `Mmonth.week.weekday`, `J` for a day that ignores 29 February, or the first digit of a zero-based day.
        let notation: Character?
        let numbers: [Int]
        let timeOfDay: Int64

        init?(_ text: Substring) {
            let parts: [Substring] = text.split(separator: "/")
            notation = text.first
            numbers = (parts.first ?? "").split { !$0.isNumber }.compactMap { UInt16($0).map(Int.init) }
            timeOfDay = parts.count > 1 ? DaylightSavingRule.seconds(parts[1]) : 7_200
            guard numbers.count == (notation == "M" ? 3 : 1) else { return nil }
        }

        func wallClock(in year: Int) -> Int64 {
            let start: (_ month: Int) -> Int64 = { LocalTime.seconds(year: year, month: $0, day: 1) }
            guard notation == "M" else {
                let (month, day): (Int, Int) =
                    notation != "J" ? (1, numbers[0]) : numbers[0] < 60 ? (1, numbers[0] - 1) : (3, numbers[0] - 60)
                return start(month) + Int64(day) * LocalTime.day + timeOfDay
            }
            let first: Int64 = start(numbers[0])
            let weekday: Int = (LocalTime.components(first).weekday ?? 1) - 1
            let days: Int = (numbers[2] + 7 - weekday) % 7 + 7 * (numbers[1] - 1)
            let date: Int64 = first + Int64(days) * LocalTime.day
            // The fifth week stands for the last one.
            return (date < start(numbers[0] + 1) ? date : date - 7 * LocalTime.day) + timeOfDay
        }
    }

    private let standardOffset: Int64
    private var daylightOffset: Int64
    private let start: Change
    private let end: Change

    /// Nil if the text has no clock changes.
    init?(_ text: String) {
        let parts: [Substring] = text.split(separator: ",")
        guard parts.count == 3, let start = Change(parts[1]), let end = Change(parts[2]) else { return nil }
        // A name has only letters, or is in angle brackets. Offsets count west of UTC.
        let offsets: [Int64] = parts[0].split(separator: "<")
            .compactMap { $0.split(separator: ">", omittingEmptySubsequences: false).last }
            .flatMap { $0.split(whereSeparator: \.isLetter) }.map { -Self.seconds($0) }
        guard let standard = offsets.first else { return nil }
        (standardOffset, daylightOffset) = (standard, offsets.count > 1 ? offsets[1] : standard + 3_600)
        (self.start, self.end) = (start, end)
    }

    /// Also reads a fixed offset. Daylight saving time without dates follows the US rules, as in the C library.
    init?(variable text: String) {
        let form = #/(?:[A-Za-z]{3,}|<[^>]+>)[+-]?\d\d?(?::\d\d?){0,2}([A-Za-z<][^,]{2,})?(,.+)?/#
        guard let match = text.wholeMatch(of: form) else { return nil }
        self.init(match.2 == nil ? text + ",M3.2.0,M11.1.0" : text)
        if match.1 == nil { daylightOffset = standardOffset }
    }

    /// In seconds east of UTC.
    func offset(at time: Int64) -> Int64 {
        let year: Int = LocalTime.components(time, offset: standardOffset).year ?? 0
        let from: Int64 = start.wallClock(in: year) - standardOffset
        let until: Int64 = end.wallClock(in: year) - daylightOffset
        let isDaylight: Bool = from < until ? (from..<until).contains(time) : !(until..<from).contains(time)
        return isDaylight ? daylightOffset : standardOffset
    }

    /// Parses `[-]hours[:minutes[:seconds]]`.
    private static func seconds(_ text: Substring) -> Int64 {
        let numbers: [Int64] = text.split { !$0.isNumber }.compactMap { UInt16($0).map(Int64.init) }
        let sum: Int64 = zip(numbers, [3_600, 60, 1]).map(*).reduce(0, +)
        return text.first == "-" ? -sum : sum
    }
}
