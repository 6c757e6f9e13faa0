import ArgumentParser
import Authoring
import Foundation
import LabFormat
import LabLibrary
import LabTerminal
import SystemIO

/// Finds mistakes in labs, enhancements and courses.
struct Lint: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check labs, enhancements and courses for mistakes.",
        discussion: "Exits with 1 if there is an error, in every output format. Warnings do not affect the exit code.")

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

    @OptionGroup var data: PackFolder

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
            let library = try labs.searchPath(data)
            var unsaved: [String: [UInt8]] = [:]
            let diagnostics: [Diagnostic]
            if let name {
                let contents = try Self.standardInput()
                unsaved[name] = contents
                diagnostics =
                    try contents.map { try LintPaths.diagnostics(ofFile: name, contents: $0, in: library) }
                    ?? [LabSource.tooLarge(name, bytes: nil)]
            } else {
                format.printScope(paths, in: library)
                diagnostics = try LintPaths.diagnostics(paths, in: library)
            }
            try format.print(diagnostics, arguments: name.map { [$0] } ?? paths, unsaved: unsaved)
            if format == .text, TerminalFacts.now().isOutputTerminal, let rule = diagnostics.first?.rule {
                try Console.print(
                    "\nFor the rule, see: shardlab docs \(rule)\nFor the syntax:    shardlab docs lab format")
            }
            if diagnostics.contains(where: { $0.severity == .error }) { throw ExitStatus.failed }
        }
    }

    /// Nil if it is larger than a lab may be. The rest is not read, because it may be endless.
    private static func standardInput() throws -> [UInt8]? {
        do {
            let data = try FileHandle.standardInput.read(upToCount: LabSource.maximumBytes + 1) ?? Data()
            return data.count > LabSource.maximumBytes ? nil : Array(data)
        } catch {
            throw PlainError("Cannot read standard input. Pipe the text of a lab into the command.")
        }
    }
}
