import CloudPlatform

/// Clients on the left, balancers in the middle, and a lane with a queue to each server on the right.
struct BalancersDrawing {
    let scene: BalancersScene
    private let target: BalancersScene?
    let canvas: Canvas
    let servers: ServerRows
    private let boxes: ServerBox
    let clients: [(client: TrafficSnapshot.Client, box: Rect)]
    let balancers: [(balancer: TrafficSnapshot.Balancer, box: Rect)]
    /// Where there is no balancer, the first name that does not exist yet is taken to be one.
    private let plannedBalancer: String?

    private static let clientArea = Rect(0, 90, 104, 122)
    private static let balancerArea = Rect(140, 90, 122, 122)

    init(scene: BalancersScene, target: BalancersScene?, canvas: Canvas) {
        (self.scene, self.target, self.canvas) = (scene, target, canvas)
        let traffic = scene.traffic
        plannedBalancer = traffic.balancers.allSatisfy(\.isDirect) ? scene.planned.first : nil
        servers = ServerRows(
            scene, planned: Array(scene.planned.dropFirst(plannedBalancer == nil ? 0 : 1)), target: target)
        boxes = ServerBox(scene: scene, canvas: canvas, showsSessions: servers.showsSessions)
        clients = zip(traffic.clients, Self.rows(traffic.clients.count, in: Self.clientArea)).map { ($0, $1) }
        balancers = zip(traffic.balancers, Self.rows(traffic.balancers.count, in: Self.balancerArea)).map { ($0, $1) }
    }

    private static func rows(_ count: Int, in area: Rect) -> [Rect] {
        area.rows(count, gap: count > 2 ? 4 : 12, maxHeight: 52)
    }

    func draw() {
        for (client, box) in clients { drawLinks(of: client, from: box) }
        for (balancer, box) in balancers {
            canvas.group("lanes-" + balancer.name) { drawLanes(of: balancer, from: box.right) }
        }
        drawStoreLinks()
        for (row, box) in servers.rows { drawQueue(of: row, before: box) }
        for (client, box) in clients { draw(client, in: box) }
        if clients.isEmpty { drawMissingClients() }
        for (balancer, box) in balancers where !balancer.isDirect { draw(balancer, in: box) }
        if let plannedBalancer { drawPlannedBalancer(plannedBalancer) }
        for (row, box) in servers.rows + servers.stores { boxes.draw(row, in: box) }
        for (balancer, _) in balancers where balancer.settings.routes.count > 1 { labelRoutes(of: balancer) }
        if servers.leavesRoomForChart, let client = scene.mainClient, let test = client.test {
            LatencyChart(test: test, percentile: client.percentile).draw(on: canvas)
        }
        TrafficNotes(scene: scene, canvas: canvas).draw()
        scene.heap.draw(on: canvas, at: Point(0, 278))
        canvas.legend(legend, at: Point(0, 293), width: 290)
    }

    private func draw(_ client: TrafficSnapshot.Client, in box: Rect) {
        let isOpen = client.isRunning && client.breaker ?? .closed != .closed
        let detail = isOpen ? (client.breaker == .open ? "breaker open" : "half-open") : client.loadText
        let name = client.test?.name ?? client.name
        let isBad = client.isFailing || client.test?.state == .failed
        canvas.part(
            "client-" + client.name, name: name, label: "\(name), \(detail)", commands: TrafficMenus.client(client)
        ) {
            canvas.node(box, name, detail, border: isBad ? .failure : .rule)
        }
    }

    private func drawMissingClients() {
        let box = Self.rows(1, in: Self.clientArea)[0]
        let name = balancers.last?.balancer.name ?? scene.traffic.services.first?.name
        canvas.stroke(.line(box.right, Self.balancerArea.left), .rule, .dashed, width: 2)
        canvas.part("no-clients", label: "No clients yet", commands: name.map(TrafficMenus.newClients) ?? []) {
            canvas.node(box, "Clients", "none yet", border: .dim, fill: .dashed)
        }
        guard balancers.isEmpty, plannedBalancer == nil else { return }
        for (_, server) in servers.rows {
            canvas.stroke(.lane(Self.balancerArea.left, server.left, bend: 180), .rule, .dashed, width: 2)
        }
    }

