/// Finds a roster's entries by name, in constant time for each name. Results are positions in the roster.
///
/// Each index is built on first use, so a class whose names match exactly pays for nothing else.
final class NameIndex {
    /// Where the cost is quadratic in the number of words, only this many words of a name are used.
    private static let maxWords = 8
    /// A pair of words that is shared by more people than this identifies nobody.
    private static let maxNamesakes = 32

    private let entries: [Roster.Entry]

    init(_ entries: [Roster.Entry]) {
        self.entries = entries
    }

    private(set) lazy var nearestNames = NearestNames(entries)
    private lazy var byIdentifier = index { $0.identifiers.map(NameWords.identifier) }
    private lazy var byExactName = index { [Self.sorted(NameWords.exact($0.name))] }
    private lazy var byFoldedName = index { entry in
        NameWords.spellings(entry.name).flatMap { [Self.sorted($0)] + Self.rotations($0) }
    }
    private lazy var byWordPair = index { NameWords.spellings($0.name).flatMap(Self.pairs) }

    func identified(by text: String) -> [Int] { byIdentifier[NameWords.identifier(text)] ?? [] }

    /// Matches by identifier, or by the same words in any order.
    func exact(_ name: String) -> [Int] {
        let found = identified(by: name)
        return found.isEmpty ? byExactName[Self.sorted(NameWords.exact(name))] ?? [] : found
    }

    /// Matches regardless of accents, apostrophes, hyphens and spaces.
    func folded(_ name: String) -> [Int] {
        let keys = NameWords.spellings(name).flatMap { words -> [String] in
            // "Lina" is not "Li Na", but 王伟 is 王 伟.
            let isJoinable = words.count > 1 || words.contains(where: NameWords.isUnspaced)
            return [Self.sorted(words)] + (isJoinable ? ["+" + words.joined()] : [])
        }
        return Set(keys.flatMap { byFoldedName[$0] ?? [] }).sorted()
    }

    /// Matches even if one of the two names omits a middle name or a second surname.
    func partial(_ name: String) -> [Int] {
        let typed = NameWords.spellings(name)
        let lists = typed.flatMap(Self.pairs).compactMap { byWordPair[$0] }
        guard lists.allSatisfy({ $0.count <= Self.maxNamesakes }) else { return [] }
        return Set(lists.joined()).sorted().filter { position in
            typed.contains { Self.isPartial(Set($0), of: entries[position]) }
        }
    }

    private static func isPartial(_ typed: Set<String>, of entry: Roster.Entry) -> Bool {
        let parts = entry.nameParts.map { Set(NameWords.spellings($0).joined()) }
        guard parts.allSatisfy({ !$0.isDisjoint(with: typed) }) else { return false }
        return NameWords.spellings(entry.name).contains { words in
            // A number tells namesakes apart: "Wei Wang 2" need not be Wei Wang.
            (typed.isSubset(of: words) || typed.isSuperset(of: words))
                && !typed.symmetricDifference(words).contains { $0.contains(where: \.isNumber) }
        }
    }

    private func index(by keys: (Roster.Entry) -> [String]) -> [String: [Int]] {
        var positions: [String: [Int]] = [:]
        for (position, entry) in entries.enumerated() {
            for key in keys(entry) where !key.isEmpty && positions[key]?.last != position {
                positions[key, default: []].append(position)
            }
        }
        return positions
    }

    private static func sorted(_ words: [String]) -> String { words.sorted().joined(separator: " ") }

    /// Each rotation of the words, joined without spaces.
    private static func rotations(_ words: [String]) -> [String] {
        words.indices.prefix(maxWords).map { "+" + words[$0...].joined() + words[..<$0].joined() }
    }

    private static func pairs(_ words: [String]) -> [String] {
        let words = words.prefix(maxWords).sorted()
        return words.indices.flatMap { second in words[..<second].map { "\($0) \(words[second])" } }
    }
}
