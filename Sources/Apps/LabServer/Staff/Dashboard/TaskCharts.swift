import Classroom
import LabLibrary
import LabMarkup
import LabViews
import Storage
import Wording

/// The dashboard's cards on tasks: where people are, and what takes them longest.
struct TaskCharts {
    private struct Task: Hashable {
        /// 0 for a label that applies to any step.
        let step: Int
        let title: String

        var label: String { step > 0 ? "Step \(step): \(title)" : title }
    }

    private struct Bar {
        let task: Task
        let value: Int
        let figure: String
        var note: String?
    }

    let board: LabBoard

    private static let maxPlaces = 5
    private static let maxHardTasks = 3

    func places() -> Markup {
        var counts: [Task: Int] = [:]
        for row in board.rows where row.isPresent {
            if let work = row.work { counts[Self.place(of: work), default: 0] += 1 }
        }
        let bars = counts.map { Bar(task: $0, value: $1, figure: String($1)) }
        return card(
            "places", "Where people are now", Self.largest(Self.maxPlaces, of: bars), of: counts.values.reduce(0, +),
            empty: "Nobody is working on this lab right now.")
    }

    private static func place(of work: LearnerRow.Work) -> Task {
        let status = work.status
        let step = work.position(ofStep: status.step)
        if status.isDoneUnchecked { return Task(step: 0, title: "Done, not checked") }
        if status.currentStep.hasEnded { return Task(step: 0, title: "Between steps") }
        return work.openTask.map { Task(step: step, title: $0) } ?? Task(step: 0, title: "Reading step \(step)")
    }

    /// Ranks the tasks by median time. A task that is still open counts with its time so far.
    func hardestTasks() -> Markup {
        var times: [Task: [Int64]] = [:]
        for work in board.rows.lazy.compactMap({ $0.finished ?? $0.work }) {
            for (index, step) in work.status.steps.prefix(work.outline.steps.count).enumerated() {
                for task in step.tasks {
                    let title = work.outline.steps[index].title(ofTask: task.id)
                    times[Task(step: work.position(ofStep: index + 1), title: title), default: []].append(task.seconds)
                }
            }
            if work.status.secondsWithoutProgress >= 60, let title = work.openTask {
                times[Task(step: work.position(ofStep: work.status.step), title: title), default: []].append(
                    work.status.secondsWithoutProgress)
            }
        }
        let bars = times.map { task, seconds -> Bar in
            let median = Int(seconds.sorted()[seconds.count / 2])
            return Bar(
                task: task, value: median, figure: "\(median / 60) min",
                note: "median of \(counted(seconds.count, "learner"))")
        }
        let hardest = Self.largest(Self.maxHardTasks, of: bars.filter { $0.value >= 60 })
        return card(
            "hardest", "Hardest tasks", hardest, of: hardest.first?.value ?? 0,
            empty: "The tasks that take longest will appear here.")
    }

    private static func largest(_ count: Int, of bars: [Bar]) -> [Bar] {
        Array(
            bars.sorted { ($1.value, $0.task.step, $0.task.title) < ($0.value, $1.task.step, $1.task.title) }.prefix(
                count))
    }

    private func card(_ id: String, _ title: String, _ bars: [Bar], of total: Int, empty: String) -> Markup {
        let items: [Markup] = bars.map { bar in
            // Without a step it is a label of this page, not a text of the lab.
            let prose = bar.task.step > 0 ? ProseMarkup(board.lab) : ProseMarkup(file: "")
            return """
                <li>
                  <span class="label" title="\(prose.plain(bar.task.label))">\(prose.title(bar.task.title, allowsLinks: false))</span>
                  <span class="figure"\(bar.note.map { " title=\"\($0)\"" })>\(bar.figure)</span>
                  <progress class="meter" max="\(total)" value="\(bar.value)" aria-hidden="true"></progress>
                </li>
                """
        }
        let list: Markup =
            bars.isEmpty ? "<p class=\"dim\">\(empty)</p>" : "<ul class=\"bars\" role=\"list\">\(items)</ul>"
        return """
            <section class="card box" id="\(id)" aria-labelledby="\(id)-head"><h2 id="\(id)-head">\(title)</h2>\(list)</section>
            """
    }
}
