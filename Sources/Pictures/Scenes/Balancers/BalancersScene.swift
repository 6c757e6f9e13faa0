import CloudPlatform
package import LabSandbox
import LabViews
import TrafficModel
import Wording

/// Clients, balancers, and servers with their workers and queues.
package struct BalancersScene: Scene {
    package static let kind = "balancers"
    package static let title = "Balancers and queues"
    package static let keywords = ["traffic.", "stress."]

    let traffic: TrafficSnapshot
    /// Names in focus that do not exist yet.
    let planned: [String]

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.traffic.subjects }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let missing: [String] = focus.missing(from: Self.subjects(in: sandbox))
        let figure: String? = missing.first(where: TrafficSnapshot.figures.contains)
        // The overview of a check's requests gets the measures of their chart as parts.
        let measures: [String] = missing.filter { $0 == figure || MapMeasure(rawValue: $0) != nil }
        traffic = sandbox.platform.trafficSnapshot(
            of: focus.names.filter { !measures.contains($0) }, figure: figure, since: focus.since)
        planned = Array(missing.filter { !measures.contains($0) }.prefix(3))
    }

    package var extraParts: [String] { TrafficSnapshot.figures }

    package func draw(on canvas: Canvas, target: Self?) {
        guard !traffic.services.isEmpty || !planned.isEmpty else {
            return canvas.placeholder("There are no servers yet. traffic.service creates some.")
        }
        BalancersDrawing(scene: self, target: target, canvas: canvas).draw()
    }

    var servers: [TrafficSnapshot.Server] { traffic.services.flatMap(\.servers) }
    var heap: FailureHeap { FailureHeap(traffic.clients.flatMap(\.failures).map(\.reason)) }
    var waiting: Int { servers.reduce(0) { $0 + $1.queued } }

    /// The clients whose figures are shown: the latest stress test, or else the oldest that are still sending.
    var mainClient: TrafficSnapshot.Client? {
        traffic.clients.last { $0.test != nil } ?? traffic.clients.first(where: \.isRunning) ?? traffic.clients.last
    }

    /// The first balancer that has this server, and its member state for it.
    func membership(of server: String) -> (balancer: TrafficSnapshot.Balancer, member: TrafficSnapshot.Member)? {
        for balancer in traffic.balancers {
            if let member = balancer.members.first(where: { $0.server == server }) { return (balancer, member) }
        }
        return nil
    }

    func status(of server: TrafficSnapshot.Server) -> ServerStatus {
        ServerStatus(server, membership: membership(of: server.name))
    }

    package var headlines: [Headline] {
        guard !servers.isEmpty else { return [] }
        var headlines = heap.headline.map { [$0] } ?? []
        if traffic.countsFromCrash, !headlines.isEmpty { headlines[0].label = "Failed since the crash" }
        if let client = mainClient {
            headlines += [successHeadline(client), latencyHeadline(client)].compactMap { $0 }
        }
        if headlines.count < 2, waiting > 0 || traffic.clients.contains(where: \.isRunning) {
            headlines.append(Headline(Figure.whole(waiting), "Waiting requests", measure: "waiting"))
        }
        return Array(headlines.prefix(mainClient?.test == nil ? 2 : 3))
    }

    private func successHeadline(_ client: TrafficSnapshot.Client) -> Headline? {
        guard let success = client.test?.success ?? client.recentSuccess, success < 1 else { return nil }
        let label = client.test == nil ? "Success, last 10 s" : "Success in the test"
        return Headline(TrafficWords.share(success), label, isFailure: true, measure: "success")
    }

    private func latencyHeadline(_ client: TrafficSnapshot.Client) -> Headline? {
        guard let latency = client.test?.latencyMs ?? client.latencyMs else { return nil }
        let name: String = client.figure
        let isMissed = client.test?.state == .failed && client.test?.targets.first { $0.name == name }?.isMet == false
        let recent = traffic.clients.count > 1 ? " of \(client.name)" : ", last 10 s"
        let label: String = client.figureName + (client.test == nil ? recent : " in the test")
        return Headline(Figure.span(ms: latency), label, isFailure: isMissed, measure: name)
    }

    package func level(of measure: String) -> Level? {
        switch measure {
        case "failed": Level("Failed requests", Double(heap.total), measure: measure)
        case "success": mainClient?.recentSuccess.map { Level("Success", 100 * $0, unit: "%", measure: measure) }
        default: nil
        }
    }

    package var level: Level? {
        guard let client = mainClient, client.isRunning || client.waitMs != nil else { return nil }
        var level = Level(
            client.figureName, client.waitMs ?? 0, unit: "ms",
            isFailing: traffic.clients.contains(where: \.isFailing), measure: client.figure)
        level.isOver = !client.isRunning
        level.alertBound = traffic.alerts.first { $0.metric == "traffic_" + client.figure }?.bound
        return level
    }

    package var tables: [SceneTable] {
        let clients = traffic.clients.map { client in
            [
                client.name, client.loadAndAttemptsText, listed(client.balancers), "\(client.answered)",
                "\(client.failed)",
            ]
        }
        let balancers = traffic.balancers.filter { !$0.isDirect }.map { balancer in
            [balancer.name, balancer.detail, balancer.routesText, balancer.checkText ?? "none"]
        }
        let rows = servers.map { server in
            [
                server.name, status(of: server).words ?? "up", "\(server.busy) of \(server.workers)",
                "\(server.queued)",
                "\(server.sessions)",
            ]
        }
        let targets = (mainClient?.test?.targets ?? []).map {
            [$0.name, $0.measuredText, $0.boundText, $0.isMet ? "met" : "missed"]
        }
        return [
            SceneTable("Clients", columns: ["clients", "load", "to", "answered", "failed"], rows: clients),
            SceneTable("Balancers", columns: ["balancer", "algorithm", "routes", "health check"], rows: balancers),
            SceneTable("Servers", columns: ["server", "state", "busy workers", "queue", "sessions"], rows: rows),
            heap.table,
            SceneTable(
                "Targets of the stress test", columns: ["target", "measured", "bound", "result"], rows: targets),
            SceneTable("Alerts", columns: ["alert", "state"], rows: traffic.alerts.map { [$0.name, $0.stateText] }),
        ]
    }
}
