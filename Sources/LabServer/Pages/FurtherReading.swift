import LabEngine
import LabFormat
import LabViews

/// A step's enhancement, collapsed. Its exercises earn no points, and their answers stay on the server until requested.
struct FurtherReading {
    let page: LabPage
    let enhancement: Enhancement

    func markup(id: String) -> Markup {
        var exercises = 0
        let parts = enhancement.nodes.map { node -> Markup in
            switch node {
            case .prose(let text): page.prose(text.markdown)
            case .code(let block): ProseMarkup.code(page.replaced(block.text))
            case .shell(let block), .given(let block): ProseMarkup.code(page.replaced(block.fragment.filled))
            case .fill(let block): file(block, &exercises)
            case .quiz(let quiz): question(quiz, &exercises)
            default: ""
            }
        }
        let tips: [Markup] = enhancement.tips.map { "<li>\(page.prose($0.markdown))</li>" }
        let problems: [Markup] = enhancement.troubleshooting.map {
            "<dt>\(text($0.symptom))</dt><dd>\(text($0.cause)) \(text($0.remedy))</dd>"
        }
        return """
            <details id="\(id)">
              <summary>More on this</summary>
              \(parts)
              \(if: exercises > 0, answersButton)
              \(if: !tips.isEmpty, "<h3>Tips</h3><ul>\(tips)</ul>")
              \(if: !problems.isEmpty, "<h3>Troubleshooting</h3><dl>\(problems)</dl>")
            </details>
            """
    }

    private func text(_ text: String) -> Markup { .prose(page.replaced(text)) }

    private func file(_ block: FillBlock, _ exercises: inout Int) -> Markup {
        var code = ""
        var hints: Markup = ""
        for piece in block.fragment.pieces {
            switch piece {
            case .literal(let literal): code += literal
            case .blank(let blank):
                let letter = Enhancement.letter(ofExercise: exercises)
                exercises += 1
                code += "____(\(letter))"
                hints += "<li>\(letter): \(text(blank.hint))</li>"
            }
        }
        return "\(ProseMarkup.code(page.replaced(code)))<ul role=\"list\">\(hints)</ul>"
    }

    private func question(_ quiz: QuizBlock, _ exercises: inout Int) -> Markup {
        let ask = QuestionText(quiz.ask)
        let question: Markup = """
            <p>\(Enhancement.letter(ofExercise: exercises)): \(text(ask.lead))</p>
            \(if: !ask.body.isEmpty, page.prose(ask.body))
            """
        exercises += 1
        guard case .options(let options) = quiz.response else { return question }
        return "\(question)<ol>\(options.map { "<li>\(text($0.text))</li>" })</ol>"
    }

    private var answersButton: Markup {
        page.form(
            """
            <input type="hidden" name="line" value=":text \(enhancement.id) answers">
            <button name="do" value="line">Show the answers in the shell</button>
            """)
    }
}
