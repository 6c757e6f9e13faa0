import LabViews
import TrafficModel
import Wording

/// Below the service map: the unanswered requests behind a cache of one key, whose misses all ask for the same thing.
struct QueuePanel {
    let service: String
    let misses: Int
    /// The service's other callers, and their requests.
    let otherNames: [String]
    let others: Int

    private static let minCells: Int = 60
    private static let maxCells: Int = 120

    func draw(on canvas: Canvas) {
        let width = canvas.bounds.width
        let top = canvas.bounds.maxY - KeyPanel.height(on: canvas)
        let lane = Rect(0, top + canvas.pick(40, narrow: 8), width, canvas.pick(52, narrow: 24))
        if !canvas.isNarrow {
            canvas.text("Unanswered requests at \(service)", at: Point(0, top + 26), .bold, maxWidth: width)
        }
        canvas.rect(lane, .wash, .dim, key: "lane")
        let unit = FailureHeap.unit(for: misses + others, cells: Self.maxCells)
        let groups: [(count: Int, ink: Ink, words: String)] = [
            (others, .accent, listed(otherNames)), (misses, .owner(3), "same query"),
        ].filter { $0.0 > 0 }
        // The service is on the right, so the queue grows to the left.
        let inks: [Ink] = groups.reversed().flatMap { repeatElement($0.ink, count: ($0.count + unit - 1) / unit) }
        let cells = lane.inset(4, 4).columns(max(inks.count, Self.minCells), gap: canvas.pick(2, narrow: 1)).reversed()
        for group in groups {
            let own = zip(inks, cells).filter { $0.0 == group.ink }
            canvas.fill(own.reduce(Path()) { $0 + Path.box($1.1) }, .solid, group.ink)
        }
        let keys = groups.map { LegendKey(symbol: .cell(.solid, $0.ink), words: "\($0.count) \u{D7} \($0.words)") }
        canvas.legend(keys, at: Point(0, lane.maxY + 14), width: width)
    }
}
