import LabSandbox

/// Before the first test: a sketch of each kind of order.
struct RaceLegend {
    let canvas: Canvas

    func draw() {
        let area = canvas.pick(Rect(0, 0, 760, 200), narrow: Rect(0, 0, 352, 230))
        canvas.ownBounds = area
        for (kind, panel) in zip(RaceReport.Kind.allCases, area.columns(3, gap: canvas.pick(16, narrow: 6))) {
            let (lanes, sentence) = Self.sketch(of: kind)
            canvas.rect(panel, .wash, .rule, radius: 10)
            canvas.text(kind.title, at: panel.top.moved(0, 20), .bold, anchor: .middle, maxWidth: panel.width)
            let width = min(panel.width / 2 - 8, 76)
            for (index, lane) in lanes.enumerated() {
                let side: Double = kind != .concurrent ? 0 : lane == .b ? 1 : -1
                let centre = panel.top.moved(side * (width / 2 + 2), 52 + 25 * Double(index))
                guard let lane else {
                    canvas.stroke(.cross(centre, size: 5), .warning, width: 2)
                    continue
                }
                canvas.rect(Rect(centre: centre, width, 20), .tinted, lane.ink, radius: 6)
                canvas.text(lane.rawValue, at: centre, .small, lane.ink, anchor: .middle, maxWidth: width)
            }
            canvas.paragraph(
                sentence, at: panel.top.moved(0, 160), anchor: .middle, width: panel.width - 10, maxLines: 4)
        }
    }

    /// Nil stands for the crash.
    private static func sketch(of kind: RaceReport.Kind) -> ([RaceHistory.Lane?], String) {
        switch kind {
        case .alone: ([.a, .a], "Request A sends its commands undisturbed.")
        case .concurrent: ([.a, .b, .b, .a], "A pauses before a command, and request B runs.")
        case .crash: ([.a, nil, .a, .a], "A is killed after a write, and then starts again.")
        }
    }
}

extension RaceHistory.Lane {
    var ink: Ink { .owner(self == .a ? 0 : self == .b ? 2 : 1) }
}
