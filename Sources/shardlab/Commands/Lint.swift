import ArgumentParser
import Authoring
import LabFormat
import LabLibrary
import LabViews
import SystemIO

/// Finds mistakes in labs, enhancements and courses.
struct Lint: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check labs, enhancements and courses for mistakes.")

    @Argument(help: "Files or folders to check. Defaults to the nearest labs folder.", completion: .file())
    var paths: [String] = []

    @Flag(help: "Print a JSON array of diagnostics.")
    var json = false

    @Flag(help: "Print a SARIF 2.1.0 log.")
    var sarif = false

    @OptionGroup var labs: LabsOptions

    func validate() throws {
        if json && sarif { throw ValidationError("--json and --sarif cannot be used together.") }
    }

    func run() throws {
        let library = try labs.searchPath()
        Self.printSkippedFiles(paths, in: library)
        let diagnostics = try LintPaths.diagnostics(paths, in: library)
        if json {
            try Console.print(try JSONText.pretty(diagnostics.map(DiagnosticRecord.init)))
        } else if sarif {
            try Console.print(try JSONText.pretty(SARIFLog(diagnostics)))
        } else {
            try Self.printText(diagnostics)
        }
        if diagnostics.contains(where: { $0.severity == .error }) { throw ExitStatus.failed }
    }

    static func printText(_ diagnostics: [Diagnostic]) throws {
        for diagnostic in diagnostics { try Console.print(TerminalText.cleanLine(diagnostic.rendered)) }
    }

    static func printSkippedFiles(_ paths: [String], in library: LabSearchPath) {
        for path in LabPaths.skippedFiles(paths, in: library) {
            Console.printError("Skipping \(path). Labs must be named topic/name.md inside the labs folder.")
        }
    }
}
