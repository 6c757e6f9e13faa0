import LabEngine
import LabFormat
package import LabLibrary
import Wording

/// A lab test's report as text: a line per failure or warning with its location, how to reproduce it, and a summary.
package enum LabReportText {
    package static func lines(
        _ report: LabReport, in library: LabSearchPath, paths: ReportPaths = .unchanged
    ) -> [String] {
        let lines = TestFinding.all(of: report, in: library, paths: paths).flatMap { finding -> [String] in
            [finding.text] + (finding.reproduction.map { ["  " + $0] } ?? [])
        }
        return advice(in: report, paths: paths) + lines + [summary(report)]
    }

    private static func advice(in report: LabReport, paths: ReportPaths) -> [String] {
        report.results.flatMap { result -> [String] in
            guard let advice = result.advice else { return [] }
            let labCase = result.labCase.map { " (case \($0))" } ?? ""
            let heading =
                "\(paths.shown(result.path ?? report.path)):\(result.line): \(result.step ?? ""): \(result.subject)\(labCase)"
            return [heading] + (advice.isEmpty ? ["All checks pass."] : advice).map { "  " + $0 }
        }
    }

    /// The report for GitHub Actions, with an annotation for each failure or warning.
    package static func annotations(_ report: LabReport, in library: LabSearchPath, paths: ReportPaths) -> [String] {
        let annotations = TestFinding.all(of: report, in: library, paths: paths).map { finding in
            GitHubAnnotation(
                severity: finding.result.passed ? .warning : .error, path: finding.path, line: finding.result.line,
                title: "shardlab test (\(finding.result.kind.name))", message: finding.details)
        }
        return annotations.map(\.text)
            + (advice(in: report, paths: paths) + [summary(report)]).map(GitHubAnnotation.inert)
    }

    private static func summary(_ report: LabReport) -> String {
        if report.isUntested {
            return "\(report.lab): not tested because of \(counted(report.results.count, "error"))."
        }
        let tests = counted(report.tests.count, "test")
        let seeds = counted(report.seeds, "seed")
        let outcome = report.passed ? "\(tests) passed" : "\(report.failures.count) of \(tests) failed"
        let cases: String? = report.cases.map {
            $0.count == 1 ? " for the case \($0[0])" : " for each of \($0.count) cases"
        }
        let copies = report.results.filter { $0.kind == .otherSeed }
        let share = " \(copies.count(where: \.isTransferable)) of \(copies.count) solutions passed with another seed."
        return "\(report.lab): \(outcome) with \(seeds)\(cases ?? "").\(copies.isEmpty ? "" : share)"
    }
}

extension LabReport {
    /// The results without the listings of `--advice`, which test nothing.
    var tests: [ProofResult] { results.filter { $0.advice == nil } }
}
