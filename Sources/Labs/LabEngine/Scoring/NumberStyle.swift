import LabFormat

/// How the language of a lab writes numbers.
///
/// The table follows Unicode's CLDR. It is not taken from the system, because verdicts must not depend on the machine.
struct NumberStyle: Sendable, Hashable {
    let decimalSeparator: Character

    static let point = NumberStyle(decimalSeparator: ".")
    static let comma = NumberStyle(decimalSeparator: ",")

    private static let commaLanguages = words(
        """
        af az be bg br bs ca cs da de el eo es et eu fi fo fr fy gl hr hu hy id is it ka kk ky lb lo lt lv mk nb nl nn no \
        pl pt ro ru sk sl sq sr sv tk tr tt uk uz vi
        """)
    /// Regions that differ from the rest of their language.
    private static let pointRegions = words(
        "de-ch de-li it-ch es-419 es-do es-gt es-hn es-mx es-ni es-pa es-pe es-pr es-sv es-us")
    private static let commaRegions = words("ar-dz ar-ma ar-tn en-za")

    private static func words(_ text: String) -> Set<String> { Set(text.split(separator: " ").map(String.init)) }

    /// The numbers that a typed answer can mean. The shell's own notation is always one reading, so in German `21,400`
    /// is both 21.4 and 21400.
    func readings(of text: String) -> [Double] {
        let english = Double(Answers.ungrouped(text).trimmed)
        return [english, self == .point ? nil : local(text.trimmed)].compactMap(\.self).filter(\.isFinite)
    }

    /// Thousands may be grouped with points or spaces.
    private func local(_ text: String) -> Double? {
        let digits = String(text.map { $0.wholeNumberValue.flatMap { $0 < 10 ? Character("\($0)") : nil } ?? $0 })
        let parts = digits.split(separator: decimalSeparator, omittingEmptySubsequences: false)
        let groups = parts[0].split(omittingEmptySubsequences: false) {
            $0 == "." || $0 == "\u{66C}" || $0.isWhitespace
        }
        let isGrouped = groups.dropFirst().allSatisfy { $0.count == 3 } && groups[0].trimmingPrefix("-").first != "0"
        guard parts.count <= 2, groups.count == 1 || isGrouped && !groups[0].isEmpty else { return nil }
        return Double(([groups.joined()] + parts.dropFirst().map(String.init)).joined(separator: "."))
    }

    /// Formats a number for use in a sentence. Long fractions are rounded to two decimals, or to two significant digits
    /// below 0.1.
    func text(_ number: Double) -> String {
        if let whole = Int64(exactly: number) { return String(whole) }
        let isShort = number.magnitude >= 0.001 && (number * 10_000).rounded() / 10_000 == number
        var places = isShort ? 4 : 2
        var size = number.magnitude
        while !isShort, size < 0.1, places < 12 {
            size *= 10
            places += 1
        }
        let digits = QuantityText.number(number, places: places).filter { $0 != "," }
        return String(digits.map { $0 == "." ? decimalSeparator : $0 })
    }
}

extension NumberStyle {
    /// - Parameter language: a BCP 47 tag.
    init(language: String?) {
        let parts = (language ?? "").lowercased().split(separator: "-").map(String.init)
        let name = parts.first ?? ""
        let regions = Set(parts.dropFirst().map { "\(name)-\($0)" })
        if !regions.isDisjoint(with: Self.pointRegions) {
            decimalSeparator = "."
        } else if Self.commaLanguages.contains(name) || !regions.isDisjoint(with: Self.commaRegions) {
            decimalSeparator = ","
        } else {
            decimalSeparator = name == "fa" || name == "ar" ? "\u{66B}" : "."
        }
    }
}

extension Lab {
    var numberStyle: NumberStyle { language == nil ? .point : NumberStyle(language: language) }
}