    private func draw(_ balancer: TrafficSnapshot.Balancer, in box: Rect) {
        let commands = TrafficMenus.balancer(balancer)
        let label = "\(balancer.name), \(balancer.detail)"
        canvas.part("balancer-" + balancer.name, name: balancer.name, label: label, ink: .accent, commands: commands) {
            guard balancer.isDown else { return canvas.node(box, balancer.name, balancer.detail, border: .accent) }
            canvas.frame(box, .down)
            canvas.labels(balancer.name, "down", at: box.centre, detailInk: .failure, anchor: .middle, maxWidth: 110)
        }
        guard balancers.count == 1 else { return }
        let settings = balancer.settings
        let extras = [
            balancer.checkText, settings.hasAffinity ? "sticky cookie" : settings.layer == .transport ? "layer 4" : nil,
        ]
        for (row, text) in extras.compactMap({ $0 }).enumerated() {
            canvas.text(text, at: box.bottom.moved(0, 12 + Double(row) * 15), .small, anchor: .middle, maxWidth: 150)
        }
        if let wanted = target?.traffic.balancers.first(where: { $0.name == balancer.name }),
            wanted.settings.algorithm != settings.algorithm
        {
            canvas.rect(box.inset(-4, -4), .dashed, .accent, radius: 12)
            canvas.text(
                "goal: \(wanted.detail)", at: box.top.moved(0, -14), .small, .accent, anchor: .middle, maxWidth: 150)
        }
    }

    private func drawPlannedBalancer(_ name: String) {
        guard balancers.isEmpty else { return }
        let box = Self.rows(1, in: Self.balancerArea)[0]
        if let server = servers.rows.first?.box {
            canvas.stroke(lane(box.right, server.left), .rule, .dashed, width: 2)
        }
        let service = scene.traffic.services.last { !$0.isStore }?.name ?? scene.planned.dropFirst().first ?? "web"
        let create = SceneCommand("Create this balancer", "traffic.balancer(\(name), { to: \(service) })")
        canvas.part("planned-" + name, name: name, label: "\(name), not created yet", commands: [create]) {
            canvas.node(box, name, "not created yet", border: .dim, fill: .dashed)
        }
    }

    private func drawLinks(of client: TrafficSnapshot.Client, from box: Rect) {
        for (balancer, end) in balancers where client.balancers.contains(balancer.name) {
            let path = Path.lane(box.right, balancer.isDirect ? end.right : end.left)
            let isOpen = client.isRunning && client.breaker != .open
            let key = "link-\(client.name)-\(balancer.name)"
            canvas.stroke(path, .rule, isOpen ? .solid : .dashed, width: 2, key: key)
            if isOpen { canvas.traffic(path, rate: client.rate / Double(client.balancers.count), key: "flow-" + key) }
        }
    }

    private var legend: [LegendKey] {
        let services = scene.traffic.services
        var keys: [LegendKey] = []
        if !scene.servers.isEmpty {
            keys.append(LegendKey(symbol: .dot(TrafficSnapshot.Request.ordinary.dot), words: "request"))
        }
        if let path = services.flatMap(\.slowPaths).first {
            keys.append(LegendKey(symbol: .dot(TrafficSnapshot.Request.slow.dot), words: path))
        }
        if scene.servers.contains(where: { $0.waiting.contains(.abandoned) || $0.inService.contains(.abandoned) }) {
            keys.append(LegendKey(symbol: .dot(TrafficSnapshot.Request.abandoned.dot), words: "timed out"))
        }
        if let keeper = services.first(where: { $0.isStore || $0.keepsSessionsInMemory && servers.showsSessions }) {
            let unit = boxes.sessionUnit
            keys.append(LegendKey(symbol: .cell(.solid, keeper.ink), words: unit == 1 ? "session" : "\(unit) sessions"))
            if keeper.servers.contains(where: { $0.lostSessions > 0 }) {
                keys.append(LegendKey(symbol: .cell(.solid, .failure), words: "lost"))
            }
        } else if let service = services.first, keys.count < 3 {
            keys.append(LegendKey(symbol: .cell(.solid, service.ink), words: "busy worker"))
        }
        return keys
    }
}
