import Foundation

/// Decodes a text file in UTF-8, or in UTF-16 with a byte order mark.
///
/// No other encoding is guessed: the same bytes are `Ayşe` in Turkish Windows, and `Ayþe` in Western Europe.
package enum TextDecoding {
    package enum Failure: Error, Sendable, Hashable {
        /// A zip archive or an Office document.
        case workbook
        /// HTML or XML.
        case markup
        case binary
        /// The line is the first that is not UTF-8.
        case otherEncoding(line: Int)
    }

    package static let remedy: String = "Save it as UTF-8 (in Excel, \"CSV UTF-8\")"

    /// The text without a byte order mark; nil if it has another encoding.
    package static func text(of bytes: [UInt8]) -> String? {
        let isUTF16 = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
        return String(bytes: bytes, encoding: isUTF16 ? .utf16 : .utf8)
    }

    /// The text of a table, a script or a similar plain file.
    package static func utf8(of bytes: [UInt8]) throws(Failure) -> [UInt8] {
        let workbooks: [[UInt8]] = [Array("PK\u{3}\u{4}".utf8), [0xD0, 0xCF, 0x11, 0xE0]]
        if workbooks.contains(where: bytes.starts) { throw .workbook }
        let decoded = text(of: bytes)
        var text = decoded.map { Array($0.utf8) } ?? bytes
        // DOS programs end a file with Ctrl-Z.
        if text.last == 0x1A { text.removeLast() }
        guard !text.hasByte(0) else { throw .binary }
        let head = text.prefix(200).drop { $0 <= ASCII.space }
        if head.first == UInt8(ascii: "<") {
            let lowercased = String(decoding: head, as: UTF8.self).lowercased()
            let tags: [String] = ["<!doctype", "<html", "<table", "<?xml"]
            if tags.contains(where: { lowercased.firstRange(of: $0) != nil }) { throw .markup }
        }
        guard decoded != nil else { throw .otherEncoding(line: firstInvalidLine(of: bytes)) }
        return text
    }

    /// A file that was stored before 0.14.0, in UTF-8 if those releases guessed its encoding. Other files stay as they
    /// are.
    package static func convertingLegacy(_ bytes: [UInt8]) -> [UInt8] {
        if bytes.count > 3, bytes.prefix(2).contains(0) {
            let text = String(bytes: bytes, encoding: bytes[0] == 0 ? .utf16BigEndian : .utf16LittleEndian)
            return text.map { Array($0.utf8) } ?? bytes
        }
        guard !bytes.hasByte(0), text(of: bytes) == nil else { return bytes }
        // Foundation refuses the five unassigned bytes, which a roster from Central Europe may have.
        let characters: [[UInt8]] = (UInt8.min...UInt8.max).map { byte in
            Array((String(bytes: [byte], encoding: .windowsCP1252) ?? String(Unicode.Scalar(byte))).utf8)
        }
        return bytes.flatMap { characters[Int($0)] }
    }

    private static func firstInvalidLine(of bytes: [UInt8]) -> Int {
        let valid = normalizingLineEndings(bytes).split(separator: ASCII.lineFeed, omittingEmptySubsequences: false)
            .prefix { String(validating: $0, as: UTF8.self) != nil }
        return valid.count + 1
    }

    /// With `\n` for CRLF and CR, so that a text is the same after git has converted its line endings.
    static func normalizingLineEndings(_ text: [UInt8]) -> [UInt8] {
        guard text.hasByte(ASCII.carriageReturn) else { return text }
        var result: [UInt8] = []
        result.reserveCapacity(text.count)
        var previous: UInt8 = 0
        for byte in text {
            if byte == ASCII.carriageReturn {
                result.append(ASCII.lineFeed)
            } else if byte != ASCII.lineFeed || previous != ASCII.carriageReturn {
                result.append(byte)
            }
            previous = byte
        }
        return result
    }
}

extension [UInt8] {
    /// Many times faster than `contains`.
    fileprivate func hasByte(_ byte: UInt8) -> Bool { !isEmpty && memchr(self, Int32(byte), count) != nil }
}
