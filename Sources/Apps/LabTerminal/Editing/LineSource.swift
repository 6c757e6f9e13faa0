/// The result of reading a line.
enum InputLine: Equatable {
    case text(String)
    /// Control-C: what was typed is dropped.
    case interrupted
    case end
}

/// Where a session's lines come from: a learner at a terminal, or a script.
protocol LineSource: AnyObject {
    /// Whether somebody types the lines and reads what is shown in between.
    var isTyped: Bool { get }
    /// Returns the next line; a script shows the prompt with it, so that a transcript reads as typed.
    func next(prompt: String) throws -> InputLine
    /// What is there already behind the last line; for typed lines a paste, as typing takes longer.
    func upcoming() -> UpcomingLine
    /// Adds a complete input to the history.
    func addToHistory(_ input: String)
    /// Shows this output while waiting for a line.
    func allow(_ asyncOutput: AsyncOutput)
    /// Discards lines that were pasted or typed ahead.
    func discardTypeahead()
}

extension LineSource {
    func allow(_ asyncOutput: AsyncOutput) {}
    func discardTypeahead() {}
}
