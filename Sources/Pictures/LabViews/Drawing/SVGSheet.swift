/// A picture as an SVG file, or as part of an HTML page.
protocol SVGSheet {
    /// Distinguishes the ids of different pictures.
    static var name: String { get }

    var drawing: SVGDrawing { get set }
    var title: String { get }
    /// For screen readers.
    var description: String { get }

    mutating func draw()
}

extension SVGSheet {
    /// The margin in pixels.
    static var edge: Double { 16 }

    func document() -> String {
        drawn.document(name: Self.name, title: title, description: description)
    }

    func embedded(id: String) -> Markup { drawn.embedded(id: id, title: title, description: description) }

    private var drawn: SVGDrawing {
        var sheet = self
        sheet.draw()
        return sheet.drawing
    }
}

/// A sheet that is filled row by row.
protocol SVGRows: SVGSheet {
    /// The baseline of the current row.
    var y: Double { get }
    /// The right edge for text.
    var right: Double { get }
}

extension SVGRows {
    var right: Double { drawing.width - Self.edge }

    /// Writes text into the current row. If it is truncated, its tooltip has the full text.
    mutating func text(_ text: String, x: Double, to end: Double? = nil, style: String = "") {
        let fitted = text.cut(to: SVGDrawing.cells(in: (end ?? right) - x))
        drawing.text(fitted, x: x, y: y, style: style, title: fitted == text ? nil : text)
    }
}
