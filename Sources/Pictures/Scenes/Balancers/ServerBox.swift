import CloudPlatform
import LabViews
import Wording

extension TrafficSnapshot.Service {
    /// Blue and amber are left to the requests.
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

/// Draws a server with its workers and sessions, or what stands in for servers.
struct ServerBox {
    let scene: BalancersScene
    let canvas: Canvas
    let showsSessions: Bool

    /// How many sessions a square stands for.
    var sessionUnit: Int { max(1, (scene.traffic.clients.reduce(0) { $0 + $1.population } + 119) / 120) }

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
            let failing = servers.count { scene.status(of: $0).isTroubled }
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
            let commands = TrafficMenus.service(service)
            canvas.part("group-" + service.name, name: service.name, label: label, ink: service.ink, commands: commands)
            {
                canvas.frame(box, isBad ? .overloaded : .normal)
                labels(title, detail, isBad ? .failure : .dim, box, width: box.width - 24)
            }
        case .planned(let name):
            let create = SceneCommand("Create this service", "traffic.service(\(name), { servers: 1, time: \"20ms\" })")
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
        let start = box.left.moved(11, 0)
        guard box.height < 36 else { return canvas.labels(title, detail, at: start, detailInk: ink, maxWidth: width) }
        let name = canvas.text(title, at: start, .bold, maxWidth: detail.isEmpty ? width : width * 0.5, key: "title")
        canvas.text(
            detail, at: start.moved(name.width + 6, 0), .small, ink, maxWidth: width - name.width - 6, key: "detail")
    }

    private func worker(
        _ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ status: ServerStatus, _ box: Rect
    ) {
        var left = slots(server, service, box)
        let keepsSessions = service.keepsSessionsInMemory
        if showsSessions, keepsSessions {
            let height = min(28, box.height - 6)
            left -= 94
            sessions(server, service, in: Rect(left, box.centre.y - height / 2, 84, height))
        }
        let width = left - box.x - 15
        let usual = keepsSessions ? counted(server.sessions, "session") : ""
        let long = status.words ?? usual
        let fits = box.height >= 36 && TextStyle.small.width(of: long) <= width
        labels(server.name, fits ? long : status.shortWords ?? usual, status.ink, box, width: width)
    }

    /// One slot for each worker, or a meter for many. Returns their left edge.
    private func slots(_ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ box: Rect) -> Double {
        let height = min(20, box.height - 8)
        let top = box.centre.y - height / 2
        guard server.workers <= 8 else {
            let ink: Ink = server.inService.contains(.abandoned) ? .failure : service.ink
            let share = Double(server.busy) / Double(server.workers)
            canvas.meter(Rect(box.maxX - 72, box.centre.y - 5, 60, 10), share: share, ink, key: "workers")
            return box.maxX - 72
        }
        let pitch: Double = server.workers <= 4 ? 15 : box.height < 36 ? 7 : 9
        let left = box.maxX - 9 - pitch * Double(server.workers)
        // Slow requests stay longest, so they come first and keep their slots.
        let requests = server.inService.filter { $0 != .ordinary }
        for index in 0..<server.workers {
            let slot = Rect(left + pitch * Double(index), top, pitch - 3, height)
            if index >= server.busy {
                canvas.rect(slot, .outline, .rule, radius: 3, key: "w\(index)")
            } else if index < requests.count {
                canvas.rect(slot, .solid, requests[index].dot.ink, radius: 3, key: "w\(index)")
            } else {
                let small = service.slowPaths.isEmpty ? slot : slot.inset(0, height / 5)
                canvas.rect(small, .solid, service.ink, radius: 3, key: "w\(index)")
            }
        }
        return left
    }

    private func store(
        _ server: TrafficSnapshot.Server, _ service: TrafficSnapshot.Service, _ status: ServerStatus, _ box: Rect
    ) {
        let hasRoom = box.height >= 90
        canvas.labels(
            server.name, status.shortWords ?? counted(server.sessions, "session"),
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
