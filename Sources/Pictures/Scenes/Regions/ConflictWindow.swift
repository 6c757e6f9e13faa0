import CloudPlatform
import Wording

/// The time that a write takes to reach another region, if that region has accepted a conflicting write meanwhile.
struct ConflictWindow {
    /// The region of the second write.
    let region: Int

    private let origin: Int
    private let seconds: Double
    /// The time between the two writes.
    private let gapSeconds: Double

    init?(in store: RegionalStore, links: [RegionsSnapshot.Link]) {
        guard store.policy == .lastWriterWins, let second = store.updates.last,
            let first = store.updates.dropLast().last,
            let link = links.first(where: { Set([$0.from, $0.to]) == [first.region, second.region] }), !link.isCut
        else { return nil }
        region = second.region
        origin = first.region
        seconds = link.roundTripMs / 2_000
        gapSeconds = second.seconds - first.seconds
        guard gapSeconds < seconds else { return nil }
    }

    func draw(in box: Rect, on canvas: Canvas) {
        let title = canvas.pick("conflict window: ", narrow: "window: ") + Figure.span(seconds: seconds)
        canvas.text(title, at: box.top.moved(0, 6), .small, .owner(origin), anchor: .middle, maxWidth: box.width)
        let (start, end) = (box.left.moved(4, -1), box.right.moved(-4, -1))
        canvas.arrow(start, end, .owner(origin))
        canvas.circle(start.toward(end, share: gapSeconds / seconds), radius: 4.5, .solid, .owner(region))
        let note = canvas.pick("written after ", narrow: "after ") + Figure.span(seconds: gapSeconds)
        canvas.text(note, at: Point(box.x, box.maxY - 7), .small, .owner(region), maxWidth: box.width)
    }
}
