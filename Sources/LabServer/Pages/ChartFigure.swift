import LabViews

/// A chart with its title. It is drawn for a narrow and for a wide pane, and the style sheet shows the one that fits.
enum ChartFigure {
    static func markup(_ chart: ChartData, id: String, isTable: Bool = false) -> Markup {
        let data = chart.limited
        guard !data.isEmpty else {
            return """
                <figure class="chart"><figcaption>\(data.title)</figcaption><p class="dim">No data yet.</p></figure>
                """
        }
        guard !isTable else {
            return """
                \(ReportTables.table(ChartText.figures(data, maxRows: 12), caption: data.title))
                \(data.omissionNote.map { "<p class=\"dim\">\($0)</p>" })
                """
        }
        return """
            <figure class="chart">
              <figcaption>\(data.title)</figcaption>
              <div class="small">\(ChartSVG.embedded(data, id: id, width: 360, height: 110))</div>
              <div class="large">\(ChartSVG.embedded(data, id: id + "-large", width: 720, height: 110))</div>
            </figure>
            """
    }
}
