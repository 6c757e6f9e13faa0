import DataFiles
import PromQL
import QueryLanguage

/// A file with PromQL in it, or an expression that was typed.
struct SourceFile {
    let name: String
    let text: String

    /// Prometheus ignores the empty document after a final `---`.
    var withoutFinalDocumentMarker: SourceFile {
        var lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        let isBlank = { (line: Substring) in line.drop { $0 == " " }.first.map { $0 == "#" } ?? true }
        guard let last = lines.lastIndex(where: { !isBlank($0) }),
            lines[last] == "---" || lines[last].hasPrefix("--- ") && isBlank(lines[last].dropFirst(3))
        else { return self }
        // What precedes the marker must be complete: it could be inside a quoted value.
        do { _ = try YAMLFile.parse(lines[..<last].joined(separator: "\n"), as: .lenient) } catch { return self }
        lines[last] = ""
        return SourceFile(name: name, text: lines.joined(separator: "\n"))
    }

    func locate(_ problem: DataProblem) -> CommandError {
        .inFile(
            name, line: problem.line ?? 1, column: problem.column, problem.message + ".", hint: problem.remedy + ".")
    }

    /// - Parameter value: The YAML value that holds the expression; nil if the expression is the whole text.
    func locate(_ error: PromQLError, in value: YAMLValue? = nil) -> CommandError {
        let scalars = Array(text.unicodeScalars)
        let index = value.map { Self.index(of: error.offset, in: $0, of: scalars) } ?? error.offset
        let before = scalars.prefix(index)
        let column = index - (before.lastIndex(of: "\n") ?? -1)
        return .inFile(name, line: 1 + before.count { $0 == "\n" }, column: column, error.message, hint: error.hint)
    }

    /// A value has lost its quotes, escapes and indentation, so its characters are looked up one after the other.
    private static func index(of offset: Int, in value: YAMLValue, of scalars: [Unicode.Scalar]) -> Int {
        let lines = scalars.split(separator: "\n", omittingEmptySubsequences: false)
        guard let line = lines.dropFirst(value.offset - 1).first else { return 0 }
        var cursor = min(line.startIndex + value.column - 1, line.endIndex)
        if cursor < line.endIndex, line[cursor] == "|" || line[cursor] == ">" { cursor = line.endIndex }
        for (position, scalar) in (value.text ?? "").unicodeScalars.enumerated().prefix(offset + 1) {
            guard !scalar.properties.isWhitespace, let found = scalars[cursor...].firstIndex(of: scalar) else {
                continue
            }
            cursor = position == offset ? found : found + 1
        }
        return cursor
    }
}
