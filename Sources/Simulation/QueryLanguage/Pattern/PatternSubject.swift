/// A text that a pattern is matched against, with the positions at which each lookaround holds.
struct PatternSubject {
    let scalars: [UInt32]
    /// For each position, a bit per lookaround. Empty for a pattern without any.
    private var lookaroundBits: [UInt32] = []

    static let maxLookarounds = UInt32.bitWidth

    /// - Parameter lookarounds: An inner one comes before the one that contains it.
    init(_ scalars: [UInt32], lookarounds: [Lookaround]) {
        self.scalars = scalars
        guard !lookarounds.isEmpty else { return }
        lookaroundBits = [UInt32](repeating: 0, count: scalars.count + 1)
        for (number, lookaround) in lookarounds.enumerated() {
            let ends = PatternMachine.matchEnds(of: lookaround.test, in: self, isBackward: !lookaround.kind.isBehind)
            for position in ends.indices where ends[position] != lookaround.kind.isNegated {
                lookaroundBits[position] |= 1 << number
            }
        }
    }

    func holds(lookaround number: Int, at position: Int) -> Bool { lookaroundBits[position] >> number & 1 == 1 }

    func holds(_ assertion: PatternNode.Assertion, at position: Int) -> Bool {
        func isWord(_ position: Int) -> Bool {
            scalars.indices.contains(position) && PatternNode.CharacterSet.word.contains(scalars[position])
        }
        return switch assertion {
        case .textStart: position == 0
        case .textEnd: position == scalars.count
        case .lastLineEnd:
            position == scalars.count || (position == scalars.count - 1 && scalars[position] == 0x0A)
        case .lineStart: position == 0 || scalars[position - 1] == 0x0A
        case .lineEnd: position == scalars.count || scalars[position] == 0x0A
        case .wordBoundary: isWord(position - 1) != isWord(position)
        case .noWordBoundary: isWord(position - 1) == isWord(position)
        }
    }
}
