import TrafficModel
import Wording

/// What the box of a node on the service map says and offers.
struct MapBox {
    enum Health: Int {
        case fine, strained, failing

        var ink: Ink { [.dim, .warning, .failure][rawValue] }
    }

    private enum Gauge {
        /// The shares of the workers that are busy, and of those that are not waiting for a call.
        case workers(busy: Double, working: Double)
        case entries(fill: Double)
    }

    private(set) var key = ""
    private(set) var health = Health.fine
    /// The title's wordings, longest first.
    private var titles: [String] = []
    private var state = ""
    private var detail = ""
    private var gauge: Gauge?
    private var isDown = false
    private(set) var stepper: SizeStepper?
    private(set) var backlog = 0
    /// Further names for the spotlight.
    private var names: [String] = []
    private var commands: [SceneCommand] = []

    private static let cacheCells = 10

    init(_ node: MapGraph.Node, in scene: ServicesScene, steppers: [SizeStepper] = [], on canvas: Canvas) {
        switch node {
        case .clients(let clients): describe(clients, in: scene, on: canvas)
        case .cache(let cache, let call): describe(cache, of: call, on: canvas)
        case .service(let service):
            describe(service, in: scene, on: canvas)
            stepper = steppers.first { $0.service == service.name }
        case .balancer(let balancer):
            key = "balancer-" + balancer.name
            titles = [balancer.name]
            state = balancer.detail
            isDown = balancer.isDown
            health = isDown ? .failing : .fine
            commands = TrafficMenus.balancer(balancer)
        case .group(let nodes):
            let boxes = nodes.map { MapBox($0, in: scene, on: canvas) }
            key = "more"
            titles = ["\(nodes.count) more"]
            names = boxes.flatMap { $0.names + $0.titles.suffix(1) }
            guard let worst = boxes.max(by: { $0.health.rawValue < $1.health.rawValue }) else { return }
            health = worst.health
            state = health == .fine ? "all fine" : "\(worst.titles.last ?? ""):"
            detail = health == .fine ? "" : worst.state
        }
    }

    private mutating func describe(_ clients: ServiceMapSnapshot.Caller, in scene: ServicesScene, on canvas: Canvas) {
        key = "clients-" + clients.name
        titles = [clients.name]
        names = ["clients"]
        health = clients.isFailing ? .failing : .fine
        let errors = clients.errorRate ?? 0
        state = !clients.isRunning ? "stopped" : errors > 0 ? "\(TrafficWords.smallShare(errors)) errors" : "no errors"
        if clients.isRunning, errors > 0, canvas.isGraded("success") || canvas.isGraded("errors") {
            state = errors < 0.5 ? "some errors" : "many errors"
        }
        if let latency = clients.latencyMs, !canvas.isGraded(scene.map.figure) {
            detail = "\(scene.map.figure) \(Figure.span(ms: latency))"
        }
        if canvas.isGraded(scene.map.figure), canvas.exceeds(scene.map.figure, clients.latencyMs ?? 0) {
            if health == .fine { health = .strained }
            detail = "too slow"
        }
        if let stuck = scene.stuckRequests(of: clients), !clients.isFailing {
            health = .strained
            detail = "\(Figure.whole(Int(stuck))) waiting"
        }
        commands = TrafficMenus.caller(clients)
    }

    private mutating func describe(
        _ cache: ServiceMapSnapshot.Cache, of call: ServiceMapSnapshot.Caller, on canvas: Canvas
    ) {
        key = "cache-" + call.name
        titles = ["\(call.target) cache", "cache"]
        names = ["caches", call.name]
        health = cache.entries == 0 || cache.missesMost || cache.isOftenStale ? .strained : .fine
        state = cache.entries == 0 ? "empty" : cache.hitRate.map { "\(Figure.percent($0)) hits" } ?? "no lookups"
        let stale = cache.staleRate ?? 0
        let share = canvas.figure(TrafficWords.smallShare(stale), of: "stale", value: 100 * stale) ?? "some"
        detail = stale >= 0.005 ? "\(share) stale" : "\(Figure.percent(cache.fill)) full"
        if cache.size == 1, let age = cache.newestAge { detail = "\(Figure.span(seconds: max(age.rounded(), 1))) old" }
        // A small box shows only its state, which must explain its colour.
        if cache.isOftenStale, !cache.missesMost { swap(&state, &detail) }
        if canvas.misses("surplus") {
            health = .failing
            state = "too large"
        }
        gauge = .entries(fill: cache.fill)
        commands = TrafficMenus.cache(cache, of: call.name)
    }

