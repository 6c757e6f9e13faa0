import ArgumentParser
import Classroom
import LabLibrary
import LabTerminal
import Storage
import SystemIO

/// Shows the progress of learners.
struct ProgressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "progress", abstract: "Show learners' progress in labs and courses.",
        discussion: "Shows the points as they are stored. To confirm them for grades, use verify.")

    @Option(help: ArgumentHelp("Show only this learner.", valueName: "name"))
    var learner: String?

    @Flag(help: "Print a JSON array.")
    var json = false

    @Flag(help: "For screen readers: no columns.")
    var plain = false

    @Flag(help: "Show progress by course, lab by lab.")
    var courses = false

    @Flag(help: "List only the learners who have not started a lab.")
    var notStarted = false

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func validate() throws {
        if notStarted, courses || learner != nil {
            throw ValidationError("--not-started cannot be combined with --courses or --learner.")
        }
    }

    func run() throws {
        let store = try data.storeToRead()
        let waiting = learner == nil ? try ClassStore(store).namesWithoutAttempts() : []
        if notStarted {
            if json { return try Console.printJSON(waiting.map { ["learner": $0] }) }
            return try Console.printClean(waiting)
        }
        let report = try ProgressReport(
            store: store, learner: learner, library: labs.searchPath(data).withUploads(in: store))
        if json {
            return try courses ? Console.printJSON(report.courses()) : Console.printJSON(report.attempts)
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        let text = ProgressText(
            attempts: report.attempts, courses: try report.courses(), notStarted: waiting, now: WallTime.now(),
            surface: surface)
        try Console.print(courses ? text.byCourse : text.byAttempt)
    }
}
