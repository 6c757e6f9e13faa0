/// A file's Markdown with its intended structure restored where a character that looks like a space breaks it.
///
/// libcmark reads `bytes`, in which such characters are replaced by spaces. The length is unchanged, so positions stay
/// valid.
struct IntendedMarkdown {
    /// An invisible character beside a mark of Markdown's syntax.
    struct Mark: Hashable {
        /// UTF-8 offset in the file.
        let offset: Int
        /// The position in words, such as "after ##".
        let place: String
    }

    private(set) var bytes: [UInt8]
    private(set) var marks: [Mark] = []
    private let source: LabSource
    /// The fence that the current line is inside of.
    private var fence: (mark: UInt8, width: Int)?

    /// Reads the lines from `firstLine` to the end of the file.
    init(_ source: LabSource, from firstLine: Int) {
        self.source = source
        bytes = source.bytes
        guard firstLine <= source.lineCount else { return }
        for number in firstLine...source.lineCount { read(number) }
    }

    private mutating func read(_ number: Int) {
        let line = source.line(number)
        let start = source.skippingWhitespace(line)
        guard start < line.upperBound else { return }
        switch source.bytes[start] {
        case Byte.backtick, Byte.tilde: readFence(line, at: start)
        case Byte.hash where fence == nil: readHeading(number, line, at: start)
        case UInt8(ascii: "-"), Byte.star, UInt8(ascii: "+"), UInt8(ascii: ">"):
            if fence == nil { report(after: start..<(start + 1), in: line) }
        default: break
        }
    }

    private mutating func readFence(_ line: Range<Int>, at start: Int) {
        let mark = source.bytes[start]
        let width = source.bytes[start..<line.upperBound].prefix { $0 == mark }.count
        let info = (start + width)..<line.upperBound
        let isBare = source.skippingWhitespace(info) == info.upperBound
        if let open = fence {
            guard isBare, mark == open.mark, width >= open.width, indent(line, to: start) < 4 else { return }
            fence = nil
            report(after: start..<info.lowerBound, in: line)
            blank(info)
            return
        }
        guard width >= 3 else { return }
        let mayNeedRepair = start > line.lowerBound || source.bytes[info].contains(Byte.backtick)
        if mayNeedRepair, BlockKind(InfoString(source, info)) != nil {
            blank(line.lowerBound..<start)
            // A backtick in the title would make the line text; a row of them as long as the fence makes it code.
            let runs = source.bytes[info].split { $0 != Byte.backtick }
            if mark == Byte.backtick, !runs.contains(where: { $0.count == width }) {
                for offset in info where bytes[offset] == Byte.backtick { bytes[offset] = Byte.apostrophe }
            }
        }
        let isText = mark == Byte.backtick && bytes[info].contains(Byte.backtick)
        if indent(line, to: start) < 4, !isText { fence = (mark, width) }
    }

    /// Columns before the first visible character, as libcmark will see them.
    private func indent(_ line: Range<Int>, to start: Int) -> Int {
        bytes[line.lowerBound..<start].reduce(0) { $0 + ($1 == Byte.tab ? 4 : 1) }
    }

    /// A line that begins with `##` and is followed by a `step` block can only be a heading.
    private mutating func readHeading(_ number: Int, _ line: Range<Int>, at start: Int) {
        let level = source.bytes[start..<line.upperBound].prefix { $0 == Byte.hash }.count
        let text = (start + level)..<line.upperBound
        guard level <= 6, report(after: start..<text.lowerBound, in: line) else { return }
        guard level == 2, let next = (number..<source.lineCount).first(where: { !isEmpty($0 + 1) }) else { return }
        let below = source.line(next + 1)
        let width = source.bytes[below].prefix { $0 == Byte.backtick || $0 == Byte.tilde }.count
        guard width >= 3, BlockKind(InfoString(source, (below.lowerBound + width)..<below.upperBound)) == .step else {
            return
        }
        blank(text.lowerBound..<source.skippingWhitespace(text))
    }

    private func isEmpty(_ number: Int) -> Bool {
        let line = source.line(number)
        return source.skippingWhitespace(line) == line.upperBound
    }

    /// Notes an invisible character in the white space after a mark; true if there is one.
    @discardableResult
    private mutating func report(after mark: Range<Int>, in line: Range<Int>) -> Bool {
        let rest = mark.upperBound..<line.upperBound
        guard let offset = source.invisible(in: rest.lowerBound..<source.skippingWhitespace(rest)) else { return false }
        marks.append(Mark(offset: offset, place: "after \(source.text(mark))"))
        return true
    }

    /// Writes spaces over characters that look like them.
    private mutating func blank(_ range: Range<Int>) {
        for offset in range where bytes[offset] != Byte.tab { bytes[offset] = Byte.space }
    }
}
