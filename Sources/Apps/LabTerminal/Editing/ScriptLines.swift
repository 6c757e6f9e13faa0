import DataFiles
import Foundation
import SystemIO

/// Lines of a file, or of standard input or a pipe as they arrive.
final class ScriptLines: LineSource {
    private enum Source {
        case text([String], next: Int)
        case arriving(InputBuffer, name: String)
    }

    private var source: Source
    private var number = 0

    var isTyped: Bool { false }

    /// Reads the lines of a complete text.
    init(text: String) {
        // Split by bytes, because CR LF is a single `Character`.
        var lines = text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map { String(Substring($0)) }
        if lines.last?.isEmpty == true { lines.removeLast() }
        source = .text(lines, next: 0)
    }

    /// Standard input, a line at a time.
    init() {
        source = .arriving(InputBuffer(STDIN_FILENO), name: "Standard input")
    }

    /// `-` is standard input. A pipe, such as `<(...)`, is read as it arrives.
    convenience init(path: String) throws(PlainError) {
        if path == "-" {
            self.init()
            return
        }
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0, let facts = FileFacts(descriptor: file), facts.kind != .folder else {
            if file >= 0 { close(file) }
            throw PlainError("Cannot read \(path). Pass the path of a script, or - for standard input.")
        }
        let bytes = InputBuffer(file)
        guard facts.kind == .file else {
            self.init()
            source = .arriving(bytes, name: path)
            return
        }
        defer { close(file) }
        guard let text = TextDecoding.text(of: bytes.rest()) else {
            throw PlainError("\(path) is not encoded as UTF-8. Save it as UTF-8.")
        }
        self.init(text: text)
    }

    func next(prompt: String) throws -> InputLine {
        guard var line = try read() else { return .end }
        if line.hasSuffix("\r") { line.removeLast() }
        return .text(line)
    }

    private func read() throws -> String? {
        switch source {
        case .text(let lines, let next):
            guard next < lines.count else { return nil }
            source = .text(lines, next: next + 1)
            return lines[next]
        case .arriving(let bytes, let name):
            guard let line = try bytes.line() else { return nil }
            number += 1
            // The input may be endless.
            guard !Console.isPipeClosed else {
                throw PlainError("Standard output was closed before line \(number). The lines before it were run.")
            }
            guard let text = String(validating: line, as: UTF8.self) else {
                throw PlainError("\(name) is not valid UTF-8 on line \(number). The lines before it were run.")
            }
            return text
        }
    }

    func upcoming() -> UpcomingLine {
        switch source {
        case .text(let lines, let next): UpcomingLine(lines[next...])
        case .arriving(let bytes, _): UpcomingLine(bytes.available(withinMs: 0))
        }
    }

    func addToHistory(_ input: String) {}
}
