import LabViews

/// Counts the rows of the window that the last input and its output take.
final class WindowRows {
    private var used = 0

    /// How many more fit above the prompt.
    var free: Int { TerminalFacts.rows - used - 1 }

    func begin(with input: String, on surface: Surface) {
        used = 0
        add(input, on: surface)
    }

    func add(_ text: String, on surface: Surface) {
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            used += 1 + (TextWidth.of(line) - 1) / surface.width
        }
    }
}
