/// A text prepared for libcmark, which knows none of GitHub's extensions and does not tell what was escaped.
///
/// Masks change how libcmark reads a place, and are undone in its output, so a mask inside code does no harm. Lines
/// keep their numbers. Both marks are punctuation, like what they stand next to, so emphasis is not affected.
struct MaskedMarkdown {
    struct Mask {
        enum Role {
            /// Characters that libcmark must not interpret.
            case text
            /// Indentation, or nothing; only code shows it.
            case layout
            /// The start of a footnote's definition.
            case footnote(label: String)
        }

        /// Makes a line a heading: a block that ends with its line, and whose tags are inline.
        static let lineMarker = Array("# ".utf8)

        let original: ArraySlice<UInt8>
        /// The block marker that was inserted before the mask.
        let marker: [UInt8]
        let role: Role
    }

    /// U+2E00 precedes an escape or an entity, and a pair of U+2E01 encloses the index of a mask.
    private static let escapeMark: [UInt8] = [0xE2, 0xB8, 0x80]
    private static let maskMark: [UInt8] = [0xE2, 0xB8, 0x81]
    /// The characters that mean something to an extension.
    private static let escapable = Array("~[]^:./".utf8)

    private(set) var bytes: [UInt8] = []
    private var masks: [Mask] = []
    private let source: [UInt8]
    /// The indentation of the HTML that the line continues; nil after a blank line.
    private var htmlIndent: Int?
    private var addressEnd = 0
    private var comment = 0..<0
    /// No comment is closed before this offset.
    private var unclosedEnd = 0

    /// `isInline` is for a short text, in which no block can start.
    init(_ source: [UInt8], isInline: Bool = false) {
        self.source = source
        bytes.reserveCapacity(source.count + 16)
        var start = 0
        while start < source.count {
            let end = source[start...].offset(of: Byte.newline).map { $0 + 1 } ?? source.count
            copy((isInline ? start : maskStart(of: source[start..<end]))..<end)
            start = end
        }
    }

    /// Returns where the rest of the line starts.
    private mutating func maskStart(of line: ArraySlice<UInt8>) -> Int {
        let indent = line.prefix { Byte.isSpaceOrTab($0) || $0 == Byte.greaterThan }
        let content = Self.skippingListMarkers(line[indent.endIndex...])
        if content.first ?? Byte.newline == Byte.newline { htmlIndent = nil }
        if indent.count < 4, !indent.contains(Byte.greaterThan),
            let note = Footnotes.definition(at: line[indent.endIndex...])
        {
            // A list item that is indented by four continues exactly as a footnote does.
            bytes += indent
            let isEmpty = line[note.marker.endIndex...].first == Byte.newline
            let marker = Array("+   ".utf8) + (isEmpty ? Mask.lineMarker : [])
            append(Mask(original: note.marker, marker: marker, role: .footnote(label: note.label)))
            return note.marker.endIndex
        }
        let name = HTMLTag.name(at: content)
        let isBoundary = name.map(Details.tags.contains) ?? false
        // HTML may be indented freely, where Markdown would see code.
        var excess = indent.dropFirst(htmlIndent ?? indent.count)
        let isDeep = excess.count > 3 || excess.contains(Byte.tab)
        if !(isBoundary || isDeep) || excess.contains(Byte.greaterThan) || content.startIndex > indent.endIndex {
            excess = line[content.startIndex..<content.startIndex]
        }
        guard isBoundary || !excess.isEmpty || name.map(InlineHTML.tags.contains) ?? false else {
            return line.startIndex
        }
        bytes += line[..<excess.startIndex]
        // An HTML block would swallow the lines below.
        append(Mask(original: excess, marker: isBoundary ? Mask.lineMarker : [], role: .layout))
        if isBoundary { htmlIndent = excess.startIndex - line.startIndex }
        return content.startIndex
    }

    private static func skippingListMarkers(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let rest = line.drop(while: Byte.isDigit)
        guard let mark = rest.first, (rest.count == line.count ? "-+*" : ".)").utf8.contains(mark),
            rest.dropFirst().first == Byte.space
        else { return line }
        return rest.dropFirst().drop(while: Byte.isSpaceOrTab)
    }

