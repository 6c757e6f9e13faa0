import LabEngine
package import LabFormat
package import LabLibrary
import LabViews
import SystemIO

/// The output formats of `lint` and `test`.
package enum ReportFormat: String, CaseIterable, Sendable {
    case text
    case gcc
    case github
    case json
    case sarif

    /// - Parameter unsaved: The contents of files that were read from standard input, by path.
    package func print(_ diagnostics: [Diagnostic], arguments: [String] = [], unsaved: [String: [UInt8]] = [:]) throws {
        let paths = paths(for: arguments)
        let shown = diagnostics.map { paths.shown($0) }
        switch self {
        case .text:
            let lines = shown.map { $0.severity == .warning ? $0.renderedWithSeverity : $0.rendered }
            try Console.print(lines.map { TerminalText.cleanLine($0) })
        case .gcc: try Console.print(shown.map { TerminalText.cleanLine($0.renderedWithSeverity) })
        case .github: try Console.print(shown.map { GitHubAnnotation($0).text })
        case .json: try Console.printJSON(shown.map(DiagnosticRecord.init))
        case .sarif: try Console.printJSON(SARIFLog(diagnostics, unsaved: unsaved))
        }
    }

    func print(_ reports: [LabReport], arguments: [String], in library: LabSearchPath) throws {
        let paths = paths(for: arguments)
        switch self {
        case .json: try Console.printJSON(reports.map { paths.shown($0) })
        case .github: try Console.print(reports.flatMap { LabReportText.annotations($0, in: library, paths: paths) })
        case .text, .gcc, .sarif:
            let lines = reports.flatMap { LabReportText.lines($0, in: library, paths: paths) }
            try Console.print(lines.map { TerminalText.clean($0) })
        }
    }

    /// Prints notices about what is checked or skipped, where that may be unexpected.
    package func printScope(_ arguments: [String], in library: LabSearchPath) {
        if arguments.isEmpty, library.own == nil {
            Console.printError("There is no labs folder here or above, so the bundled labs are checked.")
        }
        let paths = paths(for: arguments)
        for path in LabPaths.skippedFiles(arguments, in: library) {
            let message = "Skipping \(paths.shown(path)). Labs must be named topic/name.md inside the labs folder."
            Console.printError(cleaned(message))
        }
    }

    /// Runs a command, and sanitizes the message of any error that it throws.
    package func cleaningErrors(_ body: () throws -> Void) throws {
        do {
            try body()
        } catch let error as any UserError {
            throw PlainError(cleaned(error.message), kind: error.kind)
        }
    }

    func paths(for arguments: [String]) -> ReportPaths { self == .github ? .inRepository() : .asTyped(arguments) }

    /// A message that may contain text from a lab, made safe for where this format is read.
    private func cleaned(_ message: String) -> String {
        self == .github ? GitHubAnnotation.inert(message) : TerminalText.clean(message)
    }
}

extension Diagnostic {
    /// The line as compilers print it, which editors can read.
    fileprivate var renderedWithSeverity: String {
        "\(path):\(line):\(column): \(severity.rawValue): \(sentences) [\(rule)]"
    }
}

/// A diagnostic as `lint --json` prints it.
package struct DiagnosticRecord: Encodable {
    let path: String
    let line: Int
    let column: Int
    let message: String
    let remedy: String
    let rule: String
    let severity: String

    package init(_ diagnostic: Diagnostic) {
        path = diagnostic.path
        line = diagnostic.line
        column = diagnostic.column
        message = diagnostic.message
        remedy = diagnostic.remedy
        rule = diagnostic.rule
        severity = diagnostic.severity.rawValue
    }
}
