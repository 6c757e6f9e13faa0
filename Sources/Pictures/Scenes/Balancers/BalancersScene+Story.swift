import CloudPlatform
import LabViews
import TrafficModel
import Wording

extension BalancersScene {
    package var caption: String {
        guard !servers.isEmpty else {
            return planned.isEmpty
                ? "There are no servers yet."
                : "\(listed(planned)) \(planned.count == 1 ? "does" : "do") not exist yet."
        }
        if let test = mainClient?.test, test.hasEnded { return test.summary }
        if let failure = traffic.clients.first(where: \.isFailing)?.mainRecentFailure { return sentence(for: failure) }
        let alert = traffic.alerts.first { $0.state == .firing }.map { "The alert \($0.name) is firing." }
        if let server = servers.first(where: { status(of: $0).own != nil }) {
            return sentence(about: server) + (traffic.alerts.isEmpty ? "" : " " + (alert ?? "No alert is firing."))
        }
        if let busiest = servers.max(by: { $0.queued < $1.queued }), busiest.queued > 1 {
            let own = membership(of: busiest.name)
            let peers = own?.balancer.members.filter { $0.isEligible && $0.route == own?.member.route }.map(\.server)
            let idle = servers.filter { $0.busy < $0.workers && peers?.contains($0.name) == true }
            let spare = idle.isEmpty ? "" : ", while \(TrafficWords.some(idle.map(\.name))) could take one at once"
            return "\(Figure.whole(busiest.queued)) requests wait at \(busiest.name)\(spare)."
        }
        if let alert { return "\(alert) All servers keep up." }
        let isQuiet = !traffic.clients.contains(where: \.isRunning)
        guard let balancer = traffic.balancers.last(where: { !$0.isDirect }) else {
            return isQuiet ? "No clients are sending requests." : "Requests go directly to the servers, which keep up."
        }
        if !isQuiet, balancer.settings.routes.count == 2 {
            return "\(balancer.name) sends \(balancer.settings.routes.map(\.text).joined(separator: ", and "))."
        }
        let rule = "\(balancer.name) \(balancer.settings.algorithm.rule)"
        if isQuiet { return "\(rule). No clients are sending requests." }
        if let store = traffic.services.first(where: \.isStore) {
            let isUsed: Bool = store.servers.contains { $0.sessions > 0 }
            if isUsed { return "\(rule), and \(store.name) keeps the sessions." }
        }
        return balancer.settings.hasAffinity ? "\(rule), and a cookie keeps each user there." : "\(rule)."
    }

    private func sentence(for failure: TrafficSnapshot.Failures) -> String {
        if let balancer = traffic.balancers.first(where: \.isDown) { return "Requests fail: \(balancer.name) is down." }
        if failure.outcome == .timeout, let server = servers.first(where: { $0.isStalled && $0.isFailing }),
            let (balancer, member) = membership(of: server.name), member.isEligible, !balancer.isDirect
        {
            let isPassing = balancer.settings.check != nil && member.contradictingChecks == 0
            return isPassing
                ? "Requests time out at \(server.name), but it passes its health checks and stays in use."
                : "Requests time out at \(server.name), and \(balancer.name) still sends it more."
        }
        return "Requests fail: \(failure.wording.cause)."
    }

    private func sentence(about server: TrafficSnapshot.Server) -> String {
        let name = server.name
        if let (balancer, member) = membership(of: name), member.isEjected, server.state != .starting {
            let failed = member.failsRequests ? "too many requests" : "its health checks"
            return "\(name) fails \(failed), so \(balancer.name) sends its requests to the other servers."
        }
        return switch server.state {
        case .down: "\(name) is down."
        case .starting: "\(name) is starting, and gets no requests yet."
        case .draining where membership(of: name)?.balancer.settings.hasAffinity == true:
            "\(name) gets no new users, and serves its own until it leaves."
        case .draining: "\(name) gets no new requests, and leaves when it is idle."
        case .up where server.isStalled: "\(name) accepts requests, but all its workers are stuck."
        case .up: "\(name) is \(status(of: server).own ?? "up")."
        }
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        serverEvents(since: earlier) + checkEvents(since: earlier)
            + traffic.clients.flatMap { client in
                events(of: client, since: earlier.traffic.clients.first { $0.name == client.name })
            } + alertEvents(since: earlier)
    }

