import Wording

/// Builds an SVG picture: shapes and texts, one element per line, in drawing order.
///
/// Lengths are in pixels from the upper left corner. Meaning never depends on colour alone: shape, pattern and
/// words carry it too. A picture has a title and a description for screen readers and follows the colour scheme.
struct SVGDrawing {
    let width: Double
    private(set) var height: Double = 0
    private var elements: [Markup] = []

    init(width: Double) {
        self.width = width
    }

    /// Text is monospaced so that its width is known: the advance of DejaVu Sans Mono is 0.602 of the font size.
    static let cell = 7.3
    static let line = 16.0

    static func width(of text: String) -> Double { Double(TextWidth.of(text)) * cell }

    /// The number of characters that fit into a width.
    static func cells(in width: Double) -> Int { max(Int(width / cell), 0) }

    enum Anchor: String {
        case start, middle, end
    }

    /// - Parameters:
    ///   - y: The baseline.
    ///   - title: The tooltip.
    mutating func text(
        _ text: String, x: Double, y: Double, anchor: Anchor = .start, style: String = "", title: String? = nil
    ) {
        guard !text.isEmpty else { return }
        grow(y + 4)
        let anchor: Markup = anchor == .start ? "" : " text-anchor=\"\(anchor.rawValue)\""
        elements.append(
            """
            <text x="\(px: x)" y="\(px: y)"\(anchor)\(class: style)>
              \(title.map(Self.tooltip))\(line: text)
            </text>
            """)
    }

    mutating func rectangle(
        x: Double, y: Double, width: Double, height: Double, style: String, title: String? = nil
    ) {
        grow(y + height)
        append("rect", #"x="\#(px: x)" y="\#(px: y)" width="\#(px: width)" height="\#(px: height)""#, style, title)
    }

    mutating func line(from start: (x: Double, y: Double), to end: (x: Double, y: Double), style: String) {
        grow(max(start.y, end.y))
        append("line", #"x1="\#(px: start.x)" y1="\#(px: start.y)" x2="\#(px: end.x)" y2="\#(px: end.y)""#, style, nil)
    }

    /// A polygon or a polyline.
    mutating func path(_ points: [(x: Double, y: Double)], isClosed: Bool, style: String, title: String? = nil) {
        guard let first = points.first else { return }
        grow(points.map(\.y).max() ?? first.y)
        let rest: [Markup] = points.dropFirst().map { " L\(px: $0.x) \(px: $0.y)" }
        append("path", #"d="M\#(px: first.x) \#(px: first.y)\#(rest)\#(if: isClosed, " Z")""#, style, title)
    }

    mutating func circle(x: Double, y: Double, radius: Double, style: String, title: String? = nil) {
        grow(y + radius)
        append("circle", #"cx="\#(px: x)" cy="\#(px: y)" r="\#(px: radius)""#, style, title)
    }

    /// The complete file. `name` makes ids unique where a page has several pictures.
    func document(name: String, title: String, description: String) -> String {
        let head = head(#"xmlns="http://www.w3.org/2000/svg""#, id: name, title: title, description: description)
        let ground: Markup = #"<rect x="0" y="0" width="\#(px: width)" height="\#(px: height + 12)" class="ground"/>"#
        return Markup.lines(head + SVGStyle.lines(name) + [ground] + elements + ["</svg>", ""]).source
    }

    /// The picture for a page that has the style sheet. `id` makes ids unique.
    func embedded(id: String, title: String, description: String) -> Markup {
        .lines(head(#"class="drawing""#, id: id, title: title, description: description) + elements + ["</svg>"])
    }

    private func head(_ attribute: Markup, id: String, title: String, description: String) -> [Markup] {
        [
            """
            <svg \(attribute) width="\(px: width)" height="\(px: height + 12)"
              viewBox="0 0 \(px: width) \(px: height + 12)" role="img" aria-labelledby="\(id)-title \(id)-desc">
            """,
            "<title id=\"\(id)-title\">\(line: title)</title>",
            "<desc id=\"\(id)-desc\">\(line: description)</desc>",
        ]
    }

    private mutating func append(_ name: Markup, _ attributes: Markup, _ style: String, _ title: String?) {
        let end: Markup = title.map { ">\(Self.tooltip($0))</\(name)>" } ?? "/>"
        elements.append("<\(name) \(attributes)\(class: style)\(end)")
    }

    private mutating func grow(_ y: Double) { height = max(height, y) }

    private static func tooltip(_ text: String) -> Markup { "<title>\(line: text)</title>" }
}

extension Markup.StringInterpolation {
    /// A coordinate or a length with one decimal, formatted the same on every machine.
    package mutating func appendInterpolation(px value: Double) {
        guard abs(value) < 1e15 else { return appendInterpolation(Figure.decimal(value, places: 1)) }
        // A playback has tens of thousands of coordinates, so this builds no string.
        let tenths = UInt64(abs(value) * 10 + 0.5)
        if value < 0, tenths > 0 { appendLiteral("-") }
        append(digitsOf: tenths / 10)
        guard tenths % 10 > 0 else { return }
        appendLiteral(".")
        append(digitsOf: tenths % 10)
    }

    /// A text on one line: line feeds are shown as `\n`.
    mutating func appendInterpolation(line text: String) { appendInterpolation(TerminalText.cleanLine(text)) }
}
