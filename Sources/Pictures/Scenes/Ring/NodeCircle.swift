import CloudPlatform
import ElasticModel
import LabViews
import Wording

/// The nodes in a circle, with their heartbeats to the monitor or their gossip with each other. Many nodes form a grid.
struct NodeCircle {
    typealias Member = StoreSnapshot.Member

    let scene: RingScene
    let layout: SceneLayout

    private var centre: Point { layout.bounds.centre }
    private var monitor: Rect { layout.pick(Rect(centre: centre, 164, 84), narrow: Rect(centre: centre, 148, 64)) }
    private var discRadius: Double { layout.pick(18, narrow: 13) }
    private var maxInCircle: Int { layout.pick(10, narrow: 8) }

    private var store: StoreSnapshot { scene.store }
    private var showsGossip: Bool { scene.aspect == .gossip }
    private var seats: Int { store.members.count + scene.planned.count }

    func draw(on canvas: Canvas) {
        guard seats <= maxInCircle else { return drawGrid(on: canvas) }
        if showsGossip { drawGossip(on: canvas) } else { drawHeartbeats(on: canvas) }
        for (seat, member) in store.members.enumerated() {
            part(member, on: canvas) {
                let place = place(seat)
                drawDisc(member, at: place, radius: discRadius, on: canvas)
                let note = history(of: member) ?? (text: detail(of: member), ink: member.condition.ink)
                if member.process == .running, note.ink == .warning {
                    canvas.stroke(.arc(place, radius: discRadius * 1.33, from: 0, to: 1), .warning, .dashed, width: 4)
                }
                drawLabels(member.name, note.text, note.ink, beside: place, on: canvas)
            }
        }
        for (index, name) in scene.planned.enumerated() {
            let place = place(store.members.count + index)
            let commands = RingMenus(store).add(name, withSeed: showsGossip)
            canvas.part("planned-\(name)", name: name, label: "\(name), not added yet", commands: commands) {
                canvas.circle(place, radius: discRadius, .dashed, .dim)
                drawLabels(name, "not added yet", .dim, beside: place, on: canvas)
            }
        }
    }

    private func place(_ seat: Int) -> Point {
        guard layout == .wide else {
            // An arch above the middle and one below it leave room for labels of equal width.
            let upper: Int = (seats + 1) / 2
            let isUpper: Bool = seat < upper
            let cells: [Rect] = layout.bounds.columns(isUpper ? upper : seats - upper, gap: 0)
            let x: Double = cells[isUpper ? seat : seats - 1 - seat].centre.x
            let distance: Double = 66 - (x - centre.x) * (x - centre.x) / 620
            return Point(x, centre.y + (isUpper ? -distance : distance))
        }
        let point = centre.onCircle(radius: 122, turn: (Double(seat) + 0.5) / Double(seats))
        return Point(centre.x + (point.x - centre.x) * 1.62, point.y)
    }

    private func location(of id: Int) -> Point? { store.members.firstIndex { $0.id == id }.map(place) }

    private func part(_ member: Member, on canvas: Canvas, _ body: () -> Void) {
        canvas.part(
            "node-\(member.id)", name: member.name, label: "\(member.name), \(detail(of: member))", ink: member.ink,
            commands: RingMenus(store).node(member), body)
    }

    private func detail(of member: Member) -> String {
        if member.isJoining { return scene.gossipStatus(at: member) }
        if member.process == .running {
            return showsGossip && store.rumour != nil ? scene.gossipStatus(at: member) : "active"
        }
        if showsGossip || member.process == .starting { return member.state }
        let verdict: String = member.isActive ? "silent \(member.silence)" : "inactive"
        return layout == .narrow && seats > 6 ? verdict : "\(member.state), \(verdict)"
    }

    private func history(of member: Member) -> (text: String, ink: Ink)? {
        guard !showsGossip, let outage = scene.pastOutage(of: member) else { return nil }
        guard outage.beganAsPause else { return ("was down \(Figure.span(seconds: outage.seconds.rounded()))", .text) }
        let cause = layout.pick("paused, ", narrow: "")
        return outage.wasRestarted ? (cause + "restarted", .warning) : (cause + "resumed", .dim)
    }

    private func drawLabels(_ title: String, _ detail: String, _ ink: Ink, beside place: Point, on canvas: Canvas) {
        guard layout == .wide else {
            let point: Point = place.moved(0, place.y < centre.y ? -36 : 35)
            let width: Double = layout.bounds.width / Double((seats + 1) / 2) - 1
            return canvas.labels(title, detail, at: point, detailInk: ink, anchor: .middle, maxWidth: width)
        }
        let isLeft = place.x < centre.x - 1
        // A node at the very bottom has neighbours close by on both sides.
        let width: Double = seats > 8 && abs(place.x - centre.x) < 1 ? 80 : 130
        let point = place.moved(isLeft ? -31 : 31, 0)
        canvas.labels(title, detail, at: point, detailInk: ink, anchor: isLeft ? .end : .start, maxWidth: width)
    }