    private mutating func describe(_ service: ServiceMapSnapshot.Service, in scene: ServicesScene, on canvas: Canvas) {
        key = "service-" + service.name
        titles = (service.servers.count > 1 ? ["\(service.name) \u{D7}\(service.servers.count)"] : []) + [service.name]
        names = ["services"] + (service.receivesMessages || service.hasBacklog ? ["queues"] : [])
        names += scene.map.balancers.filter { $0.settings.serviceNames.contains(service.name) }.map(\.name)
        isDown = service.up == 0 && service.down > 0
        let isStrained = service.trouble != nil || service.hasBacklog || service.busy >= 0.9 && !service.isJustResized
        health = isStrained ? .strained : .fine
        if scene.isAtFault(service) { health = scene.isCoveredByRetries(service) ? .strained : .failing }
        let lost = scene.lostMessages(of: service)
        if lost > 0 { health = .failing }
        backlog = service.hasBacklog ? service.queued : 0
        let age = canvas.figure(Figure.span(seconds: service.oldestSeconds), of: "age", value: service.oldestSeconds)
        let latency = isDown ? "" : service.latencyText(in: scene, on: canvas)
        let lines = [
            lost > 0 ? "\(Figure.whole(lost)) lost" : nil,
            service.trouble, service.hasBacklog ? "\(Figure.whole(service.queued)) queued" : nil,
            service.hasBacklog && !service.waitsForCalls ? age.map { "oldest \($0)" } : nil,
            service.hasBacklog || isDown
                ? nil : service.isJustResized ? "just resized" : "\(Figure.percent(service.busy)) busy",
            service.waitsForCalls ? "waits for calls" : latency,
        ].compactMap(\.self)
        state = lines[0]
        detail = lines[1]
        let busy = service.isJustResized ? 0 : service.busy
        gauge = .workers(busy: busy, working: min(service.cpu, busy))
        commands = TrafficMenus.service(service)
    }

    func draw(in box: Rect, on canvas: Canvas) {
        var content = self
        let label = ([titles[0], state, detail].filter { !$0.isEmpty }).joined(separator: ", ")
        let hasStepperBelow = box.height >= 56 + SizeStepper.height
        var area = box.inset(box.width < 110 ? 6 : 9, 0)
        if let stepper, hasStepperBelow {
            content.titles = [stepper.service]
            area.height -= SizeStepper.height
        } else if let stepper {
            content.titles = ["\(stepper.service), \(stepper.text)", stepper.shortTitle]
            area.width -= SizeStepper.width
        }
        canvas.named(names) {
            canvas.part(key, name: titles.last, label: label, commands: commands) {
                switch health {
                case .failing: canvas.frame(box, isDown ? .down : .overloaded)
                case .strained: canvas.rect(box, .tinted, .warning, radius: 9, key: "box")
                case .fine where isCache: canvas.rect(box, .tinted, .owner(1), radius: 9, key: "box")
                case .fine: canvas.rect(box, gauge == nil ? .outline : .tinted, .rule, radius: 9, key: "box")
                }
                if area.height >= 56 {
                    content.drawTall(in: area, on: canvas)
                } else {
                    content.drawFlat(in: area, on: canvas)
                }
            }
        }
        stepper?.draw(in: box, isBelow: hasStepperBelow, on: canvas)
    }

    private var isCache: Bool { if case .entries = gauge { true } else { false } }
    private var stateInk: Ink { health == .fine && isCache ? .owner(1) : health.ink }

