import ArgumentParser
import Authoring
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

struct Test: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Test labs: solutions must pass, and untouched steps and wrong answers must fail.")

    @Argument(help: "Lab ids (topic/name), files or folders. Defaults to the nearest labs folder.", completion: .file())
    var paths: [String] = []

    @Option(help: "The number of seeds to test each lab with.")
    var seeds = 1

    @Option(help: "Test only this step, after solving the earlier ones.")
    var step: Int?

    @Flag(
        help: "Also remove each solution command and assertion in turn, and report those whose removal breaks nothing.")
    var mutants = false

    @Flag(help: "Like --mutants, and also check scenes, leaked answers, and steps that the shown commands alone pass.")
    var strict = false

    @Flag(help: "Do not stop at the first failure for each seed.")
    var keepGoing = false

    @Flag(help: "Lint and test again whenever a file changes.")
    var watch = false

    @Flag(help: "Print a JSON array of reports.")
    var json = false

    @Option(help: "Also write a JUnit report to this file.")
    var junit: String?

    @OptionGroup var labs: LabsOptions

    func validate() throws {
        guard (1...10_000).contains(seeds) else { throw ValidationError("--seeds must be between 1 and 10000.") }
        if let step, step < 1 { throw ValidationError("--step must be 1 or greater.") }
        if watch && json { throw ValidationError("--watch and --json cannot be used together.") }
    }

    func run() throws {
        let library = try labs.searchPath()
        Lint.printSkippedFiles(paths, in: library)
        if watch { try watchFiles(in: library) }
        guard try runTests(in: library) else { throw ExitStatus.failed }
    }

    private func watchFiles(in library: LabSearchPath) throws -> Never {
        var watch = LabWatch(try LabPaths.watchedFiles(paths, in: library))
        while true {
            watch.follow(LabPaths.namedFiles(paths, in: library))
            do {
                let diagnostics = try LintPaths.diagnostics(LabPaths.files(paths, in: library), in: library)
                try Lint.printText(diagnostics)
                if !diagnostics.contains(where: { $0.severity == .error }) { _ = try runTests(in: library) }
            } catch let error as AuthoringError {
                Console.printError(error.message)
            }
            try Console.print("Watching for changes. Press Ctrl-C to stop.")
            while !watch.hasChange((try? LabPaths.watchedFiles(paths, in: library)) ?? []) {
                Thread.sleep(forTimeInterval: 0.1)
            }
            try Console.print("")
        }
    }

    /// Prints the reports, and returns whether all labs passed.
    private func runTests(in library: LabSearchPath) throws -> Bool {
        var options = LabTest.Options()
        options.seeds = seeds
        options.step = step
        options.mutants = mutants || strict
        options.isStrict = strict
        options.keepsGoing = keepGoing
        let tests = try LabTests(LabPaths.texts(paths, in: library), options: options)
        let reports = ProgressLine.during(
            { "\(tests.progress.finished) of \(tests.progress.total) runs finished" },
            isShown: TerminalFacts.now().canRedraw(isPlain: false) && !json, tests.run)
        if let junit {
            do { try OutputFile.write(JUnitText.xml(reports), to: junit) } catch {
                throw AuthoringError.cannotWrite(junit)
            }
        }
        if json {
            try Console.print(try JSONText.pretty(reports))
        } else {
            for report in reports {
                for line in LabReportText.lines(report, in: library) { try Console.print(TerminalText.clean(line)) }
            }
        }
        return reports.allSatisfy(\.passed)
    }
}
