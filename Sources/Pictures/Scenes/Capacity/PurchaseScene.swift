import BSON
import CloudPlatform
package import LabSandbox
import LabViews
import ShardCluster
import Wording

/// The monthly cost of a bought and a rented server, by hours of use per day.
package struct PurchaseScene: Scene {
    package static let kind = "purchase"
    package static let title = "Buy or rent"
    package static let keywords = ["cost.compare"]

    /// Servers that are all bought or all rented, and used for the same hours a day.
    struct Group: Equatable {
        let count: Double
        let hours: Double
        let isBought: Bool

        var text: String { "\(Figure.compact(count)) \(isBought ? "bought" : "rented")" }

        func costsMore(at prices: PurchaseSnapshot) -> Bool { isBought == (hours < 24 * prices.breakEvenUse) }
    }

    private let data: PurchaseSnapshot?
    private let groups: [Group]
    private let day: DayLoad?
    package let extraParts: [String]

    package static func subjects(in sandbox: Sandbox) -> [String] {
        sandbox.platform.purchaseSnapshot == nil ? [] : ["comparison"]
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        data = sandbox.platform.purchaseSnapshot
        let namespace = focus.names.first.flatMap { try? Namespace(parsing: $0) }
        let documents = namespace.map { sandbox.cluster.latestDocuments(in: $0, limit: 8) } ?? []
        day = documents.compactMap(DayLoad.init).first
        let listed: [Group] = documents.compactMap { document in
            guard let count = document["servers"]?.double, let hours = document["hours"]?.double, count > 0,
                (0...24).contains(hours)
            else { return nil }
            return Group(count: count, hours: hours, isBought: document["bought"] == .bool(true))
        }
        groups = day?.judged ?? listed
        extraParts = groups.isEmpty ? [] : Array(focus.names.prefix(1))
    }

    private func costsMore(_ group: Group) -> Bool { data.map(group.costsMore) ?? false }

    /// A dot on the group's line, with a bar down to the other line if that is cheaper.
    private func draw(_ group: Group, _ data: PurchaseSnapshot, in grid: ChartGrid, on canvas: Canvas) {
        let rent = data.rentedAllDay * group.hours / 24
        let point = grid.point(group.hours, group.isBought ? data.owned : rent)
        let ink: Ink = costsMore(group) ? .warning : .good
        canvas.stroke(.line(point, grid.point(group.hours, min(rent, data.owned))), ink, width: 5)
        canvas.circle(point, radius: 7, .solid, ink)
        let place = point.moved(group.hours < 12 ? 8 : -8, costsMore(group) ? -15 : 13)
        let text = group.text + (costsMore(group) ? "" : " \u{2713}")
        _ = [place, place.moved(0, -17)].contains {
            canvas.textIfFree(text, at: $0, .bold, ink, anchor: group.hours < 12 ? .start : .end)
        }
    }

    package func draw(on canvas: Canvas, target: PurchaseScene?) {
        if let day { return day.draw(on: canvas, prices: data) }
        let most = data.map { max($0.owned, $0.rentedAllDay) } ?? 1_000
        let area: Rect = canvas.pick(Rect(58, 32, 580, 228), narrow: Rect(54, 29, 282, 164))
        let grid = ChartGrid(area: area, axis: ChartAxis(0...24, labels: .numbers), top: ChartGrid.roundedUp(most))
        if let data { drawAreas(data, grid, on: canvas) }
        grid.drawLevels(on: canvas, label: Figure.dollars(_:))
        grid.drawTicks(on: canvas) { Figure.decimal($0) + " h" }
        grid.drawTitles(on: canvas, x: "hours of use a day", y: "Dollars a month")
        guard let data else {
            canvas.text(
                "nothing compared yet", at: grid.area.centre.moved(0, 28), .body, .dim, anchor: .middle, maxWidth: 300)
            return
        }
        let (owned, rented) = (grid.point(24, data.owned), grid.point(24, data.rentedAllDay))
        canvas.stroke(.line(grid.point(0, data.owned), owned), .owner(2), width: 3, key: "owned")
        canvas.stroke(.line(grid.point(0, 0), rented), .owner(1), width: 3, key: "rented")
        for group in groups { draw(group, data, in: grid, on: canvas) }
        let anchor: Anchor = canvas.pick(.start, narrow: .end)
        canvas.textIfFree(
            "bought", at: canvas.pick(owned.moved(10, 0), narrow: owned.moved(-3, owned.y > rented.y ? 12 : -12)),
            .bold, .owner(2), anchor: anchor)
        canvas.textIfFree(
            "rented", at: canvas.pick(rented.moved(10, 0), narrow: rented.moved(-3, -12)), .bold, .owner(1),
            anchor: anchor)
        guard data.breakEvenUse < 1 else { return }
        let crossing = grid.point(24 * data.breakEvenUse, data.owned)
        canvas.stroke(.line(crossing, Point(crossing.x, grid.area.maxY)), .text, .dashed, width: 1, key: "drop")
        canvas.circle(crossing, radius: 6, .outline, .text, key: "crossing")
        guard !canvas.isNarrow else {
            canvas.textIfFree("rent", at: Point(crossing.x - 8, area.maxY - 10), .small, .owner(1), anchor: .end)
            canvas.textIfFree("buy", at: Point(crossing.x + 8, area.maxY - 10), .small, .owner(2))
            return
        }
        canvas.textIfFree("the same price", at: crossing.moved(-8, -16), .small, .text, anchor: .end)
        canvas.textIfFree(
            "renting is cheaper", at: Point(crossing.x - 10, grid.area.y + 14), .small, .owner(1), anchor: .end)
        canvas.textIfFree("buying is cheaper", at: Point(crossing.x + 10, grid.area.y + 14), .small, .owner(2))
    }

    private func drawAreas(_ data: PurchaseSnapshot, _ grid: ChartGrid, on canvas: Canvas) {
        let area = grid.area
        let middle = grid.x(24 * data.breakEvenUse)
        canvas.rect(Rect(area.x, area.y, middle - area.x, area.height), .wash, .owner(1), radius: 0, key: "rent")
        canvas.rect(Rect(middle, area.y, area.maxX - middle, area.height), .wash, .owner(2), radius: 0, key: "buy")
    }

    package var caption: String {
        guard let data else { return "Run cost.compare to see what a bought and a rented server cost." }
        if let group = groups.last(where: costsMore) {
            return
                "\(group.text) for \(Figure.decimal(group.hours)) hours a day: \(group.isBought ? "renting" : "buying") would be cheaper."
        }
        guard groups.isEmpty else { return "Each server is bought or rented, whichever is cheaper for its hours." }
        let size = "\(Figure.decimal(data.cpus)) processors, \(Figure.decimal(data.memoryGB)) GB of memory"
        return "A server with \(size) and a disk of \(Figure.grouped(data.diskGB)) GB, bought or rented."
    }

    package var headlines: [Headline] {
        guard let data else { return [] }
        let price = Headline(Figure.dollars(data.owned), "Monthly cost if bought")
        guard data.breakEvenUse < 1 else { return [price] }
        let hours = Figure.decimal(24 * data.breakEvenUse, places: 1)
        return [Headline("\(hours) h", "Break-even use per day"), price]
    }

    package var tables: [SceneTable] {
        if let day { return [day.table(data)] }
        guard let data else { return [] }
        let rows = [6.0, 12, 18, 24].map { hours in
            [hours, data.owned, data.rentedAllDay * hours / 24].map { Figure.decimal($0, places: 0) }
        }
        return [SceneTable("Dollars a month", columns: ["hours a day", "bought", "rented"], rows: rows)]
    }

    package var level: Level? { nil }

    package func events(since earlier: PurchaseScene) -> [SceneEvent] { [] }
}
