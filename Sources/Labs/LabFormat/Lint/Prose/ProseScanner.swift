/// Finds unsupported extensions, broken tables and emphasis, and encoded control characters in a paragraph, outside code.
struct ProseScanner {
    private let notes: ProseNotes

    static func scan(_ block: CommonMarkNode, into notes: ProseNotes) {
        ProseScanner(notes: notes).scan(notes.cursor.lines.lines(of: block), notes.cursor.lines.bytes)
    }

    static func scan(shortText: [UInt8], into notes: ProseNotes) {
        ProseScanner(notes: notes).scan([MarkdownLine(number: 0, bytes: shortText[...])], shortText)
    }

    /// GitHub draws some languages instead of showing their source.
    static func problem(ofLanguage info: String, at offset: Int) -> ProseProblem? {
        let language = info.prefix { $0 != " " }.lowercased()
        guard ["math", "mermaid", "geojson", "topojson", "stl"].contains(language) else { return nil }
        return ProseProblem(
            rule: .markdownExtension, offset: offset,
            message: "A `\(language)` block is not drawn, so learners see its source",
            remedy: "Save it as an SVG file and write `![description](file.svg)`, or use a `text` block")
    }

    private func scan(_ lines: [MarkdownLine], _ text: [UInt8]) {
        guard let first = lines.first, let last = lines.last else { return }
        let table = PipeTable(in: lines)
        if let table { scanRows(of: table) }
        let bytes = Self.withoutCode(text[first.bytes.startIndex..<last.bytes.endIndex])
        for line in lines {
            let visible = bytes[line.bytes.indices]
            scanCallout(visible)
            notes.problems += SiteMarkup.problems(in: visible)
            if table?.lineNumbers.contains(line.number) != true { scanDelimiterRow(line, visible) }
            scanInline(visible)
        }
        for offset in Formulas.find(in: bytes) {
            notes.report(
                .markdownExtension, at: offset,
                "Formulas are not supported, so learners do not see this as GitHub shows it",
                "Put it in backticks, use an image, or write \\$ for a dollar sign")
        }
        if let range = SymbolEmphasis.find(in: bytes) {
            let symbol = String(decoding: bytes[range], as: UTF8.self)
            report(
                .emphasis, bytes[range], "Next to `\(symbol)`, emphasis works on some systems and not on others",
                "Put a space between the emphasised text and its neighbour")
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

    private func scanRows(of table: PipeTable) {
        // An expression of a `passed` text may contain `||`; it is replaced before the table is read.
        for row in table.rows where !row.text.contains("{{=") {
            let count = PipeTable.cells(of: row).count
            guard count > table.alignments.count else { continue }
            report(
                .table, row.bytes, "This row has \(count) cells, but the table header has \(table.alignments.count)",
                "Remove the extra cells, or write \\| for a pipe inside a cell")
        }
    }

    private func scanDelimiterRow(_ line: MarkdownLine, _ visible: ArraySlice<UInt8>) {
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

    /// MkDocs' `!!! note` and Docusaurus' `:::note`.
    private func scanCallout(_ line: ArraySlice<UInt8>) {
        guard line.starts(with: "!!!".utf8) || line.starts(with: ":::".utf8) else { return }
        let name = line.drop { $0 == line.first }.drop(while: Byte.isSpaceOrTab).prefix(while: Self.isNameByte)
        guard !name.isEmpty else { return }
        let word = String(decoding: name, as: UTF8.self).uppercased()
        let alert = ProseAlert(rawValue: word.prefix(1) + word.dropFirst().lowercased()) == nil ? "NOTE" : word
        let token = line[..<name.endIndex]
        report(
            .markdownExtension, token,
            "Admonitions are not supported, so learners see `\(String(decoding: token, as: UTF8.self))` as typed",
            "Write `> [!\(alert)]`, and start each line of the text below it with `> `")
    }

    private func scanInline(_ line: ArraySlice<UInt8>) {
        for offset in line.indices where line[offset] == Byte.ampersand || line[offset] == Byte.colon {
            let rest = line[offset...]
            if rest.first == Byte.ampersand {
                if let token = Self.token(rest, prefix: rest.starts(with: "&#".utf8) ? 2 : 1, end: ";") {
                    scanEntity(token)
                }
            } else if let (name, character) = Emoji.shortcode(in: line, at: offset) {
                report(
                    .markdownExtension, rest,
                    "Emoji shortcodes are not supported, so learners see `:\(name):` as typed",
                    "Write the character itself: \(character)")
            }
        }
    }

    private func scanEntity(_ token: ArraySlice<UInt8>) {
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

    private func report(_ rule: Rule, _ token: ArraySlice<UInt8>, _ message: String, _ remedy: String) {
        notes.report(rule, at: token.startIndex, message, remedy)
    }
}

/// The shortcodes that tutorials use most. Other words between colons are left alone: they may be anything.
enum Emoji {
    private static let characters: [String: String] = [
        "+1": "👍", "-1": "👎", "arrow_right": "➡️", "bangbang": "‼️", "book": "📖", "books": "📚", "boom": "💥",
        "bug": "🐛", "bulb": "💡", "checkered_flag": "🏁", "clap": "👏", "computer": "💻", "construction": "🚧",
        "exclamation": "❗", "eyes": "👀", "fire": "🔥", "gear": "⚙️", "heart": "❤️", "heavy_check_mark": "✔️",
        "hourglass": "⌛", "information_source": "ℹ️", "key": "🔑", "keyboard": "⌨️", "link": "🔗", "lock": "🔒",
        "mag": "🔍", "memo": "📝", "no_entry": "⛔", "pencil": "📝", "point_right": "👉", "pushpin": "📌",
        "question": "❓", "rocket": "🚀", "rotating_light": "🚨", "smile": "😄", "sparkles": "✨", "star": "⭐",
        "stop_sign": "🛑", "tada": "🎉", "thinking": "🤔", "thumbsdown": "👎", "thumbsup": "👍", "trophy": "🏆",
        "warning": "⚠️", "wave": "👋", "white_check_mark": "✅", "wink": "😉", "wrench": "🔧", "x": "❌", "zap": "⚡",
    ]

    /// The `:name:` at a colon, if it stands between words.
    static func shortcode<Bytes: RandomAccessCollection<UInt8>>(
        in bytes: Bytes, at: Int
    ) -> (name: String, character: String)? where Bytes.Index == Int {
        guard at == bytes.startIndex || " \t\n(|*".utf8.contains(bytes[at - 1]) else { return nil }
        let word = bytes[(at + 1)...].prefix(20).prefix { VariableSyntax.isNameByte($0) || "+-".utf8.contains($0) }
        let rest = bytes[word.endIndex...]
        guard rest.first == Byte.colon, !Byte.isAlphanumeric(rest.dropFirst().first ?? Byte.space) else { return nil }
        let name = String(decoding: word, as: UTF8.self)
        return characters[name].map { (name, $0) }
    }
}

/// Finds what GitHub shows as a formula: `$x^2$` and `$$ ... $$`, but not prices, `$match` or `${name}`.
enum Formulas {
    /// The offsets of the opening dollar signs in a paragraph whose code and escapes are overwritten.
    static func find(in text: ArraySlice<UInt8>) -> [Int] {
        guard text.contains(Byte.dollar) else { return [] }
        var found: [Int] = []
        var opening: ArraySlice<UInt8>?
        for run in text.split(whereSeparator: { $0 != Byte.dollar }) {
            let before = text[..<run.startIndex].last ?? Byte.space
            let after = text[run.endIndex...].first ?? Byte.space
            if after == Byte.openBrace { continue }
            let isDisplay = run.count == 2
            if let start = opening, start.count == run.count, isDisplay || before > Byte.space,
                !Byte.isAlphanumeric(after), isDisplay || isFormula(text[start.endIndex..<run.startIndex])
            {
                found.append(start.startIndex)
                opening = nil
            } else {
                let opens = (before <= Byte.space || "(|".utf8.contains(before)) && (isDisplay || after > Byte.space)
                opening = opens && run.count <= 2 ? run : nil
            }
        }
        return found
    }

    /// `$set on grades.$` ends with MongoDB's positional operator.
    private static func isFormula(_ content: ArraySlice<UInt8>) -> Bool {
        !content.contains(Byte.newline) && !".(\"'".utf8.contains(content.last ?? Byte.period)
    }
}
