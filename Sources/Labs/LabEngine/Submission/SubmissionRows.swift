import DataFiles

/// Finds the rows of a submission in a file, however an editor or a mail program saved it.
///
/// Line endings, a byte order mark, UTF-16, empty lines, e-mail quoting and text around the submission are ignored: the
/// digest covers only the rows.
enum SubmissionRows {
    /// Returns the rows from the head to the seal.
    static func find(in bytes: [UInt8]) throws(SubmissionError) -> [Substring] {
        if let kind = otherKind(bytes) { throw .otherKind(kind) }
        let text = text(bytes)
        var rows = rows(of: text)
        let isHead = { (row: Substring) in Submission.isSubmission(row.utf8) }
        if !rows.contains(where: isHead) {
            // Web pages and word processors turn spaces into no-break spaces.
            rows = self.rows(of: text.replacing("\u{A0}", with: " "))
        }
        guard let first = rows.firstIndex(where: isHead) else {
            throw missingHeadError(rows)
        }
        guard rows[first].hasSuffix("}") else { throw rows.count > first + 1 ? .brokenLines : .cut }
        guard let last = rows.lastIndex(where: isSeal), last > first else { throw .cut }
        let found = rows[first...last]
        guard found.allSatisfy({ $0.hasPrefix("{") }) else { throw .brokenLines }
        return Array(found)
    }

    /// Names the type of a file that cannot be a submission, such as "a PDF".
    private static func otherKind(_ bytes: [UInt8]) -> String? {
        let kinds: [(start: [UInt8], name: String)] = [
            (Array("PK\u{3}\u{4}".utf8), "a zip archive or an office document"), ([0x1F, 0x8B], "a gzip archive"),
            (Array("%PDF".utf8), "a PDF"), (Array("{\\rtf".utf8), "a rich text document"),
            ([0xD0, 0xCF, 0x11, 0xE0], "an office document"), ([0x89] + Array("PNG".utf8), "a picture"),
            ([0xFF, 0xD8, 0xFF], "a picture"), (Array("SQLite format 3".utf8), "a progress file"),
        ]
        return kinds.first { bytes.starts(with: $0.start) }?.name
    }

    /// The e-mail around a submission may have any encoding. Stored uploads may be in UTF-16 without a mark.
    private static func text(_ bytes: [UInt8]) -> String {
        let bytes = bytes.prefix(2).contains(0) ? TextDecoding.convertingLegacy(bytes) : bytes
        return TextDecoding.text(of: bytes) ?? String(decoding: bytes, as: UTF8.self)
    }

    /// A row without surrounding white space and e-mail quote markers.
    private static func unquoted(_ row: Substring) -> Substring {
        var row = row.drop { $0 == ">" || $0.isWhitespace }
        while row.last?.isWhitespace == true { row.removeLast() }
        return row
    }

    private static func rows(of text: String) -> [Substring] {
        text.utf8.split { $0 == 0x0A || $0 == 0x0D }.map { unquoted(Substring($0)) }.filter { !$0.isEmpty }
    }

    private static func missingHeadError(_ rows: [Substring]) -> SubmissionError {
        if rows.isEmpty { return .empty }
        if rows.contains(where: hasChangedMarks) { return .changedMarks }
        return rows.contains(where: isSeal) ? .headless : .notASubmission
    }

    private static func isSeal(_ row: Substring) -> Bool { row.hasPrefix(#"{"digest":"#) && row.hasSuffix("}") }

    /// Whether it is a head in which an editor replaced the quotation marks, by typographic ones or by HTML.
    private static func hasChangedMarks(_ row: Substring) -> Bool {
        row.contains(Submission.format) && row.contains("format") && row.contains("version")
    }
}
