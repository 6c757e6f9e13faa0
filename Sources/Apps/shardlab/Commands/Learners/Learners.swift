import ArgumentParser
import Classroom
import LabViews
import Storage
import SystemIO
import Wording

/// Manages the people in a store.
struct Learners: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List, rename and merge learners, print their links, and export or delete their data.",
        subcommands: [
            ListLearners.self, LinkLearner.self, RenameLearner.self, MergeLearners.self, ExportLearner.self,
            ForgetLearner.self,
        ])

    static let nameHelp: ArgumentHelp = "The learner's name, a former name, or an id such as id:42."
}

struct ListLearners: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List all learners.",
        discussion: "Learners who share a name are listed with the id that selects them in other commands.")

    @Flag(help: "Print a JSON array.")
    var json = false

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let learners = try Problem.wrapping { () throws(ProgressError) in try store.learners() }
        let byName = Dictionary(grouping: learners) { LearnerName.key($0.name) }
        /// The learner's id, if the name would also select somebody else.
        func id(of learner: SavedLearner, insteadOf name: String) -> String? {
            let isShared = byName[LearnerName.key(name)]?.contains { $0.person != learner.person } ?? false
            return isShared ? ProgressStore.argument(id: learner.person) : nil
        }
        guard !json else {
            // Scripts pass the field `id` to --learner.
            var rows = learners
            for index in rows.indices {
                rows[index].id = id(of: rows[index], insteadOf: rows[index].id) ?? rows[index].id
            }
            return try Console.print(try JSONText.pretty(rows))
        }
        for learner in learners {
            var columns = [learner.name, counted(learner.attempts, "attempt")]
            if let id = id(of: learner, insteadOf: learner.name) { columns.append(id) }
            try Console.print(TerminalText.cleanLine(columns.joined(separator: "  ")))
        }
    }
}

struct RenameLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename", abstract: "Change a learner's name.",
        discussion: "Their work and links stay valid. Submissions keep the name under which the work was recorded.")

    @Argument(help: Learners.nameHelp)
    var learner: String

    @Argument(help: "The new name.")
    var newName: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let message = try Problem.wrapping { () throws(ProgressError) -> String in
            let person = try store.existingPerson(named: learner)
            try store.rename(person: person.id, to: newName)
            return "Renamed \(person.name) to \(try store.displayName(of: person.learner))."
        }
        try Console.print(TerminalText.cleanLine(message))
    }
}

struct MergeLearners: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merge", abstract: "Merge two learners who are the same person. This cannot be undone.",
        discussion: "All attempts, classes and links of the first learner move to the second.")

    @Argument(help: "The learner to merge and remove.")
    var from: String

    @Argument(help: "The learner to keep.")
    var into: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let message = try Problem.wrapping { () throws(ProgressError) -> String in
            let (source, target) = (try store.existingPerson(named: from), try store.existingPerson(named: into))
            try store.merge(person: source.id, into: target.id)
            let attempts = try store.summaries(learner: target.learner).count
            return "Merged \(source.name) into \(target.name), who now has \(counted(attempts, "attempt"))."
        }
        try Console.print(TerminalText.cleanLine(message))
    }
}

struct ExportLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Print all stored data about a learner as JSON.")

    @Argument(help: Learners.nameHelp)
    var learner: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let export = try Problem.wrapping { () throws(ProgressError) in
            try store.export(person: store.existingPerson(named: learner).id)
        }
        try Console.print(try JSONText.pretty(export))
    }
}

struct ForgetLearner: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "forget", abstract: "Delete a learner and all of their work. This cannot be undone.")

    @Argument(help: Learners.nameHelp)
    var learner: String

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let lines = try Problem.wrapping { () throws(ProgressError) -> [String] in
            let (person, classes) = (try store.existingPerson(named: learner), ClassStore(store))
            var lines = ["Deleted \(person.name) and all of their work."]
            for labClass in try classes.memberships(of: person).map(\.labClass)
            where try classes.roster(of: labClass.id) != nil {
                lines.append("The roster of \(labClass.name) was not changed. Replace it if they are listed there.")
            }
            try store.delete(person: person.id)
            return lines
        }
        for line in lines { try Console.print(TerminalText.cleanLine(line)) }
    }
}
