import LabEngine
import LabFormat
import LabMarkup
import LabViews
import ShellSyntax

/// Commands and files whose blanks are lines to write on, or filled in.
struct BlankCode {
    let prose: ProseMarkup
    /// Keyed by blank number; nil in a handout without answers.
    let answers: [Int: String]?

    func commands(_ shell: ShellPlan) -> Markup {
        guard !shell.commands.isEmpty else { return "" }
        let lines = shell.commands.map { command -> Markup in
            let pieces = command.pieces.map { piece -> Markup in
                switch piece {
                case .text(let text): .highlighted(text)
                case .blank(let number): blank(number)
                }
            }
            let isCommandLine = HostScript.starts(command.text(entered: [:]))
            return isCommandLine
                ? "<li class=\"command-line\"><code>\(pieces)</code></li>" : "<li><code>\(pieces)</code></li>"
        }
        let list: Markup = "<ol class=\"commands\" role=\"list\" translate=\"no\">\(lines)</ol>"
        return "<div class=\"listing\">\(list)\(hints(shell.blanks.map { ($0.number, $0.hint) }))</div>"
    }

    /// - Parameter values: The sandbox's values for the file's expressions.
    func file(_ fill: FillPlan, values: [String: String]) -> Markup {
        let pieces = fill.pieces.map { piece -> Markup in
            switch piece {
            case .text(let text): .text(text)
            case .blank(let number): blank(number)
            case .value(let expression): .text(values[expression] ?? "...")
            }
        }
        return file(fill.file, points: fill.points, pieces, hints: fill.blanks.map { ($0.number, $0.hint) })
    }

    /// An exercise of an enhancement. Its blanks are numbered from 1.
    func file(_ block: FillBlock) -> Markup {
        var hints: [(Int, String)] = []
        let pieces = block.fragment.pieces.map { piece -> Markup in
            switch piece {
            case .literal(let text): return .text(prose.values.text(text))
            case .blank(let gap):
                hints.append((hints.count + 1, gap.hint))
                return blank(hints.count)
            }
        }
        return file(prose.values.text(block.file), points: 0, pieces, hints: hints)
    }

    private func file(_ name: String, points: Int, _ pieces: [Markup], hints: [(Int, String)]) -> Markup {
        """
        <div class="listing">
          <p class="file-name"><span translate="no">\(name)</span>\(Markup.effort(points: points))</p>
          <pre translate="no"><code>\(pieces)</code></pre>
          \(self.hints(hints))
        </div>
        """
    }

    /// All gaps have the same length, so that the length is no clue to the answer.
    private func blank(_ number: Int) -> Markup {
        if let answer = answers?[number] { return "<mark>\(Self.badge(number))\(answer)</mark>" }
        return "<span class=\"gap\" role=\"img\" aria-label=\"Blank \(number)\">\(Self.badge(number))</span>"
    }

    private static func badge(_ number: Int) -> Markup { "<b class=\"badge\">\(number)</b>" }

    private func hints(_ hints: [(number: Int, text: String)]) -> Markup? {
        let rows: [Markup] = hints.filter { !$0.text.isEmpty }.map {
            "<li>\(Self.badge($0.number))\(prose.inline($0.text))</li>"
        }
        return rows.isEmpty ? nil : "<ul class=\"legend\" role=\"list\">\(rows)</ul>"
    }
}

extension Markup {
    /// Code without blanks.
    static func listing(_ text: String, language: String = "mongosh") -> Markup {
        "<div class=\"prose\">\(ProseMarkup.code(text, language: language, isStatic: true))</div>"
    }
}
