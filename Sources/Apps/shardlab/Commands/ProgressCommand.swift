import ArgumentParser
import Classroom
import LabLibrary
import LabTerminal
import LabViews
import Storage
import SystemIO

/// Shows the progress of learners.
struct ProgressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "progress", abstract: "Show learners' progress in labs and courses.")

    @Option(help: "Show only this learner.")
    var learner: String?

    @Flag(help: "Print a JSON array.")
    var json = false

    @Flag(help: "Print no columns, for screen readers.")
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
            if json { return try Console.print(JSONText.pretty(waiting.map { ["learner": $0] })) }
            for name in waiting { try Console.print(TerminalText.cleanLine(name)) }
            return
        }
        let report = try ProgressReport(
            store: store, learner: learner, library: labs.searchPath(data).withUploads(in: store))
        if json {
            return try Console.print(courses ? JSONText.pretty(report.courses()) : JSONText.pretty(report.attempts))
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        let text = ProgressText(
            attempts: report.attempts, courses: try report.courses(), notStarted: waiting, now: PersistedSession.now(),
            surface: surface)
        for line in courses ? text.byCourse : text.byAttempt { try Console.print(line) }
    }
}
