import ArgumentParser
import Assertions
import Foundation
import LTI
import LabEngine
import LabLibrary
import Storage
import SystemIO
import Wording

/// An interactive lab engine for sharding and elastic scaling, with a whole sharded cluster inside.
@main
struct ShardLab: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shardlab",
        abstract: "Hands-on labs on sharding and elastic scaling, with a simulated sharded cluster built in.",
        version: Release.version,
        groupedSubcommands: [
            CommandGroup(
                name: "Learn",
                subcommands: [
                    Run.self, Serve.self, List.self, Show.self, Submit.self, Report.self, Add.self, Remove.self,
                    Docs.self,
                ]),
            CommandGroup(
                name: "Teach",
                subcommands: [ProgressCommand.self, ClassCommand.self, Verify.self, Export.self, Learners.self]),
            CommandGroup(
                name: "Write labs",
                subcommands: [New.self, Preview.self, Lint.self, Test.self, Schema.self, PackCommand.self]),
            CommandGroup(name: "Connect", subcommands: [SandboxCommand.self, ShellCommand.self, Keys.self]),
            CommandGroup(name: "Operate", subcommands: [StoreCommand.self, LTICommand.self, Bench.self, Version.self]),
        ])

    private static let examples = """
        EXAMPLES:
          shardlab run scale-out/overview        Start the first lab in the terminal.
          shardlab serve                         Play the labs in your own browser.
          shardlab verify work --csv grades.csv  Grade a folder of submissions.
          shardlab docs late credit              Search the manual.
        """

    /// Parses the arguments, runs the command and ends the process with its exit code.
    static func main() {
        #if !DEBUG
        Assert.isEnabled = EnvironmentVariable.assertions.value != nil
        #endif
        Console.reserveClosedDescriptors()
        Console.ignoreClosedPipes()
        let status = status(of: Passwords.removeFromArguments())
        // `exit` would run the libraries' exit handlers. OpenSSL's frees memory that a background thread may still be
        // using, for example to reconnect to PostgreSQL.
        fflush(nil)
        _exit(status.rawValue)
    }

    private static func status(of arguments: [String]) -> ExitStatus {
        do {
            // Parsing would first reflect over the options of every command.
            if arguments == ["--version"] {
                try Console.print(Release.version)
                return .success
            }
            // Test suites start many sandboxes, and setting up the other commands is a large part of that time. Help
            // and errors come from the full parser.
            if arguments.first == "sandbox", let sandbox = try? SandboxCommand.parse(Array(arguments.dropFirst())) {
                try sandbox.run()
                return .success
            }
            if arguments.first == "worker" {
                try Worker.parse(Array(arguments.dropFirst())).run()
                return .success
            }
            try CommandNames.check(arguments)
            var command = try parseAsRoot(arguments)
            try command.run()
            return .success
        } catch let status as ExitStatus {
            return status
        } catch let error as any UserError {
            return fail(with: error)
        } catch let error as LTIError {
            return fail(with: PlainError(error.description))
        } catch {
            return report(error)
        }
    }

    private static func fail(with error: any UserError) -> ExitStatus {
        Console.printError(error.message)
        return ExitStatus(error.kind)
    }

    /// Post-processes the help, because the parser can neither put a section last nor name one without "subcommands".
    private static func overview(from help: String) -> String {
        help.replacing(" SUBCOMMANDS:\n", with: ":\n") + "\n\n" + examples
    }

    /// Help and version texts exit successfully. Other errors of the argument parser are usage errors.
    private static func report(_ error: any Error) -> ExitStatus {
        let text = fullMessage(for: error)
        if exitCode(for: error) == .success {
            do {
                try Console.print(text == helpMessage() ? overview(from: text) : Docs.linking(text))
                return .success
            } catch {
                return fail(with: error)
            }
        }
        if exitCode(for: error) == .validationFailure {
            Console.printError(UsageMessage.rendered(text))
            return .usageError
        }
        Console.printError("\(error). This is a bug in shardlab. Please report it.")
        return .internalError
    }
}

/// Rewords the argument parser's errors in the style of all other errors.
enum UsageMessage {
    /// The first line of the parser's text without `Error: `, and where to find help.
    static func rendered(_ text: String) -> String {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: true).map(String.init)
        var what = lines.first ?? "Invalid arguments"
        if what.hasPrefix("Error: ") { what.removeFirst("Error: ".count) }
        // The parser lists a long set of valid values on separate lines.
        let bullet = "  - "
        let values = lines.filter { $0.hasPrefix(bullet) }.map { String($0.dropFirst(bullet.count)) }
        if what.hasSuffix(":"), !values.isEmpty { what += " " + values.joined(separator: ", ") }
        if let last = what.last, !".?!".contains(last) { what += "." }
        let usage = lines.first { $0.hasPrefix("Usage: ") }.map { String($0.dropFirst("Usage: ".count)) }
        return what + " See: " + (helpCall(usage ?? "shardlab"))
    }

    private static func helpCall(_ usage: String) -> String {
        let words = usage.split(separator: " ").prefix {
            !$0.hasPrefix("[") && !$0.hasPrefix("<") && !$0.hasPrefix("-")
        }
        return words.joined(separator: " ") + " --help"
    }
}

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
