import QueryLanguage
import Wording

/// The horizontal axis of a chart or a scene. Times are seconds.
package struct ChartAxis: Sendable, Hashable {
    package enum Labels: Sendable, Hashable {
        /// Like the sandbox's clock: `0:35:00`.
        case clock
        /// The time of day: `9:05`.
        case hours
        /// `12 min`
        case minutes(since: Double)
        /// Seconds since 1970: `2025-03-01`, `2025-03-01 14:30`.
        case dates
        case numbers
        /// Such as numbers of shards, with no ticks between them.
        case wholeNumbers
        /// A value is an index into these names.
        case names([String])
    }

    package let start: Double
    package let end: Double
    package let labels: Labels

    /// A range that is too narrow to divide is widened.
    package init(_ range: ClosedRange<Double>, labels: Labels = .clock) {
        let least = range.upperBound.magnitude * 1e-12 + 1e-300
        let margin = range.upperBound - range.lowerBound > least ? 0 : max(least, 1)
        start = range.lowerBound - margin
        end = range.upperBound + margin
        self.labels = labels
    }

    /// A value's position, from 0 to 1.
    package func share(_ value: Double) -> Double { min(max((value - start) / (end - start), 0), 1) }

    package func value(atShare share: Double) -> Double { start + share * (end - start) }

    /// Round values on the axis, at most `steps` + 1.
    package func ticks(steps: Int) -> [Double] {
        if labels == .dates, end - start > Double(max(steps, 1)) * Self.day { return dateTicks(steps: max(steps, 1)) }
        let (origin, unit): (Double, Double?) =
            switch labels {
            case .clock, .dates, .names, .wholeNumbers: (0, 1)
            case .hours: (0, 60)
            case .minutes(let since): (since, 60)
            case .numbers: (0, nil)
            }
        let range = (start - origin)...(end - origin)
        let count = unit.map { min(Double(steps), (end - start) / $0) } ?? Double(steps)
        return ChartScale(covering: range, steps: Int(count), isTime: unit != nil && labels != .wholeNumbers).ticks
            .filter { range.contains($0) && $0.truncatingRemainder(dividingBy: unit ?? $0.ulp) == 0 }
            .map { $0 + origin }
    }

    package func label(_ value: Double) -> String {
        switch labels {
        case .clock: Self.clock(value)
        case .hours: Self.timeOfDay(value)
        case .minutes(let since): Figure.decimal((value - since) / 60, places: 1) + " min"
        case .dates: Self.date(value)
        case .numbers, .wholeNumbers: Figure.compact(value, span: end - start)
        case .names(let names): value >= 0 && value < Double(names.count) ? names[Int(value)] : ""
        }
    }

    package static func timeOfDay(_ time: Double) -> String {
        String(clock(time.truncatingRemainder(dividingBy: 86_400)).dropLast(3))
    }

    package static func clock(_ time: Double) -> String { Figure.timeOfDay(seconds: Int64(min(max(time, 0), 1e15))) }

    /// In UTC, without a time of day or seconds that are zero.
    static func date(_ time: Double) -> String {
        let parts = DateFormat.iso(Int64(min(max(time, -1e15), 1e15)) * 1_000).split { "T.".contains($0) }
        guard parts.count > 1 else { return "?" }
        guard parts[1] != "00:00:00" else { return String(parts[0]) }
        return "\(parts[0]) \(parts[1].dropLast(parts[1].hasSuffix(":00") ? 3 : 0))"
    }

    private static let day: Double = 86_400
    private static let averageMonth: Double = 30.436875 * day

    /// Midnights, or over a long time the first days of months or years.
    private func dateTicks(steps: Int) -> [Double] {
        let least = (end - start) / Double(steps)
        let days = [2, 7, 14].map { $0 * Self.day }.first { $0 >= least }
        let months =
            [1, 2, 3, 6].first { $0 * Self.averageMonth >= least }
            ?? 12 * ChartScale(covering: 0...least / Self.averageMonth / 12, steps: 1).high.rounded(.up)
        let step = days ?? months * Self.averageMonth
        // Steps of years count from 2000, so that they fall on round ones.
        let origin = 360 * Self.averageMonth
        let first = origin + ((start - origin) / step).rounded(.down) * step
        return (0...steps + 1).compactMap { index in
            let time = first + Double(index) * step
            guard days == nil else { return (time / Self.day).rounded(.down) * Self.day }
            let middle = (time / Self.day + 15).rounded(.down) * Self.day
            return Double(Self.date(middle).suffix(2)).map { middle - ($0 - 1) * Self.day }
        }.filter { (start...end).contains($0) }
    }
}
