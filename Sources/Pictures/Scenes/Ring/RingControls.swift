import CloudPlatform

/// Below the bars: the number of points while the store is empty, and the strategies once it holds data.
struct RingControls {
    let store: StoreSnapshot
    let ring: RingSnapshot

    private static let row = Rect(326, 273, 394, 26)
    private static let stops = [8, 16, 32, 64, 128, 256, 512, 1_000]

    func draw(on canvas: Canvas) {
        if store.hasData { drawStrategies(on: canvas) } else { drawSlider(on: canvas) }
    }

    private func drawSlider(on canvas: Canvas) {
        canvas.text("Points per node", at: Point(Self.row.x, Self.row.y + 1), .small, maxWidth: 100)
        let cells = Rect(Self.row.x + 102, Self.row.y - 8, Self.row.width - 104, 34).columns(Self.stops.count, gap: 0)
        let y = cells[0].y + 9
        let (start, end) = (Point(cells[0].centre.x, y), Point(cells[cells.count - 1].centre.x, y))
        let knob = start.toward(end, share: position)
        canvas.stroke(.line(start, end), .rule, width: 4)
        canvas.stroke(.line(start, knob), .accent, width: 4, key: "slider")
        for (points, cell) in zip(Self.stops, cells) {
            let command = SceneCommand(
                "Give each node \(points) points", "rebalancer.configure({ virtualNodes: \(points) })")
            canvas.part("points-\(points)", label: "\(points) points for each node", commands: [command]) {
                // Makes the gap between the dot and its number clickable.
                canvas.rect(Rect(cell.x, y + 3, cell.width, 22), .solid, .card)
                let ink: Ink = points == store.virtualNodes ? .accent : .dim
                canvas.circle(
                    Point(cell.centre.x, y), radius: 4.5, .outline, points <= store.virtualNodes ? .accent : .dim)
                canvas.text(
                    "\(points)", at: Point(cell.centre.x, y + 18), .small, ink, anchor: .middle, maxWidth: cell.width)
            }
        }
        canvas.circle(knob, radius: 8, .solid, .accent, key: "knob")
    }

    /// From 0 at the first stop to 1 at the last.
    private var position: Double {
        guard let next = Self.stops.firstIndex(where: { $0 > store.virtualNodes }) else { return 1 }
        guard next > 0 else { return 0 }
        let between =
            Double(store.virtualNodes - Self.stops[next - 1]) / Double(Self.stops[next] - Self.stops[next - 1])
        return (Double(next - 1) + between) / Double(Self.stops.count - 1)
    }

    private func drawStrategies(on canvas: Canvas) {
        let menus = RingMenus(store)
        var x = Self.row.x
        for strategy in StoreSnapshot.strategies {
            let isSet = strategy == store.strategy
            let isShown = strategy == (ring.moves?.strategy ?? store.lastRun?.strategy)
            let name: String = strategy.lowercased().split(separator: "_").joined(separator: " ")
            let words: String = isSet ? "default: " + name : name
            let box = Rect(x, Self.row.y, TextStyle.small.width(of: words) + 14, Self.row.height)
            let label = isSet ? "\(strategy), the default strategy" : strategy
            canvas.part(strategy, label: label, commands: menus.strategy(strategy)) {
                canvas.rect(box, isShown ? .tinted : .outline, isShown ? .accent : .rule, radius: 13)
                canvas.text(
                    words, at: box.centre, .small, isShown ? .accent : isSet ? .text : .dim, anchor: .middle,
                    maxWidth: box.width)
            }
            x = box.maxX + 5
        }
        canvas.part("add", label: "Add a node", commands: menus.add(nil)) {
            canvas.roundButton(at: Self.row.right.moved(-13, 0), isPlus: true)
        }
    }
}
