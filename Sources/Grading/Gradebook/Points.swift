import Foundation

/// Points as gradebooks write them.
enum Points {
    /// Reads `7.5`, `7,50`, `1,000.00` and `1.000,00`; nil for anything else.
    static func value(_ cell: String) -> Double? {
        var text = cell.precomposedStringWithCompatibilityMapping.filter { !$0.isWhitespace }
        guard text.wholeMatch(of: #/-?[0-9]*([.,][0-9]+)*/#) != nil else { return nil }
        text =
            hasDecimalComma(text)
            ? text.replacing(".", with: "").replacing(",", with: ".") : text.replacing(",", with: "")
        return Double(text).flatMap { $0.isFinite ? $0 : nil }
    }

    /// A single comma before three digits separates thousands: the platforms export two decimals.
    static func hasDecimalComma(_ cell: String) -> Bool {
        guard let comma = cell.lastIndex(of: ","), case let digits = cell[comma...].dropFirst(), !digits.contains(".")
        else { return false }
        return digits.count != 3 || cell.contains(".")
    }

    /// To the two decimals that the platforms keep.
    static func rounded(_ value: Double) -> Double { (value * 100).rounded() / 100 }

    /// Without trailing zeros.
    static func text(_ value: Double, decimalComma: Bool = false) -> String {
        String(format: "%.2f", value).replacing(/\.?0+$/, with: "").replacing(".", with: decimalComma ? "," : ".")
    }
}
