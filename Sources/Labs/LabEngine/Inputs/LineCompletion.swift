/// Completion of the line that a learner is typing.
package enum LineCompletion {
    /// The name at the end of a line: `addSh` of `sh.addSh`, `$se` of `{ $se`; a session's word with its colon.
    package static func lastWord(of line: String) -> String {
        if line.first == ":" { return line }
        return String(line.reversed().prefix { $0.isLetter || $0.isNumber || "_$".contains($0) }.reversed())
    }
}

extension Session {
    /// Completions of the last word of a line: the session's words after a colon, else names of the shell.
    package func completions(of line: String) -> [String] {
        if line.first == ":" {
            return (TypedLine.inputWords + TypedLine.viewWords).map { ":\($0)" }.filter { $0.hasPrefix(line) }
        }
        return state.complete(line)
    }
}
