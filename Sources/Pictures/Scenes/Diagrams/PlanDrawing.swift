package import LabViews
import Wording

extension PlanPicture {
    package func rendered(title: String) -> RenderedScene {
        let label = ([TerminalText.cleanLine(title) + "."] + PlanText.lines(self, on: .plain)).joined(separator: " ")
        return RenderedScene(kind: "plan", label: label, options: RenderOptions()) { canvas in
            var drawing = PlanDrawing(canvas: canvas)
            drawing.draw(self, title: title)
        }
    }
}

/// A query plan: one box per stage, with its inputs below it and further to the right.
private struct PlanDrawing {
    /// Further stages are only counted.
    private static let maxStages: Int = 120
    /// Deeper stages are not indented further, so that they stay within the picture.
    private static let maxDepth: Int = 12
    private static let indent: Double = 28
    private static let width: Double = 952

    let canvas: Canvas
    /// The top of the next row.
    var y: Double = 0
    var drawnStages: Int = 0

    mutating func draw(_ picture: PlanPicture, title: String) {
        line(title, style: .bold)
        line(PlanText.heading(picture), style: .small)
        draw(picture.root, depth: 0)
        let omitted = Self.count(picture.root) - drawnStages
        if omitted > 0 { line("\(counted(omitted, "more stage")) not shown.", style: .small) }
        canvas.ownBounds = Rect(0, 0, Self.width, y)
    }

    private static func count(_ stage: PlanPicture.Stage) -> Int { 1 + stage.inputs.reduce(0) { $0 + count($1) } }

    private mutating func line(_ text: String, style: TextStyle) {
        canvas.text(text, at: Point(0, y + 10), style, maxWidth: Self.width)
        y += 22
    }

    /// Draws a stage and its inputs. Returns the stage's box, or nil if it was left out.
    @discardableResult
    private mutating func draw(_ stage: PlanPicture.Stage, depth: Int) -> Rect? {
        guard drawnStages < Self.maxStages else { return nil }
        drawnStages += 1
        let x = Double(min(depth, Self.maxDepth)) * Self.indent
        let box = Rect(x, y, Self.width - x, stage.details.isEmpty ? 26 : 44)
        canvas.withTooltip(PlanText.words(stage)) {
            canvas.rect(box, .tinted, Self.ink(of: stage))
            let counts = canvas.text(
                PlanText.counts(stage), at: Point(box.maxX - 8, y + 13), .small, anchor: .end, maxWidth: 300)
            let name = (stage.shard.map { "\($0): " } ?? "") + stage.name + (stage.isScan ? " (full scan)" : "")
            canvas.text(name, at: Point(x + 10, y + 13), .bold, maxWidth: counts.x - x - 26)
            canvas.text(stage.details.joined(separator: ", "), at: Point(x + 10, y + 31), maxWidth: box.width - 20)
        }
        y = box.maxY + 10
        for input in stage.inputs {
            guard let below = draw(input, depth: depth + 1), depth < Self.maxDepth else { continue }
            canvas.stroke(.line(Point(x + 10, box.maxY), Point(x + 10, below.centre.y), below.left), .dim)
        }
        return box
    }

    private static func ink(of stage: PlanPicture.Stage) -> Ink {
        switch stage.name {
        case "COLLSCAN", "SORT": .warning
        case "IXSCAN", "EXPRESS_IXSCAN": .good
        case let name where name.hasPrefix("SHARD_") || name == "SINGLE_SHARD": .accent
        default: .rule
        }
    }
}
