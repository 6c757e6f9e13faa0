import ArgumentParser
import Grading
import LabLibrary
import LabTerminal
import SystemIO

/// Summarizes the submissions of a class.
struct ClassCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "class",
        abstract: "Summarize a class's submissions: who is stuck, which checks fail, time worked and help taken.",
        discussion: "Reads the same files, folders and archives as verify, and shows each learner's best attempt.")

    @Argument(help: "Submissions, folders and archives.", completion: .file())
    var files: [String]

    @Flag(help: "Print a JSON object.")
    var json = false

    @Flag(help: "Print no columns, for screen readers.")
    var plain = false

    @Option(help: "Grade against the labs in this folder.")
    var labs: String?

    func run() throws {
        // A wrong folder is reported once, and not by every worker.
        _ = try GradingEditions(folder: labs, library: .current)
        let report = ClassReport(VerifiedBatch(gradeShowingProgress(try SubmittedFile.find(files), labs: labs)).results)
        if json { return try Console.print(try JSONText.pretty(report)) }
        guard !report.work.isEmpty else {
            throw Problem(
                "No accepted submissions found in \(files.joined(separator: ", ")). Run shardlab verify for details.")
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        for line in ClassReportText(report: report, surface: surface).lines { try Console.print(line) }
    }
}
