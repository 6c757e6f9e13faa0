/// Completion of the line that a learner is typing.
package enum LineCompletion {
    /// The name at the end of a line: `addSh` of `sh.addSh`, `$se` of `{ $se`; a colon command includes its colon.
    package static func lastWord(of line: String) -> String {
        if line.first == ":" { return line }
        return String(line.reversed().prefix { $0.isLetter || $0.isNumber || "_$".contains($0) }.reversed())
    }
}

extension Session {
    /// Completions of the last word of a line: colon commands after a colon, otherwise shell names.
    package func completions(of line: String) -> [String] {
        if line.first == ":" {
            return (TypedLine.inputWords + TypedLine.viewWords).map { ":\($0)" }.filter { $0.hasPrefix(line) }
        }
        return state.complete(line)
    }
}
