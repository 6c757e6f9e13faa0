import ArgumentParser
import Grading
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Shows how a class got on.
struct ClassCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "class",
        abstract: "Show how a class got on: who is stuck, which checks fail, time worked and help taken.",
        discussion: "Reads the same files, folders and archives as verify. Of several attempts the best is taken.")

    @Argument(help: "Submissions, folders and archives.", completion: .file())
    var files: [String]

    @Flag(help: "Print a JSON object.")
    var json = false

    @Flag(help: "For screen readers: no columns.")
    var plain = false

    @Option(help: "Grade by the labs in this folder.")
    var labs: String?

    func run() throws {
        _ = try GradingEditions(folder: labs, library: .current)
        let report = ClassReport(try HandIns(files, labs: labs, showsProgress: TerminalFacts.canRedrawErrors).results)
        if json { return try Console.print(try JSONText.pretty(report)) }
        guard !report.work.isEmpty else {
            throw Problem(
                "There is no accepted submission in \(files.joined(separator: ", ")). shardlab verify says why.")
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        for line in ClassReportText(report: report, surface: surface).lines { try Console.print(line) }
    }
}
