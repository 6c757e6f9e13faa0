import CloudPlatform
package import LabSandbox
import TrafficModel
import Wording

/// A map of the services that call each other, with their clients, caches and queues.
package struct ServicesScene: Scene {
    package static let kind = "services"
    package static let title = "Service map"
    /// It has no keywords of its own, but replaces the balancers scene once a service makes calls.
    package static let keywords: [String] = []

    let map: ServiceMapSnapshot
    let steppers: [SizeStepper]
    /// The number of unanswered requests, by the name of their clients or call.
    private let inFlight: [String: Int64]
    private let measures: [MapMeasure]
    private let showsKeys: Bool
    /// The calls that the step names.
    private let named: [ServiceMapSnapshot.Caller]

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.traffic.mapSubjects }
    package static func isAvailable(in sandbox: Sandbox) -> Bool { !sandbox.platform.traffic.callIndices.isEmpty }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let subjects = Self.subjects(in: sandbox)
        measures = focus.names.filter { !subjects.contains($0) }.compactMap(MapMeasure.init)
        showsKeys = focus.names.contains("keys")
        let latency = measures.first(where: \.isLatency) ?? .p95
        map = sandbox.platform.traffic.serviceMap(
            around: focus.names, figure: latency.rawValue, lossesSince: max(focus.start, 0))
        let traffic = sandbox.platform.traffic
        let counts = traffic.clients.map { ($0.settings.name, $0.inFlight) }
        inFlight = Dictionary(counts, uniquingKeysWith: +)
        steppers = map.services.compactMap { SizeStepper.all(for: $0).first { focus.names.contains($0.part) } }
        named = map.callers.filter { $0.service != nil && focus.names.contains($0.name) }
    }

    package var extraParts: [String] {
        MapMeasure.allCases.map(\.rawValue) + ["keys", "surplus"] + steppers.map(\.part)
    }
    package var extents: [Scale: Double] { [.throughput: fullRate] }

    /// The rate of the widest possible link. It is at least twice that of first attempts, so that retries swell a link.
    var fullRate: Double { map.callers.map { $0.attemptRate * max(1, 2 / $0.amplification) }.reduce(1, max) }

    package func draw(on canvas: Canvas, target: Self?) {
        guard !map.services.isEmpty else {
            return canvas.placeholder("There are no services yet. traffic.service creates one.")
        }
        MapDrawing(scene: self, canvas: canvas).draw()
        if let queuePanel {
            canvas.named(["keys", "caches", queuePanel.service]) {
                canvas.group("queue") { queuePanel.draw(on: canvas) }
            }
        } else if let keyPanel {
            canvas.named(["keys", "caches"]) { canvas.group("keys") { keyPanel.draw(on: canvas) } }
        }
    }

    /// It replaces the keys if there is only one.
    private var queuePanel: QueuePanel? {
        guard let cache = keyPanel?.cache, cache.keys.map(\.keyCount) == [1],
            let call = calls.first(where: { $0.cache == cache })
        else { return nil }
        let others = map.callers.filter { $0.target == call.target && $0 != call }.map(\.name)
        return QueuePanel(
            service: call.target, misses: Int(inFlight[call.name] ?? 0), otherNames: others,
            others: others.reduce(0) { $0 + Int(inFlight[$1] ?? 0) })
    }

    var keyPanel: KeyPanel? {
        (named + calls).compactMap(\.cache).first { showsKeys && !$0.keys.isEmpty }.map { KeyPanel(cache: $0) }
    }

    var clients: [ServiceMapSnapshot.Caller] { map.callers.filter { $0.service == nil } }
    var calls: [ServiceMapSnapshot.Caller] { map.callers.filter { $0.service != nil } }

    /// The unanswered requests of clients, if there are far more than the latency of their answers explains.
    func stuckRequests(of clients: ServiceMapSnapshot.Caller) -> Int64? {
        let expected = clients.attemptRate * (clients.latencyMs ?? 0) / 1_000
        return inFlight[clients.name].flatMap { Double($0) > 10 * max(expected, 1) ? $0 : nil }
    }

    func lostMessages(of service: ServiceMapSnapshot.Service) -> Int {
        calls.filter { $0.services.contains(service.name) }.reduce(0) { $0 + $1.lost }
    }

    /// Whether attempts fail because of this service, and not because of one that it calls.
    func isAtFault(_ service: ServiceMapSnapshot.Service) -> Bool {
        guard service.up > 0 else { return service.down > 0 }
        return map.callers.contains { $0.services.contains(service.name) && $0.hasFailingAttempts }
            && !calls.contains { $0.service == service.name && !$0.isAsync && ($0.isFailing || $0.isRetrying) }
    }

    /// Whether its callers' requests succeed in the end, with or without retries.
    func isCoveredByRetries(_ service: ServiceMapSnapshot.Service) -> Bool {
        service.up > 0 && !map.callers.contains { $0.services.contains(service.name) && $0.isFailing }
    }

    private func level(of measure: MapMeasure) -> Level? {
        measure.level(of: named, map.services) ?? measure.level(of: map.callers, map.services)
    }

    package func level(of measure: String) -> Level? { MapMeasure(rawValue: measure).flatMap { level(of: $0) } }

    package var level: Level? {
        var level = level(of: measures.first ?? .errors)
        level?.isFailing = clients.contains(where: \.isFailing)
        return level
    }

    package var headlines: [Headline] {
        var shown = measures
        if shown.isEmpty {
            shown = [.errors, .p95]
            if calls.contains(where: { $0.cache != nil }) { shown.append(.hits) }
        }
        let lost = calls.reduce(0) { $0 + $1.lost }
        let losses = lost > 0 ? [Headline(Figure.whole(lost), "Lost messages", isFailure: true, measure: "lost")] : []
        return losses
            + shown.compactMap { level(of: $0) }.map { level in
                let figure =
                    level.unit == "%" ? TrafficWords.smallShare(level.value / 100) : level.text(of: level.value)
                let isFailure = level.measure == MapMeasure.errors.rawValue && clients.contains(where: \.isFailing)
                // The rate is that of the worst group of clients, not that of all requests.
                let worst = isFailure && clients.count > 1 ? clients.max { $0.errorRate ?? 0 < $1.errorRate ?? 0 } : nil
                let title = worst.map { "\(level.title) of \($0.name)" } ?? level.title
                return Headline(figure, title, isFailure: isFailure, measure: level.measure)
            }
    }

    package var tables: [SceneTable] {
        let callers = map.callers.map { caller in
            [
                caller.name, caller.target, TrafficWords.rate(caller.attemptRate), caller.amplificationText,
                TrafficWords.smallShare(caller.errorRate ?? 0), caller.latencyMs.map(Figure.span(ms:)) ?? "none",
                caller.breaker?.words ?? "none",
            ]
        }
        let services = map.services.map { service in
            [
                service.name, service.trouble ?? "up", "\(service.servers.count)", Figure.percent(service.busy),
                Figure.percent(service.cpu), "\(service.queued)", Figure.span(seconds: service.oldestSeconds),
            ]
        }
        let caches = calls.compactMap { call in
            call.cache.map { cache in
                [call.name, "\(cache.entries) of \(cache.size)", "\(cache.evictions)"]
                    + [cache.hitRate, cache.staleRate].map { TrafficWords.smallShare($0 ?? 0) }
            }
        }
        return [
            SceneTable(
                "Clients and calls", columns: ["name", "to", "sent", "load", "errors", map.figure, "breaker"],
                rows: callers),
            SceneTable(
                "Services", columns: ["service", "state", "servers", "busy", "CPU", "queue", "oldest"], rows: services),
            SceneTable("Caches", columns: ["call", "entries", "evicted", "hits", "stale"], rows: caches),
        ]
    }
}
