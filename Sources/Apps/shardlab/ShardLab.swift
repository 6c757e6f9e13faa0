import ArgumentParser
import Foundation
import LabEngine
import SystemIO

/// An interactive lab engine for sharding and elastic scaling, with a whole sharded cluster inside.
@main
struct ShardLab: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shardlab",
        abstract: "Hands-on labs on sharding and elastic scaling, with a simulated sharded cluster built in.",
        version: Release.version,
        subcommands: [
            Run.self, Serve.self, List.self, Show.self, ShellCommand.self, SandboxCommand.self, New.self, Preview.self,
            Lint.self, Test.self,
            Schema.self, Export.self, PackCommand.self, Add.self, Remove.self, ProgressCommand.self,
            Submit.self, Verify.self, ClassCommand.self, Report.self, Learners.self, StoreCommand.self,
            LTICommand.self, Bench.self, Version.self,
        ])

    /// Parses the arguments, runs the command and ends the process with its exit code.
    static func main() {
        Console.reserveClosedDescriptors()
        Console.ignoreClosedPipes()
        Foundation.exit(status(of: Passwords.removeFromArguments()).rawValue)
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
        } catch {
            return report(error)
        }
    }

    private static func fail(with error: any UserError) -> ExitStatus {
        Console.printError(error.message)
        return switch error.kind {
        case .invalidInput: .usageError
        case .failedCheck: .failed
        case .bug: .internalError
        }
    }

    /// Help and version texts are answers; every other error of the argument parser is a usage error.
    private static func report(_ error: any Error) -> ExitStatus {
        let text = fullMessage(for: error)
        if exitCode(for: error) == .success {
            do {
                try Console.print(text)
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
