import Wording

extension ChartData {
    package func figure(_ value: Double) -> String {
        unit.isEmpty && span.y > 0 && value.magnitude >= 1
            ? Figure.compact(value, span: span.y) : Self.figure(value, unit: unit)
    }

    func decimal(_ value: Double) -> String { Figure.decimal(value, span: span.y) }

    /// A value with its unit: `250 ms`, `36.4 GB`, `1.2 k/s`. A unit that is a word is left to the title.
    package static func figure(_ value: Double, unit: String) -> String {
        guard value != 0 || ["%", "of 1"].contains(unit) else { return "0" }
        let isRate = unit.hasSuffix("/s")
        let isOrdinary = value >= 0 && value < 1e15
        let places = value.magnitude < 0.001 ? 6 : 3
        let number = value.magnitude < 1 ? Figure.decimal(value, places: places) : nil
        let figure: String =
            switch unit.dropLast(isRate ? 2 : 0) {
            case "s" where isOrdinary: Figure.span(seconds: value)
            case "ms" where isOrdinary: Figure.span(ms: value)
            case "bytes" where isOrdinary: Figure.bytes(Int64(value))
            case "of 1" where isOrdinary: percentage(value * 100)
            case "%" where isOrdinary: percentage(value)
            case "$" where isOrdinary: Figure.dollars(value)
            case let symbol where !isRate && (1...3).contains(symbol.count): "\(Figure.compact(value)) \(symbol)"
            default: number ?? Figure.compact(value)
            }
        return isRate ? figure + "/s" : figure
    }

    /// The unit, if `figure` leaves it out and the title does not have it.
    package var unitNote: String? {
        let isInFigures = (1...3).contains(unit.count) || ["of 1", "bytes", "bytes/s"].contains(unit)
        return isInFigures || yTitle.isEmpty || title.lowercased().contains(yTitle.lowercased()) ? nil : yTitle
    }

    /// Goals are often close to either end, where a decimal matters.
    private static func percentage(_ percent: Double) -> String {
        Figure.decimal(percent, places: (10...90).contains(percent) ? 0 : 1) + " %"
    }
}
