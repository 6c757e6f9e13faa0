package import LabScenes
package import LabViews

/// A chart with its title. It is drawn for a narrow and for a wide pane, and the style sheet shows the one that fits.
package enum ChartFigure {
    private static let height: Double = 110

    package static func markup(_ picture: StepPicture, id: String) -> Markup {
        switch picture {
        case .chart(let data): markup(data, id: id)
        case .samples(let data): markup(data, id: id, isTable: true)
        case .rows(let title, let table, let note) where table.rows.isEmpty: empty(title, note: note ?? "")
        case .rows(let title, let table, let note):
            """
            <figure class="chart">
              <figcaption>\(title)</figcaption>
              \(rows(table, title: title))
              \(note.map { "<p class=\"dim\">\($0)</p>" })
            </figure>
            """
        }
    }

    private static func rows(_ table: TextTable, title: String) -> Markup {
        let styles = table.columns.map { $0.isNumeric ? "number" : "" }
        let header: [Markup] = zip(styles, table.columns).map { "<th scope=\"col\"\(class: $0)>\($1.title)</th>" }
        let rows = table.rows.map { row -> Markup in
            let cells: [Markup] = zip(styles, row).map { "<td\(class: $0)>\($1)</td>" }
            return "<tr>\(cells)</tr>"
        }
        return """
            <div class="prose-table" tabindex="0" role="group" aria-label="\(title)">
              <table><thead><tr>\(header)</tr></thead><tbody>\(rows)</tbody></table>
            </div>
            """
    }

    private static func empty(_ title: String, note: String) -> Markup {
        "<figure class=\"chart\"><figcaption>\(title)</figcaption><p class=\"dim\">\(note)</p></figure>"
    }

    package static func markup(_ chart: ChartData, id: String, isTable: Bool = false) -> Markup {
        let data = chart.limited
        guard !data.isEmpty else { return empty(data.title, note: "No data yet.") }
        guard !isTable else {
            return """
                \(ReportTables.table(ChartText.figures(data, maxRows: 12), caption: data.title))
                \(data.omissionNote.map { "<p class=\"dim\">\($0)</p>" })
                """
        }
        return """
            <figure class="chart">
              <figcaption>\(data.title)</figcaption>
              <div class="small">\(ChartSVG.embedded(data, id: id, width: 360, height: height))</div>
              <div class="large">\(ChartSVG.embedded(data, id: id + "-large", width: 720, height: height))</div>
            </figure>
            """
    }
}
