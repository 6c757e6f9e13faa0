import LabShell
import LabViews

/// An error with a caret under the place that it points to.
struct ErrorText {
    let surface: Surface

    /// Directly under the typed line, only the caret is shown; otherwise the line is repeated above it. In a narrow
    /// window, a line that does not fit is truncated.
    func rows(_ error: ShellError, in source: String, promptWidth: Int?) -> [String] {
        let fits = !surface.isWindow || TextWidth.of(source) + (promptWidth ?? 0) <= surface.width
        var rows = Self.rows(error.rendered(source: source, promptWidth: fits ? promptWidth : nil))
        guard surface.isWindow, let place = rows.prefix(2).firstIndex(where: Self.hasCaret) else { return rows }
        var column = rows[place].prefix { $0 == " " }.count
        let message = String(rows[place].dropFirst(column + 2))
        if place == 1, TextWidth.of(rows[0]) > surface.width {
            let cut = max(column - surface.width / 2, 0)
            rows[0] = String(rows[0].dropFirst(cut)).cut(to: surface.width)
            column -= cut
        }
        rows.replaceSubrange(place...place, with: pointing(column, message))
        return Array(rows.prefix(place)) + rows.dropFirst(place).flatMap { surface.sentence($0) }
    }

    /// The caret with the message beside it, or below it if there is too little space.
    private func pointing(_ column: Int, _ message: String) -> [String] {
        let caret = String(repeating: " ", count: column) + "^"
        let isNarrow = TextWidth.of(message) + column + 2 > surface.width && column > surface.width / 2
        if isNarrow { return [caret] + surface.sentence(message) }
        return TextWrapping.wrap(message, width: surface.width, first: caret + " ", rest: "  ")
    }

    private static func hasCaret(_ row: String) -> Bool { row.drop { $0 == " " }.hasPrefix("^ ") }

    static func rows(_ text: String) -> [String] {
        var rows = TerminalText.clean(text).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        if rows.last?.isEmpty == true { rows.removeLast() }
        return rows
    }
}
