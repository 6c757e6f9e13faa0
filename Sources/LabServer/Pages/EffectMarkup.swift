import LabEngine
import LabShell
import LabViews

/// The answer to an input as HTML.
struct EffectMarkup {
    let prose: ProseMarkup
    /// Where the whole of a long output is.
    let wholeOutput: String

    /// Lines and characters of an output that a page shows.
    private static let mostLines = 200
    private static let mostCharacters = 16_000

    func parts(_ effects: [Effect]) -> [Markup] { effects.flatMap(parts) }

    private func parts(_ effect: Effect) -> [Markup] {
        switch effect {
        case .output(let text, let brief): brief.isEmpty ? output(text) : brief.flatMap(self.brief)
        case .error(let error, let source): [.element("pre", ["class": "error"], error.rendered(source: source))]
        case .failed(let text): [.element("p", ["class": "error"], text)]
        case .refused(let refusal): [.element("p", ["class": "error"], refusal.pageText)]
        case .echo(let text): [.element("pre", ["class": "echo"], text)]
        case .verdicts(let verdicts):
            [.element("p", [:], "\(verdicts.count(where: \.holds)) of \(verdicts.count) tasks are done.")]
        case .points(let points): [.element("p", [:], "\(points.points) of \(points.of) points in this step.")]
        case .hint(let number, let count, let text, _):
            [.element("p", [:], [.element("strong", [:], "Hint \(number) of \(count)")])] + prose.parts(text)
        case .solution(let solutions): solutions.flatMap(solution)
        case .filled(let blank, _, let file):
            [.element("p", [:], "Blank \(blank) is filled.\(file.map { " \($0) is saved." } ?? "")")]
        case .revealed(let blank, let answer, _):
            [.element("p", [:], [.text("Blank \(blank): "), .element("code", [:], answer)])]
        case .answered(_, let right, let why): answered(right, why)
        case .broken(let title, let reasons):
            [.element("p", ["class": "error"], "No longer kept: \(title). Undo takes the last input back.")]
                + reasons.compactMap(\.message).map { .element("p", [:], $0) }
        case .undone(let inputs):
            inputs.map { .element("p", [:], "Undone: \($0)") }
        // What the author says about it stands below the tasks.
        case .passed(let step, _): [.element("p", ["class": "done"], "Step \(step) passed.")]
        case .entered(let step): [.element("p", [:], "Step \(step) begins.")]
        case .finished: [.element("p", ["class": "done"], "The lab is done.")]
        }
    }

    private func output(_ text: String) -> [Markup] {
        let lines = text.split(separator: "\n", maxSplits: Self.mostLines, omittingEmptySubsequences: false)
        guard lines.count > Self.mostLines || text.utf8.count > Self.mostCharacters else {
            return [.element("pre", ["class": "output"], text)]
        }
        let shown = lines.prefix(Self.mostLines).joined(separator: "\n").prefix(Self.mostCharacters)
        return [
            .element("pre", ["class": "output"], String(shown)),
            .element("p", [:], [.link("All of it", to: wholeOutput)]),
        ]
    }

    private func brief(_ brief: Brief) -> [Markup] {
        switch brief {
        case .text(let text, let hasCut):
            return [.element("pre", ["class": "output"], text)]
                + (hasCut ? [.element("p", ["class": "dim"], "print(...) shows everything.")] : [])
        case .table(let list):
            var table = TextTable(
                list.columns.enumerated().map { TextTable.Column($1, isNumeric: list.numeric.contains($0)) })
            for row in list.rows { table.append(row) }
            let note = list.further > 0 ? "... and \(list.further) more. print(...) shows everything." : nil
            return [ReportTables.table(table, caption: "")] + (note.map { [.element("p", ["class": "dim"], $0)] } ?? [])
        }
    }

    private func solution(_ solution: NamedSolution) -> [Markup] {
        let name = solution.name.isEmpty ? "Solution" : "Solution: \(solution.name)"
        return [
            .element("p", [:], [.element("strong", [:], name)]), .element("pre", ["class": "output"], solution.text),
        ]
    }

    private func answered(_ right: Bool?, _ why: [String]) -> [Markup] {
        let verdict =
            switch right {
            case true?: Markup.element("p", ["class": "done"], "Right.")
            case false?: Markup.element("p", ["class": "error"], "Not right.")
            case nil: Markup.element("p", [:], "Noted: Check will compare it with what happens.")
            }
        return [verdict] + why.flatMap(prose.parts)
    }
}
