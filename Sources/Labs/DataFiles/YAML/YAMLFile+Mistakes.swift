import Wording

/// Finds the cause of an error in the text, where the parser only knows its effect.
extension YAMLFile {
    /// The last character that only looks like a space, or like nothing, and is next to YAML's syntax.
    ///
    /// YAML reads it as text, so it causes an error about something else, on its line or a later one.
    ///
    /// - Parameter line: The line of that error; nil searches the whole text.
    package static func invisibleCharacter(in text: String, upTo line: Int? = nil) -> DataProblem? {
        for (number, line) in Array(zip(1...max(line ?? .max, 1), lines(of: text))).reversed() {
            var quote: Unicode.Scalar?
            // The first invisible character after a visible one answers for all of their run.
            var isChecked = false
            for (index, scalar) in line.enumerated() {
                if quote != nil {
                    if scalar == quote { quote = nil }
                } else if scalar == "\"" || scalar == "'" {
                    quote = scalar
                } else if scalar == "#" {
                    break
                } else if let name = InvisibleCharacter.name(of: scalar), !isChecked {
                    isChecked = true
                    guard isBesideSyntax(index, in: line) else { continue }
                    let remedy = InvisibleCharacter.remedy(for: scalar)
                    return DataProblem(line: number, column: index + 1, "\(name) is not allowed here", remedy)
                }
                if scalar != " ", InvisibleCharacter.name(of: scalar) == nil { isChecked = false }
            }
        }
        return nil
    }

    /// Whether only spaces separate an index from the start or end of the line, or from a YAML indicator.
    package static func isBesideSyntax(_ index: Int, in line: [Unicode.Scalar]) -> Bool {
        let isSpace: (Unicode.Scalar) -> Bool = { $0 == " " || InvisibleCharacter.name(of: $0) != nil }
        let before = line[..<index].last { !isSpace($0) }
        let after = line[(index + 1)...].first { !isSpace($0) }
        guard let before, let after else { return true }
        return ":-[{,".unicodeScalars.contains(before) || ":]}".unicodeScalars.contains(after)
    }

    /// Without a byte order mark at the start, and without carriage returns.
    private static func lines(of text: String) -> [[Unicode.Scalar]] {
        text.unicodeScalars.drop { $0 == "\u{FEFF}" }.split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.filter { $0 != "\r" } }
    }
}
