package import ShellSyntax

/// Splits a block of shell code into the commands that a learner would type one after the other.
package enum CommandSplit {
    /// UTF-8 ranges of whole lines: each covers the statements that share a line, with their comments.
    static func ranges(_ text: String) throws(SyntaxDiagnostic) -> [Range<Int>] {
        let program = try Parser.parseBlock(text).get()
        let source = SourceText(text)
        let starts = lineStarts(text)
        var groups: [(first: Int, last: Int)] = []
        for statement in program.statements {
            let first = source.line(of: statement.span.start)
            let last = source.line(of: max(statement.span.start, statement.span.end - 1))
            if let open = groups.last, first <= open.last {
                groups[groups.count - 1].last = max(open.last, last)
            } else {
                groups.append((first, last))
            }
        }
        return groups.map { group in
            let end = group.last < starts.count ? starts[group.last] - 1 : text.utf8.count
            return starts[group.first - 1]..<max(starts[group.first - 1], end)
        }
    }

    package static func commands(_ text: String) throws(SyntaxDiagnostic) -> [String] {
        let source = SourceText(text)
        return try ranges(text).map { source.slice(SourceSpan(start: $0.lowerBound, end: $0.upperBound)) }
    }

    private static func lineStarts(_ text: String) -> [Int] {
        var starts = [0]
        for (offset, byte) in text.utf8.enumerated() where byte == 0x0A { starts.append(offset + 1) }
        return starts
    }
}

/// A command normalized for comparison: without spaces, quotes, semicolons and comments.
package struct CommandSpelling: Equatable {
    private var bytes: [UInt8] = []
    private let isCommandLine: Bool

    package init(_ text: String) {
        var quote: UInt8?
        var isComment = false
        isCommandLine = HostScript.starts(text)
        for byte in text.utf8 {
            switch Unicode.Scalar(byte) {
            case "\n": isComment = false
            case _ where isComment: break
            case " ", "\t", "\r", ";": break
            case "\"", "'": quote = quote == byte ? nil : quote ?? byte
            case "#" where isCommandLine && quote == nil: isComment = true
            case "\\" where isCommandLine: break
            case "/" where !isCommandLine && quote == nil && bytes.last == byte:
                bytes.removeLast()
                isComment = true
            default: bytes.append(byte)
            }
        }
    }

    var isWait: Bool { bytes.starts(with: "wait(".utf8) || (isCommandLine && bytes.starts(with: "sleep".utf8)) }

    /// Whether this is the shown command, with any text in its blanks.
    package func matches(_ command: ShownCommand) -> Bool {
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
