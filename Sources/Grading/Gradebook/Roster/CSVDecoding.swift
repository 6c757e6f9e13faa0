import Foundation

/// Decodes a CSV file in any encoding that platforms and spreadsheets write.
enum CSVDecoding {
    /// Throws for a workbook and other files that are not text.
    static func text(of bytes: [UInt8], name: String) throws(GradingError) -> String {
        let workbooks: [[UInt8]] = [Array("PK\u{3}\u{4}".utf8), [0xD0, 0xCF, 0x11, 0xE0]]
        if workbooks.contains(where: bytes.starts) {
            throw GradingError("\(name) is a workbook or an archive. Open it and save it as CSV.")
        }
        let head = String(decoding: bytes.prefix(200), as: UTF8.self).lowercased()
        if head.contains("<html") || head.contains("<table") || head.contains("<?xml") {
            throw GradingError("\(name) is a web page or XML. Export the gradebook as CSV, or as a plain text file.")
        }
        let text =
            marked(bytes) ?? String(validating: bytes, as: UTF8.self)
            ?? String(data: Data(bytes), encoding: .windowsCP1252)
            ?? String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
        guard text.withCString(strlen) == text.utf8.count else {
            throw GradingError("\(name) is not a text file. Export the gradebook as CSV.")
        }
        return text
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
}
