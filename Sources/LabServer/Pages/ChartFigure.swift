import LabViews

/// A chart with its title. It is drawn for a phone and for a wide column, and the style sheet shows the one that fits.
enum ChartFigure {
    static func markup(_ data: ChartData, id: String, isTable: Bool = false) -> Markup {
        let title = Markup.element("figcaption", [:], data.title)
        guard !data.isEmpty else {
            return .element(
                "figure", ["class": "chart"], [title, .element("p", ["class": "dim"], "Nothing is measured yet.")])
        }
        if isTable { return ReportTables.table(ChartText.figures(data, most: 12), caption: data.title) }
        return .element(
            "figure", ["class": "chart"],
            [
                title, .element("div", ["class": "small"], [ChartSVG.embedded(data, id: id, width: 288)]),
                .element("div", ["class": "large"], [ChartSVG.embedded(data, id: "\(id)-large", width: 560)]),
            ])
    }
}
