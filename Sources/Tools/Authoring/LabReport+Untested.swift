package import LabEngine
import LabFormat
import LabLibrary
import SystemIO

extension LabReport {
    /// Whether the lab could not be read, so that none of its tests ran.
    package var isUntested: Bool { results.first?.kind == .lint }

    /// The report of a lab that cannot be read. Its failures are lint's errors if it is on disk, and else `error`.
    init(unreadable path: String, error: PlainError, in library: LabSearchPath?) {
        var errors: [Diagnostic] = []
        if let library, FileFacts(path, isLink: true) != nil {
            errors = ((try? LintPaths.diagnostics(ofLab: path, in: library)) ?? []).filter { $0.severity == .error }
        }
        var problems: [(subject: String, line: Int, message: String)] = errors.map { error in
            error.path == path
                ? (error.rule, error.line, "\(error.sentences) [\(error.rule)]") : (error.rule, 1, error.rendered)
        }
        if problems.isEmpty { problems = [("the file", 1, error.message)] }
        self.init(untested: LabPath.id(of: path), path: path, problems: problems)
    }
}
