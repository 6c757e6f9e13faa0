import CloudPlatform
import LabViews

/// The nodes in a circle, with their heartbeats to the monitor or their gossip with each other. Many nodes form a grid.
struct NodeCircle {
    typealias Member = StoreSnapshot.Member

    let scene: RingScene

    private static let centre = Point(360, 150)
    private static let monitor = Rect(centre: centre, 164, 84)
    private static let discRadius = 18.0
    private static let maxInCircle = 10
    private static let maxInGrid = 36

    private var store: StoreSnapshot { scene.store }
    private var showsGossip: Bool { scene.aspect == .gossip }
    private var seats: Int { store.members.count + scene.planned.count }

    func draw(on canvas: Canvas) {
        guard seats <= Self.maxInCircle else { return drawGrid(on: canvas) }
        if showsGossip { drawGossip(on: canvas) } else { drawHeartbeats(on: canvas) }
        for (seat, member) in store.members.enumerated() {
            part(member, on: canvas) {
                let place = place(seat)
                drawDisc(member, at: place, radius: Self.discRadius, on: canvas)
                drawLabels(member.name, detail(of: member), member.condition.ink, beside: place, on: canvas)
            }
        }
        for (index, name) in scene.planned.enumerated() {
            let place = place(store.members.count + index)
            let commands = RingMenus(store).add(name, withSeed: showsGossip)
            canvas.part("planned-\(name)", name: name, label: "\(name), not added yet", commands: commands) {
                canvas.circle(place, radius: Self.discRadius, .dashed, .dim)
                drawLabels(name, "not added yet", .dim, beside: place, on: canvas)
            }
        }
    }

    private func place(_ seat: Int) -> Point {
        let point = Self.centre.onCircle(radius: 122, turn: (Double(seat) + 0.5) / Double(seats))
        return Point(Self.centre.x + (point.x - Self.centre.x) * 1.62, point.y)
    }

    private func location(of id: Int) -> Point? { store.members.firstIndex { $0.id == id }.map(place) }

    private func part(_ member: Member, on canvas: Canvas, _ body: () -> Void) {
        canvas.part(
            "node-\(member.id)", name: member.name, label: "\(member.name), \(detail(of: member))", ink: member.ink,
            commands: RingMenus(store).node(member), body)
    }

    private func detail(of member: Member) -> String {
        if member.isJoining { return scene.news(at: member) }
        if member.process == .running { return showsGossip && store.rumour != nil ? scene.news(at: member) : "active" }
        if showsGossip || member.process == .starting { return member.state }
        return member.isActive ? "\(member.state), silent \(member.silence)" : "\(member.state), inactive"
    }

    private func drawLabels(_ title: String, _ detail: String, _ ink: Ink, beside place: Point, on canvas: Canvas) {
        let isLeft = place.x < Self.centre.x - 1
        // A node at the very bottom has neighbours close by on both sides.
        let width: Double = seats > 8 && abs(place.x - Self.centre.x) < 1 ? 80 : 130
        let point = place.moved(isLeft ? -31 : 31, 0)
        canvas.labels(title, detail, at: point, detailInk: ink, anchor: isLeft ? .end : .start, maxWidth: width)
    }

    /// Silence fills an arc around the disc, which closes at the time-out.
    private func drawDisc(_ member: Member, at place: Point, radius: Double, on canvas: Canvas) {
        var isUnaware = false
        if showsGossip, let rumour = store.rumour {
            isUnaware = member.id != rumour.newcomer && !rumour.knownBy.contains(member.id)
        }
        NodeDisc.draw(member, at: place, radius: radius, isHollow: isUnaware, on: canvas)
        guard member.process != .running, !member.isJoining else { return }
        let (outer, share) = (radius * 1.33, min(member.silentSeconds / store.timeoutSeconds, 1))
        canvas.stroke(.arc(place, radius: outer, from: 0, to: 1), .rule, width: radius / 4.5)
        let ink: Ink = member.isActive ? .warning : .failure
        canvas.stroke(.arc(place, radius: outer, from: 0, to: share), ink, width: radius / 4.5)
    }

