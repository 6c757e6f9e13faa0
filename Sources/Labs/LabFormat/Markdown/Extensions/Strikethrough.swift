/// `~~old~~` and `~old~`, with the rules for emphasis: a tilde opens before a word and closes after one.
enum Strikethrough {
    /// Older openers are discarded, which limits both nesting and time.
    private static let maxOpeners = 4

    private struct Run {
        /// The index in the result.
        let start: Int
        let length: Int
        let canOpen: Bool
        let canClose: Bool
    }

    private enum Neighbour {
        case space, punctuation, word
    }

    static func apply(to inlines: [Inline]) -> [Inline] {
        guard inlines.contains(where: { $0.syntax == Byte.tilde }) else { return inlines }
        var result: [Inline] = []
        var openers: [Run] = []
        var at = 0
        while at < inlines.count {
            let tildes = inlines[at...].prefix { $0.syntax == Byte.tilde }
            guard (1...2).contains(tildes.count) else {
                let end = max(tildes.endIndex, at + 1)
                result += inlines[at..<end]
                at = end
                continue
            }
            let run = run(tildes.indices, in: inlines, start: result.count)
            at = tildes.endIndex
            guard run.canClose, let index = openers.lastIndex(where: { pairs($0, run) }) else {
                if run.canOpen { openers = openers.suffix(maxOpeners - 1) + [run] }
                result += tildes
                continue
            }
            let opener = openers[index]
            openers.removeSubrange(index...)
            if opener.length == run.length {
                let inner = result[(opener.start + run.length)...].texts
                let struck = Inline(.node(.strikethrough(inner)), at: result[opener.start].offset)
                result.replaceSubrange(opener.start..., with: [struck])
            } else {
                result += tildes
            }
        }
        return result
    }

    /// Runs of different lengths cancel each other, unless one of them is inside a word.
    private static func pairs(_ opener: Run, _ closer: Run) -> Bool {
        opener.length == closer.length || !(opener.canClose || closer.canOpen)
    }

    private static func run(_ range: Range<Int>, in inlines: [Inline], start: Int) -> Run {
        let before = neighbour(at: range.lowerBound - 1, in: inlines, isBefore: true)
        let after = neighbour(at: range.upperBound, in: inlines, isBefore: false)
        return Run(
            start: start, length: range.count, canOpen: after == .word || (after == .punctuation && before != .word),
            canClose: before == .word || (before == .punctuation && after != .word))
    }

    private static func neighbour(at index: Int, in inlines: [Inline], isBefore: Bool) -> Neighbour {
        guard inlines.indices.contains(index), !inlines[index].isBreak else { return .space }
        let scalars: String.UnicodeScalarView
        switch inlines[index].content {
        case .byte:
            scalars = (isBefore ? inlines[...index].suffix(4) : inlines[index...].prefix(4)).string.unicodeScalars
        case .node(.text(let text)): scalars = text.unicodeScalars
        default: return .punctuation
        }
        guard let scalar = isBefore ? scalars.last : scalars.first else { return .space }
        return scalar.properties.isWhitespace ? .space : scalar.isPunctuation ? .punctuation : .word
    }
}

extension Unicode.Scalar {
    /// Whether this is punctuation as CommonMark defines it.
    var isPunctuation: Bool { isASCII ? Byte.isPunctuation(UInt8(value)) : Character(self).isPunctuation }
}
