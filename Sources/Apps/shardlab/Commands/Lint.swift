import ArgumentParser
import Authoring
import Foundation
import LabFormat
import LabLibrary
import LabViews
import SystemIO

/// Finds mistakes in labs, enhancements and courses.
struct Lint: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check labs, enhancements and courses for mistakes.")

    @Argument(
        help: "Labs, courses, files, folders or packs to check, or - for standard input. Defaults to your own labs.",
        completion: .file())
    var paths: [String] = []

    @Option(
        help: ArgumentHelp("With -, check the input as if it were this file.", valueName: "file"), completion: .file())
    var name: String?

    @Option(
        help: "The output format: text (the default), gcc for editors, github for annotations, json or sarif.",
        completion: .list(ReportFormat.allCases.map(\.rawValue)),
        transform: { try ReportFormat.parse($0, among: ReportFormat.allCases) })
    var format: ReportFormat?

    @Flag(help: "Print a JSON array of diagnostics, like --format json.")
    var json = false

    @Flag(help: "Print a SARIF 2.1.0 log, like --format sarif.")
    var sarif = false

    @OptionGroup var labs: LabsOptions

    private var chosenFormat: ReportFormat {
        get throws { try .chosen(format, flags: [(.json, json), (.sarif, sarif)]) }
    }

    func validate() throws {
        _ = try chosenFormat
        if paths.contains("-") {
            guard paths.count == 1 else { throw ValidationError("- cannot be used together with other paths.") }
            guard name?.hasSuffix(".md") == true else {
                throw ValidationError("- needs --name with the path of a .md file, such as labs/topic/name.md.")
            }
        } else if name != nil {
            throw ValidationError("--name only applies to standard input. Pass - as the path.")
        }
    }

    func run() throws {
        let format = try chosenFormat
        try format.cleaningErrors {
            let library = try labs.searchPath()
            var unsaved: [String: [UInt8]] = [:]
            let diagnostics: [Diagnostic]
            if let name {
                let contents = try Self.standardInput()
                unsaved[name] = contents
                diagnostics =
                    try contents.map { try LintPaths.diagnostics(ofFile: name, contents: $0, in: library) }
                    ?? [LabSource.tooLarge(name, bytes: nil)]
            } else {
                Self.printScope(paths, in: library, format: format)
                diagnostics = try LintPaths.diagnostics(paths, in: library)
            }
            try Self.print(diagnostics, as: format, arguments: name.map { [$0] } ?? paths, unsaved: unsaved)
            if diagnostics.contains(where: { $0.severity == .error }) { throw ExitStatus.failed }
        }
    }

    /// Nil if it is larger than a lab may be. The rest is not read, because it may be endless.
    private static func standardInput() throws -> [UInt8]? {
        do {
            let data = try FileHandle.standardInput.read(upToCount: LabSource.maximumBytes + 1) ?? Data()
            return data.count > LabSource.maximumBytes ? nil : Array(data)
        } catch {
            throw Problem("Cannot read standard input. Pipe the text of a lab into the command.")
        }
    }

    static func print(
        _ diagnostics: [Diagnostic], as format: ReportFormat = .text, arguments: [String] = [],
        unsaved: [String: [UInt8]] = [:]
    ) throws {
        let paths = format.paths(for: arguments)
        let shown = diagnostics.map { paths.shown($0) }
        let lines: [String] =
            switch format {
            case .text: shown.map { TerminalText.cleanLine($0.rendered) }
            case .gcc: shown.map { TerminalText.cleanLine($0.renderedWithSeverity) }
            case .github: shown.map { GitHubAnnotation($0).text }
            case .json: [try JSONText.pretty(shown.map(DiagnosticRecord.init))]
            case .sarif: [try JSONText.pretty(SARIFLog(diagnostics, unsaved: unsaved))]
            }
        for line in lines { try Console.print(line) }
    }

    /// Says what is checked or skipped where that may be a surprise.
    static func printScope(_ arguments: [String], in library: LabSearchPath, format: ReportFormat = .text) {
        if arguments.isEmpty, library.own == nil {
            Console.printError("There is no labs folder here or above, so the bundled labs are checked.")
        }
        let paths = format.paths(for: arguments)
        for path in LabPaths.skippedFiles(arguments, in: library) {
            let message = "Skipping \(paths.shown(path)). Labs must be named topic/name.md inside the labs folder."
            Console.printError(format.cleaned(message))
        }
    }
}

extension Diagnostic {
    /// The line as compilers print it, which editors can read.
    fileprivate var renderedWithSeverity: String {
        "\(path):\(line):\(column): \(severity.rawValue): \(sentences) [\(rule)]"
    }
}
