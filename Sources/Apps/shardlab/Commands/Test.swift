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

    @Argument(
        help: "Labs (topic/name), courses, files, folders or packs. Defaults to your own labs.", completion: .file())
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

    private static let formats: [ReportFormat] = [.text, .github, .json]

    @Option(
        help: "The output format: text (the default), github for annotations, or json.",
        completion: .list(formats.map(\.rawValue)), transform: { try ReportFormat.parse($0, among: formats) })
    var format: ReportFormat?

    @Flag(help: "Print a JSON array of reports, like --format json.")
    var json = false

    @Option(help: "Also write a JUnit report to this file.", completion: .file())
    var junit: String?

    @OptionGroup var labs: LabsOptions

    private var chosenFormat: ReportFormat {
        get throws { try .chosen(format, flags: [(.json, json)]) }
    }

    func validate() throws {
        guard (1...10_000).contains(seeds) else { throw ValidationError("--seeds must be between 1 and 10000.") }
        if let step, step < 1 { throw ValidationError("--step must be 1 or greater.") }
        if try chosenFormat != .text && watch {
            let other = format.map { "--format \($0)" } ?? "--json"
            throw ValidationError("--watch and \(other) cannot be used together.")
        }
    }

    func run() throws {
        let format = try chosenFormat
        try format.cleaningErrors {
            let library = try labs.searchPath()
            Lint.printScope(paths, in: library, format: format)
            if watch { try watchFiles(in: library) }
            let reports = try runTests(in: library)
            if !reports.isEmpty, reports.allSatisfy(\.isUntested) { throw ExitStatus.usageError }
            guard reports.allSatisfy(\.passed) else { throw ExitStatus.failed }
        }
    }

    private func watchFiles(in library: LabSearchPath) throws -> Never {
        var watch = LabWatch(try LabPaths.watchedFiles(paths, in: library))
        while true {
            watch.follow(LabPaths.namedFiles(paths, in: library))
            do {
                let diagnostics = try LintPaths.diagnostics(LabPaths.files(paths, in: library), in: library)
                try Lint.print(diagnostics, arguments: paths)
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

    /// Prints the reports, and returns them.
    private func runTests(in library: LabSearchPath) throws -> [LabReport] {
        let format = try chosenFormat
        var options = LabTest.Options()
        options.seeds = seeds
        options.step = step
        options.mutants = mutants || strict
        options.isStrict = strict
        options.keepsGoing = keepGoing
        let tests = try LabTests(LabPaths.labs(paths, in: library), in: library, options: options)
        if let junit { try Self.prepareToWrite(junit) }
        let reports = ProgressLine.during(
            { "\(tests.progress.finished) of \(tests.progress.total) runs finished" },
            isShown: TerminalFacts.now().canRedraw(isPlain: false) && format == .text, tests.run)
        if let junit {
            let xml = JUnitText.xml(reports, in: library, paths: format.paths(for: paths))
            do { try OutputFile.write(xml, to: junit) } catch { throw AuthoringError.cannotWrite(junit) }
        }
        for line in try lines(of: reports, as: format, in: library) { try Console.print(line) }
        return reports
    }

    private func lines(of reports: [LabReport], as format: ReportFormat, in library: LabSearchPath) throws -> [String] {
        let paths = format.paths(for: paths)
        switch format {
        case .json: return [try JSONText.pretty(reports.map { paths.shown($0) })]
        case .github: return reports.flatMap { LabReportText.annotations($0, in: library, paths: paths) }
        case .text, .gcc, .sarif:
            return reports.flatMap { LabReportText.lines($0, in: library, paths: paths) }.map { TerminalText.clean($0) }
        }
    }

    /// Creates a file's folder, and fails now rather than after the tests if the file cannot be written.
    private static func prepareToWrite(_ path: String) throws {
        let folder = LabFolderFiles.parent(path)
        try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let existing = FileFacts(path)
        let isInWritableFolder = FileFacts(folder)?.kind == .folder && access(folder, W_OK) == 0
        guard !path.isEmpty, existing?.kind != .folder, isInWritableFolder || access(path, W_OK) == 0 else {
            throw AuthoringError.cannotWrite(path)
        }
    }
}
