import TrafficModel
import Wording

/// Below the service map: the queue behind a cache of one key, in which all misses ask for the same thing.
struct QueuePanel {
    let call: ServiceMapSnapshot.Caller
    let service: ServiceMapSnapshot.Service

    func draw(on canvas: Canvas) {
        let width = canvas.bounds.width
        let top = canvas.bounds.maxY - KeyPanel.height(on: canvas)
        let lane = Rect(0, top + canvas.pick(40, narrow: 8), width, canvas.pick(52, narrow: 24))
        if !canvas.isNarrow {
            canvas.text("Queue of \(service.name)", at: Point(0, top + 26), .bold, maxWidth: 400)
            canvas.text("next to be served", at: Point(width, top + 26), .small, anchor: .end, maxWidth: 200)
        }
        canvas.rect(lane, .wash, .dim, key: "lane")
        guard !service.queue.isEmpty else {
            canvas.text("No request waits.", at: lane.centre, .small, anchor: .middle, maxWidth: width)
            return
        }
        let cells = lane.inset(4, 4).columns(max(service.queue.count, 40), gap: canvas.pick(2, narrow: 1)).reversed()
        let missCount = service.queue.count { $0 == call.name }
        let others = Set(service.queue).subtracting([call.name]).sorted()
        let groups: [(isMiss: Bool, count: Int, ink: Ink, words: String)] = [
            (true, missCount, .owner(3), "same query"),
            (false, service.queue.count - missCount, .accent, listed(others)),
        ]
        var legend: [LegendKey] = []
        for group in groups where group.count > 0 {
            let own = zip(service.queue, cells).filter { ($0.0 == call.name) == group.isMiss }
            canvas.fill(own.reduce(Path()) { $0 + Path.box($1.1) }, .solid, group.ink)
            legend.append(LegendKey(symbol: .cell(.solid, group.ink), words: "\(group.count) \u{D7} \(group.words)"))
        }
        canvas.legend(legend, at: Point(0, lane.maxY + 14), width: width)
    }
}
