import LabEngine
import LabHosting
import LabViews

/// The learner's tries side by side. With two quantities they are also dots on a chart.
struct TryTable {
    private let page: LabPage
    private let tries: TryHistory
    private let scales: [TryScale]

    init(page: LabPage) {
        let tries: TryHistory = page.live.shown.session.state.tries
        let count: Int = tries.results.first?.quantities.count ?? 0
        self.page = page
        self.tries = tries
        scales = (0..<count).compactMap { TryScale($0, of: tries.results) }
    }

    func markup() -> Markup {
        guard !tries.results.isEmpty else { return "<section id=\"tries\" hidden></section>" }
        let heads: [Markup] = scales.map { "<th scope=\"col\" class=\"number\">\($0.goal.label)</th>" }
        let rows: [Markup] = tries.results.map(row)
        let table: Markup = """
            <input type="hidden" name="do" value="line">
            <table>
              <thead><tr><th scope="col">Your tries</th>\(heads)<td></td></tr></thead>
              <tbody>\(rows)</tbody>
            </table>
            """
        return """
            <section id="tries" class="card" aria-label="Your tries">
              <div id="try-list" tabindex="0">\(page.form(table))</div>
              \(if: scales.count == 2, chart(x: scales[1], y: scales[0]))
            </section>
            """
    }

    private func row(_ result: TryResult) -> Markup {
        let isCurrent: Bool = result.number == tries.current
        let cells: [Markup] = scales.indices.map { cell(result, scales[$0], hasBar: $0 == 0) }
        let back: Markup = """
            <button name="line" value="\(result.settings.input.line())" aria-label="Go back to try \(result.number)">Go back</button>
            """
        return """
            <tr id="try-\(result.number)"\(class: isCurrent ? "current" : "")>
              <th scope="row"><span class="dim">\(result.number)</span> \(page.replaced(result.settings.summary))</th>
              \(cells)
              <td class="number dim">\(if: isCurrent, "current")\(if: !isCurrent && !page.isReadOnly, back)</td>
            </tr>
            """
    }

    private func cell(_ result: TryResult, _ scale: TryScale, hasBar: Bool) -> Markup {
        guard let quantity = scale.quantity(of: result), let value = quantity.value, let figure = quantity.figure else {
            return "<td><div class=\"measured dim\">not measured</div></td>"
        }
        let bar: Markup = """
            <svg class="try-bar" aria-hidden="true"><rect y="25%" width="\(max(1, scale.percent(value)))%" height="50%" rx="3"/>
              <line x1="\(scale.limitPercent)%" x2="\(scale.limitPercent)%" y2="100%"/></svg>
            """
        return """
            <td><div class="measured\(if: quantity.isMet, " met")">\(if: hasBar, bar)<b>\(figure)</b>
              <span class="try-mark" role="img" aria-label="goal \(quantity.isMet ? "met" : "missed")">\(if: quantity.isMet, Markup.tick)</span></div></td>
            """
    }

    private func chart(x: TryScale, y: TryScale) -> Markup {
        let dots: [Markup] = tries.results.compactMap { result -> Markup? in
            guard let across = x.quantity(of: result)?.value, let up = y.quantity(of: result)?.value else { return nil }
            let (left, top): (Int, Int) = (x.percent(across), 100 - y.percent(up))
            return """
                <g class="try-dot\(if: result.holdsAllChecks, " met")\(if: result.number == tries.current, " current")">
                  <circle cx="\(left)%" cy="\(top)%" r="8"/><text x="\(left)%" y="\(top)%" dy="4">\(result.number)</text></g>
                """
        }
        return """
            <div id="try-chart" role="img" aria-label="The same tries as a chart: \(y.goal.label) against \(x.goal.label)">
              <span>↑ \(y.goal.label)</span>
              <svg><rect x="\(x.goalPercents.lowerBound)%" y="\(100 - y.goalPercents.upperBound)%"
                width="\(x.goalPercents.count - 1)%" height="\(y.goalPercents.count - 1)%"/>\(dots)</svg>
              <span>\(x.goal.label) →</span>
            </div>
            """
    }
}
