import BSON
import CloudPlatform
import LabViews

extension StoresByRegion {
    private static let maxWritesPerRegion = 2

    func draw(on canvas: Canvas, _ map: RegionMap, target: RegionsSnapshot?) {
        let (stores, current) = (stores, current)
        for region in map.shown {
            guard let box = map.boxes[region] else { continue }
            let area: Rect = canvas.pick(
                Rect(box.x + 10, 72, box.width - 20, 112), narrow: Rect(box.x + 3, 56, box.width - 6, 98))
            canvas.group("stores-\(region)") {
                if stores.isEmpty {
                    canvas.frame(area, .planned)
                    canvas.labels(
                        planned ?? "Store", "not created yet", at: area.centre, anchor: .middle,
                        maxWidth: area.width - canvas.pick(12, narrow: 4))
                }
                for (store, card) in zip(stores, area.rows(stores.count, gap: 5)) {
                    guard let leader = store.leaders.first(where: { $0.region == region }) else { continue }
                    drawLeader(leader, of: store, in: card, on: canvas)
                }
                drawWrites(
                    of: region,
                    in: Rect(area.x, canvas.pick(190, narrow: 157), area.width, canvas.pick(102, narrow: 72)),
                    on: canvas)
            }
        }
        for update in current?.updates.suffix(4) ?? [] {
            for (region, share) in update.underWay.sorted(by: { $0.key < $1.key }) {
                guard let point = map.point(from: update.region, to: region, share: 0.12 + share * 0.76) else {
                    continue
                }
                canvas.circle(point, radius: 5, .solid, .owner(update.region), key: "post-\(update.number)-\(region)")
            }
        }
    }

    private func drawLeader(_ leader: RegionalStore.Leader, of store: RegionalStore, in card: Rect, on canvas: Canvas) {
        let label = "\(store.name) in \(snapshot.regions[leader.region]): \(store.text(of: leader).prefix(80))"
        canvas.part(store.name, label: label, commands: commands(store, region: leader.region)) {
            let status = status(of: leader, in: store, on: canvas)
            canvas.rect(card, status?.ink == .failure ? .tinted : .outline, status?.ink ?? .rule, radius: 9, key: "box")
            let inner = card.inset(canvas.pick(9, narrow: 4), 0)
            guard card.height > 90 else {
                let y: Double = card.height > 45 ? card.y + canvas.pick(16, narrow: 14) : card.centre.y
                let name = canvas.text(store.name, at: Point(inner.x, y), .small, maxWidth: inner.width * 0.45)
                let showsPolicy = store.key == nil && card.height <= 45
                canvas.text(
                    showsPolicy ? store.policyText : store.text(of: leader), at: Point(inner.maxX, y),
                    showsPolicy ? .small : .bold, ink(of: leader, in: store), anchor: .end,
                    maxWidth: inner.width - name.width - 8)
                if card.height > 45 {
                    drawPolicy(of: store, leader, at: card.bottom.moved(0, -15), inner.width, on: canvas)
                }
                return
            }
            let heading = store.key.map { "\(store.name) \u{B7} \($0)" } ?? store.name
            canvas.text(
                status?.text ?? heading, at: card.top.moved(0, canvas.pick(15, narrow: 12)),
                status == nil || canvas.isNarrow ? .small : .bold, status?.ink, anchor: .middle, maxWidth: inner.width)
            drawValues(of: leader, in: store, card.inset(inner.x - card.x, canvas.pick(27, narrow: 22)), on: canvas)
            let footer = card.bottom.moved(0, canvas.pick(-14, narrow: -12))
            guard let vectors else { return drawPolicy(of: store, leader, at: footer, inner.width, on: canvas) }
            vectors.draw(of: leader.region, in: Rect(centre: footer, inner.width, 16), on: canvas)
        }
    }

    /// What a conflict has left in a region of a store that keeps siblings.
    private func status(
        of leader: RegionalStore.Leader, in store: RegionalStore, on canvas: Canvas
    ) -> (text: String, ink: Ink)? {
        guard store.policy == .versionVectors, store.name == current?.name, let key = store.key else { return nil }
        guard leader.values.count > 1 else { return merge.map { ($0.text, $0.isFailure ? .failure : .good) } }
        let text = canvas.pick("\(key): ", narrow: "") + "\(leader.values.count) siblings"
        return (text, canvas.misses("siblings") ? .failure : .warning)
    }

    private func drawPolicy(
        of store: RegionalStore, _ leader: RegionalStore.Leader, at point: Point, _ width: Double, on canvas: Canvas
    ) {
        let ink: Ink = leader.clockText == nil ? .dim : .warning
        var text: String = leader.clockText ?? store.policyText
        if canvas.isNarrow, TextStyle.small.width(of: text) > width {
            text = leader.skewText ?? store.shortPolicyText
        }
        canvas.text(text, at: point, .small, ink, anchor: .middle, maxWidth: width)
    }

