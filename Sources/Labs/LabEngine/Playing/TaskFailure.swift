import LabFormat
import LabShell
package import ShellSyntax

/// Why a task or a claim fails, for the lab's author.
package struct TaskFailure {
    /// The line of the first false assertion in the lab's file.
    package private(set) var line: Int?
    package private(set) var text: String

    /// Uses only what a verdict says, which leaves out secrets.
    package init(_ reasons: [Reason]) {
        text = reasons.map { reason -> String in
            let text = ([reason.assertion] + reason.details).filter { !$0.isEmpty }.joined(separator: ": ")
            guard reason.isUndefined, case .call? = try? Parser.expression(reason.assertion).get().kind
            else { return text }
            return text + ". If this call is an action, write `void` before it"
        }.joined(separator: "; ")
    }

    /// Evaluates the script of the block that opens on a line, and lists its constants; nil if it holds.
    package init?(_ script: CheckScript, atLine fence: Int, in session: Session) {
        let run = session.evaluator.run(script, listsConstants: true)
        let failures = zip(script.assertions, run.outcomes).filter { !$1.holds && !$1.isConsequence }
        guard let (first, outcome) = failures.first else { return nil }
        self.init(failures.map { Reason(assertion: $1.source, details: $1.findings, isUndefined: $1.isUndefined) })
        line = fence + script.line(of: first)
        let code = script.source.slice(SourceSpan(start: 0, end: first.span.end))
        if outcome.hasError, code.contains(/\brs\.|replSet/), !code.contains("connect(") {
            text +=
                ". A check starts on the router: add `shell: shard-01/admin` to the front matter, or `connection` to the step"
        }
        if !run.constants.isEmpty { text += "; constants: " + run.constants.joined(separator: ", ") }
    }

    init(_ verdict: Verdict, in session: Session) {
        self.init(verdict.reasons)
        guard let check = session.step.check(of: verdict) else {
            if verdict.part == .constraint { text = verdict.problem ?? text }
            return
        }
        if check.kind != .keep {
            self = TaskFailure(check.script, atLine: check.line, in: session) ?? self
        } else {
            // A keep broke in an earlier state, whose constants are gone.
            let broken = check.script.assertions.first { $0.source == verdict.reasons.first?.assertion }
            line = check.line + (broken.map(check.script.line) ?? 0)
        }
    }
}

extension StepPlan {
    package func check(of verdict: Verdict) -> CheckPlan? {
        checks.first { $0.title == verdict.nameInWrongAnswer }
    }
}
