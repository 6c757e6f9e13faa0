import LabFormat

/// A query on the home page. A lab must have every word of it.
struct LabSearch {
    private let stems: [Substring]

    init(_ query: String) {
        stems = query.lowercased().split { !$0.isLetter && !$0.isNumber }.map(Self.stem)
    }

    /// Lower for a match in a more prominent part of the lab; nil if it does not match.
    func rank(of lab: Lab) -> Int? {
        guard !stems.isEmpty else { return nil }
        let parts: [[String]] = [
            [lab.title],
            [lab.id, lab.description ?? "", lab.difficulty.rawValue, lab.capability ?? ""] + lab.tags,
            lab.steps.map(\.title),
            lab.concepts.map(\.term) + lab.summary.commands.map(\.text),
        ]
        var text = ""
        return parts.firstIndex { part in
            text += " " + lab.withoutValues(part.joined(separator: " ")).lowercased()
            return stems.allSatisfy(text.contains)
        }
    }

    /// "cache" finds "Caching", and "queries" finds "query".
    private static func stem(_ word: Substring) -> Substring {
        let suffix = ["ies", "ing", "es", "e", "s", "y"].first { word.hasSuffix($0) && word.count >= $0.count + 4 }
        return word.dropLast(suffix?.count ?? 0)
    }
}
