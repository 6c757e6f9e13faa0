import LabEngine
import LabHosting
import LabMarkup
import LabShell
import LabViews

/// The output of the line that was run last. It is shown below that line on narrow pages, where the shell is out of sight.
struct LineAnswer {
    let page: LabPage

    func markup(below number: Int) -> Markup? {
        guard let last = page.live.shown.exchanges.last, last.text == Input.runShown(number).line() else { return nil }
        let texts = last.effects.compactMap { effect -> (text: String, hasFailed: Bool)? in
            switch effect {
            case .output(let text, _): (text, false)
            case .error(let error, _): (error.text, true)
            case .failed(let text): (text, true)
            case .refused(let refusal): (refusal.pageText, true)
            default: nil
            }
        }
        let text = texts.map(\.text).joined(separator: "\n").excerpt(maxLines: 8, maxCharacters: 500)
        guard !text.isEmpty else { return nil }
        return """
            <div class="here">
              <pre class="\(texts.contains(where: \.hasFailed) ? "error" : "output")" translate="no">\(text)</pre>
            </div>
            """
    }
}
