import CloudPlatform
import LabViews
import TrafficModel
import Wording

extension TrafficSnapshot.Service {
    /// The service's colour. Blue and amber are reserved for requests.
    var ink: Ink { .owner([1, 2, 5, 4][number % 4]) }
}

extension TrafficSnapshot.Request {
    var dot: RequestDot {
        switch self {
        case .ordinary: RequestDot(ink: .accent)
        case .slow: RequestDot(ink: .owner(3), isLarge: true)
        case .abandoned: RequestDot(ink: .failure)
        }
    }
}

/// Draws a server with its workers and sessions, or a group or placeholder row.
struct ServerBox {
    let scene: BalancersScene
    let canvas: Canvas
    let showsSessions: Bool

    /// How many sessions a square stands for.
    var sessionUnit: Int {
        let squares: Int = canvas.pick(120, narrow: 60)
        return max(1, (scene.traffic.clients.reduce(0) { $0 + $1.population } + squares - 1) / squares)
    }

    private func isFlat(_ box: Rect) -> Bool { box.height < canvas.pick(36, narrow: Canvas.twoLineHeight) }

    func draw(_ row: ServerRow, in box: Rect) {
        switch row {
        case .server(let server, let service):
            let status = scene.status(of: server)
            let label = "\(server.name), \(status.words ?? "up"), \(server.busy) busy, \(server.queued) waiting"
            let commands = TrafficMenus.server(server, of: service)
            canvas.part("server-" + server.name, name: server.name, label: label, ink: service.ink, commands: commands)
            {
                canvas.frame(box, status.condition)
                if service.isStore { store(server, service, status, box) } else { worker(server, service, status, box) }
            }
        case .group(let servers, let service):
            let failing = servers.count { scene.status(of: $0).isUnhealthy }
            let title =
                servers.isEmpty
                ? service.name
                : servers.count < service.servers.count
                    ? "\(servers.count) more" : "\(servers.count) \u{D7} \(service.name)"
            let detail =
                servers.isEmpty
                ? "no servers" : failing > 0 ? "\(failing) failing" : "\(servers.reduce(0) { $0 + $1.busy }) busy"
            let isBad = failing > 0 || servers.isEmpty
            let label = "\(service.name), \(title), \(detail)"
            let commands = TrafficMenus.service(named: service.name)
            canvas.part("group-" + service.name, name: service.name, label: label, ink: service.ink, commands: commands)
            {
                canvas.frame(box, isBad ? .overloaded : .normal)
                labels(title, detail, isBad ? .failure : .dim, box, width: box.width - 24)
            }
        case .planned(let name):
            let create = SceneCommand(
                "Create this service", "traffic.service(\(name), { servers: 1, time: \"20ms\" })", needsValue: true)
            canvas.part("planned-" + name, name: name, label: "\(name), not created yet", commands: [create]) {
                canvas.frame(box, .planned)
                labels(name, "not created yet", .dim, box, width: box.width - 24)
            }
        case .goal(let name):
            canvas.group("goal-" + name) {
                canvas.rect(box, .dashed, .accent, radius: min(9, box.height / 3))
                labels(name, "goal", .accent, box, width: box.width - 24)
            }
        }
    }

    /// Two lines if the box is high enough, else one.
    private func labels(_ title: String, _ detail: String, _ ink: Ink, _ box: Rect, width: Double) {
        let start = box.left.moved(canvas.pick(11, narrow: 7), 0)
        guard isFlat(box) else { return canvas.labels(title, detail, at: start, detailInk: ink, maxWidth: width) }
        let name = canvas.text(title, at: start, .bold, maxWidth: detail.isEmpty ? width : width * 0.5, key: "title")
        canvas.text(
            detail, at: start.moved(name.width + 6, 0), .small, ink, maxWidth: width - name.width - 6, key: "detail")
    }

    private func worker(
        _ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ status: ServerStatus, _ box: Rect
    ) {
        if canvas.isNarrow, isFlat(box) {
            // One line fits either the status or the workers.
            let left: Double = status.shortWords == nil ? slots(server, service, box) : box.maxX
            return labels(server.name, status.shortWords ?? "", status.ink, box, width: left - box.x - 11)
        }
        var left = slots(server, service, box)
        let keepsSessions = service.keepsSessionsInMemory
        if showsSessions, keepsSessions {
            let height = min(28, box.height - 6)
            left -= canvas.pick(94, narrow: 46)
            sessions(server, service, in: Rect(left, box.centre.y - height / 2, canvas.pick(84, narrow: 42), height))
        }
        let width = left - box.x - canvas.pick(15, narrow: 9)
        let usual = keepsSessions ? counted(server.sessions, "session") : routes(to: service)
        let long = status.words ?? usual
        let fits = !isFlat(box) && TextStyle.small.width(of: long) <= width
        labels(server.name, fits ? long : status.shortWords ?? usual, status.ink, box, width: width)
    }

