import TrafficModel
import Wording

/// Draws a service map: the links, the boxes on top of them, and then the links' labels where there is room.
struct MapDrawing {
    private let canvas: Canvas
    private let graph: MapGraph
    private let layout: MapLayout
    private let boxes: [(content: MapBox, box: Rect)]
    private let links: [(link: MapGraph.Link, route: [Point])]
    private let queues: [(dot: Point, ink: Ink)]
    /// The boxes and points of the links, which labels must not cover.
    private let obstacles: [Rect]
    /// The rate at which a link has its full width.
    private let maxRate: Double
    /// The rate of the call that the measure `load` describes.
    private let measuredRate: Double?

    init(scene: ServicesScene, canvas: Canvas) {
        let graph = MapGraph(scene.map, maxPerLayer: canvas.pick(4, narrow: 3)) {
            MapBox($0, in: scene, on: canvas).health.rawValue
        }
        self.canvas = canvas
        self.graph = graph
        measuredRate = scene.level(of: MapMeasure.load.rawValue)?.value
        var bounds = canvas.bounds
        if scene.keyPanel != nil { bounds.height -= KeyPanel.height(on: canvas) }
        let options = canvas.options
        let present = options.present as? ServicesScene ?? scene
        // A fork with another size must show its own. A check's run previews the learner's.
        let usable = present.steppers.filter { !options.hasMenus || scene.steppers.contains($0) }
        let steppers = options.isInteractive && options.allowsResizing ? usable : []
        let layout = MapLayout(graph, in: bounds, hasSteppers: !steppers.isEmpty, on: canvas)
        self.layout = layout
        boxes = layout.boxes.map { (MapBox(graph.nodes[$0.node], in: scene, steppers: steppers, on: canvas), $0.box) }
        links = graph.links.map { ($0, layout.route(of: $0)) }.filter { $0.1.count > 1 }
            .sorted { $0.0.health.rawValue < $1.0.health.rawValue }
        queues = canvas.isNarrow ? [] : boxes.filter { $0.content.stepper != nil }.flatMap(Self.queue)
        obstacles =
            boxes.map(\.box) + queues.map { Rect(centre: $0.dot, 8, 8) }
            + links.flatMap { layout.samples(of: $0.route) }.map { Rect(centre: $0, 7, 7) }
        maxRate = canvas.extent(of: .throughput, needed: graph.links.map(\.rate).reduce(scene.fullRate, max))
    }

    /// In front of a box that can be resized, a column of dots for each tripling of its backlog.
    private static func queue(_ content: MapBox, _ box: Rect) -> [(dot: Point, ink: Ink)] {
        let columns = [1, 10, 30, 100, 300].count { content.backlog >= $0 }
        return (0..<3 * columns).map { (index: Int) in
            let column = Double(index / 3)
            let row = Double(index % 3 - 1)
            return (box.left.moved(-7 - 8 * column, 8 * row), content.health.ink)
        }
    }

    /// Links in trouble are drawn on top of the others, and their labels are placed first.
    func draw() {
        for (link, route) in links {
            canvas.named(link.names) { canvas.group("link-\(link.from)-\(link.to)") { draw(link, along: route) } }
        }
        for (dot, ink) in queues { canvas.circle(dot, radius: 3.3, .solid, ink) }
        for (content, box) in boxes { content.draw(in: box, on: canvas) }
        for (link, route) in links.reversed() { canvas.named(link.names) { drawLabel(of: link, along: route) } }
        drawTimeSpan()
    }

    /// A task usually measures a longer time, so its figure can differ from the map's.
    private func drawTimeSpan() {
        let text = "last \(ServiceMapSnapshot.seconds) s"
        let point = Point(canvas.bounds.x + 2, layout.bounds.maxY - 8)
        guard isFree(Canvas.box(of: text, at: point, .small, anchor: .start)) else { return }
        canvas.text(text, at: point, .small, .dim, maxWidth: .infinity, key: "span")
    }

    private func isMeasured(_ link: MapGraph.Link) -> Bool { link.sender?.service != nil && link.rate == measuredRate }

    private func health(of link: MapGraph.Link) -> MapBox.Health {
        isMeasured(link) && canvas.exceeds("load", link.rate) ? .failing : link.health
    }

    private func draw(_ link: MapGraph.Link, along route: [Point]) {
        let health = health(of: link)
        let path = layout.path(through: route)
        let caller = link.sender
        let isCut = caller?.isBreakerOpen == true
        let width = isCut ? 2 : 2 + 10 * link.rate / maxRate
        let ink = health == .fine ? .rule : health.ink
        let isDashed = isCut || link.rate == 0 || caller?.isAsync == true
        canvas.stroke(path, ink, isDashed ? .dashed : .solid, width: caller?.isAsync == true ? 2 : width, key: "line")
        if link.rate > 0, !isCut {
            let spacing = min(60, 11 / (link.rate / maxRate).squareRoot())
            var dots = width >= 5 && !isDashed ? .card : ink
            if health == .fine { dots = .accent }
            canvas.flow(path, dots, spacing: spacing, size: dots == .card ? 3 : 5.5, key: "flow")
        }
        if caller?.breaker != nil { drawBreaker(at: lastMiddle(of: route), isOpen: isCut) }
    }

