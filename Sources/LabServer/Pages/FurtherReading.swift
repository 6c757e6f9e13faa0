import LabEngine
import LabFormat
import LabHosting
import LabViews

/// A step's enhancement, collapsed. Its exercises earn no points, and their answers stay on the server until requested.
struct FurtherReading {
    let page: LabPage
    let enhancement: Enhancement

    func markup(id: String) -> Markup {
        let answers = page.exerciseAnswers?["reading"] == enhancement.id ? page.exerciseAnswers : nil
        let parts = enhancement.nodes.enumerated().map { index, node -> Markup in
            switch node {
            case .prose(let text): page.prose(text.markdown)
            case .code(let block): ProseMarkup.code(page.replaced(block.text))
            case .shell(let block), .given(let block): ProseMarkup.code(page.replaced(block.fragment.filled))
            case .fill(let block): ExerciseBox(page: page, index: index, fields: answers).markup(block)
            case .quiz(let quiz): ExerciseBox(page: page, index: index, fields: answers).markup(quiz)
            default: ""
            }
        }
        let tips: [Markup] = enhancement.tips.map { "<li>\(page.prose($0.markdown))</li>" }
        let problems: [Markup] = enhancement.troubleshooting.map {
            "<dt>\(text($0.symptom))</dt><dd>\(text($0.cause)) \(text($0.remedy))</dd>"
        }
        return """
            <details id="\(id)"\(if: answers != nil, " open")>
              <summary>More on this</summary>
              \(form(parts))
              \(if: !tips.isEmpty, "<h3>Tips</h3><ul>\(tips)</ul>")
              \(if: !problems.isEmpty, "<h3>Troubleshooting</h3><dl>\(problems)</dl>")
            </details>
            """
    }

    private func form(_ parts: [Markup]) -> Markup {
        page.form(
            """
            <input type="hidden" name="do" value="exercise">
            <input type="hidden" name="reading" value="\(enhancement.id)">
            \(page.shownStep.map { "<input type=\"hidden\" name=\"step\" value=\"\($0)\">" })
            \(parts)
            """)
    }

    private func text(_ text: String) -> Markup { .prose(page.replaced(text)) }
}
