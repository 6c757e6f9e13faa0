import LabEngine
import LabFormat
import LabHosting
import LabViews

/// A step's enhancement, folded away. Its exercises earn no points, and their answers stay on the server until asked for.
struct FurtherReading {
    let page: LabPage
    let enhancement: Enhancement

    private var plan: LabPlan { page.live.session.plan }

    func markup(id: String) -> Markup {
        var exercises = 0
        let parts = enhancement.nodes.flatMap { node -> [Markup] in
            switch node {
            case .prose(let text): page.prose.parts(text.markdown)
            case .code(let block): [ProseMarkup.code(plan.replaced(block.text))]
            case .shell(let block), .given(let block): [ProseMarkup.code(plan.replaced(block.fragment.filled))]
            case .fill(let block): file(block, &exercises)
            case .quiz(let quiz): question(quiz, &exercises)
            default: []
            }
        }
        let summary = Markup.element("summary", [:], "More on this")
        return .element("details", ["id": id], [summary] + parts + (exercises > 0 ? [answers] : []) + tips + troubles)
    }

    private func text(_ text: String) -> [Markup] { Markup.prose(plan.replaced(text)) }

    private func file(_ block: FillBlock, _ exercises: inout Int) -> [Markup] {
        var code = ""
        var hints: [Markup] = []
        for piece in block.fragment.pieces {
            switch piece {
            case .literal(let literal): code += literal
            case .blank(let blank):
                let letter = Enhancement.letter(ofExercise: exercises)
                exercises += 1
                code += "____(\(letter))"
                hints.append(.element("li", [:], text("\(letter): \(blank.hint)")))
            }
        }
        return [ProseMarkup.code(plan.replaced(code)), .element("ul", ["role": "list"], hints)]
    }

    private func question(_ quiz: QuizBlock, _ exercises: inout Int) -> [Markup] {
        let question = QuestionText(quiz.ask)
        let lead = text("\(Enhancement.letter(ofExercise: exercises)): \(question.lead)")
        let ask: Markup = "<p>\(lead)</p>\(page.prose.parts(question.body))"
        exercises += 1
        guard case .options(let options) = quiz.response else { return [ask] }
        return [ask, .element("ol", [:], options.map { .element("li", [:], text($0.text)) })]
    }

    private var answers: Markup {
        page.form([
            .void("input", ["type": "hidden", "name": "line", "value": ":text \(enhancement.id) answers"]),
            .button("Show the answers in the shell", does: "line"),
        ])
    }

    private var tips: [Markup] {
        let items = enhancement.tips.map { Markup.element("li", [:], page.prose.parts($0.markdown)) }
        return items.isEmpty ? [] : [.element("h3", [:], "Tips"), .element("ul", [:], items)]
    }

    private var troubles: [Markup] {
        let rows = enhancement.troubleshooting.flatMap { entry -> [Markup] in
            [.element("dt", [:], text(entry.symptom)), .element("dd", [:], text("\(entry.cause) \(entry.remedy)"))]
        }
        return rows.isEmpty ? [] : [.element("h3", [:], "Troubleshooting"), .element("dl", [:], rows)]
    }
}