    private mutating func copy(_ range: Range<Int>) {
        var at = range.lowerBound
        while at < range.upperBound {
            let byte = source[at]
            let next = at + 1 < source.count ? source[at + 1] : 0
            var end = at + 1
            var isMasked = false
            switch byte {
            case Byte.backslash where Byte.isPunctuation(next) && !comment.contains(at):
                if Self.escapable.contains(next) { bytes += Self.escapeMark }
                end += 1
            case Byte.ampersand where next == Byte.hash || Byte.isLetter(next):
                bytes += Self.escapeMark
            case Byte.star, Byte.underscore:
                isMasked = at < addressEnd
            case Byte.colon, Byte.period:
                if at >= addressEnd { addressEnd = BareAddresses.end(ofAddressAround: at, in: source) ?? 0 }
            case Byte.lessThan where at >= max(comment.upperBound, unclosedEnd):
                findComment(at: at)
            case Byte.dash:
                // libcmark 0.30 does not accept `--` in a comment, but GitHub does.
                isMasked = comment.contains(at) && (next == Byte.dash || source[at - 1] == Byte.dash)
            case Self.maskMark[0] where Self.isMark(source, at: at):
                end += 2
                isMasked = true
            default: break
            }
            if isMasked {
                append(Mask(original: source[at..<end], marker: [], role: .text))
            } else if end == at + 1 {
                bytes.append(byte)
            } else {
                bytes += source[at..<end]
            }
            at = end
        }
    }

    /// Only a comment that can be inline matters: one that ends before the next blank line.
    private mutating func findComment(at start: Int) {
        guard source[start...].starts(with: Comments.opening), start == 0 || source[start - 1] != Byte.backtick
        else { return }
        for at in (start + Comments.opening.count)..<source.count {
            if source[at] == Byte.dash, source[at...].starts(with: Comments.closing) {
                comment = (start + Comments.opening.count)..<at
                return
            }
            unclosedEnd = at
            if source[at] == Byte.newline, source[at - 1] == Byte.newline { return }
        }
    }

    private mutating func append(_ mask: Mask) {
        bytes += mask.marker
        bytes += Self.maskMark
        bytes += String(masks.count).utf8
        bytes += Self.maskMark
        masks.append(mask)
    }

    private static func isMark(_ text: [UInt8], at: Int) -> Bool {
        text[at...].starts(with: escapeMark) || text[at...].starts(with: maskMark)
    }
}

extension MaskedMarkdown {
    var hasMasks: Bool { !masks.isEmpty }

    /// The mask with which the first text of a block starts.
    func mask(starting block: CommonMarkNode) -> Mask? {
        guard hasMasks, let text = block.firstChild, text.kind == .text else { return nil }
        return mask(in: text.literalBytes, at: 0)?.mask
    }

    private func mask(in text: [UInt8], at: Int) -> (mask: Mask, end: Int)? {
        guard text[at...].starts(with: Self.maskMark) else { return nil }
        let digits = text[(at + 3)...].prefix(while: Byte.isDigit)
        guard let index = Int(String(decoding: digits, as: UTF8.self)), index < masks.count,
            text[digits.endIndex...].starts(with: Self.maskMark)
        else { return nil }
        return (masks[index], digits.endIndex + 3)
    }

    /// Code, HTML or a link's destination without masks.
    func restored(_ text: String) -> String {
        guard text.utf8.contains(Self.maskMark[1]) else { return text }
        return String(decoding: restored(Array(text.utf8), isCode: true).bytes, as: UTF8.self)
    }

    /// A text without masks, and the offsets of the characters that were escapes or entities.
    func restored(_ text: [UInt8], isCode: Bool) -> (bytes: [UInt8], escaped: Set<Int>) {
        guard text.contains(Self.maskMark[1]) else { return (text, []) }
        var (bytes, escaped): ([UInt8], Set<Int>) = ([], [])
        var at = 0
        while at < text.count {
            if text[at] == Self.maskMark[0], let (mask, end) = mask(in: text, at: at) {
                if bytes.suffix(mask.marker.count).elementsEqual(mask.marker) { bytes.removeLast(mask.marker.count) }
                if case .text = mask.role { bytes += mask.original } else if isCode { bytes += mask.original }
                at = end
                continue
            }
            if text[at] == Self.escapeMark[0], text[at...].starts(with: Self.escapeMark) {
                at += 3
                guard at < text.count else { break }
                escaped.insert(bytes.count)
            }
            bytes.append(text[at])
            at += 1
        }
        return (bytes, escaped)
    }
}
