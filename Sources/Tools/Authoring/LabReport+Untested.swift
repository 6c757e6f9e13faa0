import LabEngine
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
        var problems = errors.map { $0.problem(isInLab: $0.path == path) }
        if problems.isEmpty { problems = [("the file", 1, error.message)] }
        self.init(untested: LabPath.id(of: path), path: path, problems: problems)
    }

    /// Adds lint's errors in a lab that passes. They are warnings here, because the lab can still be solved.
    mutating func warn(of diagnostics: [Diagnostic]) {
        guard passed else { return }
        let problems = diagnostics.filter { $0.severity == .error && LabPath.id(of: $0.origin) == LabPath.id(of: path) }
            .map { $0.problem(isInLab: $0.path == $0.origin) }
        results += LabReport(untested: lab, path: path, problems: problems).results.map(\.asWarning)
    }
}

extension Diagnostic {
    fileprivate func problem(isInLab: Bool) -> (subject: String, line: Int, message: String) {
        isInLab ? (rule, line, "\(sentences) [\(rule)]") : (rule, 1, rendered)
    }
}
