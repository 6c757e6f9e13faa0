import ShellSyntax

/// Recognises expressions that their author probably meant as plain text.
enum PlainAnswer {
    /// How the expression is read instead; nil if it looks like an intended calculation.
    static func misreading(of source: String, parsed expression: Expression) -> String? {
        switch expression.kind {
        case .sequence(let parts):
            switch parts.first?.kind {
            case .call, .assign, .update: return nil
            default: return "`\(source)` is read as an expression, so only the value after the last comma counts"
            }
        case .binary(.subtract, _, _), .binary(.divide, _, _):
            return isDateOrRange(source) ? "`\(source)` is read as a calculation, not as a date or range" : nil
        default: return nil
        }
    }

    /// The remedy for a number with grouped thousands, such as `1,500`.
    static func numberRemedy(for source: String) -> String? {
        guard source.wholeMatch(of: /-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?/) != nil else { return nil }
        return "Write the number without commas: `\(source.filter { $0 != "," })`"
    }

    /// `2026-10-15`, `15/10/2026`, `3-5` and `3 - 5`, but not `1/2` or `10 - 3`.
    private static func isDateOrRange(_ source: String) -> Bool {
        if let numbers = numbers(in: source, separator: "-") {
            return !source.contains(" ") || numbers.count == 2 && numbers[0] < numbers[1]
        }
        return !source.contains(" ") && numbers(in: source, separator: "/")?.count == 3
    }

    private static func numbers(in source: String, separator: Character) -> [Double]? {
        let parts = source.split(separator: separator, omittingEmptySubsequences: false)
        let numbers = parts.compactMap { Double($0.trimmed) }
        return numbers.count == parts.count && numbers.count > 1 ? numbers : nil
    }

    /// Whether an expression that does not compile is a word, a phrase, a date or a time rather than broken code.
    static func looksLikeText(_ source: String) -> Bool {
        let hasMember = source.contains(".") && source.contains(where: \.isLetter)
        return !hasMember && source.allSatisfy { $0.isLetter || $0.isNumber || " _-:.,/".contains($0) }
    }
}
