import CloudPlatform
package import LabSandbox
import LabViews

/// The results of `rebalancer.compare`: for each hash function, how evenly it spreads keys and how many it moves.
package struct HashingScene: Scene {
    package static let kind = "hashing"
    package static let title = "Hash functions"
    package static let keywords = ["rebalancer.compare"]

    private let schemes: [HashingSnapshot]

    private static let rows = Rect(0, 42, 720, 258)
    private static let loadsLeft = 124.0
    private static let joinLeft = 336.0
    private static let leaveLeft = 530.0
    private static let barWidth = 124.0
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
        sandbox.platform.hasComparedHashings ? ["comparison"] : []
    }

    package init(_ sandbox: Sandbox, focus: Focus) { schemes = sandbox.platform.hashingSnapshots }

    private var nodes: Int? { schemes.lazy.compactMap(\.nodes).first }
    private var leaver: Int? { schemes.lazy.compactMap(\.leaver).first }

    package func draw(on canvas: Canvas, target: HashingScene?) {
        let failure = leaver.map { "when server \($0) fails" } ?? "when a server fails"
        let headings = [
            (Self.loadsLeft, "Keys on each server", "fullest, above the mean"),
            (Self.joinLeft, "Keys that move", "when a server joins"), (Self.leaveLeft, "Keys that move", failure),
        ]
        for (left, title, detail) in headings { canvas.labels(title, detail, at: Point(left, 18), maxWidth: 186) }
        for (index, box) in Self.rows.rows(schemes.count, gap: 6).enumerated() {
            draw(schemes[index], in: box, ink: .owner(index), on: canvas)
        }
    }

    private func draw(_ scheme: HashingSnapshot, in box: Rect, ink: Ink, on canvas: Canvas) {
        canvas.part(
            scheme.name, label: Self.cells(of: scheme).joined(separator: ", "), ink: ink,
            commands: commands(for: scheme)
        ) {
            canvas.frame(box, scheme.nodes == nil ? .planned : .normal)
            let points = scheme.virtualNodes.map { "\($0) points" } ?? ""
            canvas.labels(scheme.name, points, at: box.left.moved(14, 0), maxWidth: 100)
            guard let imbalance = scheme.imbalance else {
                let start = Point(Self.loadsLeft, box.centre.y)
                canvas.text(Self.explanations[scheme.name] ?? "", at: start, .body, .dim, maxWidth: 586)
                return
            }
            drawLoads(
                scheme.loads, in: Rect(Self.loadsLeft, box.y + 7, Self.barWidth, box.height - 14), ink, on: canvas)
            let point = Point(Self.loadsLeft + Self.barWidth + 8, box.centre.y)
            canvas.text("+" + Figure.percent(imbalance), at: point, maxWidth: 70, key: "excess")
            drawMoved(scheme.movedOnJoin, at: Point(Self.joinLeft, box.centre.y), ink, key: "join", on: canvas)
            drawMoved(scheme.movedOnLeave, at: Point(Self.leaveLeft, box.centre.y), ink, key: "leave", on: canvas)
        }
    }

    /// The mean is at the same height in every row, so that the rows can be compared.
    private func drawLoads(_ loads: [Int], in box: Rect, _ ink: Ink, on canvas: Canvas) {
        let mean = max(1, Double(loads.reduce(0, +)) / Double(max(loads.count, 1)))
        let shown = loads.count > Self.maxBars ? loads.sorted().evenSample(Self.maxBars) : loads
        for (index, column) in box.columns(shown.count, gap: 2).enumerated() {
            let height = min(box.height, box.height * 0.6 * Double(shown[index]) / mean)
            canvas.rect(
                Rect(column.x, box.maxY - height, column.width, height), .solid, ink, radius: 1.5, key: "n\(index)")
        }
    }

    private func drawMoved(_ share: Double?, at left: Point, _ ink: Ink, key: String, on canvas: Canvas) {
        let track = Rect(left.x, left.y - 7, Self.barWidth, 14)
        canvas.rect(track, share == nil ? .dashed : .solid, .rule)
        guard let share else { return }
        canvas.rect(Rect(track.x, track.y, track.width * share, track.height), .solid, ink, key: key)
        canvas.text(Figure.percent(share), at: track.right.moved(8, 0), maxWidth: 52, key: key + "-text")
        guard let limit = canvas.goal(for: "moved")?.limit, (0...100).contains(limit) else { return }
        let mark = left.moved(track.width * limit / 100, 0)
        canvas.stroke(.line(mark.moved(0, -13), mark.moved(0, 13)), .text, .dashed, width: 1)
    }

    private func commands(for scheme: HashingSnapshot) -> [SceneCommand] {
        guard let nodes else { return [] }
        let options: ShellCode = "hashes: \([scheme.name]), nodes: \(nodes)"
        var commands: [SceneCommand] = []
        if nodes > 1 {
            commands.append(
                SceneCommand("Let a server fail", "rebalancer.compare({ \(options), leaves: \(leaver ?? 1) })"))
        }
        if let points = scheme.virtualNodes {
            let code: ShellCode = "rebalancer.compare({ \(options), virtualNodes: \(min(points * 2, 1_000)) })"
            commands.append(SceneCommand("Try more points on the ring", code))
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
        nodes.map { [Headline("\($0)", "servers before the change")] } ?? []
    }

    package var tables: [SceneTable] {
        let columns = ["function", "fullest above the mean", "moved by a join", "moved by a failure"]
        return [SceneTable("Hash functions", columns: columns, rows: schemes.map(Self.cells))]
    }

    package var level: Level? { nil }

    package func events(since earlier: HashingScene) -> [SceneEvent] { [] }
}
