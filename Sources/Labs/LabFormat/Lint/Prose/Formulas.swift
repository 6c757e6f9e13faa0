/// Finds what GitHub shows as a formula: `$x^2$` and `$$ ... $$`, but not prices, `$match` or `${name}`.
enum Formulas {
    /// The offsets of the opening dollar signs in a paragraph whose code and escapes are overwritten.
    static func find(in text: ArraySlice<UInt8>) -> [Int] {
        guard text.contains(Byte.dollar) else { return [] }
        var found: [Int] = []
        var opening: ArraySlice<UInt8>?
        for run in text.split(whereSeparator: { $0 != Byte.dollar }) {
            let before = text[..<run.startIndex].last ?? Byte.space
            let after = text[run.endIndex...].first ?? Byte.space
            if after == Byte.openBrace { continue }
            let isDisplay = run.count == 2
            if let start = opening, start.count == run.count, isDisplay || before > Byte.space,
                !Byte.isAlphanumeric(after), isDisplay || isFormula(text[start.endIndex..<run.startIndex])
            {
                found.append(start.startIndex)
                opening = nil
            } else {
                let opens = (before <= Byte.space || "(|".utf8.contains(before)) && (isDisplay || after > Byte.space)
                opening = opens && run.count <= 2 ? run : nil
            }
        }
        return found
    }

    /// `$set on grades.$` ends with MongoDB's positional operator.
    private static func isFormula(_ content: ArraySlice<UInt8>) -> Bool {
        !content.contains(Byte.newline) && !".(\"'".utf8.contains(content.last ?? Byte.period)
    }
}
