import LabEngine
import LabFormat
import LabHosting
import LabShell
import LabViews
import Wording

/// A step as the learner reads it: prose, commands to run, files to complete, questions.
struct StepText {
    let page: LabPage
    let number: Int

    private var plan: LabPlan { page.live.session.plan }
    private var step: StepPlan { plan.steps[number - 1] }
    /// Earlier steps are read-only.
    private var isCurrent: Bool { number == page.live.session.stepNumber }

    func markup() -> Markup {
        let step = step
        let points = step.points == 0 ? "reading" : counted(step.points, "point")
        return """
            <article id="text">
              <h2 id="step" tabindex="-1">Step \(number): \(page.replaced(step.title))</h2>
              <p class="dim">\(points)\(if: step.minutes > 0, ", about \(step.minutes) min")</p>
              \(if: number == 1, introduction)
              \(Self.predictionsFirst(step.nodes).map(node))
              \(if: !step.words.isEmpty, methods)
              \(furtherReading)
              \(terms)
            </article>
            """
    }

    /// In file order, except that predictions come before the first commands.
    private static func predictionsFirst(_ nodes: [PlannedNode]) -> [PlannedNode] {
        guard let first = nodes.firstIndex(where: { if case .shell = $0 { true } else { false } }) else { return nodes }
        let isPrediction = { (node: PlannedNode) in if case .quiz(let quiz) = node { quiz.predict } else { false } }
        let rest = nodes[first...]
        return nodes[..<first] + rest.filter(isPrediction) + rest.filter { !isPrediction($0) }
    }

    private var introduction: Markup {
        let parts = plan.lab.intro.map { node -> Markup in
            switch node {
            case .prose(let text): page.prose(text.markdown)
            case .code(let block): ProseMarkup.code(block.text)
            default: ""
            }
        }
        return "\(parts)"
    }

    private func node(_ node: PlannedNode) -> Markup {
        switch node {
        case .prose(let text): page.prose(text.markdown)
        case .code(let block): ProseMarkup.code(page.replaced(block.text))
        case .shell(let shell): "\(guide(shell))\(StepCode(page: page, isCurrent: isCurrent).commands(shell))"
        case .given(let text, _): "<p class=\"dim\">Already defined in your shell:</p>\(ProseMarkup.code(text))"
        case .fill(let fill): StepCode(page: page, isCurrent: isCurrent).file(fill)
        case .quiz(let quiz): QuestionBox(page: page, isCurrent: isCurrent).markup(quiz)
        case .picture(let block): picture(block)
        case .check, .goal: ""
        }
    }

    /// Tells newcomers what to do first.
    private func guide(_ shell: ShellPlan) -> Markup? {
        guard isCurrent, number == 1, page.live.session.journal.lines.isEmpty else { return nil }
        let action =
            if plan.mode == .demo {
                "press \u{201C}\(SandboxView.demonstrateLabel)\u{201D} and watch your sandbox."
            } else if shell.commands.isEmpty {
                "solve the tasks below by typing your own commands in the shell."
            } else {
                (shell.blanks.isEmpty ? "" : "fill in the yellow fields and ")
                    + "press \u{25B6} to run the lines one by one in your sandbox."
            }
        let mustPredict = plan.mode != .demo && page.live.session.predictionToMake != nil
        return
            "<p class=\"guide\">\(mustPredict ? "Answer the question first. Then " + action : capitalised(action))</p>"
    }

    private func picture(_ block: ViewBlock) -> Markup {
        let title = page.replaced(block.title)
        guard block.kind == .chart || block.kind == .table, let metric = block["series"] else {
            return "<p class=\"dim here\">\(title): see <a href=\"#sandbox\">your sandbox</a></p>"
        }
        let form = block["type"].flatMap(ChartData.Form.init) ?? .line
        let charts = SandboxCharts(page.live.session.state.sandbox)
        let data = charts.metric(metric, title: title, last: block["last"], form: form)
        return ChartFigure.markup(data, id: "chart-\(block.line)", isTable: block.kind == .table)
    }

    /// The methods that the solution uses, without their arguments.
    private var methods: Markup {
        """
        <h3>You will need</h3>
        <dl class="words">\(step.words.map { "<dt><code>\($0.call)</code></dt><dd>\($0.summary)</dd>" })</dl>
        """
    }

    private var furtherReading: Markup? {
        guard let id = step.enhancement, let enhancement = plan.enhancements.first(where: { $0.id == id }) else {
            return nil
        }
        return FurtherReading(page: page, enhancement: enhancement).markup(id: "more-\(number)")
    }

    private var terms: Markup? {
        let rows: [Markup] = plan.lab.concepts.map { "<dt>\($0.term)</dt><dd>\(page.replaced($0.means))</dd>" }
        return rows.isEmpty ? nil : "<details id=\"terms\"><summary>Terms</summary><dl>\(rows)</dl></details>"
    }
}
