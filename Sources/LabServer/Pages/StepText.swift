import LabEngine
import LabFormat
import LabHosting
import LabShell
import LabViews

/// A step as the learner reads it: prose, commands to run, files to complete, questions.
struct StepText {
    let page: LabPage
    let step: StepPlan
    /// Earlier steps are only read.
    let isCurrent: Bool

    private var session: Session { page.live.session }
    private var plan: LabPlan { session.plan }
    private var entered: [Int: String] { (page.live.trial?.session ?? session).state.entered }

    func markup() -> Markup {
        let facts = step.points == 0 ? "reading" : step.points == 1 ? "1 point" : "\(step.points) points"
        let length = step.minutes > 0 ? ", about \(step.minutes) min" : ""
        return .element(
            "article", ["id": "text"],
            [
                .element(
                    "h2", ["id": "step", "tabindex": "-1"], "Step \(step.number): \(plan.replaced(step.title))"),
                .element("p", ["class": "dim"], facts + length),
            ] + introduction + nodes.flatMap(node) + words + more + [terms].compactMap(\.self))
    }

    /// In file order, but what is asked before the commands stands before them.
    private var nodes: [PlannedNode] {
        guard let first = step.nodes.firstIndex(where: { if case .shell = $0 { true } else { false } }) else {
            return step.nodes
        }
        let isEarly = { (node: PlannedNode) in if case .quiz(let quiz) = node { quiz.predict } else { false } }
        let rest = step.nodes[first...]
        return step.nodes[..<first] + rest.filter(isEarly) + rest.filter { !isEarly($0) }
    }

    /// Stands before the first step.
    private var introduction: [Markup] {
        guard step.number == 1 else { return [] }
        return plan.lab.intro.flatMap { node -> [Markup] in
            switch node {
            case .prose(let text): page.prose.parts(text.markdown)
            case .code(let block): [ProseMarkup.code(block.text)]
            default: []
            }
        }
    }

    private func node(_ node: PlannedNode) -> [Markup] {
        switch node {
        case .prose(let text): page.prose.parts(text.markdown)
        case .code(let block): [ProseMarkup.code(plan.replaced(block.text))]
        case .shell(let shell): commands(shell)
        case .given(let text):
            [.element("p", ["class": "dim"], "Already defined in your shell:"), ProseMarkup.code(text)]
        case .fill(let fill): file(fill)
        case .quiz(let quiz): [QuestionBox(page: page, quiz: quiz, isCurrent: isCurrent).markup()]
        case .picture(let block): [picture(block)]
        case .check, .goal: []
        }
    }

    // MARK: Commands

    private func commands(_ shell: ShellPlan) -> [Markup] {
        guard !shell.commands.isEmpty else { return guide(shell) }
        let rows = shell.commands.map { command -> Markup in
            let code = Markup.element("code", [:], command.pieces.map { piece($0) })
            guard isCurrent else { return .element("li", [:], [.element("div", ["class": "line"], [code])]) }
            let button = Markup.button("\u{25B6}", does: "play", label: "Play line \(command.number)", style: "play")
            return .element(
                "li", ["id": "line-\(command.number)"],
                [page.form([code, button], number: command.number, style: "line")]
                    + LineAnswer(page: page).markup(below: command.number))
        }
        let help = shell.blanks.flatMap(help)
        return guide(shell) + [.element("ol", ["class": "lines", "role": "list"], rows)] + help
    }

    /// Tells newcomers what to do first.
    private func guide(_ shell: ShellPlan) -> [Markup] {
        guard isCurrent, step.number == 1, session.journal.lines.isEmpty else { return [] }
        return [.element("p", ["class": "guide"], firstWords(shell))]
    }

    private func firstWords(_ shell: ShellPlan) -> String {
        if plan.mode == .demo { return "Press \u{201C}\(TaskList.demonstrates)\u{201D} and watch your sandbox." }
        let isAsked = session.predictionToMake != nil
        let first = isAsked ? "Answer the question first. Then " : ""
        let rest =
            shell.commands.isEmpty
            ? "solve the tasks below with commands of your own: type them in the shell."
            : (shell.blanks.isEmpty ? "" : "fill in the yellow fields and ")
                + "press \u{25B6} to run the lines one by one in your sandbox."
        return isAsked ? first + rest : rest.prefix(1).uppercased() + rest.dropFirst()
    }

