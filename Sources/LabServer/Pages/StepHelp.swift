import LabEngine
import LabFormat
import LabHosting
import LabViews

/// What a learner has been told about the step: hints and the solution; and what more of it costs.
struct StepHelp {
    let page: LabPage

    private var session: Session { page.live.session }

    func markup() -> [Markup] { hints + solution + [prices].compactMap(\.self) }

    private var hints: [Markup] {
        let shown = session.hintsShown
        guard !shown.isEmpty else { return [] }
        return [
            .element(
                "section", ["class": "hints", "aria-label": "Hints so far"],
                [.element("ol", [:], shown.map { .element("li", [:], page.prose.parts($0)) })])
        ]
    }

    private var solution: [Markup] {
        let shown = page.live.exchanges.flatMap(\.effects).compactMap { effect -> [NamedSolution]? in
            if case .solution(let solutions) = effect { solutions } else { nil }
        }
        return (shown.last ?? []).flatMap { solution -> [Markup] in
            let name = solution.name.isEmpty ? "A solution" : "A solution: \(solution.name)"
            return [.element("h3", [:], name), ProseMarkup.code(solution.text)]
        }
    }

    private var prices: Markup? {
        guard session.plan.mode.counts, !session.hasPassed(step: session.stepNumber), !session.step.isReading else {
            return nil
        }
        let left = session.step.hints.count - session.hintsShown.count
        let hint =
            left > 0
            ? "A hint costs \(session.costs.hint == 1 ? "1 point" : "\(session.costs.hint) points")."
            : "There are no more hints."
        return .element(
            "details", ["id": "solution"],
            [
                .element("summary", [:], "Stuck? What hints and the solution cost"),
                .element("p", [:], "\(hint) The solution halves what this step is worth."),
                page.form([.button("Show the solution", does: "solution")]),
            ])
    }
}
