/// Translates the command lines of earlier releases, so that help and completions show only the current names.
enum ReleasedSpellings {
    /// The current name of each renamed option, by command.
    private static let options: [String: [String: String]] = [
        "verify": ["--class-list": "--roster"],
        "class": ["--class-list": "--roster"],
        "learners": ["--address": "--public-url"],
        "bench": ["--go-on": "--keep-going"],
    ]

    static func updated(_ arguments: [String]) -> [String] {
        guard let command = arguments.first else { return arguments }
        let end = arguments.firstIndex(of: "--") ?? arguments.count
        var words = arguments[..<end].map { word in
            let name = optionName(word)
            return options[command]?[name].map { $0 + word.dropFirst(name.count) } ?? word
        }
        let start = command == "help" ? 1 : 0
        if words.dropFirst(start).starts(with: ["learners", "forget"]) { words[start + 1] = "delete" }
        words += arguments[end...]
        return command == "bench" ? ["bench"] + benchArguments(Array(words.dropFirst())) : words
    }

    /// Before `bench` had subcommands, a swarm's name could follow its options, and options that did not apply were
    /// ignored. Without seeds, the name of a swarm still selects the benchmark that measures it.
    private static func benchArguments(_ words: [String]) -> [String] {
        let names = words.map(optionName)
        if names.contains("--seed") || names.contains("--seeds") {
            guard let index = words.firstIndex(where: ["swarm", "elastic-swarm", "fuzz"].contains) else { return words }
            let others = words[..<index] + words[(index + 1)...]
            return [words[index]] + others.filter { $0 != "--json" && $0 != "--" }
        }
        let asksForHelp = names.contains { $0 == "-h" || $0.hasPrefix("--help") || $0 == "--experimental-dump-help" }
        if asksForHelp || names.contains("--from") || words.first == "fuzz" { return words }
        return (words.first == "run" ? [] : ["run"]) + words.filter { $0 != "--keep-going" }
    }

    private static func optionName(_ word: String) -> String { String(word.prefix { $0 != "=" }) }
}