    private func piece(_ piece: ShownCommand.Piece) -> Markup {
        switch piece {
        case .text(let text): .text(text)
        case .blank(let number): field(number)
        }
    }

    private func field(_ number: Int) -> Markup {
        let text = entered[number] ?? ""
        guard isCurrent else { return .element("mark", [:], text.isEmpty ? "..." : text) }
        return .void(
            "input",
            [
                "id": "blank-\(number)", "name": "blank-\(number)", "value": text, "aria-label": "Blank \(number)",
                "size": "\(min(max(text.count, 10), 40))", "autocomplete": "off", "autocapitalize": "off",
                "spellcheck": "false",
            ])
    }

    /// What belongs into a blank, and a button that shows it.
    private func help(_ blank: OpenBlank) -> [Markup] {
        guard isCurrent else { return [] }
        let hint = blank.hint.isEmpty ? "Fill it in." : blank.hint
        let text = Markup.element("span", [:], "Blank \(blank.number): \(hint)")
        if let answer = session.revealedAnswers[blank.number] {
            return [.element("p", ["class": "blank"], [text, .text(" Its answer: "), .element("code", [:], answer)])]
        }
        let price = Self.price(session.costs.reveal)
        let button = Markup.button("Show it\(price)", does: "reveal", label: "Show blank \(blank.number)\(price)")
        return [page.form([text, button], number: blank.number, style: "blank")]
    }

    static func price(_ cost: Int) -> String { cost == 0 ? "" : cost == 1 ? " (1 point)" : " (\(cost) points)" }

    // MARK: Files

    private func file(_ fill: FillPlan) -> [Markup] {
        let text = fill.pieces.map { piece -> Markup in
            switch piece {
            case .text(let literal): .text(literal)
            case .blank(let number): field(number)
            case .value: .text("...")
            }
        }
        let code = Markup.element("pre", [:], [.element("code", [:], text)])
        let name = Markup.element("p", ["class": "file"], fill.file)
        guard isCurrent else { return [name, code] }
        let button = Markup.button("Save", does: "fill", label: "Save \(fill.file)")
        return [page.form([name, code, button], style: "document")] + fill.blanks.flatMap(help)
    }

    // MARK: Pictures and terms

    private func picture(_ block: ViewBlock) -> Markup {
        let title = plan.replaced(block.title)
        guard block.kind == .chart || block.kind == .table, let metric = block["series"] else {
            return .element(
                "p", ["class": "dim here"], [.text("\(title): see "), .link("your sandbox", to: "#sandbox")])
        }
        let form = block["type"].flatMap(ChartData.Form.init) ?? .line
        let data = SandboxCharts(session.state.sandbox).metric(metric, title: title, last: block["last"], form: form)
        return ChartFigure.markup(data, id: "chart-\(block.line)", isTable: block.kind == .table)
    }

    /// What the solution is made of; finding out how is the learner's part.
    private var words: [Markup] {
        guard !step.words.isEmpty else { return [] }
        let rows = step.words.flatMap { word -> [Markup] in
            [.element("dt", [:], [.element("code", [:], word.call)]), .element("dd", [:], word.summary)]
        }
        return [.element("h3", [:], "You will need"), .element("dl", ["class": "words"], rows)]
    }

    private var more: [Markup] {
        guard let id = step.enhancement, let enhancement = plan.enhancements.first(where: { $0.id == id }) else {
            return []
        }
        return [FurtherReading(page: page, enhancement: enhancement).markup(id: "more-\(step.number)")]
    }

    private var terms: Markup? {
        guard !plan.lab.concepts.isEmpty else { return nil }
        let rows = plan.lab.concepts.flatMap { concept -> [Markup] in
            [.element("dt", [:], concept.term), .element("dd", [:], plan.replaced(concept.means))]
        }
        return .element("details", ["id": "terms"], [.element("summary", [:], "Terms"), .element("dl", [:], rows)])
    }
}