    private func drawHeartbeats(on canvas: Canvas) {
        for (seat, member) in store.members.enumerated() where !member.isJoining {
            let (place, isBeating) = (place(seat), member.process == .running)
            let line = Path.line(place.toward(Self.centre, distance: 28), Self.centre)
            canvas.stroke(line, .rule, isBeating ? .solid : .dashed, key: "line-\(member.id)")
            guard isBeating else { continue }
            // The pulse starts at each heartbeat and has reached the monitor before the next one.
            let pulse = place.toward(Self.centre, distance: 30).toward(
                Self.centre, share: min(member.silentSeconds / 5, 1))
            canvas.circle(pulse, radius: 4.5, .solid, member.ink, key: "pulse-\(member.id)")
        }
        drawMonitor(in: Self.monitor, on: canvas)
    }

    private var health: String { store.isHealthy ? "healthy" : "not healthy" }

    /// One cell for each member, and a mark after as many as are needed.
    private func drawMonitor(in box: Rect, on canvas: Canvas) {
        let label = "Monitor: \(store.activeCount) of \(scene.joinedCount) nodes are active, \(health)"
        canvas.part("monitor", label: label, commands: RingMenus(store).monitor) {
            let ink: Ink = store.isHealthy ? .good : .failure
            canvas.rect(box, store.isHealthy ? .outline : .tinted, store.isHealthy ? .rule : .failure, radius: 12)
            canvas.text("Monitor", at: box.top.moved(0, 16), .bold, anchor: .middle, maxWidth: box.width)
            let cells = Rect(box.x + 14, box.y + 32, box.width - 28, 16).columns(
                scene.joinedCount, gap: 4, maxWidth: 18)
            for (index, cell) in cells.enumerated() {
                let isActive = index < store.activeCount
                canvas.rect(
                    cell, isActive ? .solid : .dashed, isActive ? ink : .failure, radius: 3, key: "cell-\(index)")
            }
            if let needed = cells.prefix(store.neededCount).last {
                canvas.stroke(
                    .line(Point(needed.maxX + 2, needed.y - 5), Point(needed.maxX + 2, needed.maxY + 5)), .text)
            }
            let text = "\(health), needs \(store.neededCount)"
            canvas.text(text, at: box.bottom.moved(0, -16), .small, ink, anchor: .middle, maxWidth: box.width - 8)
        }
    }

    private func drawGossip(on canvas: Canvas) {
        let places = store.members.indices.filter { !store.members[$0].isJoining }.map(place)
        var mesh = Path()
        for (index, one) in places.enumerated() {
            for other in places[..<index] { mesh += .line(one, other) }
        }
        canvas.stroke(mesh, .rule, width: 0.6)
        guard let rumour = store.rumour, let newcomer = location(of: rumour.newcomer) else { return }
        for seed in store.members where rumour.seeds.contains(seed.id) {
            guard let end = location(of: seed.id) else { continue }
            let isSilent = seed.process != .running
            canvas.stroke(.line(newcomer, end), isSilent ? .failure : .dim, .dashed)
            canvas.pill(
                isSilent ? "silent seed" : "seed", at: newcomer.toward(end, share: 0.7), isSilent ? .failure : .dim,
                maxWidth: 90, key: "seed-\(seed.id)")
            if seed.id == rumour.seeds.dropFirst().first { break }
        }
        for link in rumour.exchanges where rumour.isSpreading {
            guard let from = location(of: link.from), let to = location(of: link.to) else { continue }
            let hasNews = [link.from, link.to].contains { rumour.knownBy.contains($0) || $0 == rumour.newcomer }
            canvas.arrow(from.toward(to, distance: 24), to.toward(from, distance: 24), hasNews ? .accent : .dim)
        }
    }

    private func drawGrid(on canvas: Canvas) {
        let (shown, hidden) = scene.selection(limit: Self.maxInGrid)
        let rows = Rect(0, 0, 720, 270).rows((shown.count + 5) / 6, gap: 4, maxHeight: 60)
        for (member, cell) in zip(shown, rows.flatMap { $0.columns(6, gap: 4) }) {
            part(member, on: canvas) {
                drawDisc(member, at: cell.left.moved(15, 0), radius: 10, on: canvas)
                let detail = member.process == .running ? detail(of: member) : member.state
                canvas.labels(
                    member.name, detail, at: cell.left.moved(34, 0), detailInk: member.condition.ink,
                    maxWidth: cell.width - 36)
            }
        }
        let status = "The store is \(health). It needs \(store.neededCount) active nodes."
        canvas.text(status, at: Point(4, 288), .small, store.isHealthy ? .good : .failure, maxWidth: 380)
        guard !hidden.isEmpty else { return }
        let (text, ink) = RingScene.summary(ofHidden: hidden)
        canvas.text(text, at: Point(716, 288), .small, ink, anchor: .end, maxWidth: 320)
    }
}
