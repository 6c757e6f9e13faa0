import LabEngine
import LabFormat
import LabHosting
import LabViews
import Wording

/// The hints and the solution that a learner has asked for, and what more help costs.
struct StepHelp {
    let page: LabPage

    private var session: Session { page.live.session }

    func markup() -> Markup {
        let hints: [Markup] = session.hintsShown.map { "<li>\(page.prose($0))</li>" }
        return """
            \(if: !hints.isEmpty, "<section class=\"hints\" aria-label=\"Hints so far\"><ol>\(hints)</ol></section>")
            \(shownSolutions.map(solution))
            \(costs)
            """
    }

    private var shownSolutions: [NamedSolution] {
        for exchange in page.live.exchanges.reversed() {
            for case .solution(let solutions) in exchange.effects.reversed() { return solutions }
        }
        return []
    }

    private func solution(_ solution: NamedSolution) -> Markup {
        "<h3>Solution\(if: !solution.name.isEmpty, ": \(solution.name)")</h3>\(ProseMarkup.code(solution.text))"
    }

    private var costs: Markup? {
        guard session.plan.mode.counts, !session.hasPassed(step: session.stepNumber), !session.step.isReading else {
            return nil
        }
        let hasHints = session.step.hints.count > session.hintsShown.count
        let hint = hasHints ? "A hint costs \(counted(session.costs.hint, "point"))." : "There are no more hints."
        return """
            <details id="solution">
              <summary>Stuck? What hints and the solution cost</summary>
              <p>\(hint) Showing the solution halves the points for this step.</p>
              \(page.form("<button name=\"do\" value=\"solution\"\(page.disabledOnCopy)>Show the solution</button>"))
            </details>
            """
    }
}
