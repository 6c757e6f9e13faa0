import CloudPlatform
import LabViews
import Wording

/// Loads on the left, pools in the middle, and the members that they connect to on the right.
///
/// The narrow layout has the loads above the pools.
struct PoolsDrawing {
    private let scene: PoolsScene
    private let target: PoolsScene?
    private let canvas: Canvas
    private let loads: [(load: PoolsSnapshot.Load, box: Rect)]
    private let cards: [PoolCard]
    private let outlines: [(name: String, box: Rect)]
    private let servers: [(server: PoolsSnapshot.Server, box: Rect)]

    private var bendEnd: Double { canvas.pick(140, narrow: 24) }
    /// Without a load, every connection would be spare.
    private var isOversized: Bool { canvas.misses("surplus") && scene.isRunning }

    private static func loadBoxes(_ count: Int, on canvas: Canvas) -> [Rect] {
        canvas.pick(
            Rect(0, 34, 104, 194).rows(count, gap: 20, maxHeight: 52),
            narrow: Rect(0, 0, count > 1 ? 240 : 116, 34).columns(count, gap: 4))
    }

    private static func serverBoxes(of scene: PoolsScene, on canvas: Canvas) -> [Rect] {
        let area: Rect = canvas.pick(Rect(548, 2, 170, 238), narrow: Rect(258, 2, 92, 198))
        let servers = scene.pools.servers
        guard !canvas.isNarrow, let cores = scene.cores else {
            return area.rows(servers.count, gap: canvas.pick(9, narrow: 4), maxHeight: canvas.pick(74, narrow: 64))
        }
        var top: Double = area.y
        return servers.map { server in
            let box = Rect(area.x, top, area.width, server.host == cores.host ? 48 + CorePanel.height : 42)
            top = box.maxY + 9
            return box
        }
    }

    init(scene: PoolsScene, target: PoolsScene?, canvas: Canvas) {
        (self.scene, self.target, self.canvas) = (scene, target, canvas)
        let pools = scene.pools
        let known = pools.clients.map(\.name) + scene.planned
        let wanted = (target?.pools.clients.map(\.name) ?? []).filter { !known.contains($0) }
        let missing = (scene.planned + wanted).prefix(3 - pools.clients.count)
        let count = pools.clients.count + missing.count
        let boxes = canvas.pick(Rect(270, 2, 240, 238), narrow: Rect(86, 45, 154, 155))
            .rows(count, gap: canvas.pick(10, narrow: 4), maxHeight: 136)
        cards = zip(pools.clients, boxes).map {
            PoolCard($0, box: $1, rowCount: PoolCard.rowCount(of: $0, cards: count, on: canvas))
        }
        outlines = zip(missing, boxes.dropFirst(cards.count)).map { ($0, $1) }
        loads = zip(pools.loads, Self.loadBoxes(pools.loads.count, on: canvas)).map { ($0, $1) }
        servers = zip(pools.servers, Self.serverBoxes(of: scene, on: canvas)).map { ($0, $1) }
    }

    func draw() {
        for card in cards { canvas.group("lanes-" + card.client.name) { drawLanes(of: card) } }
        for card in cards { canvas.group("queues-" + card.client.name) { drawQueues(of: card) } }
        for (place, (load, box)) in loads.enumerated() { draw(load, ink: PoolCard.ink(ofLoad: place), in: box) }
        if loads.isEmpty { drawMissingLoad() }
        for card in cards {
            let wanted = target?.pools.clients.first { $0.name == card.client.name }?.maxPoolSize
            card.draw(on: canvas, goalSize: wanted == card.client.maxPoolSize ? nil : wanted, isOversized: isOversized)
        }
        for (name, box) in outlines { drawOutline(name, in: box) }
        for (server, box) in servers { draw(server, in: box) }
        scene.heap.draw(on: canvas, at: Point(0, canvas.pick(298, narrow: 217)))
        canvas.legend(
            legend, at: canvas.pick(Point(270, 268), narrow: Point(0, 226)), width: canvas.pick(450, narrow: 356))
        if scene.pools.omitted > 0 {
            canvas.textIfFree(
                "\(scene.pools.omitted) more not shown", at: canvas.pick(Point(270, 290), narrow: Point(352, 210)),
                .small,
                anchor: canvas.pick(.start, narrow: .end))
        }
    }

    private func draw(_ load: PoolsSnapshot.Load, ink: Ink, in box: Rect) {
        let commands = [SceneCommand("Show its figures", "pools.figures(\(load.name))")]
        let label = "\(load.name), \(load.detail), \(load.failed) failed"
        let outcome = load.isRunning ? load.detail : "\(Figure.whole(load.answered)) done"
        let detail = load.failed > 0 ? "\(Figure.whole(load.failed)) failed" : outcome
        let fits = TextStyle.bold.width(of: load.name) <= box.width - 10
        let isUnique = loads.count { $0.load.kind == load.kind } == 1
        let goal: SceneGoal? = goal(of: load)
        var detailInk: Ink = load.failed > 0 ? .failure : .dim
        if let goal { detailInk = goal.isMet ? .good : .failure }
        canvas.part("load-" + load.name, name: load.name, label: label, ink: ink, commands: commands) {
            canvas.rect(box, .tinted, ink, radius: 9, key: "box")
            canvas.labels(
                fits && !isUnique ? load.name : load.kind, goal?.figure ?? detail, at: box.centre, detailInk: detailInk,
                anchor: .middle, maxWidth: box.width - canvas.pick(10, narrow: 4))
            if detailInk == .failure { canvas.failureMark(at: Point(box.maxX - 7, box.y + 7), radius: 7) }
        }
    }

