import LabEngine
import LabFormat
import LabHosting
import LabShell
import LabViews
import Wording

/// The step's tasks, each with what is still missing, and the buttons that act on the step.
struct TaskList {
    let page: LabPage

    private var session: Session { page.live.session }
    private var hasPassed: Bool { session.hasPassed(step: session.stepNumber) }

    func markup() -> Markup {
        let tasks = page.live.currentVerdicts.map(task)
        let debrief = hasPassed ? session.closingText : nil
        return """
            <section id="tasks" aria-labelledby="tasks-head">
              <h2 id="tasks-head">Tasks</h2>
              \(if: tasks.isEmpty, "<p>This step has no tasks.</p>")
              \(if: !tasks.isEmpty, "<ul role=\"list\" aria-labelledby=\"tasks-head\">\(tasks)</ul>")
              \(debrief.map { "<div class=\"debrief\">\(page.prose($0))</div>" })
              \(if: session.plan.mode != .demo, buttons)
              \(if: session.isFinished, conclusion)
              \(StepHelp(page: page).markup())
            </section>
            """
    }

    private func task(_ verdict: Verdict) -> Markup {
        let mark =
            verdict.holds ? "\u{2713} done:" : verdict.state == .waiting ? "\u{2026} pending:" : "\u{25CB} to do:"
        let points = verdict.holds || verdict.points > 0 ? "\(verdict.points)/\(verdict.of)" : "\(verdict.of)"
        // Before the learner has done anything there is nothing to explain.
        let reason = page.live.exchanges.isEmpty || verdict.holds ? nil : verdict.reasons.first
        return """
            <li>
              <div class="task">
                <span class="mark \(verdict.holds ? "yes" : "no")">\(mark)</span>
                <span>\(if: verdict.part == .quiz, "Question: ")\(Markup.prose(verdict.title))</span>
                \(if: verdict.of > 0, "<span class=\"points\">\(points)</span>")
              </div>
              \(reason.map { explanation($0, of: verdict) })
            </li>
            """
    }

    /// What is missing and what to do. The assertion itself is shown only if there is nothing else to say.
    private func explanation(_ reason: Reason, of verdict: Verdict) -> Markup {
        func findings(_ texts: [String]) -> Markup {
            "\(texts.filter { !$0.isEmpty }.map { "<p class=\"found\">\(Markup.code($0))</p>" })"
        }
        guard let message = reason.message, !message.isEmpty else {
            return findings(reason.details.isEmpty ? [reason.assertion] : reason.details)
        }
        let isAssertion = verdict.part == .check || verdict.part == .keep
        return """
            <p class="advice">\(Markup.prose(message))</p>
            \(findings(isAssertion ? reason.comparisons.compactMap(\.pageText) : reason.details))
            """
    }

    private var buttons: Markup {
        let isOver = hasPassed && session.stepNumber == session.plan.steps.count
        let disabled = page.disabledOnCopy
        let next: Markup =
            #"<button name="do" value="next"\#(class: hasPassed ? "main" : "")\#(disabled)>Next</button>"#
        return page.form(
            style: "actions",
            """
            <button name="do" value="check"\(class: hasPassed ? "" : "main")\(disabled)>Check</button>
            <button name="do" value="hint"\(disabled)>Hint</button>
            <button name="do" value="undo">Undo</button>
            \(if: !isOver, next)
            """)
    }

    private var conclusion: Markup {
        let points: Markup = " You earned \(session.points) of \(counted(session.plan.points, "point"))."
        return """
            <p class="finished">
              Lab complete.\(if: session.plan.mode.counts, points)
              \(page.next.map { " Next lab: <a href=\"\($0.address.path())\">\($0.title)</a>" })
            </p>
            """
    }
}
