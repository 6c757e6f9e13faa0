import LabEngine
import LabHosting
import LabShell
import LabViews

/// The answer to the shown line that was played last, to stand below it where the shell is out of sight.
struct LineAnswer {
    let page: LabPage

    /// Lines and characters that are shown; the shell has all.
    private static let mostLines = 8
    private static let mostCharacters = 500

    func markup(below number: Int) -> [Markup] {
        guard let last = (page.live.trial?.exchanges ?? page.live.exchanges).last,
            last.text == Input.runShown(number).line()
        else { return [] }
        let texts = last.effects.compactMap { effect -> (text: String, hasFailed: Bool)? in
            switch effect {
            case .output(let text, _): (text, false)
            case .error(let error, _): (error.text, true)
            case .failed(let text): (text, true)
            case .refused(let refusal): (refusal.pageText, true)
            default: nil
            }
        }
        let lines = texts.map(\.text).joined(separator: "\n").split(separator: "\n", omittingEmptySubsequences: false)
        let text = String(lines.prefix(Self.mostLines).joined(separator: "\n").prefix(Self.mostCharacters))
        return [
            .element(
                "div", ["class": "here"],
                [
                    .element("pre", ["class": texts.contains { $0.hasFailed } ? "error" : "output"], text),
                    .link("See your sandbox", to: "#sandbox"),
                ])
        ]
    }
}
