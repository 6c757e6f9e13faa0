/// Writes tables for spreadsheets and gradebooks.
package enum CSVText {
    /// Characters at a cell's beginning that make a spreadsheet run it as a formula.
    private static let formulaStarts: Set<Unicode.Scalar> = ["=", "+", "-", "@", "\t", "\r", "\n"]

    package static func text(_ rows: [[String]]) -> String {
        rows.map { $0.map(cell).joined(separator: ",") + "\n" }.joined()
    }

    package static func isFormula(_ text: String) -> Bool {
        text.unicodeScalars.first.map(formulaStarts.contains) ?? false
    }

    /// Escapes a user-entered cell, so that a spreadsheet does not run it as a formula.
    package static func plain(_ text: String) -> String { isFormula(text) ? "'" + text : text }

    /// Quotes a cell if necessary.
    package static func cell(_ text: String) -> String {
        let isSpecial = text.unicodeScalars.contains { [",", ";", "\"", "\n", "\r", "\t"].contains($0) }
        return isSpecial ? "\"" + text.replacing("\"", with: "\"\"") + "\"" : text
    }
}
