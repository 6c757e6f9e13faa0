import Foundation

/// Reads tables as people save them.
enum CSVTable {
    static let maxBytes = 32 << 20
    static let separators: [Unicode.Scalar] = [",", ";", "\t"]

    /// A file's text, whatever its encoding. Throws for a workbook and other files that are not text.
    static func text(of bytes: [UInt8], path: String) throws(GradingError) -> String {
        guard bytes.count <= maxBytes else {
            throw GradingError("\(path) is larger than \(maxBytes >> 20) MiB. Export the gradebook as CSV.")
        }
        let workbooks: [[UInt8]] = [Array("PK\u{3}\u{4}".utf8), [0xD0, 0xCF, 0x11, 0xE0]]
        if workbooks.contains(where: bytes.starts) {
            throw GradingError("\(path) is a workbook or an archive. Open it and save the class list as CSV.")
        }
        let head = String(decoding: bytes.prefix(200), as: UTF8.self).lowercased()
        if head.contains("<html") || head.contains("<table") || head.contains("<?xml") {
            throw GradingError("\(path) is a web page or XML. Export the gradebook as CSV, or as a plain text file.")
        }
        if let text = marked(bytes) ?? String(validating: bytes, as: UTF8.self) {
            guard !text.unicodeScalars.contains("\0") else {
                throw GradingError("\(path) is not a text file. Export the gradebook as CSV.")
            }
            return text
        }
        return String(data: Data(bytes), encoding: .windowsCP1252)
            ?? String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
    }

    /// Text with a byte order mark, or of which every other byte is zero.
    private static func marked(_ bytes: [UInt8]) -> String? {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return String(validating: bytes.dropFirst(3), as: UTF8.self) }
        if bytes.starts(with: [0xFF, 0xFE]) {
            return String(data: Data(bytes.dropFirst(2)), encoding: .utf16LittleEndian)
        }
        if bytes.starts(with: [0xFE, 0xFF]) {
            return String(data: Data(bytes.dropFirst(2)), encoding: .utf16BigEndian)
        }
        guard bytes.count > 3 else { return nil }
        if bytes[0] != 0, bytes[1] == 0 { return String(data: Data(bytes), encoding: .utf16LittleEndian) }
        if bytes[0] == 0, bytes[1] != 0 { return String(data: Data(bytes), encoding: .utf16BigEndian) }
        return nil
    }

    /// A quoted cell that does not end.
    struct OpenQuote: Error {
        let line: Int
    }

    /// Rows with trimmed cells; quoted ones may hold separators and line breaks.
    static func rows(_ text: String, separator: Unicode.Scalar) throws(OpenQuote) -> [[String]] {
        var rows: [[String]] = []
        var row: [String] = []
        var cell = String.UnicodeScalarView()
        var line = 1
        /// The line in which the present quoted part began.
        var quote: Int?
        var wasQuoted = false
        func endCell() {
            row.append(String(cell).trimmingCharacters(in: .whitespacesAndNewlines))
            (cell, wasQuoted) = (.init(), false)
        }
        func endRow() {
            endCell()
            if row.contains(where: { !$0.isEmpty }) { rows.append(row) }
            row = []
        }
        var last: Unicode.Scalar?
        for scalar in text.unicodeScalars {
            defer { last = scalar }
            if scalar == "\n", last != "\r" || quote != nil { line += 1 } else if scalar == "\r" { line += 1 }
            if quote != nil {
                if scalar == "\"" { quote = nil } else { cell.append(scalar) }
            } else if scalar == "\"", wasQuoted || cell.allSatisfy({ $0.properties.isWhitespace }) {
                // A quotation mark right behind the closing one stands for itself.
                if wasQuoted, last == "\"" { cell.append(scalar) }
                (quote, wasQuoted) = (line, true)
            } else if scalar == separator {
                endCell()
            } else if scalar == "\n" || scalar == "\r" {
                if !(scalar == "\n" && last == "\r") { endRow() }
            } else {
                cell.append(scalar)
            }
        }
        if let quote { throw OpenQuote(line: quote) }
        endRow()
        return rows
    }
}
