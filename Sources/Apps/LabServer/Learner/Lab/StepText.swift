import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabScenes
import LabShell
import LabViews
import Storage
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
        let prose = page.prose.gatheringFootnotes(of: (number == 1 ? plan.lab.intro.proseTexts : []) + step.proseTexts)
        let help = isCurrent && !page.address.isSandbox ? StepHelp(page: page) : nil
        var notices: [Markup] = page.live.notices.map { "<p>\($0)</p>" }
        if notices.isEmpty, let mistake = page.live.session.playedMistake {
            notices = ["<p>\(page.live.session.notice(of: mistake))</p>"]
        }
        if let offer = page.live.editionOffer {
            notices.append(
                page.form(
                    "<p>\(offer)</p>\(Markup.submit(LabAction.Kind.newEdition, "Move to the new edition", style: "small"))"
                ))
        }
        if page.live.session.startsFromSolution(step: number) {
            notices.append(
                "<p>This step starts from the solved state of step \(number - 1), not from your sandbox.</p>")
        }
        let minutes: Markup = step.minutes > 0 ? " · about \(step.minutes) min" : ""
        let place = plan.lab.isPuzzle ? "Puzzle" : "Step \(number) of \(plan.steps.count)"
        let position: Markup = page.address.isSandbox ? "Starting point" : "\(place)\(minutes)"
        let showsCards = help != nil && !page.isReadOnly && !page.live.session.isDeferred
        let hasEnded = page.live.session.hasEnded(step: number) && !page.isRepeatingStep
        let hidden = page.hiddenParts?.names.joined(separator: " ") ?? ""
        let marks: Markup = " data-cards=\"\(String(page.address.path().dropFirst()))\"\(if: hasEnded, " data-ended")"
        return """
            <article id="text" tabindex="0" aria-labelledby="step"\(if: showsCards, marks)>
              \(if: !notices.isEmpty, "<div class=\"notice\" id=\"notice\">\(notices)</div>")
              \(if: page.visitor.needsLinkReminder && page.live.version == 0, LinkReminder.markup)
              \(if: showsCards, #"<div id="card-switch" data-keep></div>"#)
              <h2 id="step" tabindex="-1">
                <span class="dim">\(position)</span> \(page.prose.inline(step.heading))
              </h2>
              \(if: number == 1, "\(author)\(prerequisites)")
              \(alert)
              \(if: showsCards, #"<div id="earlier-cards" data-keep></div>"#)
              <div id="cards"\(if: !hidden.isEmpty, " data-hidden=\"\(hidden)\"")>\(cards(prose))</div>
              \(prose.footnotes)\(teachingLabs)
              \(help.map { page.part($0.markup()) })
              \(isCurrent ? nil : StepHelp(page: page).debrief(ofStep: number))
              \(if: showsCards, #"<div id="next-card" data-keep></div>"#)
              \(if: showsCards, ##"<a class="skip" id="to-shell" href="#command">Skip to the shell</a>"##)
              <div class="extras" id="extras">\(page.part(extras(help)))</div>
            </article>
            """
    }

    private var author: Markup? { plan.lab.author.map { "<p class=\"dim\" id=\"author\">By <bdi>\($0)</bdi></p>" } }

    /// Shown until the first input.
    private var prerequisites: Markup? {
        guard page.live.session.journal.lines.isEmpty, plan.mode.counts, !plan.lab.isPuzzle else { return nil }
        let links = page.links.missingPrerequisites.enumerated().map { index, lab -> Markup in
            "\(if: index > 0, ", ")<a href=\"\(url: lab.address.path())\">\(lab.markedTitle)</a>"
        }
        return links.isEmpty
            ? nil : "<p class=\"dim\" id=\"builds-on\">Builds on \(links), which you have not finished.</p>"
    }

    private var teachingLabs: Markup? {
        let links = page.teachingLabs.enumerated().map { index, lab -> Markup in
            let listed = ListedLab(lab, address: LabAddress(lab, in: nil))
            return "\(if: index > 0, ", ")<a href=\"\(url: listed.address.path())\">\(listed.markedTitle)</a>"
        }
        return links.isEmpty ? nil : "<p class=\"dim\" id=\"taught-in\">Taught in \(links)</p>"
    }

    private var alert: Markup? {
        page.live.session.alert(ofStep: number).map { page.prose.alertBox($0, heading: page.live.session.alertHeading) }
    }

    private func cards(_ prose: ProseMarkup) -> Markup {
        let step: StepPlan = step
        let cards = page.preparedStep.cards
        let lacksPlayer = step.playsIncident && plan.labCase != nil && !page.isReadOnly && !page.limits.allowsIncident
        var contents = cards.enumerated().map { position, card -> Markup in
            let pieces = card.pieces.enumerated().map { index, piece -> Markup in
                switch piece {
                case .prose(let blocks) where lacksPlayer:
                    prose.blocks(blocks.withoutSceneSentences)
                case .prose(let blocks): prose.cached(.piece(card: position, index: index)) { prose.blocks(blocks) }
                case .node(let other) where other.isFixedText:
                    prose.cached(.piece(card: position, index: index)) { node(other) }
                case .node(let other): node(other)
                }
            }
            return "\(pieces)"
        }
        // The methods belong to the task that the learner solves without shown lines.
        let task: Int? = cards.firstIndex { if case .task = $0.action { true } else { false } }
        if !step.words.isEmpty, let index = task ?? cards.lastIndex(where: \.isHandsOn) ?? cards.indices.last {
            contents[index] += methods
        }
        return CardList(page: page, step: step, cards: cards, pins: cards.map(pins)).markup(contents)
    }

    private func node(_ node: PlannedNode) -> Markup {
        switch node {
        case .code(let block): ProseMarkup.code(block.text, language: block.language)
        case .shell(let shell): "\(guide(shell))\(StepCode(page: page, isCurrent: isCurrent).commands(shell))"
        case .given(let source, let summary): given(source, summary: summary)
        case .fill(let fill): StepCode(page: page, isCurrent: isCurrent).file(fill)
        case .quiz(let quiz) where page.live.session.isDeferred:
            ExamQuestion(page: page, quiz: quiz, step: number).markup()
        case .quiz(let quiz) where page.live.session.waitingQuizzes(inStep: number).contains(quiz.number):
            "<p class=\"dim waiting-question\">Question \(quiz.number): \(quiz.waitingNote)</p>"
        case .quiz(let quiz):
            QuestionBox(page: page, isCurrent: isCurrent).markup(
                quiz, state: page.live.session.answers(ofStep: number)[quiz.number - 1])
        case .written(let question): WrittenBox(page: page, question: question).markup()
        case .form(let form): ControlsForm(page: page, form: form, isCurrent: isCurrent).markup()
        case .controls(let block): ControlsForm(page: page, block: block, isCurrent: isCurrent).markup()
        case .exercise(let exercise): EditorView(page: page, exercise: exercise).card(inStep: number)
        case .picture(let block): block.isPinned ? "" : picture(block)
        case .prose, .check, .goal, .pin: ""
        }
    }

    /// What stays in view when its card is folded.
    private func pins(of card: Card) -> Markup {
        let pins = card.pieces.compactMap { piece -> Markup? in
            switch piece {
            case .node(.pin(let title, let text)):
                "<h3>\(page.prose.title(title))</h3>\(page.prose.blocks(text.markdown))"
            case .node(.picture(let block)) where block.isPinned: picture(block)
            default: nil
            }
        }
        return "\(pins.map { pin -> Markup in "<div class=\"pin\">\(pin)</div>" })"
    }

    private func given(_ source: String, summary: String?) -> Markup {
        let sentence: Markup = summary.map(page.prose.inline) ?? "Already defined in your shell."
        return """
            <details class="given">
              <summary>\(sentence) <span class="more">Show the code</span></summary>
              \(ProseMarkup.code(source, language: "mongosh"))
            </details>
            """
    }

    private var firstShell: ShellPlan? {
        for case .shell(let shell) in step.nodes { return shell }
        return nil
    }

    /// Tells newcomers what to do first, where the buttons do not.
    private func guide(_ shell: ShellPlan) -> Markup? {
        guard isCurrent, !page.isReadOnly, number == 1, page.live.session.journal.lines.isEmpty, shell == firstShell
        else { return nil }
        let action: String? =
            if plan.mode == .demo {
                "Press \(StepButtons.demonstrateLabel) and watch the scene."
            } else if shell.commands.isEmpty {
                "Solve the tasks by typing your own commands in the shell."
            } else if !shell.blanks.isEmpty {
                "Fill in the yellow fields, then run the lines one by one."
            } else {
                nil
            }
        return action.map { "<p class=\"guide\" id=\"guide\">\($0)</p>" }
    }

    /// Only charts and tables are drawn, because the scene covers the other pictures.
    private func picture(_ block: ViewBlock) -> Markup {
        guard !(isCurrent && block.replacesScene) else { return "" }
        return StepPicture(block, in: page.live.session).map { ChartFigure.markup($0) } ?? ""
    }

    /// The methods that the solution uses, without their arguments.
    private var methods: Markup {
        let names = step.words.map { "`\($0.call.prefix { $0 != "(" })`" }
        let rows: [Markup] = step.words.map { word in
            let help = page.address.path("", [("line", "help(\"\(word.call.prefix { $0 != "(" })\")")])
            let link: Markup = " <a class=\"edit\" href=\"\(url: help)#command\">Options and example</a>"
            return """
                <dt><code>\(word.call)</code></dt>
                <dd>\(word.summary)\(if: !page.isReadOnly, link)</dd>
                """
        }
        return """
            <details id="methods">
              <summary>You will need \(Markup.prose(listed(names))).</summary>
              <dl class="words">\(rows)</dl>
            </details>
            """
    }

    private func extras(_ help: StepHelp?) -> Markup {
        // A term may link to an enhancement too.
        let terms = terms
        return "\(if: !page.isReadOnly, "\(help?.stuckOptions)\(furtherReading)")\(terms)"
    }

    /// The step's enhancement, and those that the page links to. Each of them may link to more.
    private var furtherReading: [Markup] {
        let own = step.enhancement.flatMap(plan.enhancement)
        var parts = own.map { [FurtherReading(page: page, enhancement: $0).markup(id: "more-\(number)")] } ?? []
        var index = 0
        while index < page.links.enhancements.count {
            let (linked, text) = page.links.enhancements[index]
            index += 1
            guard linked.id != own?.id else { continue }
            let reading = FurtherReading(page: page, enhancement: linked, linkText: text)
            parts.append(reading.markup(id: "more-\(linked.id)"))
        }
        return parts
    }

    private var terms: Markup? {
        let rows: [Markup] = plan.lab.concepts.map {
            "<dt>\(page.prose.inline($0.term))</dt><dd>\(page.prose.inline($0.means))</dd>"
        }
        return rows.isEmpty ? nil : "<details id=\"terms\"><summary>Terms</summary><dl>\(rows)</dl></details>"
    }
}

extension PlannedNode {
    fileprivate var isFixedText: Bool {
        switch self {
        case .code, .given: true
        default: false
        }
    }
}
