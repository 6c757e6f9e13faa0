/// A file's normalised text: UTF-8 without a byte order mark, lines ended by `\n`, offsets in bytes.
package struct LabSource: Sendable {
    /// The maximum size of a lab file; libcmark's worst case is quadratic.
    package static let maximumBytes = 131_072

    package let path: String
    let bytes: [UInt8]
    /// The offset of each line's first byte; a final `\n` does not begin another line.
    let lineStarts: [Int]
    /// Set if the lab's test file has been appended.
    var testFile: TestFile?
    var origin: LabOrigin = .current

    init(path: String, bytes: [UInt8]) {
        self.path = path
        self.bytes = bytes
        var starts = [0]
        bytes.withUnsafeBufferPointer { buffer in
            while let end = buffer.offset(of: Byte.newline, from: starts[starts.count - 1]), end + 1 < buffer.count {
                starts.append(end + 1)
            }
        }
        lineStarts = starts
    }

    var lineCount: Int { lineStarts.count }

    /// The bytes of a line, from 1, without its line end; empty beyond the file.
    func line(_ number: Int) -> Range<Int> {
        guard number >= 1, number <= lineCount else { return bytes.count..<bytes.count }
        let start = lineStarts[number - 1]
        var end = number < lineCount ? lineStarts[number] : bytes.count
        if end > start, bytes[end - 1] == Byte.newline { end -= 1 }
        return start..<end
    }

    /// The lines `first ... last` with their line ends; empty if `last` is before `first`.
    func lines(_ first: Int, _ last: Int) -> Range<Int> {
        guard first <= last, first >= 1, first <= lineCount else { return bytes.count..<bytes.count }
        return lineStarts[first - 1]..<(last < lineCount ? lineStarts[last] : bytes.count)
    }

    func text(_ range: Range<Int>) -> String {
        String(decoding: bytes[range], as: UTF8.self)
    }

    /// Whole lines, each without its first `indent` columns of white space.
    func text(_ range: Range<Int>, without indent: Int) -> String {
        guard indent > 0 else { return text(range) }
        let lines = bytes[range].split(separator: Byte.newline, omittingEmptySubsequences: false)
        let rests = lines.map { bytes[skipping(indent, in: $0.indices)..<$0.endIndex] }
        return String(decoding: Array(rests.joined(separator: [Byte.newline])), as: UTF8.self)
    }

    /// The offset after at most `indent` columns of white space.
    func skipping(_ indent: Int, in line: Range<Int>) -> Int {
        var (at, column) = (line.lowerBound, 0)
        while at < line.upperBound, column < indent, Byte.isSpaceOrTab(bytes[at]) {
            column += bytes[at] == Byte.tab ? 4 - column % 4 : 1
            at += 1
        }
        return at
    }

    func excerpt(_ range: Range<Int>) -> Excerpt {
        Excerpt(text: text(range), offset: range.lowerBound, line: lineNumber(at: range.lowerBound))
    }

    /// The line of a byte, from 1; O(log n) in the number of lines.
    func lineNumber(at offset: Int) -> Int {
        var low = 0
        var high = lineStarts.count
        while high - low > 1 {
            let middle = (low + high) / 2
            if lineStarts[middle] <= offset { low = middle } else { high = middle }
        }
        return low + 1
    }

    /// Line and column of a byte; the column counts characters as a reader sees them.
    package func position(of offset: Int) -> SourcePosition {
        let offset = min(max(offset, 0), bytes.count)
        let line = lineNumber(at: offset)
        let start = lineStarts[line - 1]
        return SourcePosition(line: line, column: text(start..<offset).count + 1)
    }

    /// A position's column in UTF-16 code units, from 1, as editors and SARIF count.
    package func utf16Column(of position: SourcePosition) -> Int {
        text(line(position.line)).prefix(max(position.column - 1, 0)).utf16.count + 1
    }

    func isBlank(_ number: Int) -> Bool {
        bytes[line(number)].allSatisfy(Byte.isSpaceOrTab)
    }

    func contains(_ text: StaticString, in range: Range<Int>) -> Bool {
        bytes[range].withUnsafeBufferPointer { $0.containsBytes(of: text) }
    }

    func hasText(_ text: String, at offset: Int) -> Bool {
        var text = text
        return text.withUTF8 { wanted in
            guard offset >= 0, offset + wanted.count <= bytes.count else { return false }
            return bytes.withUnsafeBufferPointer { bytes in
                wanted.indices.allSatisfy { bytes[offset + $0] == wanted[$0] }
            }
        }
    }
}

/// The bytes of the format's syntax.
enum Byte {
    static let tab = UInt8(ascii: "\t")
    static let newline = UInt8(ascii: "\n")
    static let carriageReturn = UInt8(ascii: "\r")
    static let space = UInt8(ascii: " ")
    static let quote = UInt8(ascii: "\"")
    static let apostrophe = UInt8(ascii: "'")
    static let backtick = UInt8(ascii: "`")
    static let tilde = UInt8(ascii: "~")
    static let backslash = UInt8(ascii: "\\")
    static let ampersand = UInt8(ascii: "&")
    static let dollar = UInt8(ascii: "$")
    static let hash = UInt8(ascii: "#")
    static let slash = UInt8(ascii: "/")
    static let star = UInt8(ascii: "*")
    static let equals = UInt8(ascii: "=")
    static let bar = UInt8(ascii: "|")
    static let openBrace = UInt8(ascii: "{")
    static let closeBrace = UInt8(ascii: "}")
    static let openBracket = UInt8(ascii: "[")
    static let closeBracket = UInt8(ascii: "]")
    static let openParenthesis = UInt8(ascii: "(")
    static let closeParenthesis = UInt8(ascii: ")")
    static let lessThan = UInt8(ascii: "<")
    static let greaterThan = UInt8(ascii: ">")
    static let colon = UInt8(ascii: ":")
    static let period = UInt8(ascii: ".")
    static let dash = UInt8(ascii: "-")
    static let underscore = UInt8(ascii: "_")
    static let caret = UInt8(ascii: "^")
    static let exclamation = UInt8(ascii: "!")

    static func isSpaceOrTab(_ byte: UInt8) -> Bool { byte == space || byte == tab }
    static func isDigit(_ byte: UInt8) -> Bool { byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9") }
    static func isLetter(_ byte: UInt8) -> Bool { byte | 0x20 >= UInt8(ascii: "a") && byte | 0x20 <= UInt8(ascii: "z") }
    static func isAlphanumeric(_ byte: UInt8) -> Bool { isLetter(byte) || isDigit(byte) }
    static func isPunctuation(_ byte: UInt8) -> Bool { byte > space && byte < 0x7F && !isAlphanumeric(byte) }
}
