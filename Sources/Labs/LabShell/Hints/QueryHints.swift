import ShellSyntax

/// Recognises the typical mistakes of somebody who is new to MongoDB. It reads tokens, so the code need not parse.
package struct QueryHints {
    let tokens: [Token]
    /// The text of each token; a string has no quotes.
    let words: [String]

    package init(_ source: String) {
        let text = SourceText(source)
        tokens = source.utf8.count <= Parser.sizeLimit ? Token.all(in: source) : []
        words = tokens.map { if case .string(let value) = $0.kind { value } else { text.slice($0.span) } }
            .map { $0.abridged(maxBytes: 100) }
    }

    /// Empty outside the code.
    subscript(index: Int) -> String { words.indices.contains(index) ? words[index] : "" }

    func isString(_ index: Int) -> Bool {
        if tokens.indices.contains(index), case .string = tokens[index].kind { true } else { false }
    }

    func isName(_ index: Int) -> Bool { self[index].first.map { $0.isLetter || $0 == "_" } ?? false }

    /// The positions of the names of fields and operators. Each value begins two tokens later.
    var keys: [Int] { words.indices.filter { self[$0 + 1] == ":" && ["{", ","].contains(self[$0 - 1]) } }

    /// A mistake that causes no error. Valid code can look the same, so ask only if its result is wrong.
    package var silentMistake: String? { keys.lazy.compactMap(silentMistake(atKey:)).first ?? repeatedKey }

    private func silentMistake(atKey index: Int) -> String? {
        let (key, value) = (self[index], self[index + 2])
        // `$map` and `$let` have an argument `in`, but rarely as their first.
        let isIn = key == "in" && self[index - 1] == "{"
        if ["gt", "gte", "lt", "lte", "ne", "eq", "nin", "or", "and"].contains(key) || isIn {
            return "An operator begins with a dollar sign: $\(key)."
        }
        if let hint = SQLHints.comparison(key, of: self[index - 3]) { return hint }
        if self[index + 3] == "||" { return SQLHints.alternatives }
        guard isString(index + 2) else { return nil }
        let readsField = ["$sum", "$avg", "$push"].contains(key) || key == "_id" && self[index - 3] == "$group"
        if readsField, isName(index + 2) { return "\"\(value)\" is just text. To read the field, write \"$\(value)\"." }
        if value.hasPrefix("%") || value.hasSuffix("%") && isName(index + 2), key != "format" {
            return SQLHints.patterns
        }
        return SQLHints.comparison(String(value.prefix { "<>!=".contains($0) }), of: key)
    }

    private var repeatedKey: String? {
        let keys = Set(keys)
        var open: [Set<String>] = [[]]
        for (index, token) in tokens.enumerated() {
            if token.kind == .punctuator(.leftBrace) { open.append([]) }
            if token.kind == .punctuator(.rightBrace), open.count > 1 { open.removeLast() }
            guard keys.contains(index), !open[open.count - 1].insert(self[index]).inserted else { continue }
            return "\(self[index]) appears twice in the same braces, so only the last one counts. "
                + "Combine conditions as in { $gte: 1, $lte: 9 } or { $in: [1, 9] }."
        }
        return nil
    }
}
