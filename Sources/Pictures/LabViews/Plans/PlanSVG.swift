import QueryLanguage
import Wording

/// A query plan as SVG: one box per stage, its inputs below it and further to the right.
package enum PlanSVG {
    package static func document(_ picture: PlanPicture, title: String = "Plan", width: Double = 960) -> String {
        Sheet(picture: picture, title: title, drawing: SVGDrawing(width: max(width, 480))).document()
    }

    /// The maximum number of stages drawn. Further stages are only counted.
    static let maxStages = 120
}

private struct Sheet: SVGSheet {
    static let name = "plan"
    private static let indent = 28.0

    let picture: PlanPicture
    let title: String
    var drawing: SVGDrawing
    /// The baseline of the current row.
    var y = 24.0
    var drawnStages = 0

    var description: String { PlanText.lines(picture, on: .plain).joined(separator: " ") }

    mutating func draw() {
        text(title, x: Self.edge, style: "head")
        y += 20
        text(PlanText.heading(picture), x: Self.edge, style: "dim")
        y += 12
        draw(picture.root, depth: 0)
        let all = Self.count(picture.root)
        guard all > drawnStages else { return }
        y += 16
        text("\(counted(all - drawnStages, "more stage")) not shown.", x: Self.edge, style: "dim")
    }

    private static func count(_ stage: PlanPicture.Stage) -> Int { 1 + stage.inputs.reduce(0) { $0 + count($1) } }

    /// Draws a stage and its inputs.
    ///
    /// - Returns: The y of the box's middle, where the line from its parent ends; nil if it was not drawn.
    @discardableResult
    private mutating func draw(_ stage: PlanPicture.Stage, depth: Int) -> Double? {
        guard drawnStages < PlanSVG.maxStages else { return nil }
        drawnStages += 1
        // Deep plans stay within the picture.
        let x = Self.edge + min(Double(depth), 12) * Self.indent
        let top = y
        let lines = ([head(stage)] + (stage.details.isEmpty ? [] : [stage.details.joined(separator: ", ")]))
        let height = 10 + SVGDrawing.line * Double(lines.count)
        drawing.rectangle(
            x: x, y: top, width: drawing.width - Self.edge - x, height: height, style: "box",
            title: PlanText.words(stage))
        drawing.rectangle(x: x, y: top, width: 5, height: height, style: colour(stage))
        y += 17
        text(lines[0], x: x + 14, style: "head")
        let counts = PlanText.counts(stage)
        let taken = SVGDrawing.width(of: lines[0])
        let available = drawing.width - Self.edge - 8 - (x + 14 + taken + 16)
        if SVGDrawing.width(of: counts) <= available {
            drawing.text(counts, x: drawing.width - Self.edge - 8, y: y, anchor: .end, style: "dim")
        }
        if lines.count > 1 {
            y += SVGDrawing.line
            text(lines[1], x: x + 14)
        }
        y = top + height + 10
        for input in stage.inputs {
            let trunk = x + 10
            if let middle = draw(input, depth: depth + 1), depth < 12 {
                drawing.path(
                    [(trunk, top + height), (trunk, middle), (x + Self.indent, middle)], isClosed: false, style: "edge")
            }
        }
        return top + height / 2
    }

    /// Writes text into the current row. If it is truncated, its tooltip has the full text.
    private mutating func text(_ text: String, x: Double, style: String = "") {
        let fitted = text.cut(to: SVGDrawing.cells(in: drawing.width - Self.edge - 4 - x))
        drawing.text(fitted, x: x, y: y, style: style, title: fitted == text ? nil : text)
    }

    private func head(_ stage: PlanPicture.Stage) -> String {
        (stage.shard.map { "\($0): " } ?? "") + stage.name + (stage.isScan ? " (full scan)" : "")
    }

    private func colour(_ stage: PlanPicture.Stage) -> String {
        switch stage.name {
        case "COLLSCAN": "c-red"
        case "IXSCAN", "EXPRESS_IXSCAN": "c-green"
        case "SORT": "c-yellow"
        case let name where name.hasPrefix("SHARD_") || name == "SINGLE_SHARD": "c-blue"
        default: "c-grey"
        }
    }
}
