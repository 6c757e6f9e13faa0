/// Maps offsets in a text to offsets in its file.
///
/// YAML values lose their quotes, escapes and indentation, so their bytes are matched one by one.
struct TextOffsetMap {
    /// The maximum distance that an escape or an indentation may add before the next byte of a text.
    private static let maxGap = 256

    private let start: Int
    /// Empty if the text is in the file verbatim.
    private var offsets: [Int] = []

    init(_ text: LabText, in source: LabSource) {
        let bytes = Array(text.markdown.utf8)
        let lineStart = source.line(text.line).lowerBound
        if text.takesDefinitions {
            start = lineStart
            if !source.hasText(text.markdown, at: start) {
                offsets = Self.offsets(ofLines: bytes, from: text.line, in: source)
            }
            return
        }
        if let verbatim = source.bytes.offset(of: bytes, from: lineStart) {
            start = verbatim
            return
        }
        start = Self.start(of: bytes, in: source, from: lineStart)
        var cursor = start
        for byte in bytes {
            let isSpace = byte == Byte.newline || Byte.isSpaceOrTab(byte)
            let found = isSpace ? nil : source.bytes[cursor...].prefix(Self.maxGap).offset(of: byte)
            offsets.append(found ?? cursor)
            cursor = found.map { $0 + 1 } ?? cursor
        }
    }

    /// Maps line by line: the lines of a list item differ from the file only by a removed prefix.
    private static func offsets(ofLines bytes: [UInt8], from first: Int, in source: LabSource) -> [Int] {
        bytes.split(separator: Byte.newline, omittingEmptySubsequences: false).enumerated().flatMap { index, text in
            let line = source.line(first + index)
            let start = max(line.upperBound - text.count, line.lowerBound)
            return (0...text.count).map { min(start + $0, line.upperBound) }
        }
    }

    /// Where the longest prefix of a value is in the file.
    private static func start(of bytes: [UInt8], in source: LabSource, from first: Int) -> Int {
        var start = first
        for length in 1...64 where length <= bytes.count {
            guard let found = source.bytes.offset(of: Array(bytes[..<length]), from: start) else { break }
            start = found
        }
        return start
    }

    subscript(offset: Int) -> Int {
        offsets.isEmpty ? start + offset : offsets[min(offset, offsets.count - 1)]
    }
}
