import ArgumentParser
import LabLibrary
import LabTerminal
import LabViews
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

    @OptionGroup var data: DataFolder

    func run() throws {
        let report = try ProgressReport(store: data.storeToRead(), learner: learner, library: .current)
        if json {
            return try Console.print(courses ? JSONText.pretty(report.courses()) : JSONText.pretty(report.attempts))
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        let text = ProgressText(attempts: report.attempts, courses: try report.courses(), surface: surface)
        for line in courses ? text.byCourse : text.byAttempt { try Console.print(line) }
    }
}
