import LabEngine
import LabFormat
import LabHosting
import LabViews

/// The step's tasks, each with what is still missing, and the buttons that act on the step.
struct TaskList {
    let page: LabPage

    private var session: Session { page.live.session }
    private var hasPassed: Bool { session.hasPassed(step: session.stepNumber) }
    /// Before the learner has done anything there is nothing to explain.
    private var isUntouched: Bool { page.live.exchanges.isEmpty }

    func markup() -> Markup {
        let tasks = page.live.currentVerdicts.map(task)
        return .element(
            "section", ["id": "tasks", "aria-labelledby": "tasks-head"],
            [.element("h2", ["id": "tasks-head"], "Tasks")]
                + (tasks.isEmpty
                    ? [.element("p", [:], "This step is for reading.")]
                    : [.element("ul", ["role": "list", "aria-labelledby": "tasks-head"], tasks)])
                + debrief + (session.plan.mode == .demo ? [] : [buttons]) + conclusion + StepHelp(page: page).markup())
    }

    /// What the author says once the step has passed.
    private var debrief: [Markup] {
        guard hasPassed, let words = session.closingText else { return [] }
        return [.element("div", ["class": "debrief"], page.prose.parts(words))]
    }

    private func task(_ verdict: Verdict) -> Markup {
        let mark = Markup.element(
            "span", ["class": verdict.holds ? "mark yes" : "mark no"],
            verdict.holds ? "\u{2713} done:" : verdict.state == .waiting ? "\u{2026} noted:" : "\u{25CB} open:")
        let earned = verdict.holds || verdict.points > 0 ? "\(verdict.points)/\(verdict.of)" : "\(verdict.of)"
        let points = verdict.of > 0 ? [Markup.element("span", ["class": "points"], earned)] : []
        let title = verdict.part == .quiz ? "Question: \(verdict.title)" : verdict.title
        let reason =
            isUntouched || verdict.holds ? [] : verdict.reasons.prefix(1).flatMap { explanation($0, of: verdict) }
        let head = Markup.element(
            "div", ["class": "task"], [mark, .element("span", [:], Markup.prose(title))] + points)
        return .element("li", [:], [head] + reason)
    }

    /// What is missing and what to do. The assertion itself is shown only if there is nothing else to say.
    private func explanation(_ reason: Reason, of verdict: Verdict) -> [Markup] {
        func found(_ texts: [String]) -> [Markup] {
            texts.filter { !$0.isEmpty }.map { .element("p", ["class": "found"], Markup.code($0)) }
        }
        guard let message = reason.message, !message.isEmpty else {
            return found(reason.details.isEmpty ? [reason.assertion] : reason.details)
        }
        let isAssertion = verdict.part == .check || verdict.part == .keep
        return [.element("p", ["class": "advice"], Markup.prose(message))]
            + found(isAssertion ? reason.comparisons.compactMap(\.pageText) : reason.details)
    }

    static let demonstrates = "Show what comes next"

    private var buttons: Markup {
        let isOver = hasPassed && session.stepNumber == session.plan.steps.count
        return page.form(
            [
                .button("Check", does: "check", style: hasPassed ? "" : "main"), .button("Hint", does: "hint"),
                .button("Undo", does: "undo"),
            ] + (isOver ? [] : [.button("Next", does: "next", style: hasPassed ? "main" : "")]), style: "actions")
    }

    private var conclusion: [Markup] {
        guard session.isFinished else { return [] }
        let points = session.plan.mode.counts ? " You have \(session.points) of \(session.plan.points) points." : ""
        let next =
            page.next.map { [Markup.text(" Next is "), .link($0.title, to: $0.address.path())] } ?? []
        return [.element("p", ["class": "finished"], [.text("The lab is done.\(points)")] + next)]
    }
}
