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

    private static func text(_ bytes: [UInt8]) -> String {
        if bytes.starts(with: [0xFF, 0xFE]) { return utf16(bytes.dropFirst(2), lowFirst: true) }
        if bytes.starts(with: [0xFE, 0xFF]) { return utf16(bytes.dropFirst(2), lowFirst: false) }
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return String(decoding: bytes.dropFirst(3), as: UTF8.self) }
        if bytes.count > 3, bytes[0] != 0, bytes[1] == 0 { return utf16(bytes[...], lowFirst: true) }
        if bytes.count > 3, bytes[0] == 0, bytes[1] != 0 { return utf16(bytes[...], lowFirst: false) }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func utf16(_ bytes: ArraySlice<UInt8>, lowFirst: Bool) -> String {
        let units = stride(from: bytes.startIndex, to: bytes.endIndex - 1, by: 2).map { index in
            let (low, high) = lowFirst ? (bytes[index], bytes[index + 1]) : (bytes[index + 1], bytes[index])
            return UInt16(high) << 8 | UInt16(low)
        }
        return String(decoding: units, as: UTF16.self)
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
