/// Suggests the entry of a roster that a name most likely means, such as "Smith, Robert" for "Bob Smith".
struct NearestNames {
    /// Entries are compared if they share a word prefix with the name. A prefix with more entries than this is skipped.
    private static let maxCandidates = 64
    private static let minSimilarity = 0.65
    /// Nicknames are far more common than different surnames.
    private static let sameSurnameBonus = 0.3

    private let names: [Name]
    private let surnames: [[String]]
    private var byPrefix: [Substring: [Int]] = [:]

    init(_ entries: [Roster.Entry]) {
        names = entries.map { Name($0.name) }
        surnames = entries.map { entry in
            let words = NameWords.plain(entry.nameParts.last ?? "")
            return entry.nameParts.count > 1 ? words : words.suffix(1)
        }
        for (position, name) in names.enumerated() {
            for prefix in name.prefixes { byPrefix[prefix, default: []].append(position) }
        }
    }

    /// Nil if no entry is close, or two are equally close. An entry that is taken needs a closer name.
    func nearest(to text: String, isTaken: (Int) -> Bool) -> Int? {
        let name = Name(text)
        var best: (position: Int?, score: Double) = (nil, Self.minSimilarity)
        for prefix in name.prefixes {
            guard let positions = byPrefix[prefix], positions.count <= Self.maxCandidates else { continue }
            for position in positions where position != best.position {
                var score = name.similarity(to: names[position])
                if score > 0, !isTaken(position), sharesSurname(name, position) { score += Self.sameSurnameBonus }
                if score >= best.score { best = (score > best.score ? position : nil, score) }
            }
        }
        return best.position
    }

    /// A single word may also be the given name.
    private func sharesSurname(_ name: Name, _ position: Int) -> Bool {
        (name.words.count == 1 ? names[position].words : surnames[position]).contains(where: name.words.contains)
    }

    private struct Name {
        let words: [String]
        private let numbers: [String]
        /// A 128-bit set of the name's hashed letter bigrams.
        private var (low, high): (UInt64, UInt64) = (0, 0)

        init(_ text: String) {
            words = NameWords.plain(text)
            numbers = words.filter { $0.first?.isNumber == true }
            for word in words {
                var previous: UInt32 = 0
                for value in word.unicodeScalars.map(\.value) + [0] {
                    let bit = ((previous &* 65_599 &+ value) &* 2_654_435_761) >> 25
                    if bit < 64 { low |= 1 << UInt64(bit) } else { high |= 1 << UInt64(bit - 64) }
                    previous = value
                }
            }
        }

        var prefixes: Set<Substring> { Set(words.map { $0.prefix(NameWords.isUnspaced($0) ? 1 : 3) }) }

        /// Dice's coefficient, from 0 to 1. "Learner 07" is not a misspelling of "Learner 08".
        func similarity(to other: Name) -> Double {
            guard numbers.isEmpty || other.numbers.isEmpty || numbers == other.numbers else { return 0 }
            let shared = (low & other.low).nonzeroBitCount + (high & other.high).nonzeroBitCount
            let all =
                low.nonzeroBitCount + high.nonzeroBitCount + other.low.nonzeroBitCount + other.high.nonzeroBitCount
            return all == 0 ? 0 : Double(2 * shared) / Double(all)
        }
    }
}
