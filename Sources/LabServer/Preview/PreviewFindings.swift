import LabEngine
import LabFormat
import LabHosting
import LabViews

/// What is wrong with a lab: mistakes in its file, and what its test does not prove.
struct PreviewFindings {
    let page: PreviewPage

    private var lab: PreviewedLab { page.lab }

    func markup() -> Markup {
        .element(
            "div", ["id": "notes"], [section("findings", "Findings", findings), section("test", "Lab test", test)])
    }

    private func section(_ id: String, _ title: String, _ content: [Markup]) -> Markup {
        .element(
            "section", ["id": id, "aria-labelledby": "\(id)-head"],
            [.element("h2", ["id": "\(id)-head"], title)] + content)
    }

    // MARK: Findings

    private var findings: [Markup] {
        let list = Markup.element("ol", ["role": "list"], lab.findings.map(finding))
        if lab.isLinted || lab.isBroken {
            return lab.findings.isEmpty ? [.element("p", ["class": "done"], "There are no mistakes.")] : [list]
        }
        let wait = Markup.element("p", ["class": "dim"], "The file is being linted.")
        return lab.findings.isEmpty ? [wait] : [wait, list]
    }

    private func finding(_ diagnostic: Diagnostic) -> Markup {
        let isElsewhere = diagnostic.path.split(separator: "/").last != page.file.split(separator: "/").last
        let file = isElsewhere ? "\(diagnostic.path), " : ""
        return .element(
            "li", ["class": diagnostic.severity == .error ? "mistake" : "warning"],
            [
                .element("p", ["class": "place"], "\(file)line \(diagnostic.line), column \(diagnostic.column)"),
                .element("p", [:], Markup.prose(diagnostic.sentences)),
                .element("p", ["class": "dim"], diagnostic.rule),
            ])
    }

    // MARK: Test

    private var test: [Markup] {
        guard let report = lab.report else {
            return [
                .element("p", ["class": "dim"], lab.isBroken ? "It needs a lab that can be played." : "It is running.")
            ]
        }
        let count = report.results.count
        guard !report.passed else { return [.element("p", ["class": "done"], "All \(count) proofs hold.")] }
        // One failure may show in several modes.
        var known: Set<[String]> = []
        let failures = report.failures.filter {
            known.insert([$0.kind.rawValue, $0.subject, $0.failure ?? ""]).inserted
        }
        return [
            .element("p", [:], "\(report.failures.count) of \(count) proofs fail."),
            .element("ol", ["role": "list"], failures.map(failure)),
        ]
    }

    private func failure(_ result: ProofResult) -> Markup {
        let step = result.step.map { "\($0): " } ?? ""
        return .element(
            "li", ["class": "mistake"],
            [
                .element("p", ["class": "place"], "line \(result.line)"),
                .element("p", [:], "\(step)\(result.kind.name) \"\(result.subject)\""),
                .element("p", [:], Markup.prose(result.failure ?? "")),
            ] + (play(result).map { [.element("p", [:], [.link("Show it", to: $0.path)])] } ?? []))
    }

    /// The step as the learner has it for whom the proof fails.
    private func play(_ result: ProofResult) -> PreviewChoice? {
        guard let step = result.stepNumber, result.step != nil, let mode = Mode(rawValue: result.mode) else {
            return nil
        }
        let wrongs = lab.edition?.lab.steps(in: mode)
        var start = PracticeStart(step: step)
        switch result.kind {
        case .solution: start.answer = .solution
        case .wrong:
            guard let wrongs, wrongs.indices.contains(step - 1) else { return nil }
            start.answer = wrongs[step - 1].wrongs.firstIndex { $0.name == result.subject }.map { .wrong($0 + 1) }
        case .untouched, .blanks, .output: break
        case .begins, .keep, .repeats, .shownCommandsOnly, .mutant: return nil
        }
        return page.choice.with {
            $0.mode = mode
            $0.start = start
            $0.seed = SessionIdentity(lab: result.lab, learner: result.learner).seed
        }
    }
}
