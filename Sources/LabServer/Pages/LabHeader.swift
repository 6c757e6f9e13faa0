import LabEngine
import LabFormat
import LabHosting
import LabViews
import SimKernel
import Wording

/// The bar at the top of a lab's page: title, steps, points, and the learner's menu.
struct LabHeader {
    let page: LabPage

    private var session: Session { page.live.session }

    func markup(title: String) -> Markup {
        let time = Figure.clock(seconds: session.state.now / Micros.seconds(Int64(1)))
        let score: Markup = session.plan.mode.counts ? "\(points(session.points)), saved" : "demonstration"
        return """
            <header class="bar" id="bar">
              <a href="/">Labs</a>
              <h1>\(title)</h1>
              <nav aria-label="Steps"><ol role="list">\(session.plan.steps.map(step))</ol></nav>
              <p class="facts">\(score), virtual time \(time)</p>
              \(menu)
            </header>
            """
    }

    private func points(_ earned: Int) -> String { "\(earned) of \(counted(session.plan.points, "point"))" }

    /// Steps that were reached are links; later ones only have their numbers.
    private func step(_ step: StepPlan) -> Markup {
        let (number, current) = (step.number, session.stepNumber)
        guard number <= current else { return "<li>\(number)</li>" }
        let path = page.address.path("", number == current ? [] : [("step", String(number))])
        let isShown = number == page.shownStep ?? current
        let style = session.hasPassed(step: number) ? "passed" : ""
        return """
            <li>
              <a href="\(path)"\(class: style)\(if: isShown, " aria-current=\"step\"")
                title="Step \(number): \(page.replaced(step.title))">\(number)</a>
            </li>
            """
    }

    // MARK: Menu

    private var menu: Markup {
        let modes: [Markup] = page.modes.filter { $0 != page.address.mode }.map {
            "<li><a href=\"\(page.address.with(mode: $0).path())\">\($0.rawValue)</a> \($0.summary)</li>"
        }
        return """
            <details id="menu" class="menu">
              <summary>\(page.learner)</summary>
              <div>
                <p>You are in \(page.address.mode.rawValue) mode.\(if: !modes.isEmpty, " Other modes:")</p>
                \(if: !modes.isEmpty, "<ul role=\"list\">\(modes)</ul>")
                \(restart)
                \(if: !page.live.otherAttempts.isEmpty, otherAttempts)
                <div id="keys"></div>
                \(page.personalLink?.markup())
              </div>
            </details>
            """
    }

    /// Expands to a question, which needs no script.
    private var restart: Markup {
        let consequence =
            session.plan.mode.counts
            ? "You will start at step 1 with 0 points and different values. You can resume this attempt from this menu."
            : "You will start at step 1."
        return """
            <details id="restart">
              <summary>Start this lab over</summary>
              <p>Start a new attempt? \(consequence)</p>
              \(page.form("<button name=\"do\" value=\"again\">Yes, start over</button>"))
            </details>
            """
    }

    private var otherAttempts: Markup {
        let steps = counted(session.plan.steps.count, "step")
        let rows = page.live.otherAttempts.map { attempt in
            page.form(
                """
                <input type="hidden" name="attempt" value="\(attempt.id)">
                <span>Attempt \(attempt.number): \(attempt.passedSteps) of \(steps), \(points(attempt.points))</span>
                <button name="do" value="resume" aria-label="Resume attempt \(attempt.number)">Resume</button>
                """)
        }
        return "<div id=\"attempts\"><p>Your other attempts:</p>\(rows)</div>"
    }
}
