import LabEngine
import LabHosting
import LabViews

/// A step in the header of a lab's page.
struct StepLink {
    let page: LabPage
    let step: StepPlan

    /// Without a path, the step is shown as a plain number.
    func markup(path: String?) -> Markup {
        let (number, session) = (step.number, page.live.session)
        guard let path else { return "<li><span>\(number)</span></li>" }
        let isShown = number == page.earlierStep ?? session.stepNumber
        let hasPassed = session.hasPassed(step: number)
        let label =
            "Step \(number): \(page.replaced(step.title))\(hasPassed ? " (passed)" : session.hasGivenUp(step: number) ? " (given up)" : "")"
        return """
            <li>
              <a href="\(url: path)"\(class: hasPassed ? "passed" : "")\(if: isShown, " aria-current=\"step\"")
                title="\(label)" aria-label="\(label)">\(hasPassed ? Markup.tick : "\(number)")</a>
            </li>
            """
    }
}
