import Wording

extension Markup.StringInterpolation {
    /// A coordinate or a length with one decimal, formatted the same on every machine.
    package mutating func appendInterpolation(px value: Double) {
        guard abs(value) < 1e15 else { return appendInterpolation(Figure.decimal(value, places: 1)) }
        // A playback has tens of thousands of coordinates, so this builds no string.
        let tenths = UInt64(abs(value) * 10 + 0.5)
        if value < 0, tenths > 0 { appendLiteral("-") }
        append(digitsOf: tenths / 10)
        guard tenths % 10 > 0 else { return }
        appendLiteral(".")
        append(digitsOf: tenths % 10)
    }
}
