import LabEngine
import LabViews

/// What Tab does with the completions of a line's last word.
struct CompletionChoice: Equatable {
    /// The matching whole words, sorted and without duplicates.
    let candidates: [String]
    /// The text to insert at the cursor; empty if the candidates have no common continuation.
    let addition: String

    /// `line` is the text before the cursor; candidates that do not begin with its last word are dropped.
    init(line: String, candidates: [String]) {
        let word = LineCompletion.lastWord(of: line)
        let fitting = Set(candidates.filter { $0.hasPrefix(word) }).sorted()
        self.candidates = fitting
        guard let first = fitting.first else {
            addition = ""
            return
        }
        let shared = fitting.dropFirst().reduce(first) { $0.commonPrefix(with: $1) }
        addition = String(shared.dropFirst(word.count))
    }

    /// The candidates in as many equal columns as fit into the width.
    func listing(width: Int) -> [String] {
        let cell = (candidates.map { TextWidth.of($0) }.max() ?? 0) + 2
        let columns = max(width / max(cell, 1), 1)
        let rows = (candidates.count + columns - 1) / columns
        return (0..<rows).map { row in
            stride(from: row, to: candidates.count, by: rows).map { candidates[$0].padded(to: cell) }.joined()
        }
    }
}

extension String {
    fileprivate func commonPrefix(with other: String) -> String {
        String(zip(self, other).prefix { $0 == $1 }.map(\.0))
    }
}
