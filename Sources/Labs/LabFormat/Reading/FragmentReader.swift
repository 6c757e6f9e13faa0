/// Reads the lines of a `shell` or `fill` block: blanks, escapes, and the notes for the mutation test.
struct FragmentReader {
    private let source: LabSource
    private let findings: Findings
    private var pieces: [Fragment.Piece] = []
    private var offsets: [Int] = []
    private var literal: [UInt8] = []
    private var literalOffset = 0
    private var notes: [CommandNote] = []

    /// Parses a block's content; the notes are removed from the fragment and returned.
    ///
    /// With `blanks` false, blanks are reported; `notes` enables `// mutant ok:` and `// fails:`. `indent` is that of a block in a list.
    static func read(
        _ content: Excerpt, blanks: Bool, notes: Bool, indent: Int = 0, findings: Findings
    ) -> (fragment: Fragment, notes: [CommandNote]) {
        var reader = FragmentReader(source: findings.source, findings: findings)
        let end = content.offset + content.text.utf8.count
        var at = content.offset
        while at < end {
            let lineEnd = reader.source.bytes[at..<end].offset(of: Byte.newline) ?? end
            if indent > 0 {
                reader.flush()
                at = reader.source.skipping(indent, in: at..<lineEnd)
            }
            let cut = notes ? reader.takeNote(at..<lineEnd) : lineEnd
            reader.read(at..<cut, blanks: blanks)
            if cut < lineEnd { reader.flush() }
            if lineEnd < end { reader.append(Byte.newline, at: lineEnd) }
            at = lineEnd + 1
        }
        reader.flush()
        let fragment = Fragment(pieces: reader.pieces, offsets: reader.offsets, line: content.line)
        return (fragment, reader.notes)
    }

    private init(source: LabSource, findings: Findings) {
        self.source = source
        self.findings = findings
    }

    private mutating func append(_ byte: UInt8, at offset: Int) {
        if literal.isEmpty { literalOffset = offset }
        literal.append(byte)
    }

    /// Ends the current piece of text; each piece is contiguous in the file.
    private mutating func flush() {
        guard !literal.isEmpty else { return }
        pieces.append(.literal(String(decoding: literal, as: UTF8.self)))
        offsets.append(literalOffset)
        literal.removeAll(keepingCapacity: true)
    }

    private static let noteMarks: [[UInt8]] = [Array("// mutant ok:".utf8), Array("# mutant ok:".utf8)]

    /// Exempts a `wait` from mutation tests without an explicit note, because waiting longer than needed is harmless.
    private mutating func noteWait(_ line: Range<Int>) {
        guard source.contains("wait", in: line) || source.contains("sleep ", in: line) else { return }
        var command = source.text(line).trimmed[...]
        // The wait may be inside a blank: `{{challenge: wait("1m") | hint}}`.
        if command.hasPrefix("{{") {
            command = command.dropFirst(2)
            let rest = command.drop(while: \.isLetter)
            command = (rest.first == ":" ? rest.dropFirst() : command).drop { $0 == " " }
        }
        guard ["wait(", "waitUntil(", "sleep "].contains(where: command.hasPrefix) else { return }
        notes.append(CommandNote(kind: .wait, line: source.lineNumber(at: line.lowerBound)))
    }

    /// Removes the note at the end of a line; returns the new end of the line.
    private mutating func takeNote(_ line: Range<Int>) -> Int {
        noteWait(line)
        // Other comments that begin like this are for learners.
        if source.contains(" fails: ", in: line),
            let match = source.text(line).firstMatch(of: #/ (?://|\#) fails: (?:(\w+)|"([^"]+)") *$/#)
        {
            let error = String(match.1 ?? match.2 ?? "")
            notes.append(CommandNote(kind: .fails(error), line: source.lineNumber(at: line.lowerBound)))
            return end(of: line, before: line.upperBound - match.0.utf8.count)
        }
        guard source.contains(" mutant ok:", in: line),
            let mark = Self.noteMarks.first(where: { source.bytes[line].firstRange(of: $0) != nil })
        else { return line.upperBound }
        var start = line.upperBound - mark.count
        while start >= line.lowerBound, !source.bytes[start..<(start + mark.count)].elementsEqual(mark) { start -= 1 }
        guard start >= line.lowerBound else { return line.upperBound }
        let reason = source.text((start + mark.count)..<line.upperBound).trimmed
        if reason.isEmpty {
            findings.report(
                .emptyText, at: start, "This note gives no reason",
                "Say why the command can be removed unnoticed: `// mutant ok: reason`")
        }
        notes.append(CommandNote(kind: .exemption, line: source.lineNumber(at: start)))
        return end(of: line, before: start)
    }

    private func end(of line: Range<Int>, before note: Int) -> Int {
        var end = note
        while end > line.lowerBound, source.bytes[end - 1] == Byte.space { end -= 1 }
        return end
    }

    private mutating func read(_ line: Range<Int>, blanks: Bool) {
        guard source.contains("{{", in: line) else {
            if literal.isEmpty { literalOffset = line.lowerBound }
            return literal.append(contentsOf: source.bytes[line])
        }
        var at = line.lowerBound
        while at < line.upperBound {
            guard source.bytes[at] == Byte.openBrace, at + 1 < line.upperBound,
                source.bytes[at + 1] == Byte.openBrace
            else {
                append(source.bytes[at], at: at)
                at += 1
                continue
            }
            if blanks, at > line.lowerBound, source.bytes[at - 1] == Byte.backslash {
                literal.removeLast()
                flush()
                append(Byte.openBrace, at: at)
                append(Byte.openBrace, at: at + 1)
                at += 2
            } else if let end = readBlank(at, in: line, blanks: blanks) {
                at = end
            } else {
                // The rest of the line has no closing braces, so it is text.
                for offset in at..<line.upperBound { append(source.bytes[offset], at: offset) }
                at = line.upperBound
            }
        }
    }

    /// Reads the blank that opens at an offset; returns the offset after it, or nil if it is not closed.
    private mutating func readBlank(_ open: Int, in line: Range<Int>, blanks: Bool) -> Int? {
        guard let close = BlankSyntax.end(of: open + 2..<line.upperBound, in: source.bytes) else {
            if blanks {
                findings.report(
                    .blank, at: open, "This blank is not closed on its line",
                    "Close it with }}, or write \\{{ for two braces")
            }
            return nil
        }
        let syntax = BlankSyntax(open + 2..<close, in: source)
        if blanks {
            syntax.report(at: open, findings)
        } else if syntax.hasSeparator {
            findings.report(
                .blank, at: open, "Blanks are not allowed here",
                "Use them in `shell` and `fill` blocks that learners see")
        } else {
            append(Byte.openBrace, at: open)
            append(Byte.openBrace, at: open + 1)
            return open + 2
        }
        flush()
        pieces.append(.blank(syntax.blank(at: findings.position(of: open))))
        offsets.append(syntax.answer.lowerBound)
        return close + 2
    }
}
