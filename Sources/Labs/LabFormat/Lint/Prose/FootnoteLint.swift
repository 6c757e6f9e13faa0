import Wording

/// Checks that every footnote of a file is defined once and referenced.
struct FootnoteLint {
    private var definitions: [(name: String, offset: Int)] = []
    private var undefined: [(name: String, offset: Int, isInProse: Bool)] = []
    private var used: Set<String> = []

    mutating func add(_ notes: ProseNotes, of text: LabText, place: (Int) -> Int) {
        definitions += notes.footnoteDefinitions.map { ($0.name, place($0.offset)) }
        for (label, isDefined) in notes.footnoteReferences {
            used.insert(label.name)
            // `[^,]` is more likely a regular expression.
            guard !isDefined, label.name.allSatisfy({ $0.isLetter || $0.isNumber || "-_".contains($0) }) else {
                continue
            }
            undefined.append((label.name, place(label.offset), text.takesDefinitions))
        }
    }

    func report(to findings: Findings) {
        var defined: Set<String> = []
        for (name, offset) in definitions.sorted(by: { $0.offset < $1.offset }) {
            if !defined.insert(name).inserted {
                findings.report(
                    .footnote, at: offset, "The footnote `[^\(name)]` is defined twice", "Rename one of them")
            } else if !used.contains(name) {
                findings.report(
                    .footnote, at: offset, "The footnote `[^\(name)]` is not used, so learners do not see it",
                    "Write `[^\(name)]` in the text, or remove the footnote")
            }
        }
        let names = Array(defined.sorted().prefix(LinkLint.maxSuggestions))
        for (name, offset, isInProse) in undefined where !findings.isFull {
            guard isInProse else {
                findings.report(
                    .footnote, at: offset, "Footnotes only work in prose, hints and `passed` blocks",
                    "Put the note in the text, for example in parentheses")
                continue
            }
            let remedy =
                nearest(name, in: names).map { "Did you mean `[^\($0)]`?" }
                ?? "Add an unindented line `[^\(name)]: ...`, or write `\\[^\(name)]` for the brackets"
            findings.report(.footnote, at: offset, "The footnote `[^\(name)]` is not defined", remedy)
        }
    }
}
