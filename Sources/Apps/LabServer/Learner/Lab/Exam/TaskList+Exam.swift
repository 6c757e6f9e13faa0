import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews
import Wording

/// The tasks of an exam that is not released: their targets, and what the last Check has found.
extension TaskList {
    func examMarkup(notice: Markup?, buttons: Markup) -> Markup {
        let session = page.live.session
        let tasks = session.checkedTasks
        guard !tasks.isEmpty || !page.shownVerdicts.isEmpty else {
            return "<div id=\"tasks\">\(notice)\(buttons)</div>"
        }
        let checked = tasks.filter { $0.part != .keep }
        let summary =
            session.checksInStep > 0
            ? "\(checked.count(where: \.holds)) of \(checked.count) done at your last Check"
            : "They count without a Check"
        return """
            <section id="tasks" aria-labelledby="tasks-head">
              <header><h2 id="tasks-head">Tasks</h2><p class="dim" id="task-count">\(summary)</p></header>
              \(notice)
              <ul id="task-list" role="list" aria-labelledby="tasks-head" tabindex="0"\(if: tasks.isEmpty, " hidden")>\(tasks.map(examRow))</ul>
              \(constraints)\(dueWait)\(untriedNotice)\(buttons)
            </section>
            """
    }

    private func examRow(_ task: Verdict) -> Markup {
        let word =
            switch task.state {
            case .holds: "Done"
            case .fails: "To do"
            case .waiting: "Not checked"
            }
        let problem = task.state == .fails ? task.problem ?? task.reasons.first?.details.first.map(capitalised) : nil
        // The findings of a check can give its answer away.
        let advice = [.check, .keep].contains(task.part) && task.problem == nil ? nil : problem
        return """
            <li class="task \(task.holds ? "holds" : "open")" id="task-\(task.id)">
              <span class="mark" role="img" aria-label="\(word)">\(Markup.tick)</span>
              \(title(of: task))
              \(if: task.of > 0, "<span class=\"points\">\(Points.counted(page.scaled(task.of)))</span>")
              \(task.quantity.map { "<div class=\"quantity\">\(task.state == .waiting ? target(of: $0) : $0.sentence)</div>" })
              \(advice.map { "<div class=\"advice\">\($0)</div>" })
            </li>
            """
    }

    private func target(of quantity: Quantity) -> String {
        quantity.continuesFigure
            ? "Goal: \(quantity.limitText) \(quantity.label)" : "\(quantity.label) (goal: \(quantity.limitText))"
    }
}
