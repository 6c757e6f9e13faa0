import QueryLanguage
import ShellSyntax

extension ShellError {
    /// The error with a hint, if its source has a typical mistake. The hint replaces the more general remedy.
    package func withHint(for source: String) -> ShellError {
        guard isCatchable, filePosition == nil, let hint = QueryHints(source).hint(for: self) else { return self }
        var error = self
        error.hint = hint
        error.remedy = ""
        return error
    }

    /// Whether the server has taken a pasted `{ "$oid": ... }` or `{ "$date": ... }` for an operator or a field.
    ///
    /// MongoDB names what it has rejected only in its message, and the error may come from a real cluster.
    package var isCausedByExtendedJSON: Bool {
        // This code is about a path with a dollar sign, as in `{ $sort: { $date: 1 } }`.
        guard let code, code != 16410 else { return false }
        return message.split(whereSeparator: " '.".contains).contains { ["$oid", "$date"].contains($0) }
    }
}

extension QueryHints {
    fileprivate func hint(for error: ShellError) -> String? {
        if let code = error.code {
            return QueryRejection(code: code, message: error.message).flatMap(hint(for:)) ?? hint(forCode: code)
        }
        if error.name == "SyntaxError", let statement { return statement }
        // Other JavaScript uses the same words and operators.
        guard words.contains("db"), let index = tokens.firstIndex(where: { $0.span.start == error.span?.start })
        else { return nil }
        let word = self[index]
        switch error.name {
        case "SyntaxError" where word == ":" && self[index - 1].hasPrefix("$") && self[index - 2] == ":":
            return "An operator needs its own braces: { \(self[index - 3]): { \(self[index - 1]): VALUE } }."
        case "SyntaxError" where self[index - 1] == "{" && self[index - 2] == ":":
            return SQLHints.comparison(word, of: self[index - 3])
        case "SyntaxError": return comparison(at: index) ?? SQLHints.equivalent(of: word)
        case "ReferenceError" where word.hasPrefix("$") && self[index - 1] == ":":
            return "To read a field, put its name and the dollar sign in quotes: \"\(word)\"."
        case "ReferenceError"
        where error.remedy.isEmpty && self[index - 1] == "{" && [",", "}"].contains(self[index + 1]):
            return "A field needs a value. To select it or sort by it, write { \(word): 1 }."
        case "ReferenceError":
            // A name such as `sum` may just be a variable.
            guard self[index - 1] == ":" else { return comparison(at: index + 1) }
            let mayBeText = error.remedy.isEmpty && [",", "}"].contains(self[index + 1])
            let quotes =
                "Text needs quotes: \"\(word)\"."
                + (words.contains("aggregate") ? " To read a field, write \"$\(word)\"." : "")
            return SQLHints.equivalent(of: word) ?? (mayBeText ? quotes : nil)
        default: return error.cause == .unknownMethod(word) ? SQLHints.equivalent(of: word) : comparison(at: index + 3)
        }
    }

    /// For a line that begins an SQL statement.
    private var statement: String? {
        let upper = words.map { $0.uppercased() }
        let table = upper.indices.first { ["FROM", "INTO", "UPDATE", "TABLE", "ON"].contains(upper[$0]) }
        guard let table, isName(table + 1) else { return nil }
        let clauses = Set(upper)
        return (0...table).lazy.filter {
            ($0 == 0 || tokens[$0].newlineBefore) && (isName($0 + 1) || self[$0 + 1] == "*")
        }
        .compactMap { SQLHints.statement(upper[$0], on: self[table + 1], clauses: clauses) }.first
    }

    /// For `{ total >= 60 }`, `{ total: >= 60 }` and `find(total >= 60)`, given the position of the operator.
    private func comparison(at index: Int) -> String? {
        let field = self[index - 1] == ":" ? index - 2 : index - 1
        let isFilter = [
            "find", "findOne", "countDocuments", "deleteOne", "deleteMany", "updateOne", "updateMany", "$match",
        ]
        .contains(self[field - 2])
        guard isName(field), isFilter || ["{", ","].contains(self[field - 1]) else { return nil }
        return SQLHints.comparison(self[index] + (self[index + 1] == ">" ? ">" : ""), of: self[field])
    }

    private func hint(for rejection: QueryRejection) -> String? {
        switch rejection {
        case .topLevelOperator(let name): hint(forTopLevelOperator: name.abridged(maxBytes: 100))
        case .fieldOperator(let name), .stage(let name): SQLHints.equivalent(of: String(name.dropFirst()))
        case .argumentOfCount: "To count a group's documents, write { $sum: 1 }."
        }
    }

    private func hint(forTopLevelOperator name: String) -> String? {
        guard name != "$not" else { return nil }
        if SQLHints.operators.values.contains(name) || ["$in", "$nin", "$eq", "$regex", "$exists"].contains(name) {
            return "The field comes first, and then the operator: { FIELD: { \(name): VALUE } }."
        }
        if ["$match", "$group", "$sort", "$limit", "$project", "$lookup", "$unwind"].contains(name) {
            return "\(name) is a stage, not a condition. List stages as in aggregate([{ \(name): ... }])."
        }
        return "A filter names a field without a dollar sign: \"\(name.dropFirst())\"."
    }

    private func hint(forCode code: Int32) -> String? {
        switch code {
        case 16410:
            let key = keys.first {
                ["localField", "foreignField", "as"].contains(self[$0]) && self[$0 + 2].hasPrefix("$")
            }
            return key.map {
                "\(self[$0]) takes a field's name without a dollar sign: \"\(self[$0 + 2].dropFirst())\"."
            }
                ?? "Write a field's name without a dollar sign. Only a value that reads the field has one, as in { a: \"$b\" }."
        case 15955, 40234, 40236:
            return "Put what you group by into _id. Any other field needs a name and an accumulator: "
                + "{ _id: \"$FIELD\", count: { $sum: 1 } }."
        case 16020 where !words.contains("aggregate") && !words.contains("$expr") && words.contains("find"):
            return "Put all conditions into the first argument of find. The second one only chooses fields."
        case 31253, 31254:
            return "List either the fields to keep, with 1, or those to drop, with 0. Only _id may differ."
        case 15974, 15975: return SQLHints.equivalent(of: "desc")
        case 40323: return "Each stage needs its own braces: [{ $match: ... }, { $group: ... }]."
        default: return nil
        }
    }
}
