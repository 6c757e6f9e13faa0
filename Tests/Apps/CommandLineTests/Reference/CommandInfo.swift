import Foundation
import TestSupport

/// A command as `shardlab --experimental-dump-help` describes it.
struct CommandInfo: Decodable {
    struct Argument: Decodable {
        struct Name: Decodable {
            let kind: String
            let name: String
        }

        let kind: String
        let shouldDisplay: Bool
        let isOptional: Bool
        let isRepeating: Bool
        let names: [Name]?
        let valueName: String
        let defaultValue: String?
        let allValues: [String]?
        let abstract: String?
        let discussion: String?

        var isPositional: Bool { kind == "positional" }

        /// The form in a usage line, such as `-o, --output <folder>`.
        var spelling: String {
            guard !isPositional else {
                let value = "<\(valueName)>" + (isRepeating ? "..." : "")
                return isOptional ? "[\(value)]" : value
            }
            let names = (names ?? []).map { ($0.kind == "long" ? "--" : "-") + $0.name }.sorted { $0.count < $1.count }
            return names.joined(separator: ", ") + (kind == "flag" ? "" : " <\(valueName)>")
        }
    }

    private struct Dump: Decodable {
        let command: CommandInfo
    }

    let commandName: String
    let superCommands: [String]?
    let shouldDisplay: Bool
    let abstract: String?
    let discussion: String?
    let defaultSubcommand: String?
    private let subcommands: [CommandInfo]?
    private let arguments: [Argument]?

    static func root(of shardlab: Shardlab) throws -> CommandInfo {
        try JSONDecoder().decode(Dump.self, from: Data(shardlab("--experimental-dump-help").output.utf8)).command
    }

    /// The full name, such as `learners link`.
    var name: String { ((superCommands ?? []) + [commandName]).dropFirst().joined(separator: " ") }

    var children: [CommandInfo] { (subcommands ?? []).filter { $0.shouldDisplay && $0.commandName != "help" } }

    var descendants: [CommandInfo] { children.flatMap { [$0] + $0.descendants } }

    /// Excludes `--help` and `--version`, which every command has.
    var ownArguments: [Argument] {
        (arguments ?? []).filter { $0.shouldDisplay && !["help", "version"].contains($0.valueName) }
    }
}