    /// The quantity that marks a load. One that is met is left out while the load is in trouble.
    private func goal(of load: PoolsSnapshot.Load) -> SceneGoal? {
        guard let goal = canvas.goal(for: load.kind), goal.figure != nil else { return nil }
        let hasNoServer = scene.pools.clients.contains { load.clients.contains($0.name) && $0.selecting > 0 }
        return goal.isMet && (load.failed > 0 || hasNoServer) ? nil : goal
    }

    private func drawMissingLoad() {
        let box = Self.loadBoxes(1, on: canvas)[0]
        for end in cards.map(\.box) + outlines.map(\.box) {
            canvas.stroke(lane(from: box, to: end.left.moved(0, PoolCard.laneOffset)), .rule, .dashed, width: 2)
        }
        canvas.group("no-load") { canvas.node(box, "Load", "none yet", border: .dim, fill: .dashed) }
    }

    private func drawOutline(_ name: String, in box: Rect) {
        let wanted = target?.pools.clients.first { $0.name == name }
        let detail = wanted.map { "goal: \(counted($0.maxPoolSize, "connection"))" } ?? "does not exist"
        let set: ShellCode = scene.pools.replicaSet.map { "replicaSet: \($0), " } ?? ""
        let create = SceneCommand(
            "Create this pool", "pools.create(\(name), { \(set)maxPoolSize: 10 })", needsValue: true)
        if let primary = servers.first(where: { $0.server.role == .primary }) {
            canvas.stroke(.lane(box.right.moved(0, PoolCard.laneOffset), primary.box.left), .rule, .dashed, width: 2)
        }
        canvas.part("planned-" + name, name: name, label: "\(name), \(detail)", commands: [create]) {
            canvas.node(box, name, detail, border: wanted == nil ? .dim : .accent, fill: .dashed)
        }
    }

    private func lane(from load: Rect, to end: Point) -> Path {
        guard canvas.isNarrow else { return .lane(load.right, end, bend: bendEnd - load.maxX) }
        let start = Point(load.x + 10, load.maxY)
        let turns: [Point] = load.x > 0 ? [start.moved(0, 6), Point(10, start.y + 6)] : []
        return .rounded([start] + turns + [Point(10, end.y), end])
    }

    private func drawLanes(of card: PoolCard) {
        for (pool, area) in card.rows {
            let (entry, exit) = (Point(card.box.x, area.centre.y), Point(card.box.maxX, area.centre.y))
            var rate = 0.0
            for (place, (load, box)) in loads.enumerated() where load.clients.contains(card.client.name) {
                let key = "\(place)-\(pool.host)"
                canvas.stroke(lane(from: box, to: entry), .rule, load.isRunning ? .solid : .dashed, width: 2, key: key)
                guard load.isRunning else { continue }
                let share = load.throughput / Double(card.rows.count * load.clients.count)
                let end = card.client.waiting > 0 ? Point(bendEnd, entry.y) : entry
                canvas.traffic(lane(from: box, to: end), rate: share, PoolCard.ink(ofLoad: place), key: "flow-" + key)
                rate += share
            }
            guard let (server, box) = servers.first(where: { $0.server.host == pool.host }) else { continue }
            let path = Path.lane(exit, box.left)
            let isOpen = pool.open > 0 && server.role != .down
            canvas.stroke(
                path, .rule, isOpen ? .solid : .dashed, width: isOpen ? 2 + min(Double(pool.open), 20) / 4 : 2,
                key: "to-" + pool.host)
            if isOpen { canvas.traffic(path, rate: rate, .dim, key: "flow-to-" + pool.host) }
        }
    }

    /// Requests that are waiting for server selection are added to the first row's queue.
    private func drawQueues(of card: PoolCard) {
        for (row, (pool, area)) in card.rows.enumerated() {
            let selecting = row == 0 ? card.client.selecting : 0
            guard pool.queued + selecting > 0 else { continue }
            let head = Point(card.box.x - 1, area.centre.y)
            let requests = pool.waiting + (row == 0 ? card.client.firstSelecting : [])
            canvas.group(pool.host) {
                let length = head.x - bendEnd
                canvas.queue(requests.map(\.dot), of: pool.queued + selecting, head: head, length: length)
                guard card.rows.count == 1 else { return }
                let words = selecting > 0 ? canvas.pick("wait for a server", narrow: "no server") : "wait in line"
                let isBlamed = loads.contains {
                    $0.load.clients.contains(card.client.name) && canvas.misses($0.load.kind)
                }
                let ink: Ink = isBlamed ? .failure : .dim
                canvas.textIfFree(words, at: head.moved(-4, -18), .small, ink, anchor: .end, key: "why")
            }
        }
    }

