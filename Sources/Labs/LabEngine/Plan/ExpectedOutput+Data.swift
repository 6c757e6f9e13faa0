import BSON
import LabFormat
import ShellSyntax

/// Compares outputs as data, where layout, the order of fields and the type of a number do not count.
extension ExpectedOutput {
    private static let maxComparedItems: Int = 500
    private static let maxDiffLines: Int = 20

    package func matches(_ printed: String) -> Bool {
        matchesAsText(printed) || Self.matches(.array(Self.items(of: text)), .array(Self.items(of: printed)))
    }

    /// The documents and lines that differ, after `-` if they are expected and `+` if they were printed.
    package func diff(_ printed: String) -> String {
        let (old, new) = (Self.items(of: text), Self.items(of: printed))
        let same = zip(old, new).prefix(while: Self.matches).count
        let changes = new[same...].prefix(Self.maxComparedItems).difference(
            from: old[same...].prefix(Self.maxComparedItems)
        ) {
            Self.matches($0, $1) || Self.matches($1, $0)
        }
        let lines = (changes.removals + changes.insertions).map { change in
            switch change {
            case .remove(let offset, let item, _): (offset: offset, mark: "- ", item: item)
            case .insert(let offset, let item, _): (offset: offset, mark: "+ ", item: item)
            }
        }.sorted { $0.offset < $1.offset }
        let shown = lines.prefix(Self.maxDiffLines).map { $0.mark + ($0.item.string ?? ResultTable.text($0.item)) }
        return (shown + (lines.count > shown.count ? ["and \(lines.count - shown.count) more"] : [])).joined(
            separator: "\n")
    }

    /// The values of an output, with lists flattened. A line that is not data is a string.
    private static func items(of text: String) -> [BSONValue] {
        var items: [BSONValue] = []
        var lines = text.split(whereSeparator: \.isNewline).map(\.trimmed).filter { !$0.isEmpty }[...]
        while let first = lines.popFirst() {
            var (input, group) = (OpenInput(), [first])
            while "{[".contains(first.prefix(1)), input.append(group[group.count - 1]), let next = lines.popFirst() {
                group.append(next)
            }
            let value = AnswerLiteral.value(of: group.map(quotingWildcards).joined(separator: "\n"))
            items += value?.rows ?? group.map(BSONValue.string)
        }
        return items
    }

    /// Turns `a: ...` and `a: ObjectId('...')` into `a: "..."`, and a `...` for other fields into a field.
    private static func quotingWildcards(_ line: String) -> String {
        guard line.contains("...") else { return line }
        return line.replacing(/\w+\(['"]?\.\.\.['"]?\)/, with: "'...'").replacing(
            /:\s*\.\.\.(?=\s*(?:[,}]|$))/, with: ": '...'"
        ).replacing(/^\.\.\.,?$|([{,])\s*\.\.\.\s*(?=\})/) { "\($0.1 ?? "") '...': 0," }
    }

    private static func matches(_ expected: BSONValue, _ actual: BSONValue) -> Bool {
        switch (expected, actual) {
        case (.string("..."), _): true
        case (.string(let pattern), .string(let text)): ExpectedOutput(text: pattern).matchesAsText(text)
        case (.array(let first), .array(let second)) where first.last == .string("..."):
            first.dropLast().elementsEqual(second.prefix(first.count - 1), by: matches)
        case (.array(let first), .array(let second)): first.elementsEqual(second, by: matches)
        case (.document(let first), .document(let second)):
            (first.count == second.count || first.contains("..."))
                && first.allSatisfy { field in
                    field.key == "..." || second[field.key].map { matches(field.value, $0) } == true
                }
        default:
            expected.isNumber && actual.isNumber
                ? ResultComparison(actual, expected: expected).isEqual : expected == actual
        }
    }
}
