package import ShellSyntax

/// A piece of code that is shown in one colour.
package struct CodePiece: Sendable, Hashable {
    package let text: String
    /// Nil for the ordinary colour.
    package let kind: Highlight.Kind?

    fileprivate typealias Span = (range: Range<Int>, kind: Highlight.Kind)

    /// Colouring a long text would make a page several times as large.
    private static let maxHighlights = 400

    /// The pieces make up the whole text. `language` is a block's info string; an unknown one gets no colours.
    package static func all(in text: String, language: String) -> [CodePiece] {
        let bytes = Array(text.utf8)
        let spans: [Span] =
            switch language.prefix(while: { $0 != " " }).lowercased() {
            case "javascript", "js", "json", "jsonc": javaScriptSpans(in: text)
            case "mongosh": shellSpans(in: text, bytes)
            case "bash", "sh": LineScanner.spans(in: bytes, isYAML: false)
            case "yaml", "yml": LineScanner.spans(in: bytes, isYAML: true)
            default: []
            }
        var pieces: [CodePiece] = []
        var position = 0
        func append(to end: Int, _ kind: Highlight.Kind?) {
            guard end > position else { return }
            pieces.append(CodePiece(text: String(decoding: bytes[position..<end], as: UTF8.self), kind: kind))
            position = end
        }
        for span in spans.prefix(maxHighlights) {
            append(to: span.range.lowerBound, nil)
            append(to: span.range.upperBound, span.kind)
        }
        append(to: bytes.count, nil)
        return pieces
    }

    private static func javaScriptSpans(in text: String) -> [Span] {
        Highlight.all(in: text).map { ($0.span.start..<$0.span.end, $0.kind) }
    }

    /// JavaScript, with command lines among its statements.
    private static func shellSpans(in text: String, _ bytes: [UInt8]) -> [Span] {
        let hasCommandLine = bytes.split(separator: Byte.newline).contains { line in
            line.first != Byte.space && HostScript.starts(String(decoding: line, as: UTF8.self))
        }
        guard hasCommandLine else { return javaScriptSpans(in: text) }
        let bash = LineScanner.spans(in: bytes, isYAML: false).prefix(maxHighlights)
        guard case .success(let program) = Parser.parseWithCommandLines(text) else {
            return HostScript.starts(text) ? Array(bash) : javaScriptSpans(in: text)
        }
        var javaScript = bytes
        for statement in program.statements {
            guard case .word(.commandLine) = statement.kind else { continue }
            for offset in statement.span.start..<statement.span.end { javaScript[offset] = Byte.space }
        }
        let spans =
            javaScriptSpans(in: String(decoding: javaScript, as: UTF8.self))
            + bash.filter { javaScript[$0.range.lowerBound] == Byte.space }
        return spans.sorted { $0.range.lowerBound < $1.range.lowerBound }
    }
}

/// Highlights bash or YAML line by line: comments, quoted strings, and the command or key.
private enum LineScanner {
    static func spans(in bytes: [UInt8], isYAML: Bool) -> [CodePiece.Span] {
        bytes.split(separator: Byte.newline).flatMap { line -> [CodePiece.Span] in
            let isContinued = !isYAML && bytes[..<line.startIndex].dropLast().last == Byte.backslash
            guard !isContinued, let head = isYAML ? key(in: line) : command(in: line) else { return literals(in: line) }
            return [(head, .function)] + literals(in: line[head.upperBound...])
        }
    }

    private static func key(in line: ArraySlice<UInt8>) -> Range<Int>? {
        let word = line.drop { Byte.isSpaceOrTab($0) || $0 == UInt8(ascii: "-") }.prefix(while: isWordByte)
        let next = Array(line[word.endIndex...].prefix(2))
        return !word.isEmpty && (next == Array(":".utf8) || next == Array(": ".utf8)) ? word.indices : nil
    }

    private static func command(in line: ArraySlice<UInt8>) -> Range<Int>? {
        let word = line.drop(while: Byte.isSpaceOrTab).prefix(while: isWordByte)
        return !word.isEmpty && line[word.endIndex...].first ?? Byte.space == Byte.space ? word.indices : nil
    }

    private static func literals(in line: ArraySlice<UInt8>) -> [CodePiece.Span] {
        var spans: [CodePiece.Span] = []
        var at = line.startIndex
        while at < line.endIndex {
            let (byte, previous) = (line[at], at > line.startIndex ? line[at - 1] : Byte.space)
            if byte == Byte.hash, Byte.isSpaceOrTab(previous) { return spans + [(at..<line.endIndex, .comment)] }
            var end = at + 1
            if byte == Byte.quote || byte == Byte.apostrophe, !isWordByte(previous) {
                while end < line.endIndex, line[end] != byte {
                    end += byte == Byte.quote && line[end] == Byte.backslash ? 2 : 1
                }
                guard end < line.endIndex else { break }
                end += 1
                spans.append((at..<end, .string))
            }
            at = end
        }
        return spans
    }

    private static func isWordByte(_ byte: UInt8) -> Bool {
        byte >= 0x80 || VariableSyntax.isNameByte(byte) || "-./".utf8.contains(byte)
    }
}