    private func draw(_ server: PoolsSnapshot.Server, in box: Rect) {
        let condition: Condition = server.role == .down ? .down : server.role == .starting ? .starting : .normal
        let connections = counted(server.connections, "connection")
        let label = "\(server.name), \(server.role.rawValue), \(connections)"
        canvas.part("server-" + server.host, name: server.name, label: label, commands: PoolMenus.server(server)) {
            canvas.frame(box, condition)
            guard !canvas.isNarrow else { return drawSummary(of: server, condition, in: box) }
            let hasCores = box.height > CorePanel.height
            let head = Rect(box.x, box.y, box.width, box.height - (hasCores ? CorePanel.height : 0))
            let isHigh = head.height >= 66
            let top = Point(box.x + 10, head.centre.y - (isHigh ? 22 : 9))
            canvas.text(server.name, at: top, .bold, maxWidth: 84, key: "title")
            let roleInk: Ink = server.role == .primary ? .accent : condition.ink
            canvas.text(
                server.role.rawValue, at: Point(box.maxX - 10, top.y), .small, roleInk, anchor: .end, maxWidth: 65,
                key: "role")
            if isHigh { drawGauge(of: server, in: Rect(top.x, top.y + 11, box.width - 20, 7)) }
            for (row, line) in details(of: server).prefix(isHigh ? 2 : 1).enumerated() {
                let point = top.moved(0, (isHigh ? 29 : 18) + Double(row) * 15)
                canvas.text(line.text, at: point, .small, line.ink, maxWidth: box.width - 20, key: "detail-\(row)")
            }
            guard hasCores, server.role != .down else { return }
            scene.cores?.draw(in: Rect(top.x, head.maxY, box.width - 20, CorePanel.height), on: canvas)
        }
    }

    /// Draws the name, the role and one figure. In a flat box, a problem replaces the role.
    private func drawSummary(of server: PoolsSnapshot.Server, _ condition: Condition, in box: Rect) {
        let role: (text: String, ink: Ink) = (server.role.rawValue, server.role == .primary ? .accent : condition.ink)
        var trouble: (text: String, ink: Ink)? = server.hasSlowDisk ? ("slow disk", .warning) : nil
        if server.staleReads > 0 { trouble = ("\(Figure.whole(server.staleReads)) stale", .failure) }
        let isHigh: Bool = box.height >= 58
        let lines: [(text: String, ink: Ink)] =
            isHigh ? [role, trouble ?? ("\(server.connections) open", .dim)] : [trouble ?? role]
        let top: Point = box.centre.moved(0, isHigh ? -20 : -7.5)
        canvas.text(server.name, at: top, .bold, anchor: .middle, maxWidth: box.width - 4, key: "title")
        for (row, line) in lines.enumerated() {
            canvas.text(
                line.text, at: top.moved(0, 15 * Double(row + 1)), .small, line.ink, anchor: .middle,
                maxWidth: box.width - 4, key: "detail-\(row)")
        }
        if isHigh { drawGauge(of: server, in: Rect(box.x + 8, top.y + 40, box.width - 16, 6)) }
    }

    /// The detail lines of a server, most important first.
    private func details(of server: PoolsSnapshot.Server) -> [(text: String, ink: Ink)] {
        let reads = Figure.whole(server.reads)
        var lines: [(text: String, ink: Ink)] = [
            server.staleReads > 0
                ? ("\(Figure.whole(server.staleReads)) of \(reads) reads stale", .failure)
                : (counted(server.connections, "connection"), .dim)
        ]
        if server.hasSlowDisk { lines.append(("slow disk", .warning)) }
        if server.reads > 0 { lines.append(("\(reads) \(inflected("read", for: server.reads)) answered", .dim)) }
        return lines
    }

    /// The open connections, out of those that the pools may open.
    private func drawGauge(of server: PoolsSnapshot.Server, in box: Rect) {
        let limit = canvas.goal(for: "connections")?.limit
        let scale = max(Double(server.capacity), limit ?? 0, 1)
        canvas.meter(box, share: Double(server.connections) / scale, .owner(1), key: "gauge")
        guard let limit, limit >= 0 else { return }
        let mark = Point(box.x + box.width * limit / scale, box.centre.y)
        canvas.stroke(.line(mark.moved(0, -6), mark.moved(0, 6)), .accent, width: 2, key: "limit")
    }

    private var legend: [LegendKey] {
        let inks: [Ink] = (0..<max(loads.count, 1)).map(PoolCard.ink(ofLoad:))
        return [
            LegendKey(symbols: inks.map { .cell(.solid, $0) }, words: "in use"),
            LegendKey(symbol: .cell(.outline, .dim), words: "idle"),
            LegendKey(symbol: .cell(.hatched, .dim), words: "opening"),
            isOversized
                ? LegendKey(symbol: .cell(.tinted, .failure), words: "spare")
                : LegendKey(symbol: .cell(.wash, .dim), words: "not opened"),
            LegendKey(symbols: inks.map { .dot(RequestDot(ink: $0)) }, words: "waiting"),
        ]
    }
}