    private func drawValues(of leader: RegionalStore.Leader, in store: RegionalStore, _ area: Rect, on canvas: Canvas) {
        guard store.policy == .versionVectors, leader.values.count > 1 else {
            let text = leader.values.isEmpty ? "empty" : store.text(of: leader)
            let style: TextStyle = !leader.values.isEmpty && TextStyle.big.width(of: text) <= area.width ? .big : .bold
            canvas.text(text, at: area.centre, style, ink(of: leader, in: store), anchor: .middle, maxWidth: area.width)
            return
        }
        let rows = area.rows(min(leader.values.count, 3), gap: 3, maxHeight: 26)
        for (index, (value, row)) in zip(leader.values, rows).enumerated() {
            let isRest = index == 2 && leader.values.count > 3
            let ink: Ink = isRest ? .dim : writer(of: value, in: store)
            canvas.rect(row, .wash, ink, radius: 6, key: "sibling-\(index)")
            let text = isRest ? "\(leader.values.count - 2) more" : value.storedText
            canvas.text(text, at: row.centre, .bold, ink, anchor: .middle, maxWidth: row.width - 8)
        }
    }

    /// A value has the colour of the region that wrote it.
    private func ink(of leader: RegionalStore.Leader, in store: RegionalStore) -> Ink {
        guard let value = leader.values.first else { return .dim }
        return leader.values.count == 1 && store.policy != .counter ? writer(of: value, in: store) : .text
    }

    private func writer(of value: BSONValue, in store: RegionalStore) -> Ink {
        store.updates.last { $0.value == value }.map { .owner($0.region) } ?? .text
    }

    private func drawWrites(of region: Int, in area: Rect, on canvas: Canvas) {
        let window = current.flatMap { ConflictWindow(in: $0, links: snapshot.links) }
        let count = Self.maxWritesPerRegion - (window?.region == region ? 1 : 0)
        let updates = (current?.updates ?? []).filter { $0.region == region }.suffix(count)
        guard !updates.isEmpty else {
            let box = area.inset(0, 2)
            canvas.rect(box, .dashed, .rule, radius: 9)
            canvas.text("no writes here", at: box.centre, .small, anchor: .middle, maxWidth: box.width)
            return
        }
        if !canvas.isNarrow {
            canvas.text("written here", at: area.top.moved(0, 8), .small, anchor: .middle, maxWidth: area.width)
        }
        let height: Double = canvas.pick(39, narrow: 34.5)
        let boxes = (0..<Self.maxWritesPerRegion).map {
            Rect(area.x, area.y + canvas.pick(20, narrow: 0) + Double($0) * (height + 3), area.width, height)
        }
        for (update, box) in zip(updates, boxes) {
            canvas.group("write-\(update.number)") { draw(update, in: box, on: canvas) }
        }
        if window?.region == region { window?.draw(in: boxes[count], on: canvas) }
    }

    private func draw(_ update: RegionalStore.Update, in box: Rect, on canvas: Canvas) {
        var ink: Ink = update.fate == .overwritten ? .dim : .owner(update.region)
        var fate = update.fate == .visible ? "" : update.fateText
        if case .lost(let count, write: update.number)? = merge {
            ink = .failure
            fate = canvas.pick("\(count) is lost", narrow: "lost")
        }
        if update.isLost { ink = .failure }
        let fill: Fill = ink == .failure ? .tinted : .outline
        canvas.rect(box, fill, ink == .failure ? ink : .rule, radius: 8, key: "box")
        let inner = box.inset(canvas.pick(9, narrow: 5), 0)
        let upper = inner.left.moved(0, -7.5)
        let lower = inner.left.moved(0, 8.5)
        // A store with siblings ignores the time of a write.
        guard vectors == nil else {
            canvas.text(update.text, at: upper, .bold, ink, maxWidth: inner.width)
            canvas.text(fate.isEmpty ? update.fateText : fate, at: lower, .small, ink, maxWidth: inner.width)
            return
        }
        let label = canvas.text(fate, at: Point(inner.maxX, upper.y), .small, ink, anchor: .end, maxWidth: 60)
        let value = canvas.text(update.text, at: upper, .bold, ink, maxWidth: inner.width - label.width - 6)
        if update.isLost { canvas.stroke(.line(value.left.moved(-2, 1), value.right.moved(0, 1)), .failure) }
        let time = canvas.pick(timeText(of: update), narrow: timeText(of: update, stamp: "stamp"))
        canvas.text(time, at: lower, .small, maxWidth: inner.width)
    }

    private func commands(_ store: RegionalStore, region: Int) -> [SceneCommand] {
        let place: ShellCode = "\(store.name), \(snapshot.regions[region]), \(store.key ?? "key")"
        let write: ShellCode =
            switch store.policy {
            case .lastWriterWins, .versionVectors: "regions.put(\(place), \"value\")"
            case .counter: "regions.increment(\(place), 1)"
            case .set: "regions.add(\(place), \"element\")"
            }
        return [
            SceneCommand("Read here", "regions.get(\(place))"), SceneCommand("Write here", write, needsValue: true),
            SceneCommand("List all writes", "regions.history(\(store.name))"),
        ]
    }
}
