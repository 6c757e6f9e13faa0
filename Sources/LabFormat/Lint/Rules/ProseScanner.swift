/// Finds unsupported Markdown extensions, broken tables and encoded control characters in a text, outside its code.
struct ProseScanner {
    struct Problem {
        let rule: Rule
        /// The indices are offsets in the text.
        let token: ArraySlice<UInt8>
        let message: String
        let remedy: String
    }

    private var problems: [Problem] = []
    private static let markers: [StaticString] = ["|", "&", "~~", "^", "[!", "!!!", ":::"]
    private static let calloutRemedy = "Use a block quote, such as `> **Warning:** ...`"

    /// In text order.
    static func problems(in markdown: String) -> [Problem] {
        guard mayHaveProblems(markdown) else { return [] }
        let lines = MarkdownLines(markdown)
        var scanner = ProseScanner()
        CommonMark.parse(lines.bytes) { document in
            document.walk { node in
                if node.kind == .paragraph || node.kind == .heading { scanner.scan(lines.lines(of: node), lines.bytes) }
            }
        }
        return scanner.problems.sorted { $0.token.startIndex < $1.token.startIndex }
    }

    /// Most texts have none of the characters in question, and need not be parsed.
    private static func mayHaveProblems(_ markdown: String) -> Bool {
        markers.contains(where: markdown.containsBytes)
    }

    private mutating func scan(_ lines: [MarkdownLine], _ text: [UInt8]) {
        guard let first = lines.first, let last = lines.last else { return }
        let table = PipeTable(in: lines)
        if let table { scanRows(of: table) }
        let bytes = Self.withoutCode(text[first.bytes.startIndex..<last.bytes.endIndex])
        for line in lines {
            let visible = bytes[line.bytes.indices]
            scanCallout(visible)
            if table?.lineNumbers.contains(line.number) != true { scanDelimiterRow(line, visible) }
            scanInline(visible)
        }
    }

    /// Overwrites code spans and escaped characters, so that offsets stay valid.
    private static func withoutCode(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var bytes = text
        var runs = text.split { $0 != Byte.backtick }[...]
        let lastStarts = Dictionary(runs.map { ($0.count, $0.startIndex) }) { _, later in later }
        while let opening = runs.popFirst() {
            guard lastStarts[opening.count] != opening.startIndex else { continue }
            runs = runs.drop { $0.count != opening.count }
            for offset in opening.startIndex..<(runs.popFirst()?.endIndex ?? opening.endIndex) {
                bytes[offset] = Byte.backtick
            }
        }
        for offset in bytes.indices.dropLast() where bytes[offset] == Byte.backslash {
            bytes[offset + 1] = Byte.backtick
        }
        return bytes
    }

    private mutating func scanRows(of table: PipeTable) {
        // An expression of a `passed` text may contain `||`; it is replaced before the table is read.
        for row in table.rows where !row.text.contains("{{=") {
            let count = PipeTable.cells(of: row).count
            guard count > table.alignments.count else { continue }
            report(
                .table, row.bytes, "This row has \(count) cells, but the table header has \(table.alignments.count)",
                "Remove the extra cells, or write \\| for a pipe inside a cell")
        }
    }

    private mutating func scanDelimiterRow(_ line: MarkdownLine, _ visible: ArraySlice<UInt8>) {
        let cells = visible.split(separator: Byte.bar, omittingEmptySubsequences: false).dropFirst().dropLast()
        if PipeTable.alignments(of: line) != nil {
            report(
                .table, visible, "This table is shown as plain text",
                "Put a header row above this line, with the same number of cells (at most \(PipeTable.maxColumns))")
        } else if let dashes = cells.first(where: Self.isDashes) {
            report(
                .table, dashes, "This table is shown as plain text",
                "Put each row on its own line, with only dashes and colons in the second. In YAML, write `ask: |`")
        }
    }

    private static func isDashes(_ cell: ArraySlice<UInt8>) -> Bool {
        cell.allSatisfy { "-: ".utf8.contains($0) } && cell.count { $0 == UInt8(ascii: "-") } >= 3
    }

    /// GitHub's `> [!NOTE]`, MkDocs' `!!! note` and Docusaurus' `:::note`.
    private mutating func scanCallout(_ line: ArraySlice<UInt8>) {
        if line.starts(with: "[!".utf8), let token = Self.token(line, prefix: 2, end: "]") {
            reportUnsupported(token, "Alerts", Self.calloutRemedy)
        } else if line.starts(with: "!!!".utf8) || line.starts(with: ":::".utf8) {
            let name = line.drop { $0 == line.first }.drop(while: Byte.isSpaceOrTab).prefix(while: Self.isNameByte)
            if !name.isEmpty { reportUnsupported(line[..<name.endIndex], "Admonitions", Self.calloutRemedy) }
        }
    }

    private mutating func scanInline(_ line: ArraySlice<UInt8>) {
        var strikethrough: Int?
        for offset in line.indices {
            let rest = line[offset...]
            if rest.starts(with: "[^".utf8), let token = Self.token(rest, prefix: 2, end: "]") {
                reportUnsupported(token, "Footnotes", "Put the note in the text, for example in parentheses")
            } else if rest.first == Byte.ampersand {
                if let token = Self.token(rest, prefix: rest.starts(with: "&#".utf8) ? 2 : 1, end: ";") {
                    scanEntity(token)
                }
            } else if rest.starts(with: "~~".utf8) {
                if let start = strikethrough, offset > start + 2, !Byte.isSpaceOrTab(line[offset - 1]) {
                    report(
                        .markdownExtension, line[start..<(offset + 2)],
                        "Strikethrough is not supported, so learners see the `~~` as typed",
                        "Remove the text, or reword it")
                    strikethrough = nil
                } else if let next = rest.dropFirst(2).first, !Byte.isSpaceOrTab(next), next != Byte.tilde {
                    strikethrough = offset
                }
            }
        }
    }

    private mutating func scanEntity(_ token: ArraySlice<UInt8>) {
        let entity = String(decoding: token, as: UTF8.self)
        var decoded = ""
        CommonMark.parse(Array(token)) { $0.walk { decoded += $0.literal } }
        guard let name = ControlCharacters.firstName(in: decoded) else { return }
        report(.escapedControl, token, "`\(entity)` is the control character \(name)", "Remove it")
    }

    /// The start of a text up to a closing character, if a name is between the prefix and that character.
    private static func token(_ text: ArraySlice<UInt8>, prefix: Int, end: Unicode.Scalar) -> ArraySlice<UInt8>? {
        let name = text.dropFirst(prefix).prefix(while: isNameByte)
        guard !name.isEmpty, text[name.endIndex...].first == UInt8(ascii: end) else { return nil }
        return text[...name.endIndex]
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        VariableSyntax.isNameByte(byte) || byte == UInt8(ascii: "-")
    }

    private mutating func reportUnsupported(_ token: ArraySlice<UInt8>, _ feature: String, _ remedy: String) {
        let text = String(decoding: token, as: UTF8.self)
        report(.markdownExtension, token, "\(feature) are not supported, so learners see `\(text)` as typed", remedy)
    }

    private mutating func report(_ rule: Rule, _ token: ArraySlice<UInt8>, _ message: String, _ remedy: String) {
        problems.append(Problem(rule: rule, token: token, message: message, remedy: remedy))
    }
}
