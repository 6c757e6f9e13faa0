/// A command normalized for comparison: without spaces, quotes, semicolons and comments.
struct CommandSpelling: Equatable {
    private var bytes: [UInt8] = []

    init(_ text: String) {
        var quote: UInt8?
        var isComment = false
        for byte in text.utf8 {
            switch Unicode.Scalar(byte) {
            case "\n": isComment = false
            case _ where isComment: break
            case " ", "\t", "\r", ";": break
            case "\"", "'": quote = quote == byte ? nil : quote ?? byte
            case "/" where quote == nil && bytes.last == byte:
                bytes.removeLast()
                isComment = true
            default: bytes.append(byte)
            }
        }
    }

    var isWait: Bool { bytes.starts(with: "wait(".utf8) }

    /// Whether this is the shown command, with any text in its blanks.
    func matches(_ command: ShownCommand) -> Bool {
        let wildcards = Dictionary(uniqueKeysWithValues: command.blanks.map { ($0, "\0") })
        let parts = Self(command.text(entered: wildcards)).bytes.split(separator: 0, omittingEmptySubsequences: false)
        guard let first = parts.first, bytes.starts(with: first) else { return false }
        var rest: ArraySlice<UInt8> = bytes.dropFirst(first.count)
        guard let last = parts.dropFirst().last else { return rest.isEmpty }
        for part in parts.dropFirst().dropLast() {
            guard let start = rest.indices.first(where: { rest[$0...].starts(with: part) }) else { return false }
            rest = rest[(start + part.count)...]
        }
        return rest.suffix(last.count) == last
    }
}
