import CloudPlatform
import LabViews
import Wording

/// The regions' boxes side by side, and the links between them.
struct RegionMap {
    /// By the region's position; regions that do not fit have none.
    let boxes: [Int: Rect]
    let shown: [Int]

    private let snapshot: RegionsSnapshot
    private let hiddenFailures: Int
    private let hasArcs: Bool

    private static let maxRegions = 4
    private static let linkY = 106.0

    init(_ snapshot: RegionsSnapshot, failing: Set<Int>, hasArcs: Bool) {
        let all = Array(snapshot.regions.indices)
        shown = (all.filter(failing.contains) + all.filter { !failing.contains($0) }).prefix(Self.maxRegions).sorted()
        let top: Double = hasArcs ? 38 : 52
        let columns = Rect(0, top, 720, 300 - top).columns(shown.count, gap: shown.count > 2 ? 64 : 110, maxWidth: 300)
        boxes = Dictionary(uniqueKeysWithValues: zip(shown, columns))
        hiddenFailures = failing.subtracting(shown).count
        self.snapshot = snapshot
        self.hasArcs = hasArcs
    }

    static func text(ms: Double) -> String {
        ms < 1_000 ? Figure.decimal(ms, places: ms < 10 ? 1 : 0) + " ms" : Figure.span(seconds: ms / 1_000)
    }

    /// From a client up to a server, leaving and arriving vertically.
    static func lane(_ from: Point, _ to: Point) -> Path {
        guard abs(from.x - to.x) > 1 else { return .line(from, to) }
        let rise: Double = (to.y - from.y) * 0.68
        return .curve(from, via: from.moved(0, rise), and: to.moved(0, -rise), to)
    }

    /// The distance between the dots on a lane, which is shorter for more requests per second.
    static func spacing(rate: Double) -> Double { 160 / max(rate, 0.1).squareRoot() / 1.5 }

    /// A point on the link between two regions.
    func point(from: Int, to: Int, share: Double) -> Point? {
        guard let ends = ends(min(from, to), max(from, to)) else { return nil }
        let along = from < to ? share : 1 - share
        let control = ends.control ?? ends.start.toward(ends.end, share: 0.5)
        return ends.start.toward(control, share: along).toward(control.toward(ends.end, share: along), share: along)
    }

    private func ends(_ from: Int, _ to: Int) -> (start: Point, control: Point?, end: Point)? {
        guard let left = boxes[from], let right = boxes[to] else { return nil }
        let between = shown.count { from < $0 && $0 < to }
        if between == 0 { return (Point(left.maxX, Self.linkY), nil, Point(right.x, Self.linkY)) }
        guard hasArcs else { return nil }
        let height: Double = between == shown.count - 2 ? 52 : 26
        return (left.top, left.top.toward(right.top, share: 0.5).moved(0, -height), right.top)
    }

    func draw(
        on canvas: Canvas, regionCommands: (Int) -> [SceneCommand],
        linkCommands: (RegionsSnapshot.Link) -> [SceneCommand]
    ) {
        for region in shown {
            guard let box = boxes[region] else { continue }
            let name = snapshot.regions[region]
            canvas.rect(box, .wash, .owner(region), radius: 14, key: "area-\(region)")
            canvas.part(
                "region-\(region)", name: name, label: "Region \(name)", ink: .owner(region),
                commands: regionCommands(region)
            ) {
                canvas.rect(Rect(box.x + 6, box.y + 5, box.width - 12, 26), .wash, .owner(region))
                canvas.text(
                    name, at: box.top.moved(0, 18), .bold, .owner(region), anchor: .middle, maxWidth: box.width - 12)
            }
        }
        for link in snapshot.links { draw(link, commands: linkCommands, on: canvas) }
        let hidden = snapshot.regions.count - shown.count
        guard hidden > 0 else { return }
        let failing = hiddenFailures > 0 ? ", \(hiddenFailures) failing" : ""
        canvas.text(
            counted(hidden, "more region") + failing, at: Point(720, 8), .small, hiddenFailures > 0 ? .failure : .dim,
            anchor: .end, maxWidth: 190)
    }

    private func draw(
        _ link: RegionsSnapshot.Link, commands: (RegionsSnapshot.Link) -> [SceneCommand], on canvas: Canvas
    ) {
        guard let ends = ends(link.from, link.to), let middle = point(from: link.from, to: link.to, share: 0.5) else {
            return
        }
        let time = Self.text(ms: link.roundTripMs)
        let label = "Link from \(snapshot.regions[link.from]) to \(snapshot.regions[link.to]), "
        canvas.part(
            "link-\(link.from)-\(link.to)", label: label + (link.isCut ? "cut" : time), commands: commands(link)
        ) {
            let path: Path = ends.control.map { .curve(ends.start, via: $0, ends.end) } ?? .line(ends.start, ends.end)
            canvas.stroke(path, link.isCut ? .failure : .rule, link.isCut ? .dashed : .solid, width: 2, key: "line")
            let centre = ends.control == nil ? middle.moved(0, -19) : middle
            canvas.rect(Rect(centre: centre, 56, 20), .solid, .card, radius: 10)
            if link.isCut {
                canvas.failureMark(at: middle)
            } else {
                canvas.text(time, at: centre, .small, anchor: .middle, maxWidth: 56)
            }
            if link.isCut, ends.control == nil {
                canvas.text("cut", at: centre, .small, .failure, anchor: .middle, maxWidth: 56)
            }
        }
    }
}
