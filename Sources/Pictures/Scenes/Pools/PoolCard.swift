import CloudPlatform
import LabViews
import Wording

extension PoolsSnapshot.Request {
    var dot: RequestDot { RequestDot(ink: load.map(PoolCard.ink(ofLoad:)) ?? .dim, isLarge: isSlow) }
}

/// A driver client: for each server that it uses, a row of connection slots with its wait queue.
struct PoolCard {
    let client: PoolsSnapshot.Client
    let box: Rect
    let rows: [(pool: PoolsSnapshot.Pool, area: Rect)]

    /// How far the middle of the slots is below the middle of the card.
    static let laneOffset = (headerHeight - footerHeight) / 2

    private static let headerHeight = 27.0
    private static let footerHeight = 7.0
    private static let maxRoundedSlots = 24
    private static let maxSlots = 100

    static func ink(ofLoad place: Int) -> Ink { .owner([0, 3, 2][place % 3]) }

    /// How many rows of slots a card has if it shares the scene with other cards.
    static func rowCount(of client: PoolsSnapshot.Client, cards: Int, on canvas: Canvas) -> Int {
        min(client.pools.count, canvas.pick(cards > 2 ? 2 : 3, narrow: max(4 - cards, 1)))
    }

    init(_ client: PoolsSnapshot.Client, box: Rect, rowCount: Int) {
        (self.client, self.box) = (client, box)
        let busiest = client.pools.sorted { ($0.queued, $0.inUse) > ($1.queued, $1.inUse) }.prefix(rowCount).map(\.host)
        let shown = client.pools.filter { busiest.contains($0.host) }
        let area = Rect(
            box.x + 11, box.y + Self.headerHeight, box.width - 20, box.height - Self.headerHeight - Self.footerHeight)
        rows = zip(shown, area.rows(shown.count, gap: 4)).map { ($0, $1) }
    }

    func draw(on canvas: Canvas, goalSize: Int?, isOversized: Bool) {
        let inUse = client.pools.reduce(0) { $0 + $1.inUse }
        var detail = client.pools.count == 1 ? "\(inUse) of \(client.capacity) in use" : "\(client.capacity) per server"
        if client.pools.count > rows.count { detail = "\(client.pools.count - rows.count) more servers" }
        if let goalSize { detail = "size \(client.maxPoolSize), goal \(goalSize)" }
        let label = "\(client.name), \(detail), \(client.waiting) waiting"
        let short: String =
            goalSize.map { "goal \($0)" }
            ?? (client.pools.count == 1 ? "\(inUse) of \(client.capacity)" : "\(client.capacity) each")
        let detailWidth: Double = canvas.pick(box.width - 122, narrow: min(TextStyle.small.width(of: short), 80))
        canvas.part(
            "pool-" + client.name, name: client.name, label: label, ink: .accent, commands: PoolMenus.client(client)
        ) {
            canvas.rect(box, .outline, isOversized ? .failure : .accent, radius: 9, key: "box")
            canvas.text(
                client.name, at: Point(box.x + 11, box.y + 14), .bold, maxWidth: box.width - 26 - detailWidth,
                key: "title")
            canvas.text(
                canvas.pick(detail, narrow: short), at: Point(box.maxX - 11, box.y + 14), .small,
                goalSize == nil ? .dim : .accent, anchor: .end,
                maxWidth: detailWidth, key: "detail")
            for (pool, area) in rows {
                canvas.group(pool.host) { drawSlots(of: pool, in: area, isOversized: isOversized, on: canvas) }
            }
        }
    }

    private func drawSlots(of pool: PoolsSnapshot.Pool, in area: Rect, isOversized: Bool, on canvas: Canvas) {
        let count = client.capacity
        let pitches: [Double] = [27, 22, 18, 14.5, 12, 11, 9]
        guard count <= Self.maxSlots,
            let pitch = pitches.first(where: { Int(area.width / $0) * Int(area.height / $0) >= count })
        else {
            let share = Double(pool.inUse) / Double(max(1, count))
            return canvas.meter(Rect(centre: area.centre, area.width, 10), share: share, .accent, key: "meter")
        }
        let columns = Int(area.width / pitch)
        let lines = max(1, (count + columns - 1) / columns)
        let perLine = max(1, (count + lines - 1) / lines)
        let grid = Rect(centre: area.centre, Double(perLine) * pitch, Double(lines) * pitch)
        let margin = pitch > 12 ? 1.75 : 1.4
        // In a large pool, the slots of one style share a path, which is far less markup.
        var shared: [(style: Style, path: Path)] = []
        for index in 0..<count {
            let corner = Point(grid.x + Double(index % perLine) * pitch, grid.y + Double(index / perLine) * pitch)
            let slot = Rect(corner.x, corner.y, pitch, pitch).inset(margin, margin)
            let style = Style(pool.slots.dropFirst(index).first, isOversized: isOversized)
            guard count > Self.maxRoundedSlots else {
                canvas.rect(slot, style.fill, style.ink, radius: pitch / 6, key: "\(index)")
                continue
            }
            let square = Path.box(slot)
            if let place = shared.firstIndex(where: { $0.style == style }) {
                shared[place].path += square
            } else {
                shared.append((style, square))
            }
        }
        for (style, path) in shared { canvas.fill(path, style.fill, style.ink) }
    }

    private struct Style: Equatable {
        let fill: Fill
        let ink: Ink

        /// A nil slot is a connection that has not been opened.
        init(_ slot: PoolsSnapshot.Slot?, isOversized: Bool) {
            switch slot {
            case .busy(let request)?: (fill, ink) = (.solid, request.dot.ink)
            case .idle? where isOversized, nil where isOversized: (fill, ink) = (.tinted, .failure)
            case .idle?: (fill, ink) = (.outline, .dim)
            case .opening?: (fill, ink) = (.hatched, .dim)
            case nil: (fill, ink) = (.wash, .dim)
            }
        }
    }
}