    private func serverEvents(since earlier: Self) -> [SceneEvent] {
        let before = Dictionary(earlier.servers.map { ($0.name, $0) }) { first, _ in first }
        let servers = servers
        var events: [SceneEvent] = []
        func report(_ changed: [TrafficSnapshot.Server], _ one: String, _ many: String, isFailure: Bool = false) {
            guard !changed.isEmpty else { return }
            let names = TrafficWords.some(changed.map(\.name))
            let clause = "\(names) \(changed.count == 1 ? one : many)"
            events.append(SceneEvent(clause + ".", isFailure: isFailure, name: clause))
        }
        func became(_ state: TrafficSnapshot.Server.State) -> [TrafficSnapshot.Server] {
            servers.filter { $0.state == state && before[$0.name]?.state != state }
        }
        let down = became(.down)
        let lost = down.reduce(0) { $0 + $1.lostSessions - (before[$1.name]?.lostSessions ?? 0) }
        let loss = lost > 0 ? ", and the sessions of \(counted(lost, "user")) are lost" : ""
        report(down, "is down" + loss, "are down" + loss, isFailure: true)
        report(
            servers.filter { $0.isStalled && before[$0.name]?.isStalled == false },
            "accepts requests, but all its workers are stuck", "accept requests, but all their workers are stuck")
        report(
            servers.filter {
                $0.state == .up && !$0.isStalled && before[$0.name]?.isStalled == true && $0.slowdownFactor <= 1
            },
            "answers again", "answer again")
        report(became(.starting), "is starting", "are starting")
        report(became(.up).filter { before[$0.name] != nil }, "has started", "have started")
        let names = Set(servers.map(\.name))
        let shown = Set(traffic.services.map(\.name))
        let left = earlier.traffic.services.filter { shown.contains($0.name) }.flatMap(\.servers)
        report(left.filter { !names.contains($0.name) }, "has left the service", "have left the service")
        return events
    }

    private func checkEvents(since earlier: Self) -> [SceneEvent] {
        traffic.balancers.flatMap { balancer -> [SceneEvent] in
            guard let check = balancer.settings.check,
                let old = earlier.traffic.balancers.first(where: { $0.settings == balancer.settings })
            else { return [] }
            let before = Dictionary(old.members.map { ($0.server, $0) }) { first, _ in first }
            var seen: Set<String> = []
            let changed = balancer.members.filter {
                !$0.failsRequests && before[$0.server]?.failsRequests == false && seen.insert($0.server).inserted
            }
            let out = changed.filter { !$0.isUp && before[$0.server]?.isUp == true }.map(\.server)
            let back = changed.filter { $0.isUp && before[$0.server]?.isUp == false }.map(\.server)
            var events: [SceneEvent] = []
            if !out.isEmpty {
                let reason = counted(check.fall, "failed health check")
                events.append(
                    SceneEvent(
                        "\(balancer.name) stops using \(TrafficWords.some(out)) after \(reason).",
                        name: "\(TrafficWords.some(out)) taken out"))
            }
            if !back.isEmpty {
                let reason = counted(check.rise, "passed health check")
                events.append(
                    SceneEvent(
                        "\(balancer.name) starts to use \(TrafficWords.some(back)) after \(reason).",
                        name: "\(TrafficWords.some(back)) in use"))
            }
            if let member = changed.first(where: {
                $0.isUp && $0.contradictingChecks > before[$0.server]?.contradictingChecks ?? 0
            }
            ) {
                events.append(
                    SceneEvent(
                        "\(member.server) has failed health check \(member.contradictingChecks) of \(check.fall)."))
            }
            return events
        }
    }

    private func events(of client: TrafficSnapshot.Client, since old: TrafficSnapshot.Client?) -> [SceneEvent] {
        var events: [SceneEvent] = []
        if let test = client.test, test.state != old?.test?.state || test.name != old?.test?.name {
            if test.hasEnded {
                return [SceneEvent(test.summary, isFailure: test.state == .failed || client.failed > 0)]
            }
            if old?.test?.state == .ramping {
                events.append(SceneEvent("The ramp is over: the test is at its full load.", name: "full load"))
            }
        }
        if let failure = client.newFailure(since: old) {
            events.append(SceneEvent(sentence(for: failure), isFailure: true))
        }
        if let breaker = client.breaker, let old, breaker != old.breaker {
            let change =
                switch breaker {
                case .open: "opens, because too many requests failed. Nothing is sent for a while"
                case .halfOpen: "lets a few trial requests through"
                case .closed: "closes, because the trial requests were answered"
                }
            events.insert(SceneEvent("The circuit breaker of \(client.name) \(change)."), at: 0)
        }
        return events
    }

    private func alertEvents(since earlier: Self) -> [SceneEvent] {
        traffic.alerts.compactMap { alert in
            guard let old = earlier.traffic.alerts.first(where: { $0.name == alert.name }), old.state != alert.state
            else { return nil }
            let hold = Figure.span(seconds: alert.holdSeconds)
            let change =
                switch alert.state {
                case .pending: "is pending: \(alert.metric) has crossed its bound"
                case .firing where old.state == .pending: "fires: \(alert.metric) has been beyond its bound for \(hold)"
                case .firing: "fires: \(alert.metric) has crossed its bound"
                case .quiet: old.state == .firing ? "is resolved" : "has cleared without firing"
                }
            return SceneEvent(
                "The alert \(alert.name) \(change).", isFailure: alert.state == .firing,
                name: alert.state == .firing ? "alert" : "")
        }
    }
}

extension TrafficSnapshot.Client {
    /// A new kind of failure, or a new wave of a known kind. A few stragglers are neither.
    fileprivate func newFailure(since old: Self?) -> TrafficSnapshot.Failures? {
        guard let old, old.test?.name == test?.name else { return mainRecentFailure }
        if let first = recentFailures.first(where: { !old.failures.map(\.outcome).contains($0.outcome) }) {
            return first
        }
        return recentFailures.first { $0.count >= 3 && !old.recentFailures.map(\.outcome).contains($0.outcome) }
    }
}
