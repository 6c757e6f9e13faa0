package import LabEngine
import LabFormat
package import LabLibrary
import Wording

/// A lab test's report as text: a line per failure or warning with its place, how to play it, and a summary.
package enum LabReportText {
    package static func lines(_ report: LabReport, in library: LabSearchPath) -> [String] {
        var shown: Set<[String]> = []
        var lines: [String] = []
        for result in report.results {
            guard let finding = result.failure ?? result.warning.map({ "Warning: \($0)" }) else { continue }
            let step = result.step.map { "\($0): " } ?? ""
            let line =
                "\(report.path):\(result.line): \(step)\(result.kind.name) \"\(result.subject)\" (\(result.learner)): "
                + finding
            // It may fail in several modes.
            if lines.contains(line) { continue }
            lines.append(line)
            // The same failure of other learners is played in the same way.
            guard shown.insert([result.kind.rawValue, result.step ?? "", result.subject]).inserted else { continue }
            if let command = command(result, path: report.path, in: library) {
                lines.append("  To reproduce: \(command)")
            }
        }
        let (tests, seeds) = (counted(report.results.count, "test"), counted(report.seeds, "seed"))
        let outcome = report.passed ? "\(tests) passed" : "\(report.failures.count) of \(tests) failed"
        return lines + ["\(report.lab): \(outcome) with \(seeds)."]
    }

    /// How to play the step as the learner for whom it fails; nil where that would show nothing.
    private static func command(_ result: ProofResult, path: String, in library: LabSearchPath) -> String? {
        guard let step = result.stepNumber, result.step != nil, let mode = Mode(rawValue: result.mode) else {
            return nil
        }
        let isKnown = library.folder(ofLab: result.lab)?.path(result.lab + ".md") == path
        let call = RunCall(
            lab: isKnown ? result.lab : path, learner: result.learner, mode: mode, step: step,
            labsPath: library.labsOption
        ).text
        switch result.kind {
        case .wrong: return "\(call), then :wrong \"\(result.subject)\""
        case .untouched: return "\(call), then :check"
        case .solution, .picture, .value: return "\(call), then :solution run"
        case .blanks, .output, .leak, .scene: return call
        case .lint, .begins, .keep, .repeats, .shownCommandsOnly, .mutant: return nil
        }
    }
}
