import LabViews
import Wording

/// Failed requests as a heap of red dots, with the reasons beside it.
struct FailureHeap: Equatable {
    struct Reason: Equatable {
        let words: String
        let count: Int
    }

    /// The reasons, most frequent first.
    let reasons: [Reason]

    private static let maxRows = 8

    /// Reasons with the same words are added up.
    init(_ all: [Reason]) {
        let counts = Dictionary(all.map { ($0.words, $0.count) }, uniquingKeysWith: +)
        reasons = counts.filter { $0.value > 0 }.map { Reason(words: $0.key, count: $0.value) }
            .sorted { ($1.count, $0.words) < ($0.count, $1.words) }
    }

    var total: Int { reasons.reduce(0) { $0 + $1.count } }

    private var texts: [String] { reasons.prefix(3).map { "\(Figure.whole($0.count)) \($0.words)" } }

    var headline: Headline? {
        guard total > 0 else { return nil }
        return Headline(Figure.whole(total), "Failed requests", isFailure: true, measure: "failed")
    }

    var table: SceneTable {
        SceneTable(
            "Failed requests", columns: ["reason", "requests"], rows: reasons.map { [$0.words, "\($0.count)"] })
    }

    /// Draws into an area of 260 by `height` units, whose lower left corner is `origin`. The narrow layout has one line.
    func draw(on canvas: Canvas, at origin: Point) {
        guard total > 0 else { return }
        guard !canvas.isNarrow else { return drawLine(on: canvas, at: origin.moved(0, -7)) }
        // All heaps share one scale, on which both 50 and 2,500 failures have room.
        let dots = Int((Double(total) / 2).squareRoot().rounded(.up))
        canvas.group("heap") {
            for (index, place) in Self.places(dots).enumerated() {
                canvas.circle(origin.moved(48 + place.x, place.y - 4), radius: 3.9, .solid, .failure, key: "\(index)")
            }
            let wrapped = texts.count == 1 ? TextStyle.small.wrapping(texts[0], in: 164, maxLines: 2) : texts
            let lines: [String] = Array(((canvas.options.isMidRun ? ["So far:"] : []) + wrapped).prefix(3))
            for (row, text) in lines.enumerated() {
                let point = origin.moved(96, Double(row - lines.count) * 15.5 + 9)
                canvas.text(text, at: point, .small, .failure, maxWidth: 164, key: "line-\(row)")
            }
        }
    }

    private func drawLine(on canvas: Canvas, at start: Point) {
        canvas.group("heap") {
            for place in Self.places(3) {
                canvas.circle(start.moved(9 + place.x, place.y + 3), radius: 3.9, .solid, .failure)
            }
            let width: Double = canvas.bounds.maxX - start.x - 23
            var texts: [String] = self.texts
            if canvas.options.isMidRun { texts[0] = "So far: " + texts[0] }
            while texts.count > 1, TextStyle.small.width(of: texts.joined(separator: ", ")) > width {
                texts.removeLast()
            }
            canvas.text(
                texts.joined(separator: ", "), at: start.moved(23, 0), .small, .failure, maxWidth: width, key: "line")
        }
    }

    /// The smallest unit of 1, 2, 5, 10, 20 and so on at which `count` fits into `cells` cells.
    static func unit(for count: Int, cells: Int) -> Int {
        var power = 1
        while true {
            for step in [1, 2, 5] where count <= step * power * cells { return step * power }
            power *= 10
        }
    }

    /// The dot positions of a triangle that grows one diagonal at a time, centred on x = 0.
    private static func places(_ count: Int) -> [Point] {
        let cells = (0..<maxRows).flatMap { slope in (0...slope).map { (slope: slope, row: $0) } }.prefix(count)
        let middle = Double(cells.last?.slope ?? 0) / 2
        return cells.map { Point((Double($0.slope) - Double($0.row) / 2 - middle) * 9, Double($0.row) * -7.2) }
    }
}

extension Figure {
    /// Exact up to 99,999, and three digits above that.
    static func whole(_ number: Int) -> String { number < 100_000 ? grouped(Double(number)) : count(number) }
}