    /// Draws a node. An arc around it shows the time since its last heartbeat, and closes at the timeout.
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
            let line = Path.line(place.toward(centre, distance: discRadius + 10), centre)
            canvas.stroke(line, .rule, isBeating ? .solid : .dashed, key: "line-\(member.id)")
            guard isBeating else { continue }
            // The pulse starts at each heartbeat and has reached the monitor before the next one.
            let pulse = place.toward(centre, distance: discRadius + 12).toward(
                centre, share: min(member.silentSeconds / 5, 1))
            canvas.circle(pulse, radius: 4.5, .solid, member.ink, key: "pulse-\(member.id)")
        }
        drawMonitor(in: monitor, on: canvas)
    }

    private var health: String { store.isHealthy ? "healthy" : "not healthy" }

    /// Draws one cell per member, and a mark at the number of active nodes needed for health.
    private func drawMonitor(in box: Rect, on canvas: Canvas) {
        let label = "Monitor: \(store.activeCount) of \(scene.joinedCount) nodes are active, \(health)"
        canvas.part("monitor", label: label, commands: RingMenus(store).monitor) {
            let ink: Ink = store.isHealthy ? .good : .failure
            let margin: Double = layout.pick(16, narrow: 11.5)
            canvas.rect(box, store.isHealthy ? .outline : .tinted, store.isHealthy ? .rule : .failure, radius: 12)
            canvas.text(
                "Monitor", at: box.top.moved(0, margin), .bold, anchor: .middle, maxWidth: box.width, key: "title")
            let cells = Rect(box.x + 14, box.y + 2 * margin, box.width - 28, 16).columns(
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
            canvas.text(text, at: box.bottom.moved(0, -margin), .small, ink, anchor: .middle, maxWidth: box.width - 8)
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
            let word: String = isSilent ? layout.pick("silent seed", narrow: "silent") : "seed"
            let point: Point = newcomer.toward(end, share: layout.pick(0.7, narrow: 0.55))
            if canvas.isFree(Canvas.box(of: word, at: point, .small, anchor: .middle)) {
                canvas.pill(word, at: point, isSilent ? .failure : .dim, maxWidth: 90, key: "seed-\(seed.id)")
            }
            if seed.id == rumour.seeds.dropFirst().first { break }
        }
        for link in rumour.exchanges where rumour.isSpreading {
            guard let from = location(of: link.from), let to = location(of: link.to) else { continue }
            let hasNews = [link.from, link.to].contains { rumour.knownBy.contains($0) || $0 == rumour.newcomer }
            canvas.arrow(
                from.toward(to, distance: discRadius + 6), to.toward(from, distance: discRadius + 6),
                hasNews ? .accent : .dim)
        }
    }

    private func drawGrid(on canvas: Canvas) {
        let (shown, hidden) = scene.selection(limit: layout.pick(36, narrow: 15))
        let columns: Int = layout.pick(6, narrow: 3)
        let area = Rect(0, 0, layout.bounds.width, layout.bounds.height - layout.pick(30, narrow: 34))
        let rows = area.rows((shown.count + columns - 1) / columns, gap: 4, maxHeight: 60)
        for (member, cell) in zip(shown, rows.flatMap { $0.columns(columns, gap: 4) }) {
            part(member, on: canvas) {
                drawDisc(member, at: cell.left.moved(15, 0), radius: 10, on: canvas)
                let detail = member.process == .running ? detail(of: member) : member.state
                canvas.labels(
                    member.name, detail, at: cell.left.moved(34, 0), detailInk: member.condition.ink,
                    maxWidth: cell.width - 36)
            }
        }
        let status = "The store is \(health). It needs \(store.neededCount) active nodes."
        canvas.text(
            status, at: Point(4, area.maxY + layout.pick(18, narrow: 26)), .small, store.isHealthy ? .good : .failure,
            maxWidth: layout.pick(380, narrow: 348))
        guard !hidden.isEmpty else { return }
        let (text, ink) = RingScene.summary(ofHidden: hidden)
        canvas.text(
            text, at: layout.pick(Point(716, 288), narrow: Point(4, area.maxY + 10)), .small, ink,
            anchor: layout.pick(.end, narrow: .start), maxWidth: 320)
    }
}
