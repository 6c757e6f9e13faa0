import LabViews
import Wording

/// A request that waits or is being served.
struct RequestDot: Equatable {
    let ink: Ink
    var isLarge = false
}

/// An entry of a legend.
struct LegendKey {
    enum Symbol {
        case dot(RequestDot)
        case cell(Fill, Ink)
    }

    /// One symbol for each colour in which the scene draws this item.
    let symbols: [Symbol]
    let words: String
}

extension LegendKey {
    init(symbol: Symbol, words: String) { self.init(symbols: [symbol], words: words) }
}

/// Queues, and the traffic that leads to them.
extension Canvas {
    /// Draws one dot per request, leftwards from `head`. A queue that does not fit ends with its total count.
    ///
    /// - Returns: Where the queue ends.
    @discardableResult
    func queue(_ dots: [RequestDot], of total: Int, head: Point, length: Double, maxRadius: Double = 7.5) -> Point {
        let radii = dots.map { min($0.isLarge ? 7.5 : 4.2, maxRadius) }
        let fits = dots.count >= total && radii.reduce(0) { $0 + 2 * $1 + 2 } <= length
        let label = Figure.count(total)
        let room = fits ? length : length - TextStyle.bold.width(of: label) - 5
        var used = 0.0
        for (dot, radius) in zip(dots, radii) {
            guard used + 2 * radius + 2 <= room else { break }
            circle(head.moved(-used - radius - 2, 0), radius: radius, .solid, dot.ink)
            used += 2 * radius + 2
        }
        guard !fits else { return head.moved(-used, 0) }
        let end = head.moved(-used - 3, 0)
        let width = TextStyle.bold.width(of: label)
        rect(Rect(end.x - width - 2, end.y - 7, width + 4, 14), .solid, .card, key: "queued-ground")
        text(label, at: end, .bold, anchor: .end, maxWidth: length, key: "queued")
        return end.moved(-width - 2, 0)
    }

    /// Dots that travel along a path, the closer together the more requests there are per second.
    func traffic(_ path: Path, rate: Double, _ ink: Ink = .accent, key: String) {
        guard rate >= 0.2 else { return }
        flow(path, ink, spacing: min(120 / rate.squareRoot(), 120), size: 5.5, key: key)
    }

    /// One row that starts at `point`. Entries that do not fit are left out.
    func legend(_ keys: [LegendKey], at point: Point, width: Double) {
        var left = point.x
        for key in keys {
            let extra: Double = 11 * Double(key.symbols.count - 1)
            let needed = 19 + extra + min(TextStyle.small.width(of: key.words), 110)
            guard left + needed <= point.x + width else { continue }
            for (index, symbol) in key.symbols.enumerated() {
                let centre = Point(left + 7 + 11 * Double(index), point.y)
                switch symbol {
                case .dot(let dot): circle(centre, radius: dot.isLarge ? 7 : 4.2, .solid, dot.ink)
                case .cell(let fill, let ink): rect(Rect(centre: centre, 9, 11), fill, ink, radius: 2)
                }
            }
            text(key.words, at: Point(left + 19 + extra, point.y), .small, maxWidth: 110)
            left += needed + 8
        }
    }
}
