import DataFiles
import Yams

/// Translates libyaml's errors into diagnostics.
enum YAMLProblem {
    static func report(_ error: any Error, in excerpt: Excerpt, offset: (Mark) -> Int, findings: Findings) {
        switch error as? YamlError {
        case .scanner(let context, let problem, let mark, _), .parser(let context, let problem, let mark, _),
            .composer(let context, let problem, let mark, _):
            let (rule, message, remedy, atContext) = words(for: problem, context: context?.text ?? "")
            let place = offset(atContext ? context?.mark ?? mark : mark)
            findings.report(rule, at: place, message, remedy)
        case .duplicatedKeysInMapping(let names, let context):
            let list = names.sorted().map { "`\($0)`" }.joined(separator: ", ")
            findings.report(
                .yamlDuplicateKey, at: offset(context.mark), "Duplicate keys: \(list)", "Remove the duplicates")
        case .reader(_, let characters, _, let yaml):
            let before = yaml.prefix(characters ?? 0).utf8.count
            findings.report(
                .yamlSyntax, at: excerpt.offset + before, "YAML does not allow this character", "Remove it")
        case .no, .memory, .writer, .emitter, .representer, .dataCouldNotBeDecoded, nil:
            findings.report(.yamlSyntax, at: excerpt.offset, "Invalid YAML", "Write lines of `key: value`")
        }
    }

    /// The same for a file that is not a lab.
    static func problem(_ error: any Error) -> DataProblem {
        switch error as? YamlError {
        case .scanner(let context, let problem, let mark, _), .parser(let context, let problem, let mark, _),
            .composer(let context, let problem, let mark, _):
            let (_, message, remedy, atContext) = words(for: problem, context: context?.text ?? "")
            return DataProblem(line: (atContext ? context?.mark ?? mark : mark).line, message, remedy)
        case .duplicatedKeysInMapping(let names, let context):
            return DataProblem(line: context.mark.line, "Duplicate key `\(names.first ?? "")`", "Remove one of them")
        default: return DataProblem("Invalid YAML", "Remove any control characters")
        }
    }

    /// The line of a colon inside a value without quotation marks; nil for any other problem.
    static func lineOfColon(_ error: YamlError) -> Int? {
        guard case .scanner(_, let problem, let mark, _) = error, problem.contains("mapping values are not allowed")
        else { return nil }
        return mark.line
    }

    private typealias Words = (rule: Rule, message: String, remedy: String, atContext: Bool)

    private static func words(for problem: String, context: String) -> Words {
        if problem.contains("undefined alias") {
            return (
                .yamlAlias, "A value that starts with `*` is read as a YAML alias", "Put the value in quotes", false
            )
        }
        for (part, message, remedy, atContext) in table where problem.contains(part) || context.contains(part) {
            return (.yamlSyntax, message, remedy, atContext)
        }
        return (.yamlSyntax, "Invalid YAML: \(problem)", "Write lines of `key: value`", false)
    }

    /// Part of libyaml's problem or context, message, remedy, and whether to report the context's position.
    private static let table: [(String, String, String, Bool)] = [
        (
            "mapping values are not allowed", "An unquoted value cannot contain a colon followed by a space",
            "Put the whole value in quotes", false
        ),
        (
            "cannot start any token", "A value cannot start with this character",
            "Put the value in quotes; indent with spaces, not tabs", false
        ),
        ("found unexpected end of stream", "Unclosed quote", "Add the closing quote", true),
        ("found unexpected document indicator", "Unclosed quote", "Add the closing quote", true),
        (
            "while parsing a flow mapping", "The { is not closed", "Add the closing }, and separate keys with commas",
            true
        ),
        (
            "while parsing a flow sequence", "The [ is not closed",
            "Add the closing ], and separate values with commas", true
        ),
        (
            "could not find expected ':'", "Expected `key: value` on this line",
            "Add a colon and a space after the key",
            true
        ),
        (
            "did not find expected key", "Expected a key on this line",
            "Give all keys of a mapping the same indentation, and quote the whole value if it contains quotes",
            false
        ),
        (
            "did not find expected '-' indicator", "Expected a list entry on this line",
            "Start each entry with `- `, at the same indentation", false
        ),
        ("another document", "A second YAML document starts here", "Remove the line `---`", false),
        (
            "unknown escape character", "Unknown YAML escape sequence", "Put the value in single quotes",
            false
        ),
        ("block sequence entries are not allowed", "A list cannot start here", "Start it on the next line", false),
    ]
}
