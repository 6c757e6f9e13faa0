import ArgumentParser
import Grading
import LabTerminal
import LabViews
import SystemIO

/// Summarizes the submissions of a class.
struct ClassCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "class",
        abstract: "Summarize a class's submissions: who is stuck, which checks fail, time worked and help taken.",
        discussion: "Reads the same files, archives and stores as verify, and shows each learner's best attempt.")

    @OptionGroup var work: WorkOptions

    @Flag(help: "Print a JSON object.")
    var json = false

    @Flag(help: "Print no columns, for screen readers.")
    var plain = false

    @Option(help: "A gradebook exported from Canvas or Moodle, to list those who have not started.")
    var classList: String?

    func run() throws {
        let roster = try classList.map { try Roster(path: $0) }
        let library = try work.searchPath()
        let source = try work.source(in: library)
        let batch = try work.verify(source, in: library)
        var report = ClassReport(batch.results)
        report.notStarted = try source.notStarted(batch, roster: roster)
        for remark in source.remarks { Console.printError(TerminalText.cleanLine(remark)) }
        if json { return try Console.print(try JSONText.pretty(report)) }
        guard !report.work.isEmpty || batch.refused.isEmpty && report.notStarted?.isEmpty == false else {
            throw Problem(
                "No accepted submissions found in \(work.paths). Run shardlab verify for details.")
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        for line in ClassReportText(report: report, surface: surface).lines { try Console.print(line) }
    }
}
