import SystemIO
import TestSupport

/// Builds Docs/reference/Commands.md from the program's help.
struct CommandReference {
    private let root: CommandInfo
    private let groups: [(title: String, commands: [CommandInfo])]

    init(_ shardlab: Shardlab) throws {
        let root = try CommandInfo.root(of: shardlab)
        self.root = root
        // Only the help text has the groups.
        groups = try shardlab("--help").output.split(separator: "\n\n").compactMap { section in
            let names = section.matches(of: /\n {2}([a-z]+)\s/).map { String($0.1) }
            let commands = root.children.filter { names.contains($0.commandName) }
            let heading = section.prefix { $0 != ":" }
            return commands.isEmpty ? nil : (heading.prefix(1) + heading.dropFirst().lowercased(), commands)
        }
    }

    var markdown: String {
        var blocks = [
            "# Commands",
            "<!-- Generated from the program by CommandReferenceTests. "
                + "To update it, run that test with SHARDLAB_RECORD=1. -->",
            "`shardlab <command> --help` prints the same descriptions. "
                + "The [environment variables](#environment-variables), "
                + "[exit codes](#exit-codes) and [JSON output](#json-output) are at the end of this page.",
            table("task", "commands", groups.map { ($0.title, $0.commands.map(link).joined(separator: ", ")) }),
        ]
        for group in groups {
            blocks += ["## \(group.title)"] + group.commands.flatMap { section($0, level: "###") }
        }
        let shared = root.descendants.flatMap(\.ownArguments).filter(isShared)
        let distinct = Dictionary(shared.map { (description(of: $0), $0.spelling) }) { first, _ in first }
        blocks += [
            "## Common options",
            table("option", "description", distinct.map { ("`\($0.value)`", $0.key) }.sorted(by: <)),
            "## Environment variables",
            table("variable", "meaning", EnvironmentVariable.allCases.map { ("`\($0)`", prose($0.meaning)) }),
            "## Exit codes",
            table("code", "meaning", ExitStatus.allCases.map { ("\($0.rawValue)", $0.meaning) }),
            "The descriptions of `run`, `list`, `verify`, `lint`, `test` and `store copy` say which code applies when.",
            "## JSON output",
            "Fields that do not apply are omitted. Times are in seconds since 1970, by the clock of the machine that "
                + "recorded the work.",
        ]
        for output in JSONOutput.all {
            let fields = output.fields.map { ($0.key.split(separator: ", ").map { "`\($0)`" }, $0.value) }
            blocks += [
                "### \(output.title)", output.summary,
                table("field", "meaning", fields.map { ($0.joined(separator: ", "), $1) }),
            ]
        }
        return blocks.joined(separator: "\n\n") + "\n"
    }

    private func section(_ command: CommandInfo, level: String) -> [String] {
        var blocks = ["\(level) \(command.name)", prose(command.abstract ?? ""), "```text\n\(usage(command))\n```"]
        blocks += (command.discussion ?? "").split(separator: "\n\n").map { prose(String($0)) }
        let own = command.ownArguments.filter { !isShared($0) }
        if !own.isEmpty {
            blocks.append(table("argument", "description", own.map { ("`\($0.spelling)`", description(of: $0)) }))
        }
        let shared = command.ownArguments.filter(isShared).map { "`\($0.spelling.prefix { $0 != " " })`" }
        var notes = shared.isEmpty ? [] : ["[Common options](#common-options): \(shared.joined(separator: ", "))."]
        for output in JSONOutput.all where output.commands.contains(command.name) {
            notes.append("Fields of [`\(output.title)`](#\(anchor(output.title))).")
        }
        if !notes.isEmpty { blocks.append(notes.joined(separator: " ")) }
        return blocks + command.children.flatMap { section($0, level: level + "#") }
    }

    private func usage(_ command: CommandInfo) -> String {
        var words = ["shardlab", command.name]
        if !command.children.isEmpty {
            let names = command.children.map(\.commandName).joined(separator: " | ")
            words.append(command.defaultSubcommand.map { "[\(names)]    (default: \($0))" } ?? "<\(names)>")
        }
        let options = command.ownArguments.filter { !$0.isPositional }
        words += options.filter { !$0.isOptional }.map(\.spelling)
        if options.contains(where: \.isOptional) { words.append("[options]") }
        return (words + command.ownArguments.filter(\.isPositional).map(\.spelling)).joined(separator: " ")
    }

    /// Common options are described once, except where a command gives them a different meaning.
    private func isShared(_ argument: CommandInfo.Argument) -> Bool {
        let run = root.children.first { $0.name == "run" }?.ownArguments ?? []
        return ["--labs", "--data-dir", "--store"].contains { argument.spelling.hasPrefix($0 + " ") }
            && run.contains { $0.abstract == argument.abstract }
    }

    private func description(of argument: CommandInfo.Argument) -> String {
        var sentences = [argument.abstract, argument.discussion].compactMap(\.self).map(prose)
        if let values = argument.allValues, !values.isEmpty {
            sentences.append("Values: \(values.map { "`\($0)`" }.joined(separator: ", ")).")
        }
        if let value = argument.defaultValue, !value.isEmpty { sentences.append("Default: `\(value)`.") }
        return sentences.joined(separator: " ").replacing(/\(default: (.*)\)/) { "Default: \($0.1)." }
    }

    /// Marks commands, options, variables, URLs and paths as code.
    private func prose(_ text: String) -> String {
        let code =
            #/
            shardlab\ (?:run|serve|pack|lti\ list|list\ --packs) | --format\ (?:json|sarif|github) | --[a-z-]+
            | (?:\$[A-Z] | ~/ | env: | [a-z]+://) [^\ ,]* [^\ ,.] | \{ [^}]* \}
            /#
        return text.replacing(code) { "`\($0.output)`" }
    }

    private func link(_ command: CommandInfo) -> String { "[\(command.name)](#\(anchor(command.name)))" }

    private func anchor(_ heading: String) -> String { heading.lowercased().replacing(" ", with: "-") }

    private func table(_ first: String, _ second: String, _ rows: [(String, String)]) -> String {
        (["| \(first) | \(second) |", "|---|---|"] + rows.map { "| \($0) | \($1) |" }).joined(separator: "\n")
    }
}