    /// The paths that lead to a service, if its balancer routes by path.
    private func routes(to service: TrafficSnapshot.Service) -> String {
        let routes: [BalancerSettings.Route] = scene.traffic.balancers.map(\.settings.routes).filter { $0.count > 1 }
            .flatMap(\.self)
        return routes.filter { $0.services.contains(service.name) }.map(\.match).joined(separator: ", ")
    }

    /// One slot for each worker, or a meter for many. Returns their left edge.
    private func slots(_ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ box: Rect) -> Double {
        let height = min(20, box.height - 8)
        let top = box.centre.y - height / 2
        guard server.workers <= 8 else {
            let ink: Ink = server.inService.contains(.abandoned) ? .failure : TrafficSnapshot.Request.ordinary.dot.ink
            let share = Double(server.busy) / Double(server.workers)
            let meter = Rect(box.maxX - canvas.pick(72, narrow: 45), box.centre.y - 5, canvas.pick(60, narrow: 38), 10)
            canvas.meter(meter, share: share, ink, key: "workers")
            return meter.x
        }
        let pitch: Double = canvas.pick(
            server.workers <= 4 ? 15 : isFlat(box) ? 7 : 9, narrow: min(13, 44 / Double(max(server.workers, 1))))
        let left = box.maxX - canvas.pick(9, narrow: 4) - pitch * Double(server.workers)
        // Slow requests stay longest, so they come first and keep their slots.
        let requests = server.inService.filter { $0 != .ordinary }
        for index in 0..<server.workers {
            let slot = Rect(left + pitch * Double(index), top, pitch - (pitch < 7 ? 2 : 3), height)
            if index >= server.busy {
                canvas.rect(slot, .outline, .rule, radius: 3, key: "w\(index)")
            } else if index < requests.count {
                canvas.rect(slot, .solid, requests[index].dot.ink, radius: 3, key: "w\(index)")
            } else {
                let small = service.slowPaths.isEmpty ? slot : slot.inset(0, height / 5)
                canvas.rect(small, .solid, TrafficSnapshot.Request.ordinary.dot.ink, radius: 3, key: "w\(index)")
            }
        }
        return left
    }

    private func store(
        _ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ status: ServerStatus, _ box: Rect
    ) {
        let detail: String = status.shortWords ?? counted(server.sessions, "session")
        guard !canvas.isNarrow else {
            guard !isFlat(box) else {
                return labels(server.name, status.shortWords ?? "", status.ink, box, width: box.width - 11)
            }
            labels(server.name, detail, status.ink, box, width: box.width - 58)
            return sessions(server, service, in: Rect(centre: box.right.moved(-26, 0), 42, 28))
        }
        let hasRoom = box.height >= 90
        canvas.labels(
            server.name, detail,
            at: hasRoom ? box.top.moved(0, 22) : box.centre, detailInk: status.ink, anchor: .middle,
            maxWidth: box.width - 4)
        if hasRoom { sessions(server, service, in: Rect(box.x + 10, box.y + 45, 84, box.height - 51)) }
    }

    private func sessions(_ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, in area: Rect) {
        let room = Int(area.width / 7) * Int(area.height / 7)
        let unit = sessionUnit
        let (kept, lost) = (
            (max(0, server.sessions) + unit - 1) / unit, (max(0, server.lostSessions) + unit - 1) / unit
        )
        // Lost sessions stay visible in a server that is full.
        let shown = min(kept, room - min(lost, room / 4))
        let columns = Int(area.width / 7)
        for (cells, ink) in [(0..<shown, service.ink), (shown..<min(shown + lost, room), Ink.failure)] {
            // One path is far less markup than one element for each square.
            var path = Path()
            for cell in cells {
                let start = Point(area.x + Double(cell % columns) * 7, area.y + Double(cell / columns) * 7 + 3.5)
                path += .line(start, start.moved(5.5, 0))
            }
            canvas.stroke(path, ink, width: 5.5)
        }
    }
}
