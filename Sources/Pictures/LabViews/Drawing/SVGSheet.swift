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
