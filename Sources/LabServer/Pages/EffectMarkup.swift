import LabEngine
import LabShell
import LabViews
import Wording

/// The response to an input as HTML.
struct EffectMarkup {
    let page: LabPage
    /// The input's number, by which a long output can be fetched in full.
    let inputNumber: Int

    /// Lines and characters of an output that a page shows.
    private static let maxLines = 200
    private static let maxCharacters = 16_000

    func markup(_ effect: Effect) -> Markup {
        switch effect {
        case .output(let text, let briefs): briefs.isEmpty ? output(text) : "\(briefs.map(brief))"
        case .error(let error, let source): "<pre class=\"error\">\(error.rendered(source: source))</pre>"
        case .failed(let text): "<p class=\"error\">\(text)</p>"
        case .refused(let refusal): "<p class=\"error\">\(refusal.pageText)</p>"
        case .echo(let text): "<pre class=\"echo\">\(text)</pre>"
        case .verdicts(let verdicts): "<p>\(StatusLine.tasksDone(verdicts)).</p>"
        case .points(let points): "<p>\(points.points) of \(counted(points.of, "point")) in this step.</p>"
        case .hint(let number, let count, let text, _):
            "<p><strong>Hint \(number) of \(count)</strong></p>\(page.prose(text))"
        case .solution(let solutions): "\(solutions.map(solution))"
        case .filled(let blank, _, let file): "<p>Filled in blank \(blank).\(file.map { " Saved \($0)." })</p>"
        case .revealed(let blank, let answer, _): "<p>Blank \(blank): <code>\(answer)</code></p>"
        case .answered(_, let isCorrect, let explanations): "\(verdict(isCorrect))\(explanations.map(page.prose))"
        case .broken(let title, let reasons):
            """
            <p class="error">Requirement no longer met: \(title). Press Undo to revert the last input.</p>
            \(reasons.compactMap(\.message).map { "<p>\($0)</p>" })
            """
        case .undone(let inputs): "\(inputs.map { "<p>Undone: \($0)</p>" })"
        // The author's explanation is shown below the tasks.
        case .passed(let step, _): "<p class=\"done\">Step \(step) passed.</p>"
        case .entered(let step): "<p>Started step \(step).</p>"
        case .finished: "<p class=\"done\">Lab complete.</p>"
        }
    }

    private func output(_ text: String) -> Markup {
        let isLong =
            text.utf8.count > Self.maxCharacters || text.utf8.count { $0 == UInt8(ascii: "\n") } >= Self.maxLines
        guard isLong else { return "<pre class=\"output\">\(text)</pre>" }
        return """
            <pre class="output">\(text.excerpt(maxLines: Self.maxLines, maxCharacters: Self.maxCharacters))</pre>
            <p><a href="\(page.address.path("output", [("n", String(inputNumber))]))">Show full output</a></p>
            """
    }

    private func brief(_ brief: Brief) -> Markup {
        let advice: Markup = "Use print(...) to see everything."
        switch brief {
        case .text(let text, let isTruncated):
            return "<pre class=\"output\">\(text)</pre>\(if: isTruncated, "<p class=\"dim\">\(advice)</p>")"
        case .table(let list):
            var table = TextTable(
                list.columns.enumerated().map { TextTable.Column($1, isNumeric: list.numeric.contains($0)) })
            for row in list.rows { table.append(row) }
            return """
                \(ReportTables.table(table, caption: ""))
                \(if: list.further > 0, "<p class=\"dim\">... and \(list.further) more. \(advice)</p>")
                """
        }
    }

    private func solution(_ solution: NamedSolution) -> Markup {
        """
        <p><strong>Solution\(if: !solution.name.isEmpty, ": \(solution.name)")</strong></p>
        <pre class="output">\(solution.text)</pre>
        """
    }

    private func verdict(_ isCorrect: Bool?) -> Markup {
        switch isCorrect {
        case true?: "<p class=\"done\">Correct.</p>"
        case false?: "<p class=\"error\">Incorrect.</p>"
        case nil: "<p>Prediction saved. Check will compare it with the result.</p>"
        }
    }
}

extension String {
    /// The beginning of a long output.
    func excerpt(maxLines: Int, maxCharacters: Int) -> String {
        prefix(maxCharacters).split(separator: "\n", maxSplits: maxLines, omittingEmptySubsequences: false)
            .prefix(maxLines).joined(separator: "\n")
    }
}
