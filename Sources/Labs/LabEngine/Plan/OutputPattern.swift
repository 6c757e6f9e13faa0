package import LabFormat

/// Makes the text of an `output` block from what commands have printed.
package enum OutputPattern {
    private static let maxBytes: Int = 8 << 10
    /// Beyond this product of the numbers of tokens, a block is replaced instead of revised.
    private static let maxComparisons: Int = 4_000_000

    /// What a lab cannot contain or would read as markup becomes `...`, and so does the end of a long text.
    package static func matching(_ printed: String) -> String { shortened(escaped(printed)) }

    /// Changes as little of the author's pattern as possible, so that it matches the output of each seed.
    package static func revising(_ pattern: String, for runs: [(printed: String, values: Substitution)]) -> String {
        let texts = runs.map { escaped($0.printed) }
        let revisions = zip(texts, runs).map { revised(tokens(of: pattern), tokens(of: $0), $1.values) }
        let revision = shortened(merged(revisions))
        let isValid = runs.allSatisfy {
            !$0.printed.trimmed.isEmpty && ExpectedOutput(text: $0.values.text(revision)).matches($0.printed)
        }
        // A revision that keeps none of the author's words would assert something else.
        let words = Set(tokens(of: pattern).filter { $0.contains(where: \.isLetter) })
        let isRelated = words.isEmpty || !words.isDisjoint(with: tokens(of: revision))
        return isValid && isRelated ? revision : shortened(merged(texts))
    }

    private static func escaped(_ printed: String) -> String {
        var text = ""
        for scalar in ExpectedOutput.tidy(printed).unicodeScalars {
            let isHidden = [.control, .format, .lineSeparator, .paragraphSeparator].contains(
                scalar.properties.generalCategory)
            text += isHidden && scalar != "\n" && scalar != "\t" ? "..." : String(scalar)
        }
        for markup in ["${", "```", "~~~"] { text.replace(markup, with: "...") }
        // A generated id contains the time, which differs between learners.
        return text.contains("ObjectId(") ? text.replacing(/ObjectId\(['"]\w+['"]\)/, with: "ObjectId('...')") : text
    }

    private static func shortened(_ text: String) -> String {
        guard text.utf8.count > maxBytes else { return text.isEmpty ? ExpectedOutput.nothing : text }
        let start = text.unicodeScalars.prefix(maxBytes / 4)
        return String(start.lastIndex(of: "\n").map { start[...$0] } ?? start) + "..."
    }

    /// Splits a text into wildcards, words with their variables, and single characters.
    private static func tokens(of text: String) -> [Substring] {
        var (tokens, rest) = ([Substring](), text[...])
        while !rest.isEmpty {
            let start = rest.startIndex
            while let next = rest.first, next.isLetter || next.isNumber || rest.hasPrefix("${") {
                rest = (next == "$" ? rest.drop { $0 != "}" } : rest).dropFirst()
            }
            if rest.startIndex == start { rest = rest.dropFirst(rest.hasPrefix("...") ? 3 : 1) }
            tokens.append(text[start..<rest.startIndex])
        }
        return tokens
    }

    /// Applies the cheapest edits, as in an edit distance in which a wildcard matches any number of tokens.
    private static func revised(_ pattern: [Substring], _ actual: [Substring], _ values: Substitution) -> String {
        guard pattern.count * actual.count <= maxComparisons,
            pattern.contains(where: { $0 == "..." || $0.contains("${") })
        else { return actual.joined() }
        let expanded = pattern.map { tokens(of: values.text(String($0))) }
        var costs = Array(repeating: Array(repeating: 0, count: actual.count + 1), count: pattern.count + 1)
        func bestEdit(_ row: Int, _ column: Int) -> (cost: Int, row: Int, column: Int, text: Substring)? {
            var best: (cost: Int, row: Int, column: Int, text: Substring)?
            func consider(_ cost: Int, _ row: Int, _ column: Int, _ text: Substring) {
                let total = cost + costs[row][column]
                if total < best?.cost ?? .max { best = (total, row, column, text) }
            }
            // Later tokens are cheaper to change, because the first ones usually identify a line.
            let price = 4 * pattern.count - row
            if row < pattern.count, pattern[row] == "..." {
                consider(0, row + 1, column, "...")
                if column < actual.count { consider(0, row, column + 1, "") }
                return best
            }
            if row < pattern.count {
                if actual[column...].starts(with: expanded[row]) {
                    consider(0, row + 1, column + expanded[row].count, pattern[row])
                }
                if column < actual.count { consider(price, row + 1, column + 1, actual[column]) }
                consider(2 * price, row + 1, column, "")
            }
            if column < actual.count { consider(price, row, column + 1, actual[column]) }
            return best
        }
        for row in costs.indices.reversed() {
            for column in (0...actual.count).reversed() { costs[row][column] = bestEdit(row, column)?.cost ?? 0 }
        }
        var (text, row, column) = ("", 0, 0)
        while let edit = bestEdit(row, column) {
            text += edit.text
            row = edit.row
            column = edit.column
        }
        return text
    }

    /// One text that matches all of them, with `...` for the words, or else the lines, that differ.
    private static func merged(_ texts: [String]) -> String {
        merged(texts.map { $0.split(separator: "\n", omittingEmptySubsequences: false) }) { lines in
            merged(lines.map { $0.matches(of: /[\w.-]+(?::[\w.-]+)*|./).map(\.output) }) { _ in "..." }.joined()
        }.joined(separator: "\n")
    }

    /// Merges lists of one length item by item. Of other lists, it keeps the start and the end that they share.
    private static func merged(_ lists: [[Substring]], differing: ([Substring]) -> String) -> [String] {
        let first = lists[0]
        if lists.allSatisfy({ $0.count == first.count }) {
            return first.indices.map { index in
                lists.allSatisfy { $0[index] == first[index] }
                    ? String(first[index]) : differing(lists.map { $0[index] })
            }
        }
        let maxShared = max((lists.map(\.count).min() ?? 0) - 1, 0)
        let start = (0..<maxShared).prefix { index in lists.allSatisfy { $0[index] == first[index] } }.count
        let end = (0..<maxShared - start).prefix { index in
            lists.allSatisfy { $0[$0.count - 1 - index] == first[first.count - 1 - index] }
        }.count
        return (first.prefix(start) + ["..."] + first.suffix(end)).map(String.init)
    }
}
