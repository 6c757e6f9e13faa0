/// The drawing has no size of its own. Labels are placed by percentages and only the lines are stretched, so it fills
/// any box with text of a constant size. charts.css styles it.
extension DashboardChart {
    private static let maxPointsPerLine = 240
    /// The number of columns that show their values under the pointer.
    private static let readings = 30
    private static let maxValuesInCaption = 4
    /// The number of colours that charts.css adds to those of the shards.
    private static let furtherColours = 7

    package func markup() -> Markup {
        let alert: Markup? = axis.alert.map { time in
            """
            <line class="alert-time" x1="\(px: x(time))%" x2="\(px: x(time))%" y2="100%"/>
            \(label("alert", at: time, style: "alert-time"))
            """
        }
        let empty: Markup = #"<text x="50%" y="50%" dy="4" text-anchor="middle">No data yet</text>"#
        return """
            <figure class="metric">
              <figcaption><b>\(data.title)</b>\(presentValues)</figcaption>
              <div>
                <svg role="img" aria-label="\(sentences.joined(separator: " "))">
                  <rect class="ground" width="100%" height="100%" rx="4"/>
                  \(scale.ticks.map(level))
                  \(axis.ticks.map(tick))
                  <svg viewBox="0 0 1000 100" preserveAspectRatio="none">\(data.lines.map(path))</svg>
                  \(alert)
                  \(data.isEmpty ? [empty] : (0..<Self.readings).map(reading))
                </svg>
              </div>
            </figure>
            """
    }

    /// One entry for each coloured series of these charts.
    package static func legend(of charts: [DashboardChart]) -> Markup {
        var seen: Set<String> = []
        let entries: [Markup] = charts.flatMap { chart in
            chart.data.lines.filter { chart.colours[$0.name] != nil && seen.insert($0.name).inserted }
                .map { line -> Markup in "<li>\(chart.swatch(line))<span>\(line.name)</span></li>" }
        }
        return
            "\(if: !entries.isEmpty, #"<ul class="series" role="list" aria-label="Legend" translate="no">\#(entries)</ul>"#)"
    }

    private func x(_ time: Double) -> Double { 100 * axis.share(time) }

    /// Leaves a margin, so that a line at either end of the scale stays visible.
    private func y(_ value: Double) -> Double { 96 - 90 * scale.share(value) }

    private func style(_ line: ChartData.Line) -> String {
        guard let order = colours[line.name] else { return "only" }
        return order < ChartSVG.colours.count ? ChartSVG.colours[order] : "s-more s-\(order % Self.furtherColours)"
    }

    private func swatch(_ line: ChartData.Line) -> Markup {
        #"<svg class="swatch" aria-hidden="true"><path class="\#(style(line))" d="M0,4H20"/></svg>"#
    }

    private var presentValues: Markup? {
        guard data.lines.count <= Self.maxValuesInCaption else { return data.omissionNote.map { "<span>\($0)</span>" } }
        let values: [Markup] = data.lines.map { line in
            """
            <span class="value" title="\(line.name.isEmpty ? "Now" : "\(line.name) now")" aria-hidden="true">
              \(if: colours[line.name] != nil, swatch(line))<span>\(figure(of: line, at: axis.end))</span></span>
            """
        }
        return "<span class=\"values\">\(values)</span>"
    }

    private func level(_ value: Double) -> Markup {
        let isInner: Bool = value != scale.ticks.first && value != scale.ticks.last
        return """
            <line y1="\(px: y(value))%" y2="\(px: y(value))%" x2="100%"/>
            <text\(class: isInner ? "inner" : "") x="-6" y="\(px: y(value))%" dy="4" text-anchor="end">\(figure(value))</text>
            """
    }

    private func tick(_ time: Double) -> Markup {
        let isNearAlert: Bool = axis.alert.map { abs(x($0) - x(time)) < 16 } ?? false
        return """
            <line x1="\(px: x(time))%" x2="\(px: x(time))%" y2="100%"/>
            \(if: !isNearAlert, label(DashboardAxis.clock(time), at: time, style: "time"))
            """
    }

    private func label(_ text: String, at time: Double, style: String) -> Markup {
        let anchor: String = x(time) < 1 ? "start" : x(time) > 91 ? "end" : "middle"
        return
            #"<text class="\#(style)" x="\#(px: x(time))%" y="100%" dy="13" text-anchor="\#(anchor)">\#(text)</text>"#
    }

    private func path(_ line: ChartData.Line) -> Markup {
        var steps: Markup = ""
        for run in line.runs {
            let limit: Int = max(Self.maxPointsPerLine * run.points.count / max(line.points.count, 1), 4)
            for (index, point) in run.thinned(to: limit).points.enumerated() {
                steps += "\(index == 0 ? "M" : "L")\(px: 10 * x(point.x)),\(px: y(point.y))"
            }
            if run.points.count == 1 { steps += "h-6" }
        }
        return #"<path class="\#(style(line))" d="\#(steps)"/>"#
    }

    private func reading(_ column: Int) -> Markup {
        let width: Double = 100 / Double(Self.readings)
        let time: Double = axis.time(atShare: (Double(column) + 0.5) / Double(Self.readings))
        let values: [String] = data.lines.map { ($0.name.isEmpty ? "" : "\($0.name): ") + figure(of: $0, at: time) }
        let text: String = ([DashboardAxis.clock(time)] + values).joined(separator: "\n")
        return """
            <rect class="reading" x="\(px: Double(column) * width)%" width="\(px: width)%" height="100%">
              <title>\(text)</title></rect>
            """
    }
}
