import SimKernel

/// Case folding, and the sets that `\p{…}` names.
enum UnicodeProperties {
    /// The range and the other cases of its letters.
    static func allCases(of range: ClosedRange<UInt32>) -> [ClosedRange<UInt32>] {
        let start = cases.partitioningIndex { $0.scalar >= range.lowerBound }
        let end = cases.partitioningIndex { $0.scalar > range.upperBound }
        WorkMeter.spend((end - start) / 64)
        return [range] + cases[start..<end].filter { !range.contains($0.other) }.map { $0.other...$0.other }
    }

    /// A general category such as `L` or `Nd`, or a script such as `Greek` or `Script=Greek`; nil for other names.
    static func set(named text: String) -> PatternNode.CharacterSet? {
        let words = loose(text).split { $0 == "=" || $0 == ":" }
        guard let name = words.last, words.count <= 2 else { return nil }
        if words.count == 2 {
            return ["sc", "script", "scx", "scriptextensions"].contains(words[0]) ? scripts[String(name)] : nil
        }
        if name == "any" { return .anything }
        let wanted: [Substring] = name == "l&" || name == "lc" ? ["lu", "ll", "lt"] : [name]
        var mask: UInt32 = 0
        for (bit, category) in categories.enumerated() where wanted.contains(where: category.name.hasPrefix) {
            mask |= 1 << bit
        }
        return mask == 0 ? scripts[String(name)] : PatternNode.CharacterSet(categories: mask)
    }

    static func categoryBit(of scalar: UInt32) -> UInt32 {
        let category = Unicode.Scalar(scalar)?.properties.generalCategory ?? .surrogate
        return categories.firstIndex { $0.value == category }.map { 1 << $0 } ?? 0
    }

    /// Names are compared without case, spaces, hyphens and underscores.
    private static func loose(_ name: some StringProtocol) -> String {
        name.lowercased().filter { !" -_".contains($0) }
    }

    private static let categories: [(name: String, value: Unicode.GeneralCategory)] = [
        ("ll", .lowercaseLetter), ("lu", .uppercaseLetter), ("lo", .otherLetter), ("lt", .titlecaseLetter),
        ("lm", .modifierLetter), ("nd", .decimalNumber), ("nl", .letterNumber), ("no", .otherNumber),
        ("zs", .spaceSeparator), ("zl", .lineSeparator), ("zp", .paragraphSeparator), ("po", .otherPunctuation),
        ("pc", .connectorPunctuation), ("pd", .dashPunctuation), ("ps", .openPunctuation), ("pe", .closePunctuation),
        ("pi", .initialPunctuation), ("pf", .finalPunctuation), ("mn", .nonspacingMark), ("mc", .spacingMark),
        ("me", .enclosingMark), ("sm", .mathSymbol), ("sc", .currencySymbol), ("sk", .modifierSymbol),
        ("so", .otherSymbol), ("cc", .control), ("cf", .format), ("cs", .surrogate), ("co", .privateUse),
        ("cn", .unassigned),
    ]

    /// Every pair of scalars that differ only in case, sorted.
    private static let cases: [(scalar: UInt32, other: UInt32)] = {
        var pairs: [(scalar: UInt32, other: UInt32)] = []
        for group in UnicodeTable.cases.split(whereSeparator: \.isWhitespace) {
            let scalars = codePoints(group, separator: ",")
            for scalar in scalars {
                for other in scalars where other != scalar { pairs.append((scalar, other)) }
            }
        }
        return pairs.sorted { $0 < $1 }
    }()

    private static let scripts: [String: PatternNode.CharacterSet] = {
        var scripts: [String: PatternNode.CharacterSet] = [:]
        for line in UnicodeTable.scripts.split(separator: "\n") {
            let words = line.split(separator: " ")
            let ranges = words.dropFirst().map { codePoints($0, separator: "-") }.map { $0[0]...$0[1] }
            scripts[loose(words[0])] = PatternNode.CharacterSet(ranges)
        }
        return scripts
    }()

    private static func codePoints(_ text: Substring, separator: Character) -> [UInt32] {
        text.split(separator: separator).compactMap { UInt32($0, radix: 16) }
    }
}
