import BSON
import CloudPlatform
import LabViews
import Wording

/// The servers that a day needs, of which the lowest are bought and the others rented.
struct DayLoad: Equatable {
    /// Servers that are needed for the same hours, and are all bought or all rented.
    private struct Layer {
        let servers: Range<Double>
        let group: PurchaseScene.Group
    }

    private let bought: Double
    /// The servers that are needed in equal parts of the day.
    private let demand: [Double]

    private static let serverCounts: ClosedRange<Double> = 0...100_000

    init?(_ document: BSONDocument) {
        guard let bought = document["bought"]?.double, let parts = document["demand"]?.array else { return nil }
        self.bought = bought
        demand = parts.prefix(48).compactMap(\.double)
        guard !demand.isEmpty, (demand + [bought]).allSatisfy(Self.serverCounts.contains) else { return nil }
    }

    /// Only the layers next to the bought level are judged, because all of them together would outline the answer.
    var judged: [PurchaseScene.Group] {
        layers.filter { [$0.servers.lowerBound, $0.servers.upperBound].contains(bought) }.map(\.group)
    }

    private var layers: [Layer] {
        let levels = Set(demand + [0, bought]).sorted()
        return zip(levels, levels.dropFirst()).map { low, high in
            let hours = 24 * Double(demand.count { $0 >= high }) / Double(demand.count)
            return Layer(servers: low..<high, group: .init(count: high - low, hours: hours, isBought: high <= bought))
        }
    }

    func table(_ prices: PurchaseSnapshot?) -> SceneTable {
        SceneTable(
            "Servers", columns: ["servers", "use and monthly cost of each"],
            rows: layers.map { [$0.group.text, label(of: $0, prices)] })
    }

    private func label(of layer: Layer, _ prices: PurchaseSnapshot?) -> String {
        let hours = "\(Figure.decimal(layer.group.hours)) h"
        guard let prices else { return hours }
        let rent = (prices.rentedAllDay * layer.group.hours / 24).rounded()
        return "\(hours): rent \(Figure.dollars(rent)), buy \(Figure.dollars(prices.owned.rounded()))"
    }

    func draw(on canvas: Canvas, prices: PurchaseSnapshot?) {
        let area: Rect = canvas.pick(Rect(40, 32, 460, 228), narrow: Rect(30, 29, 270, 164))
        let top = ChartGrid.roundedUp(1.1 * max(demand.max() ?? 0, bought))
        let grid = ChartGrid(area: area, axis: ChartAxis(0...24, labels: .numbers), top: top)
        grid.drawLevels(on: canvas) { Figure.compact($0) }
        grid.drawTicks(on: canvas) { Figure.decimal($0) + ":00" }
        grid.drawTitles(on: canvas, x: "time of day", y: "Servers needed")
        canvas.textIfFree(
            canvas.pick("One server for a month", narrow: "use"),
            at: Point(area.maxX + 12, area.y - 22), .small)
        let level = grid.y(bought)
        canvas.rect(Rect(area.x, level, area.width, area.maxY - level), .wash, .dim, radius: 0, key: "bought")
        let isWasteful = { (layer: Layer) in judged.contains(layer.group) && prices.map(layer.group.costsMore) ?? false
        }
        // The labels of the layers that cost too much get their places first.
        for layer in layers.filter(isWasteful) + layers.filter({ !isWasteful($0) }) {
            let ink: Ink = layer.group.isBought ? .owner(0) : .owner(1)
            let y = grid.y(layer.servers.upperBound)
            let band = Rect(area.x, y, area.width, grid.y(layer.servers.lowerBound) - y)
            for (needed, box) in zip(demand, band.columns(demand.count, gap: 0)) where needed > layer.servers.lowerBound
            {
                canvas.rect(box, .shade, ink, radius: 0)
            }
            if isWasteful(layer) { canvas.rect(band, .dashed, .warning, radius: 0) }
            canvas.textIfFree(
                label(of: layer, canvas.isNarrow ? nil : prices), at: band.right.moved(12, 0),
                isWasteful(layer) ? .bold : .small, isWasteful(layer) ? .warning : ink)
        }
        let steps = zip(demand, area.columns(demand.count, gap: 0)).flatMap { needed, column in
            [Point(column.x, grid.y(needed)), Point(column.maxX, grid.y(needed))]
        }
        canvas.stroke(.line(steps), .text)
        canvas.stroke(.line(grid.level(bought)), .owner(0), width: 3, key: "level")
        canvas.textIfFree("you buy \(Figure.compact(bought))", at: Point(area.x + 6, level - 11), .bold, .owner(0))
        for (needed, column) in zip(demand, area.columns(demand.count, gap: 0)) {
            canvas.textIfFree(
                Figure.compact(needed), at: Point(column.centre.x, grid.y(needed) - 9), .bold, anchor: .middle)
        }
        if let lowest = demand.min(), grid.y(lowest) - level > 18, let index = demand.firstIndex(of: lowest) {
            let x = area.columns(demand.count, gap: 0)[index].x + 6
            canvas.textIfFree("idle", at: Point(x, (grid.y(lowest) + level) / 2), .small)
        }
        if let peak = demand.max(), level - grid.y(peak) > 18, let index = demand.firstIndex(of: peak) {
            let x = area.columns(demand.count, gap: 0)[index].centre.x
            canvas.textIfFree("rented", at: Point(x, grid.y(peak) + 10), .small, .text, anchor: .middle)
        }
    }
}
