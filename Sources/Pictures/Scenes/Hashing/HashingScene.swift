import CloudPlatform
import ElasticModel
package import LabSandbox
import LabViews
import Wording

/// The results of `rebalancer.compare`: for each hash function, how evenly it spreads keys and how many it moves.
package struct HashingScene: Scene {
    package static let kind = "hashing"
    package static let title = "Hash functions"
    package static let keywords = ["rebalancer.compare"]

    private let schemes: [HashingSnapshot]

    /// Where the three results of a row begin, and how wide their bars are.
    private struct Columns {
        let loads: Double
        let join: Double
        let leave: Double
        let barWidth: Double

        static let wide = Columns(loads: 124, join: 336, leave: 530, barWidth: 124)
        static let narrow = Columns(loads: 102, join: 188, leave: 272, barWidth: 72)
    }

    private static let maxBars = 24
    /// Shown in a row until it has results.
    private static let explanations = [
        "ring": "Servers have points on a circle. A key belongs to the next point.",
        "bounded": "Like the ring, but a full server passes keys on to the next one.",
        "jump": "Servers are numbered. A key stays, or jumps to a newly added number.",
        "rendezvous": "Each server gets a score for the key. The highest score wins.",
        "modulo": "The key's hash is divided by the number of servers. The remainder decides.",
    ]

    package static func subjects(in sandbox: Sandbox) -> [String] {
        sandbox.platform.elastic.hasComparedHashings ? ["comparison"] : []
    }

    package init(_ sandbox: Sandbox, focus: Focus) { schemes = sandbox.platform.elastic.hashingSnapshots }

    private var nodes: Int? { schemes.lazy.compactMap(\.nodes).first }
    private var leavingNode: Int? { schemes.lazy.compactMap(\.leavingNode).first }

    package func draw(on canvas: Canvas, target: HashingScene?) {
        let failure = leavingNode.map { "when server \($0) fails" } ?? "when a server fails"
        let columns: Columns = canvas.pick(.wide, narrow: .narrow)
        let headings: [(String, String)] = canvas.pick(
            [
                ("Keys on each server", "the fullest one vs. the average"), ("Keys that move", "when a server joins"),
                ("Keys that move", failure),
            ], narrow: [("Fullest", "vs. average"), ("Moved", "by a join"), ("Moved", "by a failure")])
        for (left, (title, detail)) in zip([columns.loads, columns.join, columns.leave], headings) {
            let point = Point(left, canvas.pick(18, narrow: 15))
            canvas.labels(title, detail, at: point, maxWidth: canvas.pick(186, narrow: 82))
        }
        let rows: Rect = canvas.pick(Rect(0, 42, 720, 258), narrow: Rect(0, 34, 352, 198))
        for (index, box) in rows.rows(schemes.count, gap: canvas.pick(6, narrow: 4)).enumerated() {
            draw(schemes[index], in: box, columns, ink: .owner(index), on: canvas)
        }
    }

    private func draw(_ scheme: HashingSnapshot, in box: Rect, _ columns: Columns, ink: Ink, on canvas: Canvas) {
        canvas.part(
            scheme.name, label: Self.cells(of: scheme).joined(separator: ", "), ink: ink,
            commands: commands(for: scheme)
        ) {
            canvas.frame(box, scheme.nodes == nil ? .planned : .normal)
            let points = scheme.virtualNodes.map { "\($0) points" } ?? ""
            let name: Point = box.left.moved(canvas.pick(14, narrow: 8), 0)
            canvas.labels(scheme.name, points, at: name, maxWidth: canvas.pick(100, narrow: 90))
            guard let imbalance = scheme.imbalance else {
                return drawExplanation(of: scheme, at: Point(columns.loads, box.centre.y), on: canvas)
            }
            // In the narrow layout, each figure is above its bar.
            let loads: Rect = canvas.pick(
                Rect(columns.loads, box.y + 7, columns.barWidth, box.height - 14),
                narrow: Rect(columns.loads, box.y + 17, columns.barWidth, box.height - 21))
            drawLoads(scheme.loads, in: loads, ink, on: canvas)
            let point = canvas.pick(Point(loads.maxX + 8, box.centre.y), narrow: Point(loads.x, box.y + 10))
            canvas.text("+" + Figure.percent(imbalance), at: point, maxWidth: 70, key: "excess")
            func track(_ left: Double) -> Rect {
                canvas.pick(
                    Rect(left, box.centre.y - 7, columns.barWidth, 14),
                    narrow: Rect(left, box.y + 21, columns.barWidth, 9))
            }
            drawMoved(scheme.movedOnJoin, in: track(columns.join), ink, key: "join", on: canvas)
            drawMoved(scheme.movedOnLeave, in: track(columns.leave), ink, key: "leave", on: canvas)
        }
    }

    private func drawExplanation(of scheme: HashingSnapshot, at start: Point, on canvas: Canvas) {
        let text: String = Self.explanations[scheme.name] ?? ""
        if canvas.isNarrow {
            canvas.paragraph(text, at: start.moved(-3, -8), width: 251, maxLines: 2)
        } else {
            canvas.text(text, at: start, .body, .dim, maxWidth: 586)
        }
    }

    /// The mean is at the same height in every row, so that the rows can be compared.
    private func drawLoads(_ loads: [Int], in box: Rect, _ ink: Ink, on canvas: Canvas) {
        let mean = max(1, Double(loads.reduce(0, +)) / Double(max(loads.count, 1)))
        let shown = loads.count > Self.maxBars ? loads.sorted().evenSample(Self.maxBars) : loads
        for (index, column) in box.columns(shown.count, gap: canvas.pick(2, narrow: 1)).enumerated() {
            let height = min(box.height, box.height * 0.6 * Double(shown[index]) / mean)
            canvas.rect(
                Rect(column.x, box.maxY - height, column.width, height), .solid, ink, radius: 1.5, key: "n\(index)")
        }
    }

    private func drawMoved(_ share: Double?, in track: Rect, _ ink: Ink, key: String, on canvas: Canvas) {
        canvas.rect(track, share == nil ? .dashed : .solid, .rule)
        guard let share else { return }
        canvas.rect(Rect(track.x, track.y, track.width * share, track.height), .solid, ink, key: key)
        let figure: Point = canvas.pick(track.right.moved(8, 0), narrow: Point(track.x, track.y - 11))
        canvas.text(Figure.percent(share), at: figure, maxWidth: 52, key: key + "-text")
        guard let limit = canvas.goal(for: "moved")?.limit, (0...100).contains(limit) else { return }
        let mark = track.left.moved(track.width * limit / 100, 0)
        let reach: Double = canvas.pick(13, narrow: 8)
        canvas.stroke(.line(mark.moved(0, -reach), mark.moved(0, reach)), .text, .dashed, width: 1)
    }

    private func commands(for scheme: HashingSnapshot) -> [SceneCommand] {
        guard let nodes else { return [] }
        let options: ShellCode = "hashes: \([scheme.name]), nodes: \(nodes)"
        var commands: [SceneCommand] = []
        if nodes > 1 {
            commands.append(
                SceneCommand("Let a server fail", "rebalancer.compare({ \(options), leaves: \(leavingNode ?? 1) })"))
        }
        if let points = scheme.virtualNodes {
            let code: ShellCode = "rebalancer.compare({ \(options), virtualNodes: \(min(points * 2, 1_000)) })"
            commands.append(SceneCommand("Try more points on the ring", code, needsValue: true))
        }
        return commands
    }

    private static func cells(of scheme: HashingSnapshot) -> [String] {
        [scheme.name]
            + [scheme.imbalance, scheme.movedOnJoin, scheme.movedOnLeave].map {
                $0.map(Figure.percent) ?? "not compared"
            }
    }

    package var caption: String {
        guard let nodes else { return "Run rebalancer.compare to fill in a row for each hash function." }
        return "Each function places the same keys on \(nodes) servers. Shorter bars mean fewer keys to move."
    }

    package var headlines: [Headline] {
        nodes.map { [Headline("\($0)", "Servers before the change")] } ?? []
    }

    package var tables: [SceneTable] {
        let columns = ["function", "fullest vs. average", "moved by a join", "moved by a failure"]
        return [SceneTable("Hash functions", columns: columns, rows: schemes.map(Self.cells))]
    }

    package var level: Level? { nil }

    package func events(since earlier: HashingScene) -> [SceneEvent] { [] }
}
