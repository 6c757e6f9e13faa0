import LabEngine
import LabFormat
import LabMarkup
import LabScenes
import LabShell
import LabViews
import Scenes
import ShellSyntax
import Wording

/// What only a handout with answers has for a step: hints, solutions with their output, and the result.
struct SolutionSection {
    private let step: StepPlan
    private let solution: PlayedStep.Solution
    private let start: Stage?
    private let prose: ProseMarkup
    private let id: String

    private static let maxOutputLines = 16

    /// Nil in a handout without answers.
    init?(_ step: PlayedStep, prose: ProseMarkup, id: String) {
        guard let solution = step.solution else { return nil }
        start = step.start.scene
        (self.step, self.solution, self.prose, self.id) = (step.plan, solution, prose, id)
    }

    func markup() -> Markup? {
        let commands = solution.work.commands
        let scene = solution.end.scene.flatMap { $0.rendered().markup == start?.rendered().markup ? nil : $0 }
        let charts = solution.end.createdCharts.map { ChartFigure.markup($0) }
        let content: Markup = """
            \(hints)
            \(if: !commands.isEmpty, "\(heading("Solution", step.solutions.first))\(commands.map(exchange))")
            \(scene.map { Figures.scene($0, "After the solution", id: "\(id)-end") })
            \(if: !commands.isEmpty, "\(solution.end.symptom?.markup)")
            \(charts)\(solution.work.files.compactMap(file))
            \(solution.work.closingText.map { "\(heading("Explanation"))\(prose.blocks($0))" })
            \(step.solutions.dropFirst().map { "\(heading("Another solution", $0))\(Markup.listing($0.text))" })
            \(mistakes)
            """
        return content.isEmpty ? nil : "<div class=\"solution\">\(content)</div>"
    }

    private func heading(_ text: String, _ route: Route? = nil) -> Markup {
        let name = route?.name ?? ""
        return "<h3 class=\"label\">\(text)\(if: !name.isEmpty, " <small>\(prose.marked(name))</small>")</h3>"
    }

    private func file(_ file: StepFile) -> Markup? {
        file.text.map {
            "\(heading(file.name))\(ProseMarkup.code($0, language: FileName.language(of: file.name), isStatic: true))"
        }
    }

    private var hints: Markup? {
        let rows: [Markup] = step.hints.map { "<li>\(prose.blocks($0))</li>" }
        return rows.isEmpty ? nil : "\(heading(inflected("Hint", for: rows.count)))<ol class=\"hints\">\(rows)</ol>"
    }

    private func exchange(_ command: WorkedStep.Command) -> Markup {
        let printed = command.effects.map { effect -> Markup in
            switch effect {
            case .output(let text, let briefs):
                OutputMarkup(maxLines: Self.maxOutputLines).markup(text, briefs: briefs)
            case .error(let error, let source): "<pre class=\"error\">\(error.rendered(source: source))</pre>"
            case .exercised(let result):
                """
                \(result.changes.compactMap { $0.actual?.markup(title: $0.title) })\
                \(result.actual?.markup(title: "Result", hasMarks: false))
                """
            default: ""
            }
        }
        if let file = step.editedFile, command.effects.last?.exerciseResult != nil,
            step.solutions.first?.text == command.text
        {
            return "\(ProseMarkup.code(command.text, language: FileName.language(of: file), isStatic: true))\(printed)"
        }
        let classes = HostScript.starts(command.text) ? "typed command-line" : "typed"
        return """
            <div class="exchange" translate="no">
              <pre class="\(classes)">\(Markup.highlighted(command.text))</pre>
              \(printed)
            </div>
            """
    }

    private var mistakes: Markup? {
        var rows = step.wrongs.map { wrong -> Markup in
            let tasks = wrong.fails.enumerated().map { index, title -> Markup in
                "\(if: index > 0, ", ")\u{201C}\(prose.title(title))\u{201D}"
            }
            let name = prose.marked(capitalised(wrong.name))
            return tasks.isEmpty ? "<li><b>\(name)</b></li>" : "<li><b>\(name):</b> fails \(tasks)</li>"
        }
        for exercise in step.exercises {
            rows += exercise.wrongs.map { "<li><b>\(prose.title(exercise.title)):</b> \(prose.inline($0.title))</li>" }
        }
        return rows.isEmpty ? nil : "\(heading("Likely mistakes"))<ul class=\"mistakes\">\(rows)</ul>"
    }
}