    /// A switch, as in a circuit diagram.
    private func drawBreaker(at centre: Point, isOpen: Bool) {
        let ink: Ink = isOpen ? .warning : .dim
        let radius = canvas.pick(isOpen ? 13.0 : 10, narrow: 9)
        let hinge = centre.moved(-radius * 0.55, isOpen ? radius * 0.2 : 0)
        let contact = hinge.moved(radius * 1.1, 0)
        canvas.circle(centre, radius: radius, isOpen ? .tinted : .outline, ink, key: "breaker")
        canvas.stroke(.line(hinge, isOpen ? contact.moved(-2, -radius * 0.7) : contact), ink, width: 2, key: "lever")
        for point in [hinge, contact] { canvas.circle(point, radius: 2, .solid, ink) }
    }

    private func lastMiddle(of route: [Point]) -> Point {
        route[route.count - 2].toward(route[route.count - 1], share: 0.5)
    }

    private func drawLabel(of link: MapGraph.Link, along route: [Point]) {
        guard let caller = link.caller else { return }
        let isGraded = isMeasured(link) && canvas.isGraded("load")
        let rate: String? = isGraded ? canvas.figure(link.rateText, of: "load", value: link.rate) : link.rateText
        let wordings = link.wordings(rate: rate, limit: isGraded ? canvas.goal(for: "load")?.limit : nil)
        for lines in wordings {
            let shown = canvas.pick(lines, narrow: [lines.joined(separator: caller.isBreakerOpen ? " " : ", ")])
            for (centres, anchor) in places(for: link, along: route, lines: shown.count) {
                let areas = zip(shown, centres).map { Canvas.box(of: $0, at: $1, .small, anchor: anchor) }
                guard areas.allSatisfy(isFree) else { continue }
                let label = "\(caller.name) to \(caller.target), \(wordings[0].joined(separator: " "))"
                let key = "label-\(link.from)-\(link.to)"
                return canvas.part(key, name: caller.name, label: label, commands: TrafficMenus.caller(caller)) {
                    for (line, (text, centre)) in zip(shown, centres).enumerated() {
                        canvas.text(
                            text, at: centre, .small, health(of: link).ink, anchor: anchor, maxWidth: .infinity,
                            key: "\(line)")
                    }
                }
            }
        }
    }

    private func isFree(_ area: Rect) -> Bool {
        layout.bounds.inset(-3, -3).contains(area) && canvas.isFree(area.inset(-2, 0))
            && !obstacles.contains(where: area.intersects)
    }

    /// Where the lines of a label could go, best first.
    private func places(for link: MapGraph.Link, along route: [Point], lines: Int) -> [([Point], Anchor)] {
        let middle = lastMiddle(of: route)
        if canvas.isNarrow {
            let sides: [([Point], Anchor)] = [12.0, 28].flatMap { distance -> [([Point], Anchor)] in
                [([middle.moved(distance, 0)], .start), ([middle.moved(-distance, 0)], .end)]
            }
            return middle.x < canvas.bounds.centre.x - 1 ? [sides[1], sides[0], sides[3]] : sides
        }
        let (start, end) = (route[0], route[route.count - 1])
        let lineHeight = 14.5
        let near = link.sender?.breaker == nil ? lineHeight : 21
        // The lines are on both sides of the link, above it, or below it.
        let offsets = [[-near, near], lines > 1 ? [-near - lineHeight, -near] : [-near], [near, near + lineHeight]]
        var points: [(Point, Anchor)] = [(end.moved(-6, 0), .end)]
        if graph.sharesTarget(link) { points = [(start.moved(6, 0), .start)] }
        for (from, to) in zip(route, route.dropFirst()) where abs(from.y - to.y) < 1 {
            points.insert((from.toward(to, share: 0.5), .middle), at: 0)
        }
        return points.flatMap { point, anchor in offsets.map { ($0.map { point.moved(0, $0) }, anchor) } }
    }
}

extension MapGraph.Link {
    /// The caller whose attempts travel along it.
    fileprivate var sender: ServiceMapSnapshot.Caller? { isLookup ? nil : caller }

    fileprivate var health: MapBox.Health {
        guard let sender else { return .fine }
        if sender.isBreakerOpen { return .strained }
        return sender.failsOften ? .failing : sender.isFailing || sender.isRetrying ? .strained : .fine
    }

    fileprivate var names: [String] {
        guard let caller else { return [] }
        let kinds = [
            caller.service == nil ? "clients" : "calls", sender?.breaker == nil ? nil : "breakers",
            sender?.isRetrying == true ? "retries" : nil, caller.isAsync ? "queues" : nil,
        ]
        return [caller.name] + kinds.compactMap(\.self)
    }

    fileprivate var rateText: String {
        (rate < 10 ? Figure.decimal(rate, places: 1) : Figure.whole(Int(rate.rounded()))) + "/s"
    }

    /// The lines of its label, in ever shorter wordings.
    fileprivate func wordings(rate figure: String?, limit: Double?) -> [[String]] {
        let rate: [String] = figure.map { [$0] } ?? []
        guard let sender else { return [rate] }
        if sender.isBreakerOpen, let state = sender.breaker?.words { return [["breaker", state], [state]] }
        if sender.isRetrying {
            let factor = sender.amplificationText
            return [rate + ["\(factor) load"], ["\(factor) load"], rate + [factor], [factor]]
        }
        if sender.isFailing, sender.service != nil, let share = sender.errorRate {
            let note = "\(Figure.percent(share)) fail"
            return [rate + [note], [note], rate]
        }
        if let limit { return [rate + ["goal: \(Figure.compact(limit))"], rate] }
        return sender.isAsync ? [rate + ["async"], rate] : [rate]
    }
}
