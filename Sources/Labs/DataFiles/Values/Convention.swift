/// A value of a file, for a message.
struct Example {
    let text: String
    let line: Int
}

/// What the values of a column reveal about a choice of two conventions, such as the decimal mark.
struct Convention<Choice: Hashable & CaseIterable & RawRepresentable<String>> {
    /// For each choice, the first value that rules out the other.
    private var proofs: [Choice: Example] = [:]
    /// The first value whose meaning depends on the choice.
    private(set) var ambiguous: Example?
    private var lastProven: Choice?

    mutating func add(_ bytes: ValueBytes, line: Int, proving choice: Choice?) {
        guard let choice else {
            if ambiguous == nil { ambiguous = Example(text: bytes.text, line: line) }
            return
        }
        guard choice != lastProven else { return }
        lastProven = choice
        if proofs[choice] == nil { proofs[choice] = Example(text: bytes.text, line: line) }
    }

    var proven: Set<Choice> { Set(proofs.keys) }

    /// The choice that the column proves, or else the only one in `others`; nil if neither does.
    ///
    /// - Parameter subject: The name of the convention, for the message if the column proves both.
    func choice(in column: String, others: Set<Choice>, subject: String) throws(DataProblem) -> Choice? {
        let examples = proofs.values.sorted { $0.line < $1.line }
        guard examples.count < 2 else {
            throw DataProblem(
                line: examples[1].line,
                "\(examples[1].text.quoted) in \(column.quoted) has a different \(subject) than \(examples[0].text.quoted) on line \(examples[0].line)",
                "Write all values the same way, or keep them as text with `\(DataProblem.types(column, .string))`")
        }
        return proofs.keys.first ?? (others.count == 1 ? others.first : nil)
    }
}
