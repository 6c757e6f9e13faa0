import LabViews
import Wording

/// An overview of all steps, then each with its checks, questions and commands.
enum EvidenceStepSection {
    private typealias Cell = ReportTables.Cell

    static func overview(_ report: EvidenceReport) -> Markup {
        let rows = report.steps.map { step in
            [
                Cell("\(step.number)", style: "number"), Cell(step.title),
                Cell(markup: ReportTables.verdict(step.hasPassed, yes: "passed", no: "not passed")),
                Cell("\(step.points) of \(step.of)", style: "number"),
                Cell("\(step.inputs.count + step.furtherInputs)", style: "number"),
                Cell(step.help.isEmpty ? "none" : step.help.joined(separator: ", ")),
            ]
        }
        return ReportTables.grid(
            "Points by step",
            [
                .init("Step", isNumeric: true), .init("Title"), .init("Verdict"), .init("Points", isNumeric: true),
                .init("Inputs", isNumeric: true), .init("Help used"),
            ], rows, style: "few")
    }

    static func markup(_ step: EvidenceReport.Step) -> Markup {
        let verdict = ReportTables.verdict(step.hasPassed, yes: "Passed", no: "Not passed")
        let help = step.help.isEmpty ? "without help" : "help: \(step.help.joined(separator: ", "))"
        return """
            <p class="state">\(verdict), \(step.points) of \(counted(step.of, "point")), \(help).</p>
            \(step.scene.map { ReportTables.figure($0.drawing, named: $0.title, caption: $0.caption, lines: $0.lines) })
            \(if: !step.parts.isEmpty, verdicts(step))
            \(if: !step.quizzes.isEmpty, questions(step))
            \(if: !step.inputs.isEmpty, inputs(step))
            """
    }

    private static func verdicts(_ step: EvidenceReport.Step) -> Markup {
        let rows = step.parts.map { part in
            let reasons: [Markup] = part.reasons.map { "<div class=\"reason\">\($0)</div>" }
            return [
                Cell(markup: ReportTables.verdict(part.holds, yes: "passed", no: "failed")), Cell(part.kind),
                Cell(markup: "\(part.title)\(reasons)", style: "broad"),
                Cell(part.of == 0 ? "none" : "\(part.points) of \(part.of)", style: "number"),
            ]
        }
        return ReportTables.grid(
            "Check results", [.init("Verdict"), .init("Kind"), .init("Goal"), .init("Points", isNumeric: true)], rows,
            style: "few verdicts")
    }

    private static func questions(_ step: EvidenceReport.Step) -> Markup {
        let rows = step.quizzes.map { quiz in
            let answers = quiz.answers.map { answer -> Markup in
                switch answer.isRight {
                case true?: "<div class=\"yes\">\u{2713} \(answer.text): correct</div>"
                case false?: "<div class=\"no\">\u{2717} \(answer.text): incorrect</div>"
                case nil: "<div>\u{2026} \(answer.text): not checked yet</div>"
                }
            }
            return [
                Cell(quiz.isPrediction ? "prediction" : "question"), Cell(markup: quiz.ask, style: "broad"),
                Cell(markup: answers.isEmpty ? "no answer" : "\(answers)", style: "broad"),
            ]
        }
        return ReportTables.grid(
            "Questions", [.init("Kind"), .init("Question"), .init("Answers in order")], rows, style: "few")
    }

    private static func inputs(_ step: EvidenceReport.Step) -> Markup {
        let rows = step.inputs.map { input in
            [
                Cell("\(input.number)", style: "number"),
                Cell(Figure.clock(seconds: Int64(input.time)), style: "number"),
                Cell(markup: "<pre>\(Markup.code(input.text))</pre>", style: "broad"),
                Cell(
                    markup: "\(if: !input.outcome.isEmpty, "<div>\(input.outcome)</div>")\(output(input))",
                    style: input.hasFailed ? "broad failed" : "broad"),
            ]
        }
        let omitted = step.furtherInputs > 0 ? " (\(step.furtherInputs) more not shown)" : ""
        return ReportTables.grid(
            "Inputs in order, with virtual time\(omitted)",
            [.init("No.", isNumeric: true), .init("Time", isNumeric: true), .init("Input"), .init("Outcome")], rows,
            style: "few inputs")
    }

    /// Long output scrolls on the screen and is printed in full.
    private static func output(_ input: EvidenceReport.Input) -> Markup? {
        guard !input.output.isEmpty else { return nil }
        let text: Markup = "<pre>\(Markup.code(input.output))</pre>"
        guard input.output.count(where: \.isNewline) >= 8 || input.output.count > 600 else { return text }
        return """
            <div class="output" tabindex="0" role="region" aria-label="Output of input \(input.number)">\(text)</div>
            """
    }
}
