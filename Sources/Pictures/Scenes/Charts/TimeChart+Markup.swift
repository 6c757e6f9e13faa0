package import LabViews

extension TimeChart {
    /// The widths from which charts.css shows each set of labels.
    private static let layouts: [(name: String, width: Double)] = [
        ("from-270", 270), ("from-380", 380), ("from-500", 500), ("from-740", 740),
    ]
    private static let maxReadings: Int = 60

    /// A figure that fills any box, with text of a constant size. The empty drawings are its margins.
    ///
    /// - Parameters:
    ///   - slider: A playback's slider, which then moves the cursor.
    ///   - stops: The times that the cursor can show.
    package func markup(slider: Markup? = nil, stops: [Double]? = nil) -> Markup {
        let readings = stops ?? readingPlaces
        let margins = margins(width: .infinity)
        let height = minHeight
        let sentence = sentence
        let spacers = Self.layouts.map { name, width -> Markup in
            #"<svg aria-hidden="true" class="after \#(name)" width="\#(px: self.margins(width: width).right)" height="\#(px: margins.bottom)"/>"#
        }
        let labels = Self.layouts.map { name, width -> Markup in
            "<g class=\"\(name)\">\(self.labels(width: width, height: height).map(\.markup))</g>"
        }
        let cursor: Markup = """
            <input type="range" aria-label="Cursor of the chart" max="\(readings.count - 1)" value="\(readings.count - 1)">
            """
        let asides = (data.unitNote.map { [$0] } ?? []) + (xNote.map { [$0] } ?? []) + notes
        let title: Markup = "\(if: size == .panel || size == .card, "<b>\(data.title)</b>")"
        let isTold = remark != nil && !sentence.isEmpty && !data.isEmpty
        return """
            <figure class="metric metric-\(size.rawValue)">
              \(if: size != .strip, "<figcaption>\(title)<span>\(asides.joined(separator: " \u{B7} "))</span></figcaption>")
              <div class="plot-box" data-series="\(named.map { "\($0.ink.className) \($0.line.name)" }.joined(separator: "\n"))"
                data-readings="\(readings.map(reading).joined(separator: "\n"))">
                <svg aria-hidden="true" class="before" width="\(px: margins.left)" height="\(px: margins.top)"/>
                <svg aria-hidden="true" class="beside" width="0" height="\(px: height)"/>
                \(spacers)
                <svg class="plot" role="img" aria-label="\(sentence.isEmpty ? data.title : sentence)">
                  \(shapes)\(levels.map(\.markup))\(labels)
                  \(if: data.isEmpty && size != .strip, #"<text x="50%" y="50%" dy="-4">No data yet</text>"#)
                </svg>
                \(slider ?? (data.isEmpty ? "" : cursor))
              </div>
              \(if: isTold, "<p class=\"sentence\">\(sentence)</p>")
            </figure>
            """
    }

    /// Times need no title.
    private var xNote: String? { data.axis == .time || data.xTitle.isEmpty ? nil : "by " + data.xTitle }

    private var readingPlaces: [Double] {
        let isSparse = size != .panel && data.lines.allSatisfy { $0.points.count <= Self.maxReadings }
        let places = isSparse ? Set(data.lines.flatMap(\.points).map(\.x)).sorted() : []
        if isSparse, places.count <= Self.maxReadings { return places }
        return (0...Self.maxReadings).map { axis.value(atShare: Double($0) / Double(Self.maxReadings)) }
    }

    /// For charts.js: the place in thousandths, its label, and the value of each named line.
    private func reading(at x: Double) -> String {
        let cells = [axis.label(x).cut(to: 30)] + named.map { figure(of: $0.line, at: x) }
        let texts = cells.map { $0.utf8.contains(UInt8(ascii: "|")) ? $0.replacing("|", with: "/") : $0 }
        return "\(Int(1_000 * axis.share(x)))|" + texts.joined(separator: "|")
    }

    /// The chart in a fixed box, with its notes below it.
    func drawing(in box: Rect) -> (markup: Markup, texts: [DrawnText]) {
        let margins = margins(width: box.width)
        let asides = [data.unitNote, xNote, remark].compactMap(\.self).filter { !$0.isEmpty } + notes
        let rows = ChartLabel.wrapping(asides.joined(separator: " \u{B7} "), in: box.width - margins.left, maxLines: 4)
        let plot = Rect(
            box.x + margins.left, box.y + margins.top, box.width - margins.left - margins.right,
            box.height - margins.top - margins.bottom - Double(rows.count) * ChartLabel.lineHeight - 2)
        let footer = rows.enumerated().map { row, text in
            let offset = Point(ChartLabel.width(of: text) / 2, margins.bottom + 8 + Double(row) * ChartLabel.lineHeight)
            return ChartLabel(text: text, share: Point(0, 1), offset: offset, shape: .name, style: "plot-name k-dim")
        }
        let labels = levels + labels(width: box.width, height: plot.height) + footer
        let markup: Markup = """
            <svg class="plot" x="\(px: plot.x)" y="\(px: plot.y)" width="\(px: plot.width)" height="\(px: plot.height)">
              \(shapes)\(labels.map(\.markup))
            </svg>
            """
        return (markup, labels.map { DrawnText(text: $0.text, box: $0.box(in: plot)) })
    }

    /// A picture of a fixed size, for a page without charts.css.
    package func picture(width: Double) -> Markup {
        """
        <svg class="fixed-chart" width="\(px: width)" height="220" viewBox="0 0 \(px: width) 220" role="img"
          aria-label="\(sentence)">\(drawing(in: Rect(0, 0, width, 220)).markup)</svg>
        """
    }
}
