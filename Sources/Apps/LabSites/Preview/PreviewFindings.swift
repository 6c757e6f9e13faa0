import Authoring
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Wording

/// What is wrong with a lab: problems in its file, and the failures of its test.
struct PreviewFindings {
    let page: PreviewPage

    private var lab: PreviewedLab { page.lab }

    func markup() -> Markup {
        """
        <div id="notes">
          <section id="findings" aria-labelledby="findings-head">
            <h2 id="findings-head">Findings</h2>
            \(findings)
          </section>
          <section id="test" aria-labelledby="test-head">
            <h2 id="test-head">Lab test</h2>
            \(test)\(variants)
          </section>
        </div>
        """
    }

    // MARK: Findings

    private var findings: Markup {
        let isCurrent = lab.isLinted || lab.isBroken
        return """
            \(if: !isCurrent, "<p class=\"dim\">Linting...</p>")
            \(if: isCurrent && lab.findings.isEmpty, "<p class=\"done\">No problems found.</p>")
            \(if: !lab.findings.isEmpty, "<ol role=\"list\">\(lab.findings.map(finding))</ol>")
            """
    }

    private func finding(_ diagnostic: Diagnostic) -> Markup {
        let isElsewhere = diagnostic.path.split(separator: "/").last != page.file.split(separator: "/").last
        let file = isElsewhere ? "\(diagnostic.path), " : ""
        return """
            <li class="\(diagnostic.severity == .error ? "mistake" : "warning")">
              <p class="place">\(file)line \(diagnostic.line), column \(diagnostic.column)</p>
              <p>\(Markup.prose(diagnostic.sentences))</p>
              <p class="dim">\(diagnostic.rule)</p>
            </li>
            """
    }

    // MARK: Test

    /// Such as "2 of 14 tests failed".
    static func summary(of report: LabReport) -> String {
        let tests = counted(report.results.count, "test")
        return report.passed ? "\(tests) passed" : "\(report.failures.count) of \(tests) failed"
    }

    private var test: Markup {
        guard let report = lab.report else {
            return "<p class=\"dim\">\(lab.isBroken ? "Fix the errors to run the test." : "Running...")</p>"
        }
        guard !report.passed else { return "<p class=\"done\">\(Self.summary(of: report)).</p>" }
        // One failure may show in several modes.
        var known: Set<[String]> = []
        let failures = report.failures.filter {
            known.insert([$0.kind.rawValue, $0.subject, $0.labCase ?? "", $0.failure ?? ""]).inserted
        }
        return "<p>\(Self.summary(of: report)).</p><ol role=\"list\">\(failures.map(failure))</ol>"
    }

    private var variants: Markup? {
        guard let report = lab.report, let exercises = lab.edition?.lab.steps.flatMap(\.exercises),
            exercises.contains(where: { $0.test == nil })
        else { return nil }
        var known: Set<String> = []
        let warnings = report.results.filter { $0.kind == .exercise }.compactMap { result -> Markup? in
            guard let text = result.warning, known.insert("\(result.line) \(text)").inserted else { return nil }
            return "<li class=\"warning\"><p class=\"place\">line \(result.line)</p><p>\(Markup.prose(text))</p></li>"
        }
        let note =
            page.hasFoundNoVariant
            ? "No further variant was found." : "Adds test data on which wrong queries fail."
        return """
            \(if: !warnings.isEmpty, "<ol role=\"list\">\(warnings)</ol>")
            <form method="post" action="\(url: "/preview/update")">\(page.choice.fields.map { Markup.hidden($0, $1) })
              <p><button>Add variants</button> <span class="dim">\(note)</span></p>
            </form>
            """
    }

    private func failure(_ result: ProofResult) -> Markup {
        """
        <li class="mistake">
          <p class="place">\(result.path.map { "\($0), " })line \(result.line)\(result.labCase.map { ", case \($0)" })</p>
          <p>\(result.step.map { "\($0): " })\(result.kind.name) &quot;\(result.subject)&quot;</p>
          <p>\(Markup.prose(result.failure ?? ""))</p>
          \(play(result).map { "<p><a href=\"\(url: $0.path)\">Show it</a></p>" })
        </li>
        """
    }

    /// The preview that reproduces a failure.
    private func play(_ result: ProofResult) -> PreviewChoice? {
        guard let step = result.stepNumber, result.step != nil, let mode = Mode(rawValue: result.mode) else {
            return nil
        }
        var choice: PreviewChoice = page.choice
        (choice.mode, choice.seed) = (mode, SessionIdentity(lab: result.lab, learner: result.learner).seed)
        let wrongs = lab.edition.map { choice.steps(of: $0.lab) }
        var start = PracticeStart(step: step)
        switch result.kind {
        case .solution, .picture, .value, .risk, .file: start.answer = .solution
        case .wrong:
            guard let wrongs, wrongs.indices.contains(step - 1) else { return nil }
            start.answer = wrongs[step - 1].wrongs.firstIndex { $0.name == result.subject }.map { .wrong($0 + 1) }
        case .untouched, .blanks, .output, .leak, .scene, .controls, .shortcut, .exercise, .command: break
        case .observation, .waiting, .otherCase, .otherSeed, .allRemedies, .claim, .documents, .damage, .field: break
        case .lint, .begins, .keep, .repeats, .shownCommandsOnly, .mutant, .advice, .note, .variables: return nil
        }
        return choice.with { $0.start = start }
    }
}