    private func drawTall(in area: Rect, on canvas: Canvas) {
        let lines = Double(detail.isEmpty && gauge == nil ? 2 : 3)
        let (step, gaugeHeight): (Double, Double) =
            area.height < 70 ? (15.4, 4) : area.height < 80 ? (16.5, 7) : (19, 10)
        let top = Point(area.x, area.centre.y - ((lines - 1) * step + (gauge == nil ? 0 : gaugeHeight * 1.3)) / 2)
        let width = area.width + 4
        let isLarge = isCache && area.height >= 80 && TextStyle.medium.width(of: state) <= width
        drawTitle(at: top, width: area.width, on: canvas)
        canvas.text(state, at: top.moved(0, step), isLarge ? .medium : .small, stateInk, maxWidth: width, key: "state")
        if TextStyle.small.width(of: detail) <= width {
            canvas.text(detail, at: top.moved(0, 2 * step), .small, maxWidth: width, key: "detail")
        }
        drawGauge(in: Rect(area.x, top.y + 2.6 * step, area.width, gaugeHeight), on: canvas)
    }

    /// One or two lines, with a short gauge beside the title if there is room.
    private func drawFlat(in area: Rect, on canvas: Canvas) {
        let hasTwoLines = area.height >= Canvas.twoLineHeight
        let top = area.left.moved(0, hasTwoLines ? -8 : 0)
        let title = drawTitle(
            at: top, width: area.width, sparing: hasTwoLines ? 0 : TextStyle.small.width(of: state) + 2, on: canvas)
        let room = hasTwoLines ? area.width : area.maxX - title.maxX - 6
        let wordings = detail.isEmpty ? [state] : ["\(state)\(state.hasSuffix(":") ? "" : ",") \(detail)", state]
        if let words = wordings.first(where: { TextStyle.small.width(of: $0) <= room + 4 }) {
            let point = hasTwoLines ? area.left.moved(0, 8) : area.right
            canvas.text(
                words, at: point, .small, stateInk, anchor: hasTwoLines ? .start : .end, maxWidth: room + 4,
                key: "state")
        }
        let width = min(60, area.maxX - title.maxX - 6)
        if hasTwoLines, width >= 24 { drawGauge(in: Rect(area.maxX - width, top.y - 3, width, 7), on: canvas) }
    }

    @discardableResult
    private func drawTitle(at point: Point, width: Double, sparing spare: Double = 0, on canvas: Canvas) -> Rect {
        let title = titles.first { TextStyle.bold.width(of: $0) <= width - spare } ?? titles[titles.count - 1]
        return canvas.text(title, at: point, .bold, maxWidth: width, key: "title")
    }

    private func drawGauge(in box: Rect, on canvas: Canvas) {
        switch gauge {
        case .workers(let busy, let working):
            let ink = health == .fine ? .accent : health.ink
            let radius = box.height / 2
            canvas.rect(box, .solid, .rule, radius: radius, key: "workers")
            canvas.rect(Rect(box.x, box.y, box.width * busy, box.height), .hatched, ink, radius: radius, key: "busy")
            canvas.rect(Rect(box.x, box.y, box.width * working, box.height), .solid, ink, radius: radius, key: "cpu")
        case .entries(let fill):
            for (index, cell) in box.columns(Self.cacheCells, gap: 1.5).enumerated() {
                let isFilled = fill * Double(Self.cacheCells) >= Double(index) + 0.5
                canvas.rect(cell, .solid, isFilled ? .owner(1) : .rule, radius: 1.5, key: "cell-\(index)")
            }
        case nil: break
        }
    }
}

extension ServiceMapSnapshot.Service {
    /// The latency that its slowest caller sees; empty if it has none, or if a task grades that figure.
    fileprivate func latencyText(in scene: ServicesScene, on canvas: Canvas) -> String {
        guard !canvas.isGraded(scene.map.figure) else { return "" }
        let latency = scene.map.callers.filter { $0.services == [name] }.compactMap(\.latencyMs).max()
        return latency.map { "\(scene.map.figure) \(Figure.span(ms: $0))" } ?? ""
    }
}
