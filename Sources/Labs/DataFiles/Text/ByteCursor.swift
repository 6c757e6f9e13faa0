/// The bytes that the readers look for.
enum ASCII {
    static var tab: UInt8 { UInt8(ascii: "\t") }
    static var lineFeed: UInt8 { UInt8(ascii: "\n") }
    static var carriageReturn: UInt8 { UInt8(ascii: "\r") }
    static var space: UInt8 { UInt8(ascii: " ") }
    static var quote: UInt8 { UInt8(ascii: "\"") }
    static var backslash: UInt8 { UInt8(ascii: "\\") }
    static var comma: UInt8 { UInt8(ascii: ",") }
    static var point: UInt8 { UInt8(ascii: ".") }
    static var semicolon: UInt8 { UInt8(ascii: ";") }
    static var zero: UInt8 { UInt8(ascii: "0") }

    static func isSpace(_ byte: UInt8) -> Bool { byte == space || byte &- tab < 5 }

    static func isDigit(_ byte: UInt8) -> Bool { byte &- zero < 10 }

    static func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- UInt8(ascii: "a") < 26 }
}

/// The UTF-8 of one value. It is only valid during the call that receives it.
typealias ValueBytes = UnsafeBufferPointer<UInt8>

/// Reads a value from left to right.
struct ByteCursor {
    let bytes: ValueBytes
    var position = 0

    init(_ bytes: ValueBytes) { self.bytes = bytes }

    var isAtEnd: Bool { position == bytes.count }

    /// The next byte; zero at the end.
    var next: UInt8 { position < bytes.count ? bytes[position] : 0 }

    mutating func take(_ byte: UInt8) -> Bool {
        guard position < bytes.count, bytes[position] == byte else { return false }
        position += 1
        return true
    }

    /// Consumes a text, ignoring case; `text` must be in lower case.
    mutating func take(_ text: StaticString) -> Bool {
        let count = text.utf8CodeUnitCount
        guard position + count <= bytes.count else { return false }
        for index in 0..<count {
            let byte = bytes[position + index]
            guard (ASCII.isLetter(byte) ? byte | 0x20 : byte) == text.utf8Start[index] else { return false }
        }
        position += count
        return true
    }

    /// Consumes a space, which may be a no-break, narrow no-break or thin one.
    mutating func takeSpace() -> Bool {
        take(ASCII.space) || (next >= 0x80 && (take("\u{A0}") || take("\u{202F}") || take("\u{2009}")))
    }

    /// Consumes up to nine digits; nil if there are none.
    mutating func takeDigits() -> (value: Int64, count: Int)? {
        let start = position
        var value: Int64 = 0
        while ASCII.isDigit(next), position - start < 9 {
            value = value * 10 + Int64(next - ASCII.zero)
            position += 1
        }
        return position > start ? (value, position - start) : nil
    }
}

extension ValueBytes {
    var text: String { String(decoding: self, as: UTF8.self) }

    /// Without white space and no-break spaces at both ends.
    var trimmed: ValueBytes {
        var (start, end) = (0, count)
        while start < end {
            let isNoBreak = self[start] == 0xC2 && start + 1 < end && self[start + 1] == 0xA0
            guard isNoBreak || ASCII.isSpace(self[start]) else { break }
            start += isNoBreak ? 2 : 1
        }
        while start < end {
            let isNoBreak = self[end - 1] == 0xA0 && end - 2 >= start && self[end - 2] == 0xC2
            guard isNoBreak || ASCII.isSpace(self[end - 1]) else { break }
            end -= isNoBreak ? 2 : 1
        }
        return ValueBytes(rebasing: self[start..<end])
    }

    /// Whether it equals this text, ignoring case; `text` must be in lower case.
    func matches(_ text: StaticString) -> Bool {
        var cursor = ByteCursor(self)
        return count == text.utf8CodeUnitCount && cursor.take(text)
    }
}

extension String {
    func withValueBytes<Result>(_ body: (ValueBytes) -> Result) -> Result {
        var text = self
        return text.withUTF8(body)
    }

    /// In backticks for a message: shortened, and without characters that a terminal would interpret.
    var quoted: String {
        let scalars: [Unicode.Scalar] = unicodeScalars.prefix(40).map { scalar in
            [.control, .format, .lineSeparator].contains(scalar.properties.generalCategory) ? " " : scalar
        }
        let isCut = !unicodeScalars.dropFirst(40).isEmpty
        return "`" + String(UnicodeScalarView(scalars)) + (isCut ? "...`" : "`")
    }
}
