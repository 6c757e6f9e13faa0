import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews
import Storage

/// What follows the text of the current step: requested hints and solutions, and the explanation once it has passed.
struct StepHelp {
    let page: LabPage

    private var session: Session { page.live.session }
    private var hasPassed: Bool { session.hasPassed(step: session.stepNumber) }

    /// A callout has a heading of its own.
    private var prose: ProseMarkup {
        var prose = page.prose
        prose.headingLevel = 4
        return prose
    }

    func markup() -> Markup {
        let hints = zip(1..., session.hintsShown).map { number, text in
            callout("Hint \(number) of \(session.step.hints.count)", id: "hint-\(number)", prose.blocks(text))
        }
        let solutions = zip(1..., shownSolutions).map { number, solution in
            let title = solution.name.isEmpty ? "Solution" : "Solution: \(solution.name)"
            return callout(title, id: "solution-\(number)", ProseMarkup.code(solution.text, language: "mongosh"))
        }
        return "<div id=\"feedback\">\(hints)\(solutions)\(if: hasPassed, debrief)\(conflict)</div>"
    }

    /// Collapsed, so that a stray click cannot cost points.
    var stuckOptions: Markup? {
        guard session.plan.mode.counts, !session.hasEnded(step: session.stepNumber), !session.step.isReading else {
            return nil
        }
        let solution: Markup = """
            <p>Showing the solution halves the points for this step.</p>
            \(page.form("<button name=\"do\" value=\"solution\"\(page.disabledOnCopy)>Show the solution</button>"))
            """
        return """
            <details id="solution">
              <summary>Stuck?</summary>
              \(if: page.limits.allowsSolutions, solution)
              <details id="give-up-\(session.stepNumber)" class="give-up"><summary>Give up this step</summary>
                <p>\(page.limits.givingUpWarning(in: session))</p>\(giveUpButton("Yes, give up"))</details>
            </details>
            """
    }

    /// Shown after Next was refused, because an earlier input breaks the next step's setup.
    private var conflict: Markup? {
        guard case .refused(let refusal)? = page.live.exchanges.last?.effects.last,
            case .continueFromSolution = refusal.remedy
        else { return nil }
        return callout(
            "The next step cannot start", id: "conflict",
            """
            <p>One of your earlier inputs conflicts with its setup. Undo back to that input, or replace your sandbox with
            this step's solved state. \(page.limits.capWarning)You keep your points either way.</p>\(giveUpButton("Continue from the solved state"))
            """)
    }

    private func giveUpButton(_ title: String) -> Markup {
        page.form(
            "<button name=\"do\" value=\"\(LabAction.Kind.giveUp.rawValue)\"\(page.disabledOnCopy)>\(title)</button>")
    }

    private var debrief: Markup {
        let title = session.isFinished ? "Lab complete" : "Step \(session.stepNumber) passed"
        return callout(title, id: "debrief", style: "callout debrief", closingText.map(prose.blocks) ?? "")
    }

    /// Computing its values can require a simulation, so this reuses the text of a check that has just passed.
    private var closingText: String? {
        for case .passed(session.stepNumber, let words) in page.live.exchanges.last?.effects ?? [] {
            return words.first
        }
        return session.closingText
    }

    private func callout(_ title: String, id: String, style: String = "callout", _ content: Markup) -> Markup {
        "<div class=\"\(style)\" id=\"\(id)\" data-feedback><h3>\(title)</h3>\(content)</div>"
    }

    private var shownSolutions: [NamedSolution] {
        for exchange in page.live.exchanges.reversed() {
            for case .solution(let solutions) in exchange.effects.reversed() { return solutions }
        }
        return []
    }
}
