import ArgumentParser
import Foundation
import LabServer
import LabTerminal
import LabViews
import Progress
import SystemIO
import Wording

/// Lists, exports and deletes what is stored about learners.
struct Learners: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List learners, print their links, and export or delete their data.",
        subcommands: [ListLearners.self, LinkLearner.self, ExportLearner.self, ForgetLearner.self])
}

struct ListLearners: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "list", abstract: "List all learners.")

    @Flag(help: "Print a JSON array.")
    var json = false

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let learners = try Problem.wrapping { () throws(ProgressError) in try store.learners() }
        if json { return try Console.print(try JSONText.pretty(learners)) }
        for learner in learners {
            try Console.print(TerminalText.cleanLine("\(learner.id)  \(counted(learner.attempts, "attempt"))"))
        }
    }
}

struct LinkLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "link", abstract: "Print a learner's personal link for `shardlab serve --host`.")

    @Argument(help: "The learner's name.")
    var learner: String

    @Option(help: "The server's address, as printed by shardlab serve.")
    var address = "http://localhost:\(PortOption.defaultPort)"

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let token = try Problem.wrapping { () throws(ProgressError) in
            let clock = PersistedSession.now()
            return try store.addLink(
                for: store.addedPerson(learner: store.existing(learner), clock: clock).id, clock: clock)
        }
        try Console.print(ServerAddress.personalLink(token: token, at: address))
    }
}

struct ExportLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Print all stored data about a learner as JSON.")

    @Argument(help: "The learner's name.")
    var learner: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let export = try Problem.wrapping { () throws(ProgressError) in
            try store.export(learner: store.existing(learner))
        }
        try Console.print(try JSONText.pretty(export))
    }
}

struct ForgetLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "forget", abstract: "Delete a learner and all of their work. This cannot be undone.")

    @Argument(help: "The learner's name.")
    var learner: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let name = try Problem.wrapping { () throws(ProgressError) in
            let name = try store.existing(learner)
            try store.forget(learner: name)
            return name
        }
        try Console.print(TerminalText.cleanLine("Deleted \(name) and all of their work."))
    }
}
