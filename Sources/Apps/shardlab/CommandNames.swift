import ArgumentParser
import SystemIO
import Wording

/// Reports unknown commands, which the argument parser would call unexpected arguments.
enum CommandNames {
    /// Advice for words that people try for a task whose command has another name.
    private static let tasks = [
        "grades": "To write a gradebook, run: shardlab verify <submissions or data folder> --csv grades.csv",
        "backup": "To back up a store, run: shardlab store copy <data folder or database> <new folder>",
    ]

    static func check(_ arguments: [String]) throws {
        var parent = ShardLab.configuration
        var call: [String] = []
        for word in arguments {
            guard !parent.subcommands.isEmpty, parent.defaultSubcommand == nil, !word.hasPrefix("-") else { return }
            if call.isEmpty, word == "help" { continue }
            call.append(word)
            guard let child = parent.subcommands.first(where: { $0._commandName == word }) else {
                throw PlainError("Unknown command \"\(call.joined(separator: " "))\". \(advice(for: word, in: parent))")
            }
            parent = child.configuration
        }
    }

    private static func advice(for word: String, in parent: CommandConfiguration) -> String {
        if let advice = tasks[word] { return advice }
        let names = parent.subcommands.filter { $0.configuration.shouldDisplay }.map { $0._commandName }
        let near = nearest(word, in: names).map { "Did you mean \($0)? " } ?? ""
        return "\(near)Available commands: \(names.joined(separator: ", "))."
    }
}
