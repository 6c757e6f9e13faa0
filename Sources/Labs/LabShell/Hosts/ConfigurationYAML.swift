import DataFiles
import QueryLanguage
import ShardCluster

/// Parses the file of `mongod --config`, with the peculiarities of the server's parser.
enum ConfigurationYAML {
    static func settings(in text: String, of program: ServerProgram) throws(CommandError) -> [(String, String)] {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        guard let start = lines.firstIndex(where: hasContent) else { return [] }
        guard !lines[start].prefix(while: { $0 != ":" }).contains("=") else {
            throw .unavailableOption("A configuration file of name=value lines")
        }
        // The server ignores all documents but the first.
        let end = lines[start...].firstIndex { $0.hasPrefix("---") } ?? lines.count
        let document = lines[..<end].map { $0.allSatisfy(\.isWhitespace) ? "" : $0 }.joined(separator: "\n")
        let root: YAMLValue?
        // The server accepts a repeated section, and has no merge keys.
        do { root = try YAMLFile.parse(document, as: .mongod) } catch { throw syntaxError(error, of: program) }
        guard let root, root.isMapping else { throw .badOptions("No map found at top level of YAML config", program) }
        let settings = flattened(root, path: [])
        // No option has such a name, and the server's message would not show what is wrong with it.
        if settings.contains(where: { !$0.0.allSatisfy(\.isASCII) }),
            let problem = YAMLFile.invisibleCharacter(in: text)
        {
            throw syntaxError(problem, of: program)
        }
        return settings
    }

    private static func syntaxError(_ problem: DataProblem, of program: ServerProgram) -> CommandError {
        let place = problem.line.map { "line \($0): " } ?? ""
        return .badOptions("Error parsing YAML config file: \(place)\(problem.message). \(problem.remedy).", program)
    }

    private static func hasContent(_ line: Substring) -> Bool {
        guard let first = line.first(where: { !$0.isWhitespace }) else { return false }
        return first != "#" && !line.hasPrefix("---")
    }

    private static func flattened(_ value: YAMLValue, path: [String]) -> [(String, String)] {
        guard value.isMapping else {
            // The server reads a key without a value as a switch that is on.
            return [(path.joined(separator: "."), value.isNull ? "true" : value.text ?? "[]")]
        }
        return value.entries.flatMap { entry in
            flattened(entry.value, path: entry.key == "value" && !path.isEmpty ? path : path + [entry.key])
        }
    }
}
