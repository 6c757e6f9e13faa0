import TrafficModel
import Wording

/// Below the service map: a cache's keys in groups, the most popular first.
struct KeyPanel {
    let cache: ServiceMapSnapshot.Cache

    static func height(on canvas: Canvas) -> Double { canvas.pick(122, narrow: 54) }

    private var summary: String {
        "\(Figure.whole(cache.entries)) of \(Figure.whole(cache.size)) entries, \(Figure.whole(cache.evictions)) evicted"
    }

    func draw(on canvas: Canvas) {
        let width = canvas.bounds.width
        let top = canvas.bounds.maxY - Self.height(on: canvas)
        if !canvas.isNarrow {
            let heading = canvas.text("Keys by popularity", at: Point(0, top + 14), .bold, maxWidth: 160)
            canvas.text(summary, at: heading.right.moved(10, 0), .small, .text, maxWidth: 400, key: "summary")
        }
        let area = Rect(0, top + canvas.pick(48, narrow: 19), width, canvas.pick(52, narrow: 19))
        for (index, box) in area.columns(cache.keys.count, gap: canvas.pick(14, narrow: 6)).enumerated() {
            let title = (index == 0 ? "top " : "next ") + Figure.whole(cache.keys[index].keyCount)
            let long = "\(title): \(Figure.percent(cache.keys[index].share))"
            let label = [long + " of calls", long, title].first { TextStyle.small.width(of: $0) <= box.width } ?? ""
            canvas.text(label, at: Point(box.x, box.y - 10), .small, maxWidth: box.width)
            draw(cache.keys[index].sample, in: box, rows: index == 0 ? 1 : 3, on: canvas)
        }
        let legend = CachedKeys.State.allCases.filter { state in cache.keys.contains { $0.sample.contains(state) } }
        canvas.legend(
            legend.map { LegendKey(symbol: .cell($0.look.fill, $0.look.ink), words: $0.rawValue) },
            at: Point(0, canvas.bounds.maxY - 7), width: width)
    }

    private func draw(_ sample: [CachedKeys.State], in box: Rect, rows: Int, on canvas: Canvas) {
        let gap = canvas.pick(3.0, narrow: 2)
        let cells = box.columns(rows == 1 ? 10 : 15, gap: gap).flatMap { $0.rows(rows, gap: gap) }
        for state in CachedKeys.State.allCases {
            let path = zip(sample, cells).filter { $0.0 == state }.reduce(Path()) { $0 + Path.box($1.1) }
            canvas.fill(path, state.look.fill, state.look.ink)
        }
    }
}

extension CachedKeys.State {
    fileprivate var look: (fill: Fill, ink: Ink) {
        switch self {
        case .cached: (.solid, .owner(1))
        case .stale: (.hatched, .failure)
        case .expired: (.tinted, .owner(1))
        case .evicted: (.shade, .dim)
        case .absent: (.outline, .rule)
        }
    }
}
