/// The expected output of the commands above an `output` block; `...` matches anything.
package struct ExpectedOutput: Sendable, Hashable {
    /// The expected text, with variables replaced.
    let text: String
    /// The line of the `shell` block.
    package let line: Int

    /// The text that matches only an empty output.
    static let nothing: String = "(no output)"

    package init(text: String, line: Int = 0) {
        self.text = text
        self.line = line
    }

    /// White space at the ends of lines and empty lines at the end do not count.
    func matchesAsText(_ printed: String) -> Bool {
        let parts = Self.tidy(text).split(separator: "...", omittingEmptySubsequences: false).map { Array($0.utf8) }
        let text = Array(Self.tidy(printed).utf8)
        if text.isEmpty, Self.tidy(self.text) == Self.nothing { return true }
        guard let first = parts.first, let last = parts.last, text.starts(with: first) else { return false }
        guard parts.count > 1 else { return text == first }
        var position = first.count
        for part in parts.dropFirst().dropLast() {
            guard let found = Self.find(part, in: text, from: position) else { return false }
            position = found + part.count
        }
        return text.count - position >= last.count && text.suffix(last.count).elementsEqual(last)
    }

    package static func tidy(_ text: String) -> String {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            var line = line
            while line.last?.isWhitespace == true { line.removeLast() }
            return line
        }
        while lines.last?.isEmpty == true { lines.removeLast() }
        return lines.joined(separator: "\n")
    }

    private static func find(_ part: [UInt8], in text: [UInt8], from start: Int) -> Int? {
        guard !part.isEmpty else { return start }
        var position = start
        while position + part.count <= text.count {
            if text[position..<(position + part.count)].elementsEqual(part) { return position }
            position += 1
        }
        return nil
    }
}
