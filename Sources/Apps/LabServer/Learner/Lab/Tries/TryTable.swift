import LabEngine
import LabHosting
import LabViews

/// The learner's tries side by side, each with its figures and its verdict.
struct TryTable {
    private let page: LabPage
    private let tries: TryHistory
    private let best: TryResult?
    /// The quantities that any try has, by their position in a result.
    private let columns: [(index: Int, label: String)]

    /// Longer commands might not fit into a URL.
    private static let maxLinkedBytes: Int = 1_500

    init(page: LabPage) {
        let tries: TryHistory = page.tries
        self.page = page
        self.tries = tries
        best = tries.best
        columns = (0..<(tries.results.first?.quantities.count ?? 0)).compactMap { index in
            tries.results.compactMap { $0.quantities[index] }.last.map { (index, $0.label) }
        }
    }

    func markup() -> Markup {
        guard let best, page.earlierStep == nil else { return "<section id=\"tries\" hidden></section>" }
        let heads: [Markup] = columns.map { "<th scope=\"col\" class=\"number\">\($0.label)</th>" }
        let rows: [Markup] = tries.results.map(row)
        let table: Markup = """
            <input type="hidden" name="do" value="line">
            <table>
              <thead><tr><th scope="col">Your tries</th>\(heads)\(if: best.verdict != nil, "<th scope=\"col\">Result</th>")<td></td></tr></thead>
              <tbody>\(rows)</tbody>
            </table>
            """
        return """
            <section id="tries" class="card" aria-label="Your tries"><div id="try-list" tabindex="0">\(page.form(table))</div></section>
            """
    }

    private func row(_ result: TryResult) -> Markup {
        let isCurrent: Bool = result.number == tries.current
        let isBest: Bool = result.number == best?.number
        let cells: [Markup] = columns.map { column -> Markup in
            let figure: String? = result.quantities[column.index]?.figure
            return "<td class=\"number\(if: figure == nil, " dim")\"><span>\(figure ?? "not measured")</span></td>"
        }
        let verdict: Markup? = result.markup.map { "<td>\($0)</td>" }
        return """
            <tr id="try-\(result.number)" class="\(if: isCurrent, "current ")\(if: isCurrent || isBest, "pinned")"\(if: isCurrent, " aria-current=\"true\"")>
              <th scope="row"><span><span class="dim">\(result.number)</span> \(name(of: result))</span></th>
              \(cells)\(verdict)
              <td class="number dim">\(if: isCurrent, commandsLink ?? "current")\(if: !isCurrent && result.typed == nil && !page.isReadOnly, back(to: result))</td>
            </tr>
            """
    }

    /// Puts the commands of the current try into the shell.
    private var commandsLink: Markup? {
        guard !page.isReadOnly, !page.isDemo, let commands = page.live.shown.currentTry?.command,
            commands.utf8.count <= Self.maxLinkedBytes
        else { return nil }
        return "<a class=\"edit\" href=\"\(url: page.address.path("", [("line", commands)]))#command\">Commands</a>"
    }

    private func name(of result: TryResult) -> Markup {
        if let typed = result.typed {
            let earlier: TryResult? = tries.results.first { $0.typed == nil && $0.settings == result.settings }
            return """
                <span class="typed-try" title="\(typed)">\(earlier.map { "Try \($0.number), then" } ?? "Then") <code translate="no">\(typed)</code></span>
                """
        }
        let text: String = page.replaced(result.settings.summary)
        return result.settings.code == nil ? "<span>\(text)</span>" : "<code translate=\"no\">\(text)</code>"
    }

    private func back(to result: TryResult) -> Markup {
        """
        <button name="line" value="\(result.settings.input.line())" aria-label="Go back to try \(result.number)">Go back</button>
        """
    }
}

extension TryResult {
    /// The verdict behind a tick or a cross.
    var markup: Markup? {
        verdict.map { text -> Markup in
            """
            <span class="try-verdict \(passes ? "done" : "error")"><span role="img" aria-label="\(passes ? "Passes" : "Fails")">\(passes ? Markup.tick : "×")</span>
              \(text.hasSuffix(".") ? String(text.dropLast()) : text)</span>
            """
        }
    }
}
