import Glibc

/// Decodes a text file in any encoding that spreadsheets, editors and learning platforms write.
package enum TextDecoding {
    package enum Failure: Error, Sendable, Hashable {
        /// A zip archive or an Office document.
        case workbook
        /// HTML or XML.
        case markup
        case binary
    }

    /// The text as UTF-8 without a byte order mark. Anything but UTF-8 and UTF-16 is read as Windows-1252.
    package static func utf8(of bytes: [UInt8]) throws(Failure) -> [UInt8] {
        try decoded(bytes).text
    }

    static func decoded(_ bytes: [UInt8]) throws(Failure) -> (text: [UInt8], isWindows1252: Bool) {
        let workbooks: [[UInt8]] = [Array("PK\u{3}\u{4}".utf8), [0xD0, 0xCF, 0x11, 0xE0]]
        if workbooks.contains(where: bytes.starts) { throw .workbook }
        let unicode = utf16(bytes) ?? (String(validating: bytes, as: UTF8.self) == nil ? nil : bytes)
        var text = unicode ?? Windows1252.utf8(of: bytes)
        if text.starts(with: byteOrderMark) { text.removeFirst(byteOrderMark.count) }
        // DOS programs end a file with Ctrl-Z.
        if text.last == 0x1A { text.removeLast() }
        guard !text.hasByte(0) else { throw .binary }
        let head = text.prefix(200).drop { $0 <= ASCII.space }
        if head.first == UInt8(ascii: "<") {
            let lowercased = String(decoding: head, as: UTF8.self).lowercased()
            let tags: [String] = ["<!doctype", "<html", "<table", "<?xml"]
            if tags.contains(where: { lowercased.firstRange(of: $0) != nil }) { throw .markup }
        }
        return (text, unicode == nil)
    }

    private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    /// Nil unless the text has the byte order mark of UTF-16, or one of its first two bytes is zero.
    private static func utf16(_ bytes: [UInt8]) -> [UInt8]? {
        let isLittleEndian = bytes.starts(with: [0xFF, 0xFE]) || (bytes.count > 3 && bytes[0] != 0 && bytes[1] == 0)
        let isBigEndian = bytes.starts(with: [0xFE, 0xFF]) || (bytes.count > 3 && bytes[0] == 0 && bytes[1] != 0)
        guard isLittleEndian || isBigEndian else { return nil }
        let (low, high) = isLittleEndian ? (0, 1) : (1, 0)
        let units: [UInt16] = (0..<bytes.count / 2).map {
            UInt16(bytes[2 * $0 + high]) << 8 | UInt16(bytes[2 * $0 + low])
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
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
